import { repeatsIncident, statusHeadline } from '@windrose/messages'
import { AUTHORIZED, openApi } from '@windrose/server/testing/control-api'
import { ProbingFleet } from '@windrose/server/testing/probing-fleet'
import { CONFIG } from '@windrose/server/testing/server'
import { decide, UNPLACED } from '@windrose/steering'

const FRA = '192.0.2.1'
const IAD = '192.0.2.2'
const AVOIDED = `${CONFIG.replace(', "2001:db8::1"', '')}notify: [{ url: "http://127.0.0.1:1" }]\n`
/** Without extra probes, the samples follow the pattern of failures that a test makes up. */
const REGULAR = AVOIDED.replace('timeout: 2s', 'timeout: 2s, fall: 3')
const NOTED = REGULAR.replace('timeout: 2s', 'timeout: 2s, when_unreliable: note')
let fleet: ProbingFleet
let server = undefined as never
let api = undefined as never
let notices = []

async function open(config) {
  fleet = new ProbingFleet()
  notices = []
  server = await fleet.start('ns1', config, { sendNotification: async (_, notice) => void notices.push(notice) })
  for (const name of ['iad', 'sin']) fleet.startAgent(name)
  api = await openApi(server)
  // The disk is real, and the server reads its earlier incidents and notices first.
  while (!server.incidents.hasStarted || server.notifier.polledAt < 0) await pass(2)
  await pass(30)
}
afterEach(async () => {
  await api.close()
  await fleet.close()
})

async function pass(seconds) {
  for (let i = 0; i < seconds; i += 2) {
    await fleet.clock.advance(2000)
    await new Promise(setImmediate)
  }
}

/** One in four of the probes that follow a success fails. */
function sicken(...addresses) {
  const counts = new Map()
  fleet.resultOf = (name, { address }) => {
    if (!addresses.includes(address)) return {}
    counts.set(name + address, (counts.get(name + address) ?? 0) + 1)
    return counts.get(name + address) % 5 === 1 ? { outcome: 'failure', reason: 'status 503' } : {}
  }
}

function answer() {
  const { configuration, table } = server.fleet.endpointIndex
  return decide(configuration.services[0], 'ipv4', UNPLACED, table.health).variants[0].endpoints[0].label
}
const told = () => notices.map(({ kind, status }) => `${kind} ${status}`)
const get = async (path) => (await api.get(`/api/v1/${path}`)).json()
const SHARE = 'unreliable: about 25 % of its probes failed recently'

test('with "note", an unreliable pool has a note, a metric and a mark, and keeps its clients', async () => {
  await open(NOTED)
  sicken(FRA)
  await pass(140)
  const status = await get('status')
  expect(status.notes).toContainEqual({
    kind: 'unreliable',
    about: { services: ['web'] },
    service: 'web',
    message: `pool web/fra is ${SHARE}; its clients stay, because its check has "when_unreliable: note"`,
  })
  expect(status.endpoints[0]).toMatchObject({ verdict: 'up', flags: ['degraded'], reason: SHARE })
  expect(statusHeadline({ ...status, ready: true }).isHealthy).toBeUndefined()
  expect(server.metrics.collect().find(({ name }) => name === 'windrose_pool_unreliable_ratio').samples).toEqual([
    { labels: { service: 'web', site: 'fra' }, value: 0.26 },
  ])
  expect([answer(), told(), status.problems]).toEqual([FRA, [], []])
})

test('by default, clients move with one page, and return within five minutes of the repair', async () => {
  await open(AVOIDED)
  sicken(FRA)
  await pass(150)
  expect([answer(), told()]).toEqual([IAD, ['site_down down']])
  expect(notices[0].text).toContain('site fra is unreliable for web: about 25 % of its probes failed recently')
  expect((await get('services')).services[0].sites.map(({ isAvoided }) => isAvoided)).toEqual([true, undefined])
  const { problems, incidents } = await get('status')
  expect(problems).toMatchObject([{ kind: 'pool_unreliable', level: 'warn', subject: 'web/fra' }])
  expect([incidents, []].map((some) => repeatsIncident(problems[0], some))).toEqual([true, false])
  expect((await get('explain?name=www.gslb.example.com')).names[0].decision.trace[0]).toEqual({
    stage: 'health',
    text: `pool web/fra is ${SHARE}; clients get other pools`,
  })
  sicken()
  await pass(290)
  expect([answer(), told()]).toEqual([FRA, ['site_down down', 'site_down up']])
  expect(JSON.stringify(await get(`incidents/${incidents[0].id}`))).toContain(
    'about 25 % of its probes failed recently',
  )
  expect(await get('status')).toMatchObject({ problems: [], notes: [] })
})

