import { markUnready, TargetState } from '@windrose/health'
import { indexEndpoints } from '../../../fleet/src/table/endpoint-index.ts'
import { fixture } from '../../../steering/src/testing/fixtures.ts'
import { RevisionTrial } from './revision-trial.ts'

const CHECK = { type: 'http', intervalMs: 5000, timeoutMs: 1000, fall: 3 }
/** By target. All others differ in their path. */
const CHANGES = {
  fast: { fastIntervalMs: 1000, timeoutMs: 2500 },
  forgiving: { downAfterMs: 90_000 },
  patient: { path: 'a1', downAfterMs: 30_000 },
  hasty: { path: 'a1', timeoutMs: 1 },
  quick: { intervalMs: 100, timeoutMs: 100 },
  rare: { intervalMs: 3_600_000 },
  pushed: { type: 'push' },
}

/** A fleet with one service, whose endpoints are given as `{ id: target }`, and results that the test sets. */
function openWorld(endpoints, results, isRollback = false, overruled = []) {
  const world = {
    now: 0,
    results,
    isCut: false,
    phase: 'connected',
    serve: (next) => Object.assign(fleet, { endpointIndex: indexOf(next) }),
    list: (next) => Object.assign(fleet, { endpointIndex: indexOf(next, fleet.endpointIndex.configuration.sites) }),
  }
  const resultAt = (position) => world.results[fleet.endpointIndex.list.ids[position]]
  const fleet = {
    endpointIndex: indexOf(endpoints),
    prober: world,
    verdicts: {
      records: { of: ({ id }) => ({ family: 'ipv4', pool: { site: id.split('/')[1], ipv4: { passesChecks: true } } }) },
      release: (_index, fallen) => Object.assign(world, { released: fallen.map(({ id }) => id) }),
    },
    clock: { now: () => world.now },
    pushes: { overlay: (_index, states) => states },
    get votes() {
      const global = Uint8Array.from(fleet.endpointIndex.targets, (_, i) => resultAt(i)?.state ?? TargetState.none)
      return { global, vantages: new Map(), passive: new Set() }
    },
    contact: world,
    peers: [],
    voters: () => [{ vantage: 'a' }],
    details: () => resultAt,
  }
  const trial = new RevisionTrial(
    fleet,
    () => [{ name: 'www.example.', service: 0 }],
    {
      kind: isRollback ? 'rollback' : 'apply',
    },
    (id) => overruled.includes(id),
  )
  const pollAt = (now) => {
    world.now = now
    return trial.poll()
  }
  return Object.assign(world, { pollAt })
}

function indexOf(targets, sites = []) {
  const endpoints = Object.entries(targets).map(([id, target], index) => ({
    endpoint: { index, id, weight: 1 },
    servedBy: [0],
    rule: target === 'unready' ? markUnready({ kind: 'check', target }, 'not ready') : { kind: 'check', target },
  }))
  const probeTargets = Object.values(targets).map((id) => ({
    id,
    check: { ...CHECK, path: id, ...CHANGES[id] },
  }))
  const { service, health } = fixture({ a: endpoints.map(() => 'U') })
  return indexEndpoints({ endpoints, probeTargets, sites, services: [service] }, { health })
}

const UP = { state: TargetState.up, isUp: true }
const DOWN = { state: TargetState.down, isUp: false, reason: 'refused' }
const NEVER_UP = { state: TargetState.none, isUp: false, reason: 'status 404' }

test('a changed check is awaited, and its failure counts after one more probe', () => {
  const world = openWorld({ a: 'a1', b: 'b1' }, { a1: UP, b1: UP })
  world.serve({ a: 'a2', b: 'b1' })
  expect(world.pollAt(0)).toBe('pending')
  world.results.a2 = NEVER_UP
  expect([world.pollAt(1000), world.pollAt(6999)]).toEqual(['pending', 'pending'])
  expect(world.pollAt(7000)).toEqual({ fault: 'a was healthy, and fails its changed check: status 404' })
  world.isCut = true
  expect([world.pollAt(8000), world.pollAt(20_000)]).toEqual(['pending', 'pending'])
  world.results.a2 = UP
  expect(world.pollAt(21_000)).toBe('agrees')
})

test('the endpoint of an overruled team may fail its changed check', () => {
  const world = openWorld({ a: 'a1' }, { a1: UP, a2: NEVER_UP }, false, ['a'])
  world.serve({ a: 'a2' })
  expect([world.pollAt(0), world.pollAt(60_000)]).toEqual(['agrees', 'agrees'])
})

