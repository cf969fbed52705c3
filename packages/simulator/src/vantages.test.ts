import { beginHistory, faultStep, WARM_MS } from './history.ts'
import { layoutOf } from './layout.ts'
import { play } from './play.ts'
import { revisionOf } from './world/configuration.ts'
import { quota } from './world/origin-limits.ts'
import { ask, call, formatAnswer, read } from './world/user.ts'

const AMS = '10.1.0.1'
const NEW = '10.1.0.2'
const ORD = '10.2.0.1'
const NOWHERE = '10.9.0.1'
/** The firewall of ams does not cover it. */
const OPEN = '10.3.0.1'
const CHECK = { type: 'tcp', port: 443, interval: '5s', fast_interval: '1s', down_after: '2s' }
const THREE = layoutOf(['ams', 'ord', 'sin'])
/** Only rollouts need signatures, which are slow. */
const UNSIGNED = { ...THREE, isSigned: false }
/** Only the vantage at ams reaches the addresses there. */
const firewall = (atMs) => faultStep({ kind: 'edge', at: 'ams' }, atMs)
const step = (atMs, run) => ({ atMs, text: 'a step', run })

function historyOf(vantages, ams, { seed = 1, layout = THREE } = {}) {
  const history = beginHistory(seed, layout, 0)
  const { checks, services, zone } = history.settings
  checks.web = { ...CHECK, vantages }
  const pools = { ams, ord: [ORD] }
  services.web = { policy: { failover: { tiers: ['ams', 'ord'], failback: 'manual' } }, checks: ['web'], pools }
  zone.steer.web = 'web'
  return { ...history, endMs: 45_000 }
}

function apply(at, vantages, ams, more = {}) {
  const { settings } = historyOf(vantages, ams)
  settings.more.health = { vantages: { ams: {}, ord: {}, sin: {}, nrt: {} } }
  return step(WARM_MS + 100, (world) => {
    const body = { files: revisionOf(world.layout, settings), parent: null, ...more }
    return call(world, world.server(at), { method: 'POST', path: 'rollouts', body })
  })
}

/** The successive answers of each server, and what ns2 says at the end. */
async function watch(history, ...steps) {
  const seen = { answers: history.layout.servers.map(() => []) }
  history.steps.push(...steps)
  history.judges.push(async (world) => {
    if (world.timeline.now < WARM_MS) return
    for (const [i, server] of world.servers.entries()) {
      const answer = ask(world, server, 'web')
      if (answer && seen.answers[i].at(-1) !== formatAnswer(answer)) seen.answers[i].push(formatAnswer(answer))
    }
    if (world.timeline.now < history.endMs) return
    seen.notices = world.outside.notices.map(({ body }) => body)
    seen.status = (await read(world, world.server('ns2'), 'GET /api/v1/status')).body
    seen.ledger = (await read(world, world.server('ns2'), 'GET /api/v1/rollouts')).body
    seen.outcome = seen.ledger.rollouts[0]?.aborted?.why ?? seen.ledger.rollouts[0]?.phase
  })
  expect((await play(history)).breach).toBeUndefined()
  return seen
}

const everywhere = (...answers) => [answers, answers, answers]
const startsAt = (atMs) => step(0, (world) => world.network.origins.set(AMS, 'off', atMs))

test('an address that only its own site reaches is never answered, not even after restarts', async () => {
  const restarts = ['ns1', 'ns3'].map((at, i) => faultStep({ kind: 'stopped', at }, 45_000 + i * 15_000, 2000))
  const { answers, status } = await watch(
    { ...historyOf('all', [AMS], { layout: UNSIGNED }), endMs: 75_000 },
    startsAt(WARM_MS),
    firewall(0),
    ...restarts,
  )
  expect(answers).toEqual(everywhere(ORD))
  expect(status.sites[0].endpoints).toMatchObject({ down: 1 })
})

test('with "reached" such an address is answered, and the status and the rollouts name it', async () => {
  const { answers, status, ledger, outcome } = await watch(
    historyOf('reached', [AMS]),
    firewall(0),
    apply('ns1', 'reached', [NEW]),
  )
  expect([outcome, ...answers.map((all) => all.at(-1))]).toEqual(['done', NEW, NEW, NEW])
  const message = expect.stringContaining(`never reached: web/ams/${NEW} (not from ord, sin)`)
  expect(status.notes).toEqual([{ kind: 'unreached_addresses', service: 'web', about: { services: ['web'] }, message }])
  expect(ledger).toMatchObject({ notes: status.notes, awaitsVantages: false })
})

test('without the key such an address ranks lower, also while servers restart, and serves when nothing else is up', async () => {
  const restarts = ['ns1', 'ns3'].map((at, i) => faultStep({ kind: 'stopped', at }, 40_000 + i * 25_000, 15_000))
  const { answers, status } = await watch(
    { ...historyOf(undefined, [AMS], { layout: UNSIGNED }), endMs: 110_000 },
    startsAt(WARM_MS),
    firewall(0),
    ...restarts,
    step(95_000, (world) => world.network.origins.set(ORD, 'off', 200_000)),
  )
  expect(answers).toEqual(everywhere(ORD, AMS))
  const message = expect.stringContaining(
    `web avoids addresses that most outside vantages have never reached: web/ams/${AMS}`,
  )
  expect(status.notes).toContainEqual(expect.objectContaining({ message }))
})

