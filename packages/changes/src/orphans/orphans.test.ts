import { AUTHORIZED, openApi, type TestApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture, ZONE } from '@windrose/server/testing/server'
import { findOrphans } from '@windrose/what-if'
import { Problems } from '../../../fleet/src/problems/problems.ts'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { startOrphans } from './orphans.ts'
import { followReferrers } from './referrers.ts'

const FIRST = CONFIG.replace('services:\n', 'services:\n  app: { policy: all, pools: { fra: [] } }\n').replace(
  'plain: plain }',
  'plain: plain }\n    templates: { "*.apps": app }',
)
const RENAMED = FIRST.replaceAll('plain', 'simple')
const REPLACED = RENAMED.replaceAll(/192\.0\.2\.([34])/g, '192.0.2.2$1')
const HOST = 'shop.apps.gslb.example.com'

let [server, api, clock] = [] as unknown as [ServerFixture, TestApi, TestClock]
beforeEach(async () => {
  clock = new TestClock()
  server = await openFixture(FIRST, { clock })
  api = await openApi(server)
})
afterEach(async () => {
  await api.close()
  await server.close()
})

const JSON_TYPE = { ...AUTHORIZED, 'content-type': 'application/json' }
const remove = async (path) => (await api.call('DELETE', `/api/v1/${path}`, AUTHORIZED)).statusCode
const giveToken = (limits) => server.tokens.set([{ name: 'scaler', role: 'register', sha256: '', ...limits }])

async function drain(target, more = {}) {
  const reply = await api.post('/api/v1/overrides', { target, action: 'drain', reason: 'work', author: 'al', ...more })
  return reply.json().override.id
}

async function put(path, body = {}) {
  expect((await api.call('PUT', `/api/v1/services/${path}`, JSON_TYPE, JSON.stringify(body))).statusCode).toBe(200)
}

async function plan(text, token = AUTHORIZED.authorization) {
  const body = JSON.stringify({ config: 'new.yaml', files: { 'new.yaml': text, 'gslb.zone': ZONE } })
  const reply = await api.call('POST', '/api/v1/plan', { ...JSON_TYPE, authorization: token }, body)
  return reply.json().orphans.map(({ message }) => message)
}

async function reload(text) {
  server.writeConfig(text)
  const { warnings } = (await api.post('/api/v1/reload')).json()
  return warnings.map(({ message }) => message)
}

async function problems(afterMs = 7000) {
  await clock.advance(afterMs)
  return server.fleet.problems.all.flatMap(({ kind, message }) => (kind === 'orphaned' ? message : []))
}

test('the plan, the reload and the status name what a replaced service leaves behind, until the name returns', async () => {
  const now = await drain('plain/fra')
  const planned = await drain('plain', { from: new Date(clock.wallMs() + 3_600_000).toISOString() })
  await put('plain/pools/sin/sources/asg', { endpoints: ['192.0.2.9'] })
  await put('plain/pools/sin/endpoints/192.0.2.10')
  giveToken({ services: ['web', 'plain'] })
  const others = [
    `override ${now} (drain plain/fra) matches no endpoint: there is no service "plain"`,
    `override ${planned} (drain service:plain) matches no endpoint: there is no service "plain"`,
    'the endpoints of sources asg, endpoint:192.0.2.10 in plain/sin are ignored: there is no service "plain"',
  ]
  const limit = 'is limited to the service "plain", which the configuration does not have'
  const all = [...others, `token "scaler" ${limit}`]
  expect(await plan(REPLACED)).toEqual(all)
  expect(await plan(REPLACED, 'Bearer token-of-a-reader')).toEqual(others)
  expect(await reload(REPLACED)).toEqual(expect.arrayContaining(all))
  expect(server.lines.filter(({ event }) => event === 'override_unmatched')).toHaveLength(2)
  expect(await problems(3000)).toEqual([])
  expect(await problems()).toEqual([...others, `a token ${limit}`])
  expect(await plan(REPLACED.replace('ttl: 60s', 'ttl: 20s'))).toEqual([])
  await reload(FIRST)
  expect(await problems(1000)).toEqual([])
})

