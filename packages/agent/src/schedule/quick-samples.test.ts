import { OriginLimits } from '../origin-limits.ts'
import { ERRING, REFUSED, SILENT, WELL, watchSites } from '../testing/watched-site.ts'
import { OriginPace } from './origin-pace.ts'
import { QuickSamples } from './quick-samples.ts'
import { ALONE } from './turns.ts'

const AVOIDING = { whenUnreliable: 'avoid', keepConnectionMs: undefined }
const earlyOf = ({ prober, list }, number = 0) => prober.early()?.[list.ids[number]]
const percentOf = ({ prober, list }) => prober.detail(list.ids[0]).failedPercent
/** Another place has found a pattern of failures. */
const suspect = ({ prober, list }, ids = list.ids) => prober.hearDoubts(ids.map((id) => `??${id}`))

/** Every second probe of each target fails. */
function failHalf(world, failure = ERRING) {
  const counts = new Map()
  world.origin = (number) => (counts.set(number, (counts.get(number) ?? 0) + 1).get(number) % 2 === 1 ? failure : WELL)
}

/** The next probe fails, and no other. */
function failOnce(world) {
  let count = 0
  world.origin = () => (count++ === 0 ? ERRING : WELL)
}

test('a healthy target gets no quick sample', async () => {
  const world = await watchSites([1], AVOIDING)
  expect(await world.pass(100_000)).toHaveLength(20)
})

test('quick samples give an early verdict within 15 s, and regular ones confirm it later', async () => {
  const world = await watchSites([1], AVOIDING)
  failHalf(world)
  await world.pass(15_000)
  expect([earlyOf(world) > 0, percentOf(world)]).toEqual([true, 0])
  await world.pass(20_000)
  expect([earlyOf(world) > 0, percentOf(world) > 0, world.falls]).toEqual([true, true, 0])
})

test('a stray failure earns few quick samples, and the other places hear of it once', async () => {
  const world = await watchSites([1], AVOIDING)
  failOnce(world)
  expect((await world.pass(10_000)).length).toBeLessThanOrEqual(2 + 1 + 5)
  await world.pass(25_000)
  expect([percentOf(world), world.prober.takeDoubts()]).toEqual([undefined, [`?${world.list.ids[0]}`]])
})

test('the stray failure of another place earns few samples too', async () => {
  const world = await watchSites([1], AVOIDING)
  world.prober.hearDoubts([`?${world.list.ids[0]}`])
  expect(await world.pass(20_000)).toHaveLength(4 + 6)
})

test('the other places hear of a second failure after a success once', async () => {
  const world = await watchSites([1], AVOIDING)
  failHalf(world)
  await world.pass(15_000)
  const [id] = world.list.ids
  expect(world.prober.takeDoubts().filter((doubt) => doubt !== id)).toEqual([`?${id}`, `??${id}`])
})

test('a pattern at another place asks for twelve samples of that target alone', async () => {
  const world = await watchSites([2], AVOIDING)
  suspect(world, [world.list.ids[0], 'unknown'])
  const connects = await world.pass(20_000)
  expect([0, 1].map((wanted) => connects.filter(({ number }) => number === wanted).length)).toEqual([4 + 12, 4])
})

test.each([
  ['only notes unreliable pools', { whenUnreliable: undefined }],
  ['has no fast interval', { fastIntervalMs: undefined }],
  ['turns them off', { quickSamples: 'off' }],
  ['allows one probe a second', { maxRate: 1 }],
  ['allows three probes at a time', { maxConcurrent: 3 }],
])('a check that %s takes no quick sample', async (_, keys) => {
  const world = await watchSites([1], { ...AVOIDING, ...keys })
  suspect(world)
  expect(await world.pass(20_000)).toHaveLength(4)
  expect(await askTwiceASecond(world, 2)).toEqual([])
})

async function askTwiceASecond(world, seconds) {
  const results = []
  for (let i = 0; i < 2 * seconds; i++) {
    world.prober.sample(world.list.ids, (_, hasFailed) => results.push(hasFailed))
    await world.pass(500)
  }
  return results
}

test('samples on request keep to the fast interval, and to the budget of their target', async () => {
  const world = await watchSites([1], AVOIDING)
  expect(await askTwiceASecond(world, 10)).toEqual(Array(10).fill(false))
  await askTwiceASecond(world, 80)
  expect(await askTwiceASecond(world, 50)).toHaveLength(10)
})