const closedOrd = faultStep({ kind: 'edge', at: 'ord' }, 0)

test.each([
  ['loses its clients, with two vantages', ['ams', 'ord'], [], ORD],
  [
    'loses them to one that half of the others reach',
    ['ams', 'ord', 'sin'],
    [faultStep({ kind: 'deaf', at: 'ns3' }, 0)],
    ORD,
  ],
  ['keeps them if the other is closed too, with two vantages', ['ams', 'ord'], [closedOrd], AMS],
  ['keeps them if the other is closed too, with three', ['ams', 'ord', 'sin'], [closedOrd], AMS],
])('without the key an address that only its own site reaches %s', async (_, sites, faults, address) => {
  const layout = { ...layoutOf(sites), isSigned: false }
  const { answers } = await watch(historyOf(undefined, [AMS], { layout }), firewall(0), ...faults)
  expect(answers.map((seen) => seen.at(-1))).toEqual(sites.map(() => address))
  if (address === AMS) expect(answers).toEqual(sites.map(() => [AMS]))
})

test('with manual failback, a pool that loses its clients to new vantages is held', async () => {
  const late = ['ns2', 'ns3'].map((at) => faultStep({ kind: 'stopped', at }, 0, 50_000))
  const history = { ...historyOf(undefined, [AMS], { layout: UNSIGNED }), endMs: 90_000 }
  const { answers, status } = await watch(history, firewall(0), ...late)
  expect([answers[0], status.overrides.length]).toEqual([[AMS, ORD], 1])
})

test('among endpoints that have never passed, clients get one that responds, and the problem names "host"', async () => {
  const history = { ...historyOf(undefined, [AMS], { layout: UNSIGNED }), endMs: 60_000 }
  history.settings.checks.web = { type: 'http' }
  const set = (atMs, address, condition, forMs?) =>
    step(atMs, (world) => world.network.origins.set(address, condition, forMs))
  const { answers, status } = await watch(
    history,
    set(0, AMS, 'erring', 30_000),
    set(0, ORD, 'erring'),
    set(30_000, AMS, 'restarting'),
  )
  expect(answers).toEqual(everywhere(AMS, ORD))
  expect(status.problems.find(({ kind }) => kind === 'service_unhealthy').message).toContain('check web has no "host"')
})

/** A history with an HTTP check, and a pool at ams that comes before the one at ord. */
function webHistory() {
  const history = { ...historyOf(undefined, [AMS], { layout: UNSIGNED }), endMs: 60_000 }
  history.settings.checks.web = { type: 'http', host: 'www.example.com' }
  return history
}
const become = (atMs, address, condition, forMs?) =>
  step(atMs, (world) => world.network.origins.set(address, condition, forMs))
const useUpQuota = (atMs, address) =>
  step(atMs, (world) => world.network.origins.limits.set(address, quota(0, 900_000)))

test.each(['erring', 'restarting', 'off'])(
  'among endpoints that only ever redirect, all servers leave one that is %s',
  async (condition) => {
    const steps = [become(0, AMS, 'redirecting', 30_000), become(0, ORD, 'redirecting'), become(30_000, AMS, condition)]
    expect((await watch(webHistory(), ...steps)).answers).toEqual(everywhere(AMS, ORD))
  },
)

test.each([
  ['has always sent 5xx', [become(0, AMS, 'erring')]],
  ['has always refused', [become(0, AMS, 'restarting')]],
  ['was up, and has died', [become(30_000, AMS, 'erring')]],
  [
    'has always refused, as the other did at first',
    [become(0, AMS, 'restarting'), become(0, ORD, 'restarting', 30_000)],
  ],
])('an endpoint that has only ever sent 429 is not called healthy, but beats one that %s', async (_, steps) => {
  const { answers, status } = await watch(webHistory(), useUpQuota(0, ORD), ...steps)
  expect(answers.map((seen) => seen.at(-1))).toEqual([ORD, ORD, ORD])
  expect(status.services.find(({ name }) => name === 'web').endpoints).toMatchObject({ up: 0, total: 2 })
  expect(status.problems.map(({ kind }) => kind)).toContain('probes_limited')
})

test('an endpoint that has only ever sent 429 gets no clients while another is up, and not all is called healthy', async () => {
  const { answers, status } = await watch(webHistory(), useUpQuota(0, AMS))
  expect(answers).toEqual(everywhere(ORD))
  expect(status.problems.map(({ kind }) => kind)).toContain('probes_limited')
})

test.each([0, 2, 4])(
  'a machine that starts %i s into the interval gets its clients once, and nobody is paged',
  async (seed) => {
    const { answers, notices, status } = await watch(
      historyOf('all', [AMS], { seed, layout: UNSIGNED }),
      startsAt(WARM_MS + seed * 1000),
    )
    expect([answers, notices, status.incidents, status.overrides]).toEqual([everywhere(ORD, AMS), [], [], []])
  },
)

