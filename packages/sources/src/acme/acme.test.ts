import { createGrants } from '@windrose/core/control/access/grants'
import { formatName } from '@windrose/dns'
import { AUTHORIZED, openApi, type TestApi, TOKEN } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture, startAgain } from '@windrose/server/testing/server'
import { hashToken } from '@windrose/system'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

const VALUE = 'LHDhK3oGRvkiefQnx7OOczTY5Tic_xZ6HcMOc_gmtoM'
const OTHER = 'MsijOYZxqyjGnFGwhjrhfg-Xgbl5r68WPda0J9EgqqI'

let clock: TestClock
let server: ServerFixture
let api: TestApi

beforeEach(async () => {
  clock = new TestClock()
  server = await openFixture(`${CONFIG}    acme: ["@", www]\n`, { clock })
  api = await openApi(server)
})
afterEach(async () => {
  await api.close()
  await server.close()
})

/** The newest snapshot's answers, by owner. */
function published(): Record<string, number> {
  const { challenges = new Map() } = server.served.current.snapshot
  return Object.fromEntries(
    [...challenges].map(([key, values]) => [
      formatName(Uint8Array.from(key, (c: string) => c.charCodeAt(0))),
      values.length,
    ]),
  )
}

const present = (name: string, value: string, rest = {}) => api.post('/api/v1/acme', { name, value, ...rest })
const cleanUp = (path: string) => api.call('DELETE', `/api/v1/acme/${path}`, AUTHORIZED)

test('a name and its wildcard share one record set, without duplicate values', async () => {
  const { statusCode, json } = await present('gslb.example.com', VALUE, { author: 'certbot' })
  expect([statusCode, json().servers]).toEqual([201, { have: ['fra/ns1'], missing: [] }])
  // Records of the same millisecond are listed in the order of their random ids.
  await clock.advance(1)
  await present('*.gslb.example.com', OTHER)
  await present('_acme-challenge.GSLB.example.com.', OTHER)
  expect(published()).toEqual({ '_acme-challenge.gslb.example.com.': 2 })
  const { challenges } = (await api.get('/api/v1/acme')).json()
  expect(challenges[0]).toMatchObject({ name: '_acme-challenge.gslb.example.com.', value: VALUE, author: 'certbot' })
  expect((await cleanUp(`gslb.example.com?value=${OTHER}`)).json().cleared).toHaveLength(2)
  expect(published()).toEqual({ '_acme-challenge.gslb.example.com.': 1 })
  await cleanUp('gslb.example.com')
  expect(published()).toEqual({})
  expect((await cleanUp('gslb.example.com')).json().cleared).toEqual([])
})

test('a repeated request tells which servers have the record, and sets it only if it is missing', async () => {
  const first = (await present('www.gslb.example.com', VALUE, { isRepeat: true })).json()
  await clock.advance(1000)
  expect((await present('www.gslb.example.com', VALUE, { isRepeat: true })).json()).toEqual(first)
  expect((await api.get('/api/v1/acme')).json().challenges).toEqual([first.challenge])
})

test('a record survives a reload, and expires', async () => {
  const { challenge } = (await present('www.gslb.example.com', VALUE)).json()
  expect(Date.parse(challenge.expiresAt) - Date.parse(challenge.createdAt)).toBe(3_600_000)
  await server.reloader.reload('api')
  expect(published()).toEqual({ '_acme-challenge.www.gslb.example.com.': 1 })
  await cleanUp('www.gslb.example.com')
  const { expiresAt } = (await present('www.gslb.example.com', VALUE, { for: '200ms' })).json().challenge
  clock.setWall(Date.parse(expiresAt))
  server.fleet.step()
  expect(published()).toEqual({})
})

test.each([
  [{ name: 'ns1.gslb.example.com', value: VALUE }, 404, 'ns1.gslb.example.com is not listed under "acme" of its zone'],
  [{ name: 'www.gslb.example.com', value: 'token' }, 400, 'invalid value "token": expected the 43 characters'],
  [{ name: 'www.gslb.example.com', value: VALUE, for: '30d' }, 400, 'expected a duration of at most 7d'],
  [{ name: 'a..b', value: VALUE }, 400, 'invalid name "a..b"'],
])('%j is refused with a sentence', async (body, status, sentence) => {
  const { statusCode, json } = await api.post('/api/v1/acme', body)
  expect([statusCode, json().detail]).toEqual([status, expect.stringContaining(sentence)])
  expect(published()).toEqual({})
})