test('a rename orphans only a forced "up", and the new names end the drains', async () => {
  await drain('plain/fra')
  const booking = await drain('plain', { from: new Date(clock.wallMs() + 3_600_000).toISOString() })
  const up = await drain('plain/sin', { action: 'up' })
  const orphans = [`override ${up} (up plain/sin) matches no endpoint: there is no service "plain"`]
  expect(await plan(RENAMED)).toEqual(orphans)
  await reload(RENAMED)
  expect(await problems()).toEqual(orphans)
  const { overrides, planned } = (await api.call('GET', '/api/v1/overrides', AUTHORIZED)).json()
  expect([...overrides, ...planned].map(({ target }) => target)).toEqual(['simple/fra', 'plain/sin', 'service:simple'])
  // The new name finds the booking, but only its id ends it.
  const refusal = await api.call('DELETE', '/api/v1/overrides/simple', AUTHORIZED)
  expect(JSON.stringify(refusal.json())).toContain(`to cancel it, clear its id ${booking}`)
  for (const target of ['simple/fra', booking]) expect(await remove(`overrides/${target}`)).toBe(200)
  expect([...server.fleet.overrides.inForce, ...server.fleet.overrides.planned].map(({ id }) => id)).toEqual([up])
})

test('the plan and the reload say which overrides follow a rename', async () => {
  const id = await drain('plain/fra')
  await drain('web/fra')
  const notes = [`override ${id} (drain plain/fra) follows its addresses, and applies to simple/fra`]
  const ofOverrides = (lines) => lines.filter((line) => line.startsWith('override'))
  const reply = await api.post('/api/v1/plan', {
    config: 'new.yaml',
    files: { 'new.yaml': RENAMED, 'gslb.zone': ZONE },
  })
  expect(ofOverrides(reply.json().notes)).toEqual(notes)
  expect(ofOverrides(await reload(RENAMED))).toEqual(notes)
  expect(ofOverrides(await reload(RENAMED))).toEqual([])
})

test('the plan of a rename moves no client back to a drained pool', async () => {
  await drain('plain/fra')
  const reply = await api.post('/api/v1/plan', {
    config: 'new.yaml',
    files: { 'new.yaml': RENAMED.replace('simple: simple', 'plain: simple'), 'gslb.zone': ZONE },
  })
  expect(reply.json()).toMatchObject({ changed: true, moved: 0, moves: [] })
})

test('a drain follows the addresses of a source when they register under the new name', async () => {
  const emptied = FIRST.replace('sin: [192.0.2.4]', 'sin: []')
  await reload(emptied)
  await put('plain/pools/sin/endpoints/192.0.2.9')
  await drain('plain/sin')
  await reload(emptied.replaceAll('plain', 'simple'))
  await put('simple/pools/sin/endpoints/192.0.2.9')
  expect(server.fleet.overrides.inForce.map(({ target }) => target)).toMatchObject([{ service: 'simple', site: 'sin' }])
})

test.each([
  ['service', REPLACED],
  ['site', FIRST.replaceAll('sin', 'hkg').replace('[192.0.2.4]', '[192.0.2.5]')],
  ['pool', FIRST.replace('[fra, sin]', '[fra, iad]').replace('sin: [192.0.2.4', 'iad: [192.0.2.5')],
])('the drains and lists of a removed %s can be removed', async (_, text) => {
  await drain('plain/sin')
  await put('plain/pools/sin/sources/asg', { endpoints: ['192.0.2.9'] })
  await put('plain/pools/sin/sources/dns', { endpoints: ['192.0.2.11'] })
  await put('plain/pools/sin/endpoints/192.0.2.10')
  await reload(text)
  expect(await problems()).toHaveLength(2)
  const paths = ['overrides/plain/sin', 'sites/sin/sources/asg', 'services/plain/pools/sin/sources/dns']
  for (const path of [...paths, 'services/plain/pools/sin/endpoints/192.0.2.10']) expect(await remove(path)).toBe(200)
  expect(await problems(1000)).toEqual([])
})