test('quick samples use only what the regular probes leave of max_rate', async () => {
  const world = await watchSites([25], { ...AVOIDING, maxRate: 10 })
  const skipped = world.prober.stats().skipped.max_rate
  suspect(world)
  const { length } = await world.pass(10_000)
  expect(length).toBeGreaterThan(50)
  expect(length).toBeLessThanOrEqual(110)
  expect(world.prober.stats().skipped.max_rate).toBe(skipped)
})

test('an origin gets no quick samples faster than it answers', async () => {
  const world = await watchSites([1], AVOIDING, { origin: () => ({ ...WELL, afterMs: 2000 }) })
  suspect(world)
  expect(await world.pass(10_000)).toHaveLength(2 + 5)
})

test('a dead target gets no quick sample, and one that is down but passes again does', async () => {
  const world = await watchSites([1], { ...AVOIDING, rise: 100 })
  world.origin = () => REFUSED
  await world.pass(20_000)
  suspect(world)
  expect(await world.pass(20_000)).toHaveLength(4)
  world.origin = () => WELL
  await world.pass(45_000)
  expect(percentOf(world)).toBeUndefined()
})

test('a restart during quick samples gives no verdict', async () => {
  const world = await watchSites([1], { ...AVOIDING, downAfterMs: undefined })
  suspect(world)
  world.origin = () => REFUSED
  await world.pass(20_000)
  world.origin = () => WELL
  await world.pass(8000)
  expect(world.prober.memory().scores).toBeUndefined()
})

test.each([
  ['with max_rate', { maxRate: 30 }, 60, [1500, 2300, 3000, 3700, 4600, 6000]],
  ['with max_concurrent', { maxConcurrent: 100 }, 60, [3000]],
  ['of a thousand endpoints', { keepConnectionMs: 600_000 }, 1000, [3000]],
])('quick samples do not delay the fall of a dead site %s', async (_, keys, size, deathsMs) => {
  const times = [0, 0]
  for (const [i, quickSamples] of [undefined, 'off'].entries())
    for (const deathMs of deathsMs) {
      const world = await watchSites([size], { ...AVOIDING, ...keys, quickSamples }, { endsAborted: true })
      suspect(world)
      await world.pass(deathMs)
      world.origin = () => SILENT
      times[i] += (await world.msUntilDown(size)) / deathsMs.length
    }
  // The last quick samples before the failure have taken a few starts of `max_rate`.
  expect(times[0]).toBeLessThanOrEqual(times[1] + ('maxRate' in keys ? 400 : 0))
})

test.each([
  ['fails', { ...ERRING, isRateLimited: true }],
  ['accepts', { ...WELL, isRateLimited: true }],
])('status 429 that the check %s ends the quick samples for an hour, and does not count', async (_, limited) => {
  const world = await watchSites([1], AVOIDING)
  let count = 0
  world.origin = () => (count++ === 0 ? limited : WELL)
  suspect(world)
  expect([(await world.pass(20_000)).length, percentOf(world)]).toEqual([4 + 1, undefined])
  suspect(world)
  expect(await world.pass(20_000)).toHaveLength(4)
})

test('an early verdict that regular probes do not confirm ends, and pauses the quick samples over a restart', async () => {
  const world = await watchSites([1], AVOIDING)
  failHalf(world)
  while (!(earlyOf(world) > 0)) await world.pass(100)
  world.origin = () => WELL
  await world.pass(80_000)
  expect([earlyOf(world), percentOf(world)]).toEqual([undefined, undefined])
  const restarted = await watchSites([1], AVOIDING, { memory: JSON.parse(JSON.stringify(world.prober.memory())) })
  for (const played of [world, restarted]) {
    suspect(played)
    expect(await played.pass(20_000)).toHaveLength(4)
  }
})

test('failures of new connections are confirmed, although the kept connection works', async () => {
  const world = await watchSites([1], { whenUnreliable: 'avoid' }, { renewalsPerSecond: 0.001 })
  let count = 0
  world.origin = (_, isKept) => (!isKept && count++ % 2 === 0 ? REFUSED : WELL)
  suspect(world)
  await world.pass(45_000)
  expect(percentOf(world)).toBeGreaterThan(0)
})

