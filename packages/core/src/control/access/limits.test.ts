import { request } from 'node:http'
import { connectionShares, descriptorLimit } from '@windrose/answering'
import { TOKEN } from '@windrose/server/testing/control-api'
import { openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { hashToken } from '@windrose/system'
import fc from 'fast-check'
import { createControlServer } from '../control-server.ts'
import { createGrants } from './grants.ts'
import { countValues } from './limit-bodies.ts'

let parts: ServerFixture
let server: ReturnType<typeof createControlServer>
let names: string[]
let opened: ReturnType<typeof request>[]

beforeEach(async () => {
  parts = await openFixture()
  names = ['a', 'b', 'c', 'd']
  opened = []
  const kept = () => names.map((name) => ({ name, role: 'operate' as const, sha256: hashToken(name) }))
  const rules = { grants: createGrants(() => TOKEN, kept), address: '', isLocal: false, readers: [], now: Date.now }
  server = createControlServer(parts, rules, connectionShares(descriptorLimit()).control)
  await server.listen({ host: '127.0.0.1', port: 0 })
})
afterEach(async () => {
  for (const connection of opened) connection.destroy()
  await server.close()
  await parts.close()
})

/** Sends the head of a request. With `expect`, `admitted` resolves when the server has seen it. */
function begin(method: string, path: string, token: string, more = {}) {
  const headers = {
    authorization: `Bearer ${token}`,
    ...(method === 'GET' ? {} : { 'content-type': 'application/json' }),
    ...more,
  }
  const sent = request({ host: '127.0.0.1', port: server.server.address().port, method, path, headers, agent: false })
  opened.push(sent.on('error', () => {}))
  sent.flushHeaders()
  return { sent, response: new Promise((resolve) => sent.on('response', (response) => resolve(response.resume()))) }
}

async function call(method: string, path: string, token: string, body?: string) {
  const { sent, response } = begin(method, path, token)
  sent.end(body)
  return response
}

/** Requests whose bodies never arrive. */
async function hang(count: number, path: string, token: string) {
  const begun = Array.from({ length: count }, () => begin('POST', path, token, { expect: '100-continue' }))
  await Promise.all(begun.map(({ sent }) => new Promise((resolve) => sent.on('continue', resolve))))
  return begun
}

const DRAIN = JSON.stringify({ target: 'fra', action: 'drain', reason: 'test' })
const drain = async (token = TOKEN) => (await call('POST', '/api/v1/overrides', token, DRAIN)).statusCode

test('one caller gets 32 event streams and all together 96, and a drain still works', async () => {
  const streams = async (token: string) => {
    const responses = await Promise.all(Array.from({ length: 33 }, () => call('GET', '/api/v1/events', token)))
    expect(responses.filter(({ statusCode }) => statusCode !== 200 && statusCode !== 503)).toEqual([])
    return responses.filter(({ statusCode }) => statusCode === 200).length
  }
  expect([await streams('a'), await streams('b'), await streams('c'), await streams('d')]).toEqual([32, 32, 32, 0])
  expect(await drain('a')).toBe(201)
})

test('an event stream ends when its token does', async () => {
  const response = await call('GET', '/api/v1/events', 'a')
  names = []
  await new Promise((resolve) => response.on('end', resolve))
  expect([response.statusCode, response.complete]).toEqual([200, true])
})

test('a request whose token ends before its body arrives is refused', async () => {
  const [{ sent, response }] = await hang(1, '/api/v1/overrides', 'a')
  names = []
  sent.end(DRAIN)
  expect([(await response).statusCode, parts.fleet.overrides.inForce]).toEqual([401, []])
})

test('a caller with 128 slow requests gets no more, others do, and its limit is free again when one ends', async () => {
  const [{ sent, response }] = await hang(128, '/api/v1/overrides', 'a')
  expect([await drain('a'), await drain('b')]).toEqual([503, 201])
  sent.end(DRAIN)
  await response
  expect(await drain('a')).toBe(201)
})

test('one caller may upload 8 simulations at a time, and all together 16', async () => {
  const simulate = async (token: string) => (await call('POST', '/api/v1/simulate', token, '{}')).statusCode
  await hang(8, '/api/v1/replay', 'a')
  expect([await simulate('a'), await simulate('b')]).toEqual([503, 200])
  await hang(8, '/api/v1/replay', 'b')
  expect(await simulate('c')).toBe(503)
})

test.each([
  ['PUT', '/api/v1/push/tcp/192.0.2.1', 16 * 1024],
  ['POST', '/api/v1/overrides', 16 * 1024],
  ['POST', '/api/v1/acme', 16 * 1024],
  ['POST', '/api/v1/simulate', 32 * 1024 * 1024],
])('%s %s refuses a body of more than %i octets before it arrives', async (method, path, max) => {
  expect((await begin(method, path, TOKEN, { 'content-length': max + 1 }).response).statusCode).toBe(413)
  expect((await call(method, path, TOKEN, '{}'.padEnd(max))).statusCode).not.toBe(413)
})

test('a body with more than 100,000 values is refused before it is parsed', async () => {
  const body = `{"kill": [${'{},'.repeat(50_000)} this is no JSON`
  expect((await call('POST', '/api/v1/simulate', 'a', body)).statusCode).toBe(413)
})

test('the count of values in a JSON text is never too low, and ignores what is in strings', async () => {
  const count = (value) =>
    typeof value === 'object' && value !== null
      ? Object.values(value).reduce((sum, member) => sum + count(member), 1)
      : 1
  await fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      const found = countValues(Buffer.from(JSON.stringify(value)))
      expect([found >= count(value), found <= 2 * count(value)]).toEqual([true, true])
    }),
  )
})