test('a changed check must pass here too, whatever the first server sees', () => {
  const world = openWorld({ a: 'a1' }, { a1: UP, a2: { state: TargetState.up } })
  world.serve({ a: 'a2' })
  expect(world.pollAt(0)).toBe('pending')
  world.results.a2 = { ...NEVER_UP, state: TargetState.up }
  world.pollAt(1000)
  expect(world.pollAt(7000)).toEqual({ fault: 'a was healthy, and fails its changed check: status 404' })
})

test('a check that only becomes more patient is not on trial', () => {
  const world = openWorld({ a: 'a1' }, { a1: UP, patient: DOWN })
  world.serve({ a: 'patient' })
  expect(world.pollAt(0)).toBe('agrees')
})

test.each([
  ['a fast interval and a long timeout', 3500, 'fast'],
  ['down_after', 91_000, 'forgiving'],
  ['only a shorter timeout', 5001, 'hasty'],
])('the failure of a changed check with %s counts after %i ms', (_, ms, target) => {
  const world = openWorld({ a: 'a1' }, { a1: UP, [target]: NEVER_UP })
  world.serve({ a: target })
  expect([world.pollAt(0), world.pollAt(ms - 1), world.pollAt(ms)]).toEqual([
    'pending',
    'pending',
    { fault: expect.any(String) },
  ])
})

test('a steered name must keep a healthy endpoint', () => {
  const world = openWorld({ a: 'a1' }, { a1: UP, b1: NEVER_UP })
  world.serve({ b: 'b1' })
  world.pollAt(0)
  expect(world.pollAt(6000)).toEqual({ fault: 'www.example. has no healthy endpoint left: status 404' })
})

test.each([
  ['the revision', 'finds the revision at fault', 'serve', { fault: 'www.example. has no healthy endpoint left' }],
  ['a source', 'agrees to the revision', 'list', 'agrees'],
])('if %s takes all endpoints away, the trial %s', (_, __, change, finding) => {
  const world = openWorld({ a: 'a1' }, { a1: UP })
  world.pollAt(0)
  world[change]({})
  world.pollAt(1000)
  expect(world.pollAt(4000)).toEqual(finding)
})

test('the revision is not at fault if a source removes the last healthy endpoint beside one that was dead before', () => {
  const world = openWorld({ a: 'a1', b: 'b1' }, { a1: UP, b1: NEVER_UP })
  world.pollAt(0)
  world.list({ b: 'b1' })
  expect(world.pollAt(1000)).toBe('agrees')
})

test('a rollback goes on although an endpoint fails the earlier check', () => {
  const world = openWorld({ a: 'a1', b: 'b1' }, { a1: UP, b1: UP, a0: DOWN }, true)
  world.serve({ a: 'a0', b: 'b1' })
  expect(world.pollAt(0)).toBe('agrees')
})

test.each([
  ['an unchanged check fails', UP, { a: 'a1' }, { a1: DOWN }],
  ['the endpoint was down before', DOWN, { a: 'a2' }, { a2: NEVER_UP }],
  ['only others could reach it before', { ...UP, isUp: false }, { a: 'a2' }, { a2: NEVER_UP }],
  ['a new endpoint fails beside a healthy one', UP, { a: 'a1', b: 'b1' }, { a1: UP, b1: NEVER_UP }],
])('the revision is not at fault if %s', (_, before, endpoints, results) => {
  const world = openWorld({ a: 'a1' }, { a1: before })
  world.serve(endpoints)
  world.results = results
  expect(world.pollAt(0)).toBe('agrees')
})

test('an endpoint that its source reports as not ready during a rollout does not abort it', () => {
  const world = openWorld({ a: 'old' }, { old: UP, unready: UP })
  world.list({ a: 'unready' })
  expect([world.pollAt(0), world.pollAt(600_000)]).toEqual(['agrees', 'agrees'])
})

test('a mistyped address aborts a rollout without waiting for down_after', () => {
  const world = openWorld({ a: 'a1' }, { a1: UP, forgiving: NEVER_UP })
  world.serve({ typo: 'forgiving' })
  expect([world.pollAt(0), world.pollAt(6000)]).toEqual(['pending', { fault: expect.stringContaining('no healthy') }])
})

test('a fault says how many others there are', () => {
  const world = openWorld({ a: 'a1', b: 'b1', c: 'c1' }, { a1: UP, b1: UP, c1: UP, a2: DOWN, b2: DOWN })
  world.serve({ a: 'a2', b: 'b2', c: 'c1' })
  world.pollAt(0)
  expect(world.pollAt(6000)).toEqual({ fault: 'a was healthy, and fails its changed check: refused (and 1 more)' })
})