test('a target that stays in doubt gets one quick sample in each interval, after a burst', async () => {
  const world = await watchSites([1], AVOIDING)
  let connects = 0
  for (let i = 0; i < 20; i++) {
    suspect(world)
    connects += (await world.pass(10_000)).length
  }
  expect(connects).toBeLessThanOrEqual(40 + 60 + 40)
})

test('noise at thousands of targets stays within the budget, and leaves room for a sick one', async () => {
  const world = await watchSites([500], AVOIDING)
  suspect(world)
  expect((await world.pass(10_000)).length).toBeLessThanOrEqual(1000 + 200 + 400)
  let count = 0
  world.origin = (number) => (number === 499 && count++ % 2 === 0 ? ERRING : WELL)
  for (let i = 0; i < 4; i++) {
    suspect(world)
    await world.pass(5000)
  }
  expect(earlyOf(world, 499)).toBeGreaterThan(0)
})

test("a team with hundreds of sick endpoints does not use up another owner's quick samples", async () => {
  const world = await watchSites([401], AVOIDING, { ownerOf: (number) => (number < 400 ? 'shop' : undefined) })
  const counts = new Map()
  const fails = (number) => counts.set(number, (counts.get(number) ?? 0) + 1).get(number) % 12 === 1
  world.origin = (number) => (number < 400 && fails(number) ? ERRING : WELL)
  await world.pass(20_000)
  suspect(world, [world.list.ids[400]])
  expect((await world.pass(15_000)).filter(({ number }) => number === 400)).toHaveLength(3 + 12)
})

test('status 429 from a passive endpoint does not pause its quick samples', async () => {
  const world = await watchSites([1], AVOIDING, { origin: () => ({ ...WELL, isRateLimited: true, isPassive: true }) })
  suspect(world)
  expect(await world.pass(20_000)).toHaveLength(4 + 12)
})

test('a thread whose timers come late takes no quick samples', () => {
  const timers = []
  const starts = []
  let now = 0
  const quick = new QuickSamples({
    clock: { monotonicMs: () => now, after: (ms, run) => timers.push([now + ms, run]) },
    scores: { get: () => undefined, isPaused: () => false },
    hasSpareRoom: () => true,
    start: () => starts.push(now),
  })
  const check = { whenUnreliable: 'avoid', intervalMs: 5000, fastIntervalMs: 1000 }
  const pace = new OriginPace(new OriginLimits({ monotonicMs: () => now }), { turn: ALONE })
  quick.hear({ target: { id: 'a', check }, pace, sampler: { isPassing: true, fastestMs: 0 } }, true)
  for (const lateMs of [100, 101, 0]) {
    const [at, run] = timers.pop()
    now = at + lateMs
    run()
  }
  expect(starts).toEqual([400, 1001])
})

/** A server asks in each beat. Returns the number of probes. */
async function compare(world, seconds) {
  let probes = 0
  for (let i = 0; i < seconds; i += 2) {
    world.prober.hearDoubts(world.list.ids.map((id) => `!${id}`))
    probes += (await world.pass(2000)).length
  }
  return probes
}

test('a comparison gets a counted sample each second, and both end soon after the last request', async () => {
  const world = await watchSites([1], AVOIDING)
  expect([world.prober.sampled(), await compare(world, 100)]).toEqual([undefined, 20 + 101])
  expect(Object.values(world.prober.sampled())).toEqual([[121, 0]])
  expect([(await world.pass(20_000)).length, world.prober.sampled()]).toEqual([4 + 3, undefined])
})

test('the samples of a comparison go on after a verdict, and no failure confirms it meanwhile', async () => {
  const world = await watchSites([1], AVOIDING)
  suspect(world)
  failHalf(world)
  await compare(world, 60)
  expect(Object.values(world.prober.sampled())[0][1]).toBeGreaterThan(20)
  expect([earlyOf(world) > 0, percentOf(world)]).toEqual([true, 0])
})

test.each([
  ['after status 429', {}, 4 + 1],
  ['if the check turns them off', { quickSamples: 'off' }, 4],
])('a comparison gets no samples %s', async (_, keys, probes) => {
  const world = await watchSites([1], { ...AVOIDING, ...keys })
  let count = 0
  world.origin = () => ({ ...WELL, isRateLimited: count++ === 0 })
  expect(await compare(world, 20)).toBe(probes)
})
