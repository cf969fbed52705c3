import { AUTHORIZED, openApi, type TestApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

let clock: TestClock
let memory: SharedMemory
let server: ServerFixture
let api: TestApi

async function open(config = CONFIG, isRunning = true): Promise<void> {
  memory = new SharedMemory()
  clock = new TestClock()
  server = await openFixture(config, { memory, clock })
  if (isRunning) server.lifecycle.run()
  api = await openApi(server)
  for (const address of ['192.0.2.1', '192.0.2.2']) await server.report(address, Verdict.up)
}
afterEach(async () => {
  await api.close()
  await server.close()
})

/** Both services run in fra and iad, with IPv4 only. */
const TWO_SITES = CONFIG.replace(', "2001:db8::1"', '')
  .replace('[fra, sin]', '[fra, iad]')
  .replace('sin: [192', 'iad: [192')

const start = async (more = {}) =>
  (await api.post('/api/v1/drills', { site: 'fra', for: '30m', author: 'alice', ...more })).json()
const stateOf = async (id: string) => (await api.get(`/api/v1/drills/${id}`)).json()
const override = (target: string, action: string, more = {}) =>
  api.post('/api/v1/overrides', { target, action, reason: 'work', ...more })

function setLoads(loads: Record<string, number>): void {
  const { capacity, endpointIndex } = server.fleet
  const uses = capacity
    .sites(endpointIndex)
    .map((use) => ({ ...use, load: loads[use.site], excess: Math.max(0, loads[use.site]! - use.limit) }))
  jest.spyOn(capacity, 'sites').mockReturnValue(uses)
}

test('a drill predicts the loads and drains with an expiry; a dry run changes nothing', async () => {
  await open(TWO_SITES)
  setLoads({ fra: 1000, iad: 500 })
  expect(await start({ dryRun: true })).toMatchObject({
    refusals: [],
    warnings: expect.not.arrayContaining([expect.stringContaining('unknown')]),
    override: null,
  })
  const { override: drain, predicted } = await start()
  expect(predicted.loads).toMatchObject([
    { site: 'fra', after: 0 },
    { site: 'iad', after: 1500 },
  ])
  expect(drain).toMatchObject({ target: 'site:fra', action: 'drain', drill: true })
  await clock.advance(500)
  expect((await stateOf(drain.id)).end).toBeNull()
  clock.setWall(Date.parse(drain.startsAt) + 1_800_000)
  expect((await stateOf(drain.id)).end).toEqual({ at: drain.expiresAt, clearedBy: null })
})

const THREE_SITES = TWO_SITES.replace('title: Singapore', 'capacity: 4000')
  .replace('iad: [192.0.2.2]', '$&\n      sin: [192.0.2.5]')
  .replace('iad: [192.0.2.4]', '$&\n      sin: [192.0.2.6]')

test('a drill counts on clients to spill from a full site', async () => {
  await open(THREE_SITES)
  await server.report('192.0.2.5', Verdict.up)
  setLoads({ fra: 2000, iad: 2000, sin: 0 })
  expect(await start({ dryRun: true })).toMatchObject({
    refusals: [],
    predicted: { loads: [{ after: 0 }, { after: 2400 }, { after: 1600 }] },
  })
})

const FENCED = TWO_SITES.replace(
  '[{ failover: [fra, iad] }]',
  '[{ geo: { areas: { "country:DE": { sites: [fra], fence: on }, default: [fra, iad] } } }]',
)

test.each<[string, string, () => unknown, string]>([
  [
    'another site lacks room',
    TWO_SITES,
    () => setLoads({ fra: 2000, iad: 2000 }),
    'iad lacks room: its load would be 4000 of',
  ],
  [
    'the next site lacks room, and its clients do not spill',
    THREE_SITES.replaceAll('    pools:', '    capacity: off\n    pools:'),
    async () => {
      await server.report('192.0.2.5', Verdict.up)
      setLoads({ fra: 2000, iad: 2000, sin: 0 })
    },
    'iad lacks room: its load would be 4000 of',
  ],
  [
    'the load of a site without a capacity would not fit',
    TWO_SITES.replace(', capacity: 4000', ''),
    () => {
      const { capacity, endpointIndex } = server.fleet
      const answers = [{ service: 'web', site: 'fra', answers: 2500 }]
      jest.spyOn(capacity, 'measured').mockReturnValue({ sites: capacity.sites(endpointIndex), answers })
    },
    'iad lacks room: its load would be 2500 of',
  ],
  ['another site is full', TWO_SITES, () => setLoads({ fra: 0, iad: 3500 }), 'iad is over its limit: 3500 of'],
  [
    'a service runs only there',
    TWO_SITES.replace('      iad: [192.0.2.4]\n', '').replace(
      'policy: [{ failover: [fra, iad] }]\n    ttl',
      'policy: failover\n    ttl',
    ),
    () => 0,
    'no other site can serve all clients of plain',
  ],
  ['a fence has no other site', FENCED, () => 0, 'no other site can serve all clients of web'],
  ['another pool is down', TWO_SITES, () => server.report('192.0.2.2', Verdict.down), 'web/iad is down'],
  [
    'something is drained',
    TWO_SITES,
    () => override('iad', 'drain', { share: 0.1 }),
    '10 % drain of site:iad is in force',
  ],
  [
    'a drain is planned',
    TWO_SITES,
    () => override('iad', 'drain', { from: new Date(Date.now() + 600_000).toISOString() }),
    'drain of site:iad is in force or planned',
  ],
])('a drill is refused if %s', async (_, config, prepare, refusal) => {
  await open(config)
  await prepare()
  expect(await start()).toMatchObject({
    override: null,
    refusals: expect.arrayContaining([expect.stringContaining(refusal)]),
  })
  expect(server.fleet.overrides.inForce.filter(({ drill }) => drill)).toEqual([])
})

test('a drill needs one known site with endpoints, and a duration of at most a day', async () => {
  await open(TWO_SITES)
  expect((await start({ site: 'sin' })).refusals).toEqual(['sin has no endpoints'])
  for (const wrong of [{ site: 'fro' }, { site: '*' }, { for: '2d' }]) expect((await start(wrong)).status).toBe(400)
  expect((await stateOf('nothing')).status).toBe(404)
})

test.each([
  [', capacity: 3000', 'cannot tell whether there is room at iad'],
  [', capacity: 4000', 'the other sites have room: fra has no capacity'],
])('a drill without "%s" runs, and says that room is unknown', async (capacity, warning) => {
  await open(TWO_SITES.replace(capacity, ''))
  expect(await start()).toMatchObject({
    override: { drill: true },
    warnings: expect.arrayContaining([expect.stringContaining(warning)]),
  })
})

test.each<[string, () => unknown]>([
  ['iad is over its limit', () => setLoads({ fra: 0, iad: 3500 })],
  ['plain/iad is down', () => override('plain/iad', 'down')],
  ['plain/iad is drained', () => override('plain/iad', 'drain')],
])('a drill ends because %s', async (reason, cause) => {
  await open(TWO_SITES)
  const { id } = (await start()).override
  await cause()
  await clock.advance(500)
  expect((await stateOf(id)).end.clearedBy).toContain(`windrose, because ${reason}`)
})

test('a caller that leaves during the prediction stops it, and starts no drain', async () => {
  await open(TWO_SITES)
  const leave = new AbortController()
  const predict = server.clientShares.of.bind(server.clientShares)
  const predictions = jest.spyOn(server.clientShares, 'of').mockImplementation(async (...asked) => {
    leave.abort()
    await api.idle()
    return predict(...asked)
  })
  const body = JSON.stringify({ site: 'fra', for: '30m' })
  const headers = { ...AUTHORIZED, 'content-type': 'application/json' }
  await expect(api.call('POST', '/api/v1/drills', headers, body, leave.signal)).rejects.toThrow('aborted')
  await predictions.mock.results[0].value
  await clock.advance(500)
  expect(predictions).toHaveBeenCalledTimes(1)
  expect(server.fleet.overrides.inForce).toEqual([])
  expect(server.lines.filter(({ event }) => event === 'request_failed')).toEqual([])
})

test('a drill warns of a guarantee that it breaks', async () => {
  await open(`${TWO_SITES}guarantees: [{ clients: ["country:DE"], within: 2000km, lost: 0 }]\n`)
  expect((await start({ dryRun: true })).warnings.join()).toContain('is broken with this override')
})

test('another server ends the drill when a pool of another site goes down, and the history has the reason', async () => {
  await open(TWO_SITES, false)
  const other = await openFixture(TWO_SITES, { memory, name: 'ns2', clock })
  other.lifecycle.run()
  const exchange = async () => {
    for (const { fleet } of [server, other, server, other]) await fleet.beat()
    for (const { fleet } of [server, other]) fleet.step()
  }
  const fail = async (address: string) => {
    for (const fixture of [server, other]) await fixture.report(address, Verdict.down)
    await exchange()
    await clock.advance(500)
    await exchange()
  }
  try {
    await start()
    await fail('192.0.2.1')
    expect(other.fleet.overrides.inForce).toHaveLength(1)
    await fail('192.0.2.2')
    expect(server.fleet.overrides.inForce).toEqual([])
    const { actions } = (await api.get('/api/v1/audit')).json()
    expect(actions).toContainEqual(
      expect.objectContaining({ action: 'cleared', by: 'windrose, because web/iad is down' }),
    )
  } finally {
    await other.close()
  }
})