test('the incident follows the share as it becomes known', async () => {
  await open(REGULAR)
  let count = 0
  fleet.resultOf = (_, { address }) => (address === FRA && count++ % 6 < 3 ? { outcome: 'failure' } : {})
  await pass(70)
  const percent = async () => Number(/\d+/.exec((await get('status')).incidents[0].reason))
  expect(await percent()).toBeGreaterThan(80)
  sicken(FRA)
  await pass(400)
  expect(await percent()).toBeLessThan(40)
})

test('if all pools are unreliable, clients stay, and the page says why', async () => {
  await open(AVOIDED)
  sicken(FRA, IAD)
  await pass(170)
  expect([answer(), new Set(told())]).toEqual([FRA, new Set(['pool_unreliable down'])])
  expect(notices[0].text).toContain(`${SHARE}; its clients stay, because they have no reliable pool`)
  expect(statusHeadline({ ...(await get('status')), ready: true }).heading).toBe('Users of web may get errors.')
})

test.each([
  ['is said to have no clients', AVOIDED.replaceAll(/, capacity: \d+/g, ''), 'it has no clients now'],
  ['may have the clients of a full site', AVOIDED, 'its clients stay, because they have no reliable pool'],
])('an unreliable standby %s', async (_, config, text) => {
  await open(config)
  sicken(FRA, IAD)
  await pass(170)
  const { message } = (await get('status')).problems.find(({ subject }) => subject === 'web/iad')
  expect(message).toBe(`pool web/iad is ${SHARE}; ${text}`)
})

test('IPv6 clients of an unreliable pool are not said to stay if they leave with the IPv4 clients', async () => {
  await open(AVOIDED.replace(`fra: [${FRA}]`, `fra: [${FRA}, "2001:db8::1"]`))
  sicken(FRA, '2001:db8::1')
  await pass(170)
  expect([answer(), told()]).toEqual([IAD, ['site_down down']])
})

test('the endpoints of a source are scored like any others', async () => {
  await open(AVOIDED.replace(`fra: [${FRA}]`, 'fra: []'))
  await api.call(
    'PUT',
    `/api/v1/services/web/pools/fra/endpoints/${FRA}`,
    { ...AUTHORIZED, 'content-type': 'application/json' },
    '{}',
  )
  await pass(20)
  expect(answer()).toBe(FRA)
  sicken(FRA)
  await pass(130)
  expect(answer()).toBe(IAD)
})

test.each([
  ['site_down', 'fra: [192.0.2.3], sin: [192.0.2.4]', 60, 1],
  ['site_down', 'fra: [192.0.2.3], sin: [192.0.2.4]', 700, 2],
  ['pool_unreliable', 'fra: [192.0.2.3]', 60, 1],
  ['pool_unreliable', 'fra: [192.0.2.3]', 700, 2],
])('%s: two pools of a site (%s) that sicken %d s apart send %d pages', async (kind, pools, seconds, pages) => {
  const service = (name, own) => `  ${name}: { policy: failover, checks: [tcp], pools: { ${own} } }\n`
  const services = service('web', pools.replace('192.0.2.3', FRA)) + service('plain', pools)
  await open(AVOIDED.replace(/(?<=services:\n).*(?=geo:)/s, services))
  sicken(FRA)
  await pass(seconds)
  sicken(FRA, '192.0.2.3')
  await pass(170)
  expect(server.fleet.verdicts.unreliable.pools).toHaveLength(2)
  expect(told()).toEqual(Array(pages).fill(`${kind} down`))
})