test('patterns, and endpoints and hosts that may register, are no problem', async () => {
  const endpoint = 'plain/pools/sin/endpoints/192.0.2.9'
  const host = `${HOST}/pools/fra/endpoints/192.0.2.9`
  for (const path of [endpoint, host]) await put(path)
  while (!server.served.current.compiled.configuration.hosts.includes(HOST)) await clock.advance(100)
  for (const target of ['plain/sin/192.0.2.9', HOST, `${HOST}/fra`, 'site:x*', 'web/sin/10.*']) await drain(target)
  for (const path of [endpoint, host]) await remove(`services/${path}`)
  while (server.served.current.compiled.configuration.hosts.includes(HOST)) await clock.advance(1000)
  giveToken({ services: [HOST, 'new-*'], sites: ['x*'], sources: ['new'] })
  expect(await problems()).toEqual([])
  expect(await plan(FIRST.replace('ttl: 60s', 'ttl: 20s'))).toEqual([])
  expect(await plan(FIRST.replace(/ +templates:.*/, ''))).toHaveLength(3)
})

test('a plan names a pattern that loses its endpoints', async () => {
  const id = await drain('service:pl*')
  expect(await plan(RENAMED)).toEqual([`override ${id} (drain service:pl*) matches no endpoint`])
})

test('the drain of an endpoint that left the configuration is an orphan, also after a restart, until a source has it', async () => {
  const id = await drain('plain/sin/192.0.2.4')
  const moved = FIRST.replace('sin: [192.0.2.4]', 'sin: []')
  const message = `override ${id} (drain plain/sin/192.0.2.4) matches no endpoint: the configuration no longer has it`
  expect(await plan(moved)).toEqual([message])
  await reload(moved)
  expect(await problems()).toEqual([message])
  while (followReferrers(server, server.sources.registry)().configured.size === 0) await clock.advance(10)
  await put('plain/pools/sin/endpoints/192.0.2.4')
  expect(await problems(1000)).toEqual([])
  await remove('services/plain/pools/sin/endpoints/192.0.2.4')
  expect(await problems()).toEqual([])
})

test('a token counts with its sites and its check unless it has expired, and a declared list never does', async () => {
  const lists = ['file:a.txt', 'srv:a.test'].map((source) => ({ service: 'gone', site: 'fra', source }))
  const referrers = followReferrers(server, server.sources.registry)
  const find = () => findOrphans(server.served.configured.configuration, { ...referrers(), lists })
  giveToken({ sites: ['ams', 'fra'], check: 'beat' })
  expect(find().map(({ message }) => /the (\w+ "\w+")/.exec(message)![1])).toEqual(['site "ams"', 'check "beat"'])
  giveToken({ sites: ['ams'], expires: '2020-01-01T00:00:00Z' })
  expect(find()).toEqual([])
})

test('a revision on trial makes no new problem, and hides none', async () => {
  const problems = new Problems(server.log, { now: clock.monotonicMs, timeMs: clock.wallMs })
  let isOnTrial = false
  startOrphans({ ...server, fleet: { problems } }, followReferrers(server, server.sources.registry), () => isOnTrial)
  const countAfter = (ms) => clock.advance(ms).then(() => problems.all.length)
  giveToken({ sites: ['ams'], services: ['plain'] })
  expect(await countAfter(7000)).toBe(1)
  isOnTrial = true
  await reload(RENAMED)
  expect(await countAfter(20_000)).toBe(1)
  isOnTrial = false
  expect(await countAfter(7000)).toBe(2)
})
