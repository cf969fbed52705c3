import { statusHeadline } from '@windrose/messages'
import { openApi } from '@windrose/server/testing/control-api'
import { ProbingFleet } from '@windrose/server/testing/probing-fleet'
import { CONFIG, startAgain } from '@windrose/server/testing/server'

const A = '192.0.2.1'
const B = '192.0.2.11'
const C = '192.0.2.12'
const IAD = '192.0.2.2'
/** Its bad machine stays in the answers. */
const NEEDS_BOTH = `{ endpoints: [${A}, ${B}], min_healthy: 2 }`
let fleet
let server
let api
let notices
let faults
let seen

/** `faults` has a function for each bad address, which gets the vantage and tells whether a probe fails now. */
async function open({
  pool = `[${A}, ${B}]`,
  check = ', when_unreliable: note',
  service = '',
  before = {},
  edit = (text) => text,
} = {}) {
  fleet = new ProbingFleet()
  faults = { ...before }
  notices = []
  fleet.resultOf = (name, { address }) => (faults[address]?.(name) ? { outcome: 'failure', reason: 'status 503' } : {})
  const config = CONFIG.replace(`[${A}, "2001:db8::1"]`, pool)
    // Extra probes would use up the pattern of failures that a test makes up.
    .replace('timeout: 2s', `timeout: 2s, fall: 3${check}`)
    .replace('    checks: [tcp]', `    checks: [tcp]\n    ${service}`)
  const host = { sendNotification: async (_, notice) => void notices.push(notice) }
  server = await fleet.start('ns1', edit(`${config}notify: [{ url: "http://127.0.0.1:1" }]\n`), host)
  api = await openApi(server)
  for (const name of ['iad', 'sin']) fleet.startAgent(name)
  server.shares.follow(() => seen.push(server.shares.current.services.get('web')))
  while (!server.incidents.hasStarted || server.notifier.polledAt < 0) await pass(2)
  await pass(40)
}
afterEach(async () => {
  await api.close()
  await fleet.close()
})

/** Returns the seconds that were lost meanwhile. */
async function pass(seconds) {
  seen = []
  for (let i = 0; i < seconds; i += 2) {
    await fleet.clock.advance(2000)
    await new Promise(setImmediate)
  }
  return seen.reduce((sum, step) => sum + 2 * (step?.share ?? 0), 0)
}

const dead = () => true
/** No two vantages fail at the same time. */
const oneIn = (n) => (name) => Math.floor(fleet.clock.monotonicMs() / 5000) % n === ['ns1', 'iad', 'sin'].indexOf(name)
const told = () => notices.map(({ kind, status }) => `${kind} ${status}`)
const errors = (of = server) => of.fleet.problems.all.filter(({ kind }) => kind === 'requests_failing')
const override = (target, action, more = {}) =>
  api.post('/api/v1/overrides', { target, action, reason: 'test', author: 'alice', ...more })
const gauge = () =>
  server.metrics.collect().find(({ name }) => name === 'windrose_service_failed_requests_ratio').samples

test('a healthy service has the share 0, one without checks has none, and no beat has counts', async () => {
  await open()
  expect(gauge()).toEqual([{ labels: { service: 'web' }, value: 0 }])
  expect(server.shares.current.changed.size).toBe(0)
  expect([...server.fleet.replication.replicator.received.values()].map(({ body }) => 'counted' in body)).toEqual([
    false,
    false,
  ])
})

test('requests to the last resort count apart while it works, and as failed while it does not', async () => {
  const sorry = `services:\n  sorry: { policy: all, checks: [tcp], pools: { iad: [${C}] } }\n`
  await open({ service: 'on_all_down: sorry', edit: (text) => text.replace('services:\n', sorry) })
  const latestAfter = async (failing) => {
    faults = Object.fromEntries(failing.map((address) => [address, dead]))
    await pass(120)
    return [seen.at(-1).share, seen.at(-1).lastResort]
  }
  expect(await latestAfter([A, B])).toEqual([0, 0])
  expect(await latestAfter([A, B, IAD])).toEqual([0, 1])
  expect(await latestAfter([A, B, IAD, C])).toEqual([1, 0])
  expect(await latestAfter([])).toEqual([0, 0])
})

test('the survivor of a pair that fails a third of its requests is paged once, and resolved after its repair', async () => {
  await open()
  faults = { [A]: oneIn(3), [B]: dead }
  await pass(180)
  expect(notices).toMatchObject([{ severity: 'page', harms: [{ kind: 'partial', service: 'web' }] }])
  expect(notices[0].text).toMatch(
    /^New: about 3\d % of the requests fail for clients of web, .* web\/fra\/192.0.2.1\. What to do/,
  )
  expect(statusHeadline(server.status.summary('')).heading).toBe('Users of web may get errors.')
  expect((await pass(300)) / 300).toBeCloseTo(1 / 3, 1)
  expect(gauge()[0].value).toBeGreaterThan(0.25)
  faults = {}
  await pass(150)
  expect(errors()[0].message).toBe('clients of web had failing requests, and their recovery is not confirmed yet')
  await pass(150)
  expect([told(), errors()]).toEqual([['requests_failing down', 'requests_failing up'], []])
})