test('a source that replaces an address by a firewalled one leaves the old one in the answers', async () => {
  const list = (atMs, address) =>
    step(atMs, (world) =>
      call(world, world.server('ns1'), {
        method: 'PUT',
        path: 'services/web/pools/ams/sources/asg',
        body: { endpoints: [address] },
      }),
    )
  const { answers } = await watch(historyOf('all', []), firewall(0), list(9000, OPEN), list(20_000, NEW))
  expect(answers).toEqual(everywhere(OPEN))
})

const UNREACHED = /^most vantages reach no address of pool web.ams: /

test('a rollout that moves a pool behind a firewall is undone before anybody is paged', async () => {
  const { outcome, answers, notices } = await watch(
    { ...historyOf('all', [OPEN]), endMs: 55_000 },
    firewall(0),
    apply('ns1', 'all', [NEW]),
  )
  expect(outcome).toMatch(UNREACHED)
  expect(answers.map((all) => all.at(-1))).toEqual([OPEN, OPEN, OPEN])
  expect([answers.slice(1).flat().includes(NEW), notices]).toEqual([false, []])
})

test.each([
  ['gives a pool its first address behind a firewall', ['all', []], ['ns1', 'all', [NEW]], UNREACHED],
  ['moves a pool to an address that nobody reaches', ['all', [OPEN]], ['ns1', 'all', [NOWHERE]], UNREACHED],
  ['names vantages that have never reached a pool', [undefined, [AMS]], ['ns1', 'all', [AMS]], /web.ams/],
  ['names a vantage where nothing runs', ['all', [OPEN]], ['ns1', ['nrt'], [OPEN]], /web.ams/],
  ['allows a pool behind a firewall', ['all', [OPEN]], ['ns1', 'all', [NEW], { allowUnserved: true }], /^done$/],
  ['adds a firewalled address beside a working one', ['all', [OPEN]], ['ns1', 'all', [OPEN, NEW]], /^done$/],
  ['gives a pool a spare as its first address', ['all', []], ['ns1', 'all', [NOWHERE]], /^done$/],
  ['changes a pool that was unreachable before', ['all', [AMS]], ['ns1', 'all', [NEW]], /^done$/],
])('a rollout that %s ends as it should', async (_, before, change, outcome) => {
  const history = { ...historyOf(...before), endMs: outcome.test('done') ? 25_000 : 42_000 }
  expect((await watch(history, firewall(0), apply(...change))).outcome).toMatch(outcome)
})

test.each([
  ['a firewalled address, at its own site', 'ns1', [OPEN], [OPEN, NEW], [`web/ams/${NEW}`]],
  ['a firewalled address, at another site', 'ns2', [OPEN], [OPEN, NEW], [`web/ams/${NEW}`]],
  ['no spare', 'ns1', [OPEN], [OPEN, NOWHERE], undefined],
  ['no open address, and none that was there before', 'ns1', [AMS], [AMS, OPEN], undefined],
])('from its end on, a rollout lists as unreached %s', async (_, at, before, after, unreached) => {
  const seen = []
  const polls = Array.from({ length: 250 }, (_, i) =>
    step(WARM_MS + 200 + i * 100, async (world) => {
      const { settled, rollouts } = (await read(world, world.server(at), 'GET /api/v1/rollouts')).body
      if (settled && rollouts[0]?.phase === 'done') seen.push(String(rollouts[0].unreached))
    }),
  )
  await watch(historyOf('all', before), firewall(0), apply(at, 'all', after), ...polls)
  expect([...new Set(seen)]).toEqual([String(unreached)])
})

test('one faulty agent neither aborts a rollout nor keeps its new address out', async () => {
  const history = historyOf('all', [AMS], { layout: layoutOf(['ams', 'ord'], { agents: ['nrt'] }) })
  const { outcome, answers } = await watch(
    history,
    faultStep({ kind: 'liar', at: 'agent1' }, 0),
    apply('ns1', 'all', [NEW]),
  )
  expect([outcome, ...answers.map((all) => all.at(-1))]).toEqual(['done', NEW, NEW])
})

test('any server can roll out a check for one vantage, and the status predicts what the loss of that site costs', async () => {
  const seen = await watch(historyOf('reached', [AMS]), firewall(0), apply('ns2', ['ams'], [AMS]))
  expect([seen.outcome, seen.answers, seen.status.notes, seen.notices]).toEqual(['done', everywhere(AMS), [], []])
  expect(seen.status.losses[0].missing).toEqual(['no other vantage confirms the remaining endpoints of web'])
})

test('a firewalled address that is forced up raises the alarm', async () => {
  const body = { target: 'web/ams', action: 'up', reason: 'test', author: 'test' }
  const force = step(5000, (world) => call(world, world.server('ns1'), { method: 'POST', path: 'overrides', body }))
  const { notices } = await watch(
    { ...historyOf('all', [AMS], { layout: UNSIGNED }), endMs: 100_000 },
    firewall(0),
    force,
  )
  expect(notices.map(({ kind }) => kind)).toContain('answers_failing')
})
