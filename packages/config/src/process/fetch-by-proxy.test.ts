import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createSecureServer } from 'node:http2'
import fc from 'fast-check'
import { createAuthority } from '../../../agent/src/testing/certificates.ts'
import { fetchByProxy, proxiesOf, proxyFor } from './fetch-by-proxy.ts'

const goesDirectly = (url, except) => proxyFor(new URL(url), { http: 'p', https: 'p', except }) === undefined

test.each([
  ['https://a.example.com', 'other.example, .example.com', true],
  ['https://badexample.com', 'example.com', false],
  ['https://example.com', 'example.com:443', true],
  ['http://example.com', 'example.com:443', false],
  ['http://10.1.2.3:9093', '10.0.0.0/8', true],
  ['http://10.1.2.3', '10.0.0.0/99,2.3', false],
  ['http://[::1]:9093', '::1', true],
  ['http://example.com', '*', true],
  ['http://example.com', '', false],
])('%s with NO_PROXY=%s goes directly: %s', (url, except, expected) => {
  expect(goesDirectly(url, except)).toBe(expected)
})

test('an entry of NO_PROXY counts whatever stands before it', async () => {
  await fc.assert(fc.property(fc.string(), (text) => goesDirectly('http://10.1.2.3', `${text},10.1.2.3`)))
})

test('an invalid proxy is refused without its password', async () => {
  const proxies = proxiesOf({ http_proxy: 'socks5://u:secret@127.0.0.1:1' })
  await expect(fetchByProxy(new URL('http://127.0.0.9:81'), {}, proxies)).rejects.toThrow(/^invalid proxy: [^@]*$/)
})

test('a receiver that offers HTTP/2 is asked with HTTP/1.1, so that a retry gets a new connection', async () => {
  const authority = createAuthority()
  const server = createSecureServer({ ...authority.issue('IP:127.0.0.1'), allowHTTP1: true }, (request, response) =>
    response.end(request.httpVersion),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  try {
    const url = new URL(`https://127.0.0.1:${server.address().port}`)
    const response = await fetchByProxy(url, {}, proxiesOf({}), readFileSync(authority.caFile, 'utf8'))
    expect(await response.text()).toBe('1.1')
  } finally {
    server.close()
    authority.remove()
  }
})