test('two dead machines of three that are forced up fail two thirds, and the page names the override', async () => {
  await open({ pool: `[${A}, ${B}, ${C}]` })
  await override('web/fra', 'up')
  faults = { [A]: dead, [B]: dead }
  await pass(150)
  expect(errors()[0].message).toMatch(/^about 67 % .* \(forced up by alice\).* \(forced up by alice\)$/)
  expect(errors()[0].failedShare).toBe(0.67)
  const twoThirds = expect.closeTo(2 / 3)
  expect(Object.fromEntries(seen.at(-1).sites)).toEqual({
    fra: { own: twoThirds, caused: twoThirds },
    iad: { own: 0, caused: 0 },
  })
  await override('web/fra', 'up', { outage: ['web'], for: '1h' })
  await pass(200)
  expect([errors(), seen.at(-1)]).toMatchObject([[], { share: twoThirds, isAnnounced: true }])
})

test('a failover costs half of the TTL and pages only for the site', async () => {
  await open({ pool: `[${A}]`, service: 'ttl: { min: 300s, max: 300s }' })
  faults = { [A]: dead }
  expect((await pass(330)) / 300).toBeCloseTo(0.5, 1)
  expect([told(), seen.at(-1).sites.get('fra')]).toEqual([['site_down down'], { own: 1, caused: 0 }])
})

test('one bad vantage costs nothing, and does not confirm the later fault of another', async () => {
  await open()
  faults = { [A]: (name) => name === 'iad' }
  expect(await pass(300)).toBe(0)
  faults = { [A]: (name) => name === 'sin' }
  expect(await pass(300)).toBeLessThan(15)
  expect(told()).toEqual([])
})

test('a dead machine that all_while_any_up keeps counts for the history, and pages nobody', async () => {
  await open({ pool: `{ endpoints: [${A}, ${B}], all_while_any_up: on }` })
  faults = { [A]: dead }
  await pass(720)
  expect([seen.at(-1).share, told()]).toEqual([0.5, []])
})

test('addresses of a family that has never worked count for nothing', async () => {
  await open({ pool: `[${A}, "2001:db8::1"]`, before: { '2001:db8::1': dead } })
  expect([await pass(300), seen.at(-1).sites.get('fra').own, told()]).toEqual([0, 0, []])
})

test('a service that has never worked has no data', async () => {
  await open({ before: { [A]: dead, [B]: dead, [IAD]: dead } })
  await pass(200)
  expect([gauge(), errors()]).toEqual([[], []])
})

test('a service that is forced down loses all requests, and pages nobody', async () => {
  await open()
  await override('web', 'down')
  await pass(200)
  expect([seen.at(-1).share, errors()]).toEqual([1, []])
})

test('a service that was forced down before its first results loses all requests too', async () => {
  await open({ before: { [A]: dead, [B]: dead, [IAD]: dead } })
  await override('web', 'down')
  faults = {}
  await pass(40)
  expect(seen.at(-1).share).toBe(1)
})

test('a whole outage gets no page for its share, not even when it ends', async () => {
  await open({ service: 'ttl: { min: 300s, max: 300s }' })
  faults = { [A]: dead, [B]: dead, [IAD]: dead }
  await pass(300)
  expect([seen.at(-1).share, errors()]).toEqual([1, []])
  delete faults[IAD]
  await pass(400)
  expect(server.lines.filter(({ event }) => event === 'requests_failing')).toEqual([])
})

test('a receiver that was paged for an unreliable pool gets no page for the share', async () => {
  await open({ pool: `[${A}]`, check: ', when_unreliable: avoid' })
  faults = { [A]: oneIn(3), [IAD]: oneIn(3) }
  await pass(400)
  expect(errors()).toHaveLength(1)
  faults = {}
  await pass(500)
  expect(told()).toContain('pool_unreliable down')
  expect(told()).not.toContain('requests_failing down')
})

test('a receiver that was paged for the share gets no page when the pool becomes unreliable', async () => {
  await open({ pool: NEEDS_BOTH, check: ', when_unreliable: avoid', edit: (text) => text.replace(`[${IAD}]`, '[]') })
  faults = { [A]: oneIn(3) }
  await pass(300)
  faults[B] = oneIn(3)
  await pass(200)
  expect(server.fleet.problems.all).toContainEqual(expect.objectContaining({ kind: 'pool_unreliable', level: 'error' }))
  faults = {}
  await pass(500)
  expect(told()).toEqual(['requests_failing down', 'requests_failing up'])
})

test('the page for the share does not hide another pool that becomes unreliable', async () => {
  await open({ pool: NEEDS_BOTH, check: ', when_unreliable: avoid' })
  faults = { [A]: oneIn(3) }
  await pass(300)
  faults[IAD] = oneIn(3)
  await override('web/iad', 'up')
  await pass(150)
  expect(told()).toEqual(['requests_failing down', 'pool_unreliable down'])
})

test('a service whose checks stop running has no data, and keeps its error', async () => {
  await open({ pool: `[${A}]` })
  faults = { [A]: oneIn(3) }
  await pass(180)
  fleet.resultOf = () => ({ outcome: 'inconclusive' })
  await pass(330)
  expect([gauge(), errors().length]).toEqual([[], 1])
})

test('the error outlives a restart', async () => {
  await open({ pool: `[${A}]` })
  faults = { [A]: oneIn(3) }
  await pass(200)
  await server.lifecycle.stop()
  const process = { ...server.host.process, startedAt: fleet.clock.wallMs() }
  const next = startAgain({ ...server, host: { ...server.host, clock: fleet.clock, process } })
  next.lifecycle.run()
  await pass(20)
  expect(errors(next)).toHaveLength(1)
  await pass(300)
  await next.lifecycle.stop()
  expect(told()).toEqual(['requests_failing down'])
})
