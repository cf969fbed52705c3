/* The timing of a check changes on one server after the other, so for a while the servers know the same endpoint under two ids. */
import { beginHistory, faultStep, WARM_MS } from './history.ts'
import { layoutOf } from './layout.ts'
import { play } from './play.ts'
import { revisionOf } from './world/configuration.ts'
import { ask, call, formatAnswer, read } from './world/user.ts'

const AMS = '10.1.0.1'
const ORD = '10.2.0.1'
const SLOW = { interval: '10s', fall: 3 }
const DEFAULTS = {}
/** No probe ends in this time, if the network has any loss. */
const HASTY = { timeout: '10ms' }
const THREE = layoutOf(['ams', 'ord', 'sin'], { isSigned: false })
const TWO = layoutOf(['ams', 'ord'], { isSigned: false })
const WITH_AGENT = layoutOf(['ams', 'ord'], { agents: ['nrt'], isSigned: false })
const step = (atMs, run) => ({ atMs, text: 'a step', run })
const deaf = (at, atMs) => faultStep({ kind: 'deaf', at }, atMs)

/** `db` would keep a failover, and `web` would show the shortest one. `listed` has its primary from a source. */
function historyOf(layout, timing, endMs = 0, seed = 1) {
  const history = beginHistory(seed, layout, 0)
  const { checks, services, zone } = history.settings
  checks.web = { type: 'tcp', port: 443, ...timing }
  checks.listed = { type: 'tcp', port: 444, ...timing }
  const policyOf = (failback) => ({ failover: { tiers: ['ams', 'ord'], failback } })
  const pools = { ams: [AMS], ord: [ORD] }
  services.db = { policy: policyOf('manual'), checks: ['web'], pools }
  services.web = { policy: policyOf(undefined), checks: ['web'], pools }
  services.listed = { policy: policyOf(undefined), checks: ['listed'], pools: { ...pools, ams: [] } }
  Object.assign(zone.steer, { db: 'db', web: 'web', listed: 'listed' })
  if (timing.vantages) history.settings.vantages = { ams: {}, ord: {}, nrt: {} }
  const list = { method: 'PUT', path: 'services/listed/pools/ams/sources/asg', body: { endpoints: [AMS] } }
  history.steps.push(step(5000, (world) => call(world, world.server('ns1'), list)))
  return { ...history, endMs }
}

function change(how, at, timing, atMs) {
  const configure = step(atMs, (world) => world.configure(historyOf(world.layout, timing).settings, [world.server(at)]))
  return how === 'reload'
    ? [configure, step(atMs + 1, (world) => call(world, world.server(at), { method: 'POST', path: 'reload' }))]
    : [configure, faultStep({ kind: 'stopped', at }, atMs + 1, 1000)]
}

function apply(at, timing) {
  return step(WARM_MS + 100, (world) => {
    const { settings } = historyOf(world.layout, timing)
    if (settings.vantages) settings.more.health = { vantages: settings.vantages }
    const body = { files: revisionOf(world.layout, settings), parent: null }
    return call(world, world.server(at), { method: 'POST', path: 'rollouts', body })
  })
}

/** What has happened from `fromMs` on: the addresses in any answer, the endpoints that any server has called up or down, and the notices. */
async function watch(history, steps, fromMs = WARM_MS) {
  const seen = { answers: new Set(), last: [] }
  let noticesBefore = 0
  history.steps.push(...steps.flat())
  history.judges.push(async (world) => {
    const { timeline, servers, outside, calledUpAt, calledDown } = world
    if (timeline.now < fromMs) {
      noticesBefore = outside.notices.length
      return
    }
    const answers = servers.flatMap((machine) =>
      ['db', 'web', 'listed'].flatMap((name) => ask(world, machine, name) ?? []),
    )
    seen.last = [...new Set(answers.map(formatAnswer))]
    for (const answer of seen.last) seen.answers.add(answer)
    if (timeline.now < history.endMs) return
    seen.turned = [...calledUpAt, ...calledDown].flatMap(([id, at]) => (at >= fromMs ? id : []))
    seen.notices = outside.notices.slice(noticesBefore).map(({ body }) => body)
    const [rollout] = (await read(world, servers[0], 'GET /api/v1/rollouts')).body.rollouts ?? []
    seen.outcome = rollout?.aborted?.why ?? rollout?.phase
  })
  expect((await play(history)).breach).toBeUndefined()
  return { ...seen, answers: [...seen.answers] }
}