test.each([
  ['the changed check passes once', { results: { a2: UP } }],
  ['this server sees nothing for a moment', { isCut: true, phase: 'blind' }],
])('the time of a fault begins again if %s', (_, between) => {
  const world = openWorld({ a: 'a1' }, { a1: UP, a2: DOWN })
  world.serve({ a: 'a2' })
  world.pollAt(0)
  Object.assign(world, between).pollAt(1000)
  Object.assign(world, { results: { a2: DOWN }, isCut: false, phase: 'connected' })
  expect([2000, 7999, 8000].map(world.pollAt)).toEqual(['pending', 'pending', { fault: expect.any(String) }])
})

test('a server agrees to nothing while it is cut off and has no other votes', () => {
  const world = openWorld({ a: 'a1' }, { a1: UP })
  const findingOf = (isCut, phase) => Object.assign(world, { isCut, phase }).pollAt(0)
  expect([findingOf(true, 'blind'), findingOf(true, 'connected'), findingOf(false, 'connected')]).toEqual([
    'pending',
    'agrees',
    'agrees',
  ])
})

test.each([
  ['an unchanged check', 'is released from its verdict', 'a1', UP, ['a']],
  ['a more patient check', 'is released from its verdict', 'patient', UP, ['a']],
  ['another check', 'is not released from its verdict', 'a2', UP, []],
  ['an unchanged check, as it did before,', 'is not released from its verdict', 'a1', DOWN, []],
])('an endpoint that fails %s %s', (_, __, target, before, released) => {
  const world = openWorld({ a: 'a1', b: 'b1' }, { a1: before, b1: UP })
  world.serve({ a: target, b: 'b1' })
  world.results[target] = DOWN
  world.pollAt(0)
  expect(world.released).toEqual(released)
})

test('a check that becomes more patient is recognised among targets that have changed during the trial', () => {
  const world = openWorld({ a: 'a1', b: 'b1' }, { a1: UP, b1: UP, b2: UP, patient: DOWN })
  world.serve({ a: 'a1', b: 'b2' })
  world.pollAt(0)
  world.serve({ a: 'patient', b: 'b2' })
  expect(world.pollAt(1000)).toBe('agrees')
})

test.each([
  ['a very short interval', 1500, 'quick'],
  ['a very long interval', 61_000, 'rare'],
  ['pushes', 3000, 'pushed'],
])('the wait for a check with %s is %i ms', (_, ms, target) => {
  const world = openWorld({ a: 'a1' }, { a1: UP, [target]: DOWN })
  world.serve({ a: target })
  expect([0, ms - 1, ms].map(world.pollAt)).toEqual(['pending', 'pending', { fault: expect.any(String) }])
})

test.each([
  ['b1', 'pending'],
  ['pushed', 'agrees'],
])('a new endpoint with the check %s and no result leaves the finding "%s"', (target, finding) => {
  const world = openWorld({ a: 'a1' }, { a1: UP })
  world.serve({ a: 'a1', b: target })
  expect(world.pollAt(0)).toBe(finding)
})

test('a name that now depends on a push alone is awaited until that comes', () => {
  const world = openWorld({ a: 'a1' }, { a1: UP })
  world.serve({ b: 'pushed' })
  expect([0, 60_000].map(world.pollAt)).toEqual(['pending', 'pending'])
  world.results.pushed = UP
  expect(world.pollAt(61_000)).toBe('agrees')
})

const SILENT = { ...NEVER_UP, reason: 'timeout', isSilent: true }

test.each([
  ['the site if an unchanged check fails there too', 'web/fra/b', 'b1', { a2: SILENT, b1: DOWN }, /^site fra may/],
  ['the site if only that one is silent', 'web/iad/b', 'b2', { a2: SILENT, b2: UP }, /^site fra may/],
  ['the check if the endpoint responds', 'web/iad/b', 'b2', { a2: NEVER_UP, b2: UP }, /^web.fra.a was/],
  ['the check if all sites are silent', 'web/iad/b', 'b2', { a2: SILENT, b2: SILENT }, /^web.fra.a was/],
  ['the check if a neighbour passes it', 'web/fra/b', 'b2', { a2: SILENT, b2: UP }, /^web.fra.a was/],
  ['the check if another site fails', 'web/iad/b', 'b1', { a2: SILENT, b1: DOWN }, /^web.fra.a was/],
])('an abort blames %s', (_, other, target, results, text) => {
  const world = openWorld({ 'web/fra/a': 'a1', [other]: 'b1' }, { a1: UP, b1: UP })
  world.serve({ 'web/fra/a': 'a2', [other]: target })
  Object.assign(world.results, results)
  world.pollAt(0)
  expect(world.pollAt(6000).fault).toMatch(text)
})
