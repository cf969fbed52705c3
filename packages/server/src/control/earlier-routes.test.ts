import { Verdict } from '@windrose/steering'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { AUTHORIZED, openApi, type TestApi } from '../testing/control-api.ts'
import { CONFIG, openFixture, type ServerFixture } from '../testing/server.ts'

let server: ServerFixture
let api: TestApi
let clock: TestClock

beforeEach(async () => {
  clock = new TestClock()
  server = await openFixture(
    CONFIG.replace('failover: [fra, iad]', 'failover: { tiers: [fra, iad], failback: manual }'),
    { clock },
  )
  api = await openApi(server)
})
afterEach(async () => {
  await api.close()
  await server.close()
})

async function failAndRecover() {
  await server.report('192.0.2.2', Verdict.up)
  for (const verdict of [Verdict.up, Verdict.down, Verdict.up]) {
    for (const address of ['192.0.2.1', '2001:db8::1']) await server.report(address, verdict)
    if (verdict === Verdict.down) await clock.advance(40_000)
  }
}

test('POST /api/v1/explain answers like GET, and says that it is deprecated', async () => {
  const question = { name: 'plain.gslb.example.com', client: 'country:DE', classes: '2' }
  const posted = await api.post('/api/v1/explain', question)
  const got = await api.get(`/api/v1/explain?${new URLSearchParams(question)}`, AUTHORIZED)
  expect([posted.statusCode, posted.headers['deprecation']]).toEqual([200, 'true'])
  expect({ ...posted.json(), at: 0 }).toEqual({ ...got.json(), at: 0 })
})

test("POST /api/v1/failback ends the drain of a pool that failed, and leaves an operator's drain", async () => {
  await failAndRecover()
  await api.post('/api/v1/overrides', { target: 'web/fra', action: 'drain', reason: 'work', author: 'alice' })
  expect((await api.post('/api/v1/failback', { pool: 'web/fra', author: 'bob' })).json()).toEqual({
    pool: 'web/fra',
    held: [],
  })
  expect(server.fleet.overrides.inForce.map(({ author }) => author)).toEqual(['alice'])
  expect(server.lines).toContainEqual(expect.objectContaining({ event: 'override_cleared', by: 'bob' }))
})

test.each([
  ['/api/v1/failback', { pool: 'web/iad' }, 404],
  ['/api/v1/failback', { pool: 'fra' }, 400],
  ['/api/v1/failback', ['web/fra'], 400],
  ['/api/v1/explain', { nme: 'a' }, 400],
])('POST %s refuses %j with status %d', async (path, body, status) => {
  expect((await api.post(path, body)).statusCode).toBe(status)
})

test('the earlier routes need a token, and failback the role operate', async () => {
  const headers = { host: 'localhost', 'content-type': 'application/json' }
  const reader = { ...headers, authorization: 'Bearer token-of-a-reader' }
  expect((await api.call('POST', '/api/v1/explain', headers, '{}')).statusCode).toBe(401)
  expect((await api.call('POST', '/api/v1/failback', reader, '{"pool":"web/fra"}')).statusCode).toBe(403)
})

test('the OpenAPI document lists the earlier routes as deprecated', async () => {
  const { paths } = (await api.get('/api/v1/openapi.json')).json()
  expect(paths['/api/v1/failback'].post.deprecated).toBe(true)
  expect(paths['/api/v1/explain'].post.responses[200]).toEqual(paths['/api/v1/explain'].get.responses[200])
})

test("the status has the fields of the first release beside today's", async () => {
  await failAndRecover()
  const { agent, store, held, endpoints, startedAt } = (await api.get('/api/v1/status')).json()
  expect(agent).toMatchObject({ name: 'ns1', vantage: 'fra', targets: 3, skipped: { stillRunning: 0 } })
  expect(store).toEqual({ kind: 'memory', up: true, since: startedAt, reason: '', ageSeconds: 0 })
  expect(held).toEqual([{ pool: 'web/fra', until: null }])
  expect(endpoints.map(({ real }) => real)).toEqual(endpoints.map(({ checks }) => checks))
})

test('the response to clearing an override has it under "override" too', async () => {
  const { override } = (await api.post('/api/v1/overrides', { target: 'fra', action: 'drain', reason: 'work' })).json()
  expect((await api.clear(override.id)).json()).toMatchObject({ override, cleared: [override] })
})
