import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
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
  ['http://[2001:db8::1]:9093', '2001:db8::1', true],
  ['http://localhost.example.com', '', false],
  ['http://127.0.0.1.example.com', '', false],
  ['http://[::ffff:7f:1]', '', false],
  ['http://example.com', '*', true],
  ['http://example.com', '', false],
])('%s with NO_PROXY=%s goes directly: %s', (url, except, expected) => {
  expect(goesDirectly(url, except)).toBe(expected)
})

test.each([
  'localhost',
  'LOCALHOST.',
  'a.localhost',
  '127.8.9.1',
  '127.1',
  '[::1]',
  '[::ffff:127.0.0.1]',
  '0.0.0.0',
  '[::]',
])('a request for %s goes to no proxy', (host) => {
  expect([goesDirectly(`http://${host}:8053`, ''), goesDirectly(`https://${host}`, '')]).toEqual([true, true])
})

test('a redirection to loopback leaves the proxy and the login behind', async () => {
  const asked = []
  const server = createServer(({ url, headers }, response) => {
    asked.push([url, headers.authorization])
    if (url === '/moved') response.end('here')
    else response.writeHead(302, { location: `${origin}/moved` }).end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const origin = `http://127.0.0.1:${server.address().port}`
  try {
    const init = { headers: { authorization: 'Bearer secret' } }
    const response = await fetchByProxy(new URL('http://mirror.invalid/x'), init, proxiesOf({ http_proxy: origin }))
    expect(await response.text()).toBe('here')
    expect(asked).toEqual([
      ['http://mirror.invalid/x', 'Bearer secret'],
      ['/moved', undefined],
    ])
  } finally {
    server.close()
  }
})

test('a receiver may have a port that browsers block, and reply without a body', async () => {
  const server = createServer((_, response) => response.writeHead(204).end())
  await once(server.listen(10_080, '127.0.100.80'), 'listening')
  try {
    const init = { method: 'POST', body: '{}' }
    expect((await fetchByProxy(new URL('http://127.0.100.80:10080'), init, proxiesOf({}))).status).toBe(204)
  } finally {
    server.close()
  }
})

test('an entry of NO_PROXY counts whatever stands before it', async () => {
  await fc.assert(fc.property(fc.string(), (text) => goesDirectly('http://10.1.2.3', `${text},10.1.2.3`)))
})

test('an invalid proxy is refused without its password', async () => {
  const proxies = proxiesOf({ http_proxy: 'socks5://u:secret@127.0.0.1:1' })
  await expect(fetchByProxy(new URL('http://receiver.invalid'), {}, proxies)).rejects.toThrow(/^invalid proxy: [^@]*$/)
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