test('one author may set 2,000 records in a day, and all together 8,000', async () => {
  const fill = (author: string) => {
    const times = { createdAt: clock.wallMs() - 2000, expiresAt: clock.wallMs() - 1000 }
    const made = Array.from({ length: 2000 }, (_, i) => ({
      id: `${author}${i}`,
      name: 'x.',
      value: VALUE,
      author,
      ...times,
    }))
    return server.fleet.change(server.fleet.challenges, { made })
  }
  const status = async (author: string) => (await present('gslb.example.com', VALUE, { author })).statusCode
  await fill('a')
  expect([await status('a'), await status('b')]).toEqual([429, 201])
  for (const author of ['c', 'd', 'e']) await fill(author)
  expect(await status('b')).toBe(429)
})

test('a challenge waits until a secondary answers with it, and names the one that never does', async () => {
  const ask = async ({ port }) => ({ answers: port === 5301 ? [{ rdata: Buffer.from(`+${VALUE}`) }] : [] })
  const secondaries = 'secondaries: { allow: [127.0.0.1], notify: ["127.0.0.1:5301", "127.0.0.1:5302"] }'
  const primary = await openFixture(`${CONFIG}    acme: [www]\n    ${secondaries}\n`, { clock, host: { dns: { ask } } })
  const own = await openApi(primary)
  const reply = await own.post('/api/v1/acme', { name: 'www.gslb.example.com', value: VALUE })
  await own.close()
  await primary.close()
  expect(reply.json().secondaries).toEqual({ have: ['127.0.0.1 port 5301'], missing: ['127.0.0.1 port 5302'] })
})

test.each([
  [{ role: 'acme' }, 'www.gslb.example.com', ''],
  [{ role: 'administer' }, 'www.gslb.example.com', ''],
  [{ role: 'operate' }, 'www.gslb.example.com', 'has the role operate; this needs acme. To make such a token'],
  [{ role: 'operate', team: 'shop' }, 'www.gslb.example.com', 'has the role operate; this needs acme'],
  [{ role: 'acme', domains: ['WWW.gslb.example.com.'] }, 'www.GSLB.example.com', ''],
  [{ role: 'acme', domains: ['a.example', '*.gslb.example.com'] }, '_acme-challenge.gslb.example.com', ''],
  [{ role: 'acme', domains: ['*.gslb.example.com'] }, 'www.gslb.example.com', 'this needs www.gslb.example.com'],
  [{ role: 'acme', domains: ['gslb.example.com'] }, 'www.gslb.example.com', 'limited to the domain gslb.example.com;'],
  [{ role: 'acme', domains: ['www.gslb.example.com'] }, '*.gslb.example.com', 'this needs gslb.example.com'],
])('the token %j sets and removes the challenge of %s, or is refused with "%s"', async (grant, name, refusal) => {
  const grants = createGrants(
    () => TOKEN,
    () => [{ name: 'web1', sha256: hashToken('secret'), ...grant }],
  )
  const limited = await openApi(server, { grants })
  const headers = { ...AUTHORIZED, authorization: 'Bearer secret' }
  const body = JSON.stringify({ name, value: VALUE })
  const replies = [
    await limited.call('POST', '/api/v1/acme', { ...headers, 'content-type': 'application/json' }, body),
    await limited.call('DELETE', `/api/v1/acme/${name}`, headers),
  ]
  await limited.close()
  expect(replies.map(({ statusCode }) => statusCode)).toEqual(refusal === '' ? [201, 200] : [403, 403])
  for (const reply of replies) expect(reply.json().detail ?? '').toContain(refusal)
})

test('the audit has each challenge once, also after it was removed, and after a restart', async () => {
  await present('www.gslb.example.com', VALUE, { author: 'certbot' })
  await cleanUp('www.gslb.example.com')
  const expected = [{ at: expect.any(String), name: '_acme-challenge.www.gslb.example.com.', by: 'certbot' }]
  expect((await api.get('/api/v1/audit')).json().challenges).toEqual(expected)
  await server.lifecycle.stop()
  const next = startAgain(server)
  const nextApi = await openApi(next)
  const { challenges } = (await nextApi.get('/api/v1/audit')).json()
  await nextApi.close()
  await next.lifecycle.stop()
  expect(challenges).toEqual(expected)
})

test('the audit keeps a challenge that came another way, after the fleet has forgotten it', async () => {
  const createdAt = clock.wallMs()
  const made = Array.from({ length: 1001 }, (_, i) => ({
    ...{ id: `id${i}`, name: `_acme-challenge.${i}.`, value: VALUE, author: 'update:key' },
    ...{ createdAt: createdAt - 1001 + i, expiresAt: createdAt + i },
  }))
  await server.fleet.change(server.fleet.challenges, { made })
  await clock.advance(10_000)
  clock.setWall(createdAt + 2 * 86_400_000)
  await present('www.gslb.example.com', VALUE)
  expect(server.fleet.challenges.set.made.has('id0')).toBe(false)
  const { challenges } = (await api.get(`/api/v1/audit?to=${new Date(createdAt - 1001).toISOString()}`)).json()
  expect(challenges).toMatchObject([{ name: '_acme-challenge.0.', by: 'update:key' }])
})
