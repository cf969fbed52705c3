import { makeProbeTarget, TargetState } from '@windrose/health'
import { ERRING, HUNG, millisecondClock, REFUSED, WELL, watchSites } from '../testing/watched-site.ts'

const DEFAULTS = { whenUnreliable: 'avoid' }
const TOO_MANY = { ...ERRING, isRateLimited: true }
const MINUTE = 60_000
const stateOf = ({ prober, list }) => prober.states(list)[0]
const limitsOf = ({ prober }) => prober.stats().limited

/** `origin` gets the time. */
async function watch(origin = () => WELL, keys = {}, options = {}) {
  const clock = millisecondClock()
  const world = await watchSites([1], { ...DEFAULTS, ...keys }, { clock, ...options })
  world.origin = () => origin(clock.monotonicMs())
  return Object.assign(world, { now: clock.monotonicMs })
}

test('status 429 keeps an endpoint up, slows its probes, and is reported', async () => {
  const world = await watch(() => TOO_MANY)
  await world.pass(MINUTE)
  expect(await world.pass(2 * MINUTE)).toHaveLength(6)
  expect([stateOf(world), world.falls, world.prober.detail(world.list.ids[0]).isBlind]).toEqual([
    TargetState.up,
    0,
    undefined,
  ])
  world.origin = () => WELL
  await world.pass(20_000)
  expect(await world.pass(MINUTE)).toHaveLength(6)
  expect(limitsOf(world)).toEqual([
    { check: 'web', address: '10.0.0.0', sign: 'requests', intervalMs: 10_000, usualIntervalMs: 5000 },
  ])
})

test('status 429 is no pass for an endpoint that is down', async () => {
  const world = await watch(() => ERRING)
  await world.pass(10_000)
  world.origin = () => TOO_MANY
  await world.pass(2 * MINUTE)
  expect(stateOf(world)).toBe(TargetState.down)
})

test('status 429 fails a check whose statuses are written', async () => {
  const world = await watch(() => TOO_MANY, { isStatusWritten: true })
  await world.pass(10_000)
  expect([stateOf(world), limitsOf(world)]).toEqual([TargetState.down, []])
})

test('an endpoint that dies behind a used-up quota goes down within four intervals', async () => {
  const world = await watch(() => TOO_MANY)
  await world.pass(MINUTE)
  world.origin = () => ERRING
  expect(await world.msUntilDown(1)).toBeLessThanOrEqual(23_000)
})

test('a limit that the follow-ups of a real failure use up does not delay the verdict', async () => {
  let count = 0
  const dead = await watch(() => ERRING)
  const limited = await watch(() => (count++ < 4 ? ERRING : TOO_MANY))
  expect(await limited.msUntilDown(1)).toBe(await dead.msUntilDown(1))
})

test('a limit outlives a restart', async () => {
  const world = await watch(() => TOO_MANY)
  await world.pass(10_000)
  const restarted = await watch(undefined, {}, { memory: JSON.parse(JSON.stringify(world.prober.memory())) })
  expect([(await restarted.pass(MINUTE)).length, limitsOf(restarted)]).toEqual([6, limitsOf(world)])
})

test('a limit outlives a change of timing', async () => {
  const world = await watch(() => TOO_MANY)
  await world.pass(10_000)
  const limits = limitsOf(world)
  const [target] = world.targets
  world.prober.setTargets([{ ...target, ...makeProbeTarget(target.address, 'ipv4', { ...target.check, rise: 2 }) }], [])
  expect([limits.length, limitsOf(world)]).toEqual([1, limits])
})

test('a recovery goes on at the regular pace if a hurried probe fails', async () => {
  const world = await watch(() => REFUSED)
  await world.pass(15_000)
  let admittedAt = 0
  world.origin = () => {
    if (world.now() - admittedAt < 2000) return ERRING
    admittedAt = world.now()
    return WELL
  }
  await world.pass(35_000)
  expect(stateOf(world)).toBe(TargetState.up)
})

test('a kept connection that the origin has closed does not slow a recovery', async () => {
  // Only a site of some size keeps connections.
  const world = await watchSites([40], { ...DEFAULTS, rise: 5 })
  world.origin = () => REFUSED
  await world.pass(15_000)
  const reset = new Set()
  world.origin = (number, isKept) =>
    isKept && !reset.has(number) && reset.add(number) ? { ...REFUSED, kind: 'closed' } : WELL
  await world.pass(11_000)
  expect(reset.size).toBeGreaterThan(0)
  expect(new Set(world.prober.states(world.list))).toEqual(new Set([TargetState.up]))
})

test('an origin that rejects the sixth connection in 30 s returns, and keeps a slower pace', async () => {
  let times = []
  const world = await watch((now) => {
    times = [...times, now].filter((at) => at > now - 30_000)
    return times.length >= 6 ? { ...REFUSED, kind: 'closed' } : WELL
  })
  await world.pass(4 * MINUTE)
  expect(stateOf(world)).toBe(TargetState.up)
  world.falls = 0
  expect([(await world.pass(5 * MINUTE)).length, world.falls]).toEqual([30, 0])
  expect(limitsOf(world)).toMatchObject([{ sign: 'connections', intervalMs: 10_000 }])
})

test('a repair during the slower probes of a long outage is no limit', async () => {
  const world = await watch(() => ({ ...REFUSED, kind: 'closed' }))
  await world.pass(20_000)
  while ((await world.pass(5000)).length > 0);
  world.origin = () => WELL
  await world.pass(15_000)
  expect([stateOf(world), limitsOf(world), (await world.pass(MINUTE)).length >= 12]).toEqual([TargetState.up, [], true])
})

test('a page that takes 3 s while its cache is rebuilt stays up', async () => {
  let builtAt = 0
  const world = await watch((now) => {
    if (now >= builtAt + MINUTE) builtAt = now + 3000
    return now < builtAt ? HUNG : WELL
  })
  await world.pass(5 * MINUTE)
  expect([world.falls, world.prober.early()?.[world.list.ids[0]] ?? 0]).toEqual([0, 0])
})

test('a small site has no connection open between its probes', async () => {
  const world = await watch()
  for (let i = 0; i < 20; i++) {
    await world.pass(1000)
    expect(world.open.size).toBe(0)
  }
})