const stays = (address) => ({ answers: [address], turned: [], notices: [] })

describe.each(['reload', 'restart'])('a new timing that arrives by a %s', (how) => {
  test.each([
    ['the first of three servers', THREE, ['ns3', 'ns2', 'ns1'], 'ns3'],
    ['the last of three servers', THREE, ['ns1', 'ns2', 'ns3'], 'ns3'],
    ['the first of two servers with an agent', WITH_AGENT, ['ns2', 'ns1'], 'ns2'],
    ['the last of two servers with an agent', WITH_AGENT, ['ns1', 'ns2'], 'ns2'],
    ['the agent', WITH_AGENT, ['ns1', 'ns2'], 'agent1'],
  ])('moves nobody, although the path of %s is broken', async (_, layout, order, broken) => {
    const changes = order.map((at, i) => change(how, at, DEFAULTS, 55_000 + i * 20_000))
    const history = historyOf(layout, SLOW, 55_000 + order.length * 20_000)
    expect(await watch(history, [deaf(broken, WARM_MS), ...changes])).toMatchObject(stays(AMS))
  })

  test('keeps the verdict of two servers that disagree', async () => {
    const changes = ['ns2', 'ns1'].map((at, i) => change(how, at, { interval: '4s' }, 60_000 + i * 15_000))
    const firewall = faultStep({ kind: 'edge', at: 'ams' }, WARM_MS)
    expect(await watch(historyOf(TWO, DEFAULTS, 90_000), [firewall, ...changes], 59_000)).toMatchObject(stays(ORD))
  })
})

// With these seeds, the agent reads the new targets of the source before the new lists of checks.
test.each([1, 20, 43])(
  'a new timing on all servers at once moves nobody, although one path is broken: seed %i',
  async (seed) => {
    const changes = ['ns1', 'ns2'].map((at) => change('reload', at, { interval: '4s' }, 30_000))
    const history = historyOf(WITH_AGENT, DEFAULTS, 45_000, seed)
    expect(await watch(history, [deaf('ns2', WARM_MS), ...changes])).toMatchObject(stays(AMS))
  },
)

test('a server that restarts keeps its verdicts, although its probes fail before it has heard the others', async () => {
  const steps = [deaf('ns3', WARM_MS), change('restart', 'ns3', { timeout: '50ms', down_after: '100ms' }, 30_000)]
  expect(await watch(historyOf(THREE, DEFAULTS, 45_000), steps)).toMatchObject(stays(AMS))
})

test('an agent that restarts moves nobody, although one path is broken', async () => {
  const restart = faultStep({ kind: 'stopped', at: 'agent1' }, 30_000, 1000)
  expect(await watch(historyOf(WITH_AGENT, DEFAULTS, 45_000), [deaf('ns2', WARM_MS), restart])).toMatchObject(
    stays(AMS),
  )
})

test('a server follows the others off a site that only it still reaches, whatever its timing', async () => {
  const steps = [change('reload', 'ns1', SLOW, WARM_MS), faultStep({ kind: 'edge', at: 'ams' }, 25_000)]
  expect((await watch(historyOf(THREE, DEFAULTS, 60_000), steps)).last).toEqual([ORD])
})

describe('a rollout of a timing that is too hasty', () => {
  const roundTrips = step(0, ({ network }) => Object.assign(network, { loss: 1e-9 }))
  const aborted = { ...stays(AMS), outcome: expect.stringContaining('fails its changed check') }

  test.each(['ns1', 'ns2'])('moves nobody in a fleet of two if it begins at %s', async (at) => {
    const history = historyOf({ ...TWO, isSigned: true }, DEFAULTS, 45_000)
    expect(await watch(history, [roundTrips, apply(at, HASTY)])).toMatchObject(aborted)
  })

  test('is aborted if only an agent votes', async () => {
    const history = historyOf({ ...WITH_AGENT, isSigned: true }, { vantages: ['nrt'] }, 45_000)
    expect(await watch(history, [roundTrips, apply('ns1', { ...HASTY, vantages: ['nrt'] })])).toMatchObject(aborted)
  })
})

test('a rollout of a quicker timing ends well, although one path is broken', async () => {
  const history = historyOf({ ...THREE, isSigned: true }, { down_after: '4s' }, 45_000)
  expect(await watch(history, [deaf('ns3', 9000), apply('ns1', DEFAULTS)])).toMatchObject({
    ...stays(AMS),
    outcome: 'done',
  })
})
