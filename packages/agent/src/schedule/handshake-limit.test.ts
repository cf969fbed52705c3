import { TargetState } from '@windrose/health'
import { ERRING, HUNG, millisecondClock, REFUSED, SILENT, WELL, watchSites } from '../testing/watched-site.ts'

const AVOID = { whenUnreliable: 'avoid' }
const countUp = ({ prober, list }, from = 0, to = undefined) =>
  prober
    .states(list)
    .subarray(from, to)
    .filter((state) => state === TargetState.up).length

/** Returns the seconds until `isDone`, or 200. */
async function secondsUntil(world, isDone) {
  let seconds = 0
  for (; seconds < 200 && !isDone(); seconds++) await world.pass(1000)
  return seconds
}

/** It makes handshakes in their order, also for clients that have left, and hangs up on those that its backlog does not hold. */
function slowFront(clock, perSecond, wayMs = 0) {
  const front = { stallsUntil: 0, freeAt: 0 }
  const answerAt = (at) => (at - clock.monotonicMs() < 2500 ? { ...WELL, afterMs: at - clock.monotonicMs() } : HUNG)
  front.origin = (_, isKept) => {
    const from = Math.max(clock.monotonicMs(), front.stallsUntil)
    if (isKept) return answerAt(from + 10)
    if (((front.freeAt - from) * perSecond) / 1000 >= 511) return { ...REFUSED, connects: true }
    front.freeAt = Math.max(front.freeAt, from) + 1000 / perSecond
    return answerAt(front.freeAt + wayMs)
  }
  return front
}

test.each([
  [1, 30, 0],
  [3, 90, 0],
  [3, 66, 0],
  [1, 30, 600],
])(
  'with %d probers and a front for %d handshakes a second, %d ms away, all endpoints pass within a minute of a stall, and stay up',
  async (vantages, perSecond, wayMs) => {
    const clock = millisecondClock()
    const worlds = []
    for (let i = 0; i < vantages; i++)
      worlds.push(await watchSites([200], AVOID, { clock, name: `ns${i}`, endsAborted: true }))
    const front = slowFront(clock, perSecond, wayMs)
    const allUp = () => worlds.reduce((sum, world) => sum + countUp(world), 0)
    for (const world of worlds) world.origin = front.origin
    await clock.advance(10_000)
    expect(allUp()).toBe(200 * vantages)
    front.stallsUntil = clock.monotonicMs() + 6000
    await clock.advance(6000)
    expect(allUp()).toBe(0)
    expect(await secondsUntil(worlds[0], () => allUp() === 200 * vantages)).toBeLessThanOrEqual(60)
    // Quick samples follow an outage, and the renewals then come in bursts.
    for (const world of worlds) world.falls = 0
    await clock.advance(150_000)
    expect(worlds.map(({ falls }) => falls)).toEqual(Array(vantages).fill(0))
  },
  60_000,
)

test('quick samples after errors do not take a slow front down', async () => {
  const clock = millisecondClock()
  const world = await watchSites([200], AVOID, { clock })
  const front = slowFront(clock, 30)
  let requests = 0
  world.origin = (number, isKept) => ({
    ...front.origin(number, isKept),
    ...(++requests % 20 === 0 && { outcome: 'failure' }),
  })
  await world.pass(60_000)
  expect(world.falls).toBe(0)
})

test('a site that hangs is found as soon as without TLS, and then gets a quarter of the handshakes that it gets at rest', async () => {
  const hung = await watchSites([1000])
  const plain = await watchSites([1000], { type: 'http' })
  hung.origin = () => HUNG
  plain.origin = () => HUNG
  expect(await hung.msUntilDown(1000)).toBeLessThanOrEqual(await plain.msUntilDown(1000))
  await hung.pass(10_000)
  expect((await hung.pass(10_000)).length).toBe(48)
  const { skipped, behind } = hung.prober.stats()
  expect([skipped.still_running > 0, skipped.too_many_running, behind]).toEqual([true, 0, undefined])
})

test.each([
  ['are silent', SILENT, {}],
  ['refuse connections', REFUSED, {}],
  ['respond with errors', ERRING, {}],
  ['hang without TLS', HUNG, { type: 'http' }],
])('endpoints that %s keep their interval', async (_, course, check) => {
  const world = await watchSites([300], check)
  world.origin = () => course
  await world.pass(20_000)
  const before = world.prober.stats().results.failure
  await world.pass(20_000)
  expect(world.prober.stats().results.failure - before).toBeGreaterThan(0.95 * 4 * 300)
})

test('addresses that were never up are paced too', async () => {
  const world = await watchSites([300], {}, { origin: () => HUNG })
  expect((await world.pass(10_000)).length).toBe(48)
})

test.each([
  ['one endpoint of its pool', 1, { poolOf: () => 'web' }, 12],
  ['990 endpoints in one other pool', 990, { poolOf: (number) => (number < 990 ? 'old' : 'web') }, 12],
  ['990 endpoints in 99 other pools', 990, { poolOf: (number) => `p${Math.floor(number / 10)}` }, 50],
  [
    '99 pools of another team',
    990,
    { poolOf: (number) => `p${Math.floor(number / 10)}`, ownerOf: (number) => (number < 990 ? 'shop' : 'mail') },
    12,
  ],
])('endpoints return while %s still hang', async (_, hanging, options, secondsMax) => {
  const world = await watchSites([1000], {}, options)
  world.origin = () => HUNG
  await world.pass(30_000)
  world.origin = (number) => (number < hanging ? HUNG : WELL)
  expect(await secondsUntil(world, () => countUp(world) === 1000 - hanging)).toBeLessThanOrEqual(secondsMax)
})

test('endpoints that respond with errors on new connections do not wait behind those that hang', async () => {
  const world = await watchSites([600], { keepConnectionMs: undefined }, { poolOf: (number) => `p${number}` })
  world.origin = (number) => (number < 300 ? HUNG : ERRING)
  await world.pass(30_000)
  expect((await world.pass(20_000)).filter(({ number }) => number >= 300).length).toBeGreaterThan(0.6 * 4 * 300)
})

test('the endpoints of a team return while those of another keep answering with errors, faster than the room allows', async () => {
  const options = { ownerOf: (number) => (number < 300 ? 'shop' : 'mail') }
  const world = await watchSites([310], { keepConnectionMs: undefined }, options)
  const erring = { ...ERRING, afterMs: 400 }
  world.origin = (number) => (number < 300 ? erring : HUNG)
  await world.pass(60_000)
  world.origin = (number) => (number < 300 ? erring : WELL)
  expect(await secondsUntil(world, () => countUp(world) === 10)).toBeLessThanOrEqual(20)
})

test('an endpoint whose old connection gets errors returns on a new one, while many neighbours hang', async () => {
  const world = await watchSites([300], {}, { poolOf: (number) => (number === 0 ? 'web' : 'old') })
  world.origin = (number) => (number === 0 ? ERRING : HUNG)
  await world.pass(60_000)
  world.origin = (number, isKept) => (number > 0 ? HUNG : isKept ? ERRING : WELL)
  expect(await secondsUntil(world, () => countUp(world) === 1)).toBeLessThanOrEqual(20)
})

test('a site whose new connections hang while the old ones work is found as soon as one that hangs altogether', async () => {
  const timing = { intervalMs: 10_000, downAfterMs: undefined, fastIntervalMs: undefined }
  const closed = await watchSites([200], timing)
  const hung = await watchSites([200], timing)
  closed.origin = (_, isKept) => (isKept ? WELL : HUNG)
  hung.origin = () => HUNG
  expect(await closed.msUntilDown(200)).toBeLessThanOrEqual((await hung.msUntilDown(200)) + 5000)
})

test.each([
  ['hangs for half a minute', HUNG, 30_000, (number) => `p${number}`],
  ['hangs for half a minute, in their pool', HUNG, 30_000, () => 'web'],
  ['resets connections for five minutes', { ...REFUSED, connects: true }, 300_000, (number) => `p${number}`],
])('beside 300 that have long hung, an endpoint returns at once after it %s', async (_, course, ms, poolOf) => {
  const world = await watchSites([301], {}, { poolOf, origin: (number) => (number === 0 ? WELL : HUNG) })
  await world.pass(200_000)
  for (let i = 0; i < 3; i++) {
    world.origin = (number) => (number === 0 ? course : HUNG)
    await world.pass(ms)
    world.origin = (number) => (number === 0 ? WELL : HUNG)
    expect(await secondsUntil(world, () => countUp(world) === 1)).toBeLessThanOrEqual(10)
  }
})

test('endpoints that hang take no renewals from their site, and no room from another', async () => {
  const world = await watchSites([600, 300])
  world.origin = (number) => (number < 300 || number >= 600 ? HUNG : WELL)
  await world.pass(30_000)
  const connects = await world.pass(10_000)
  const count = (from) => connects.filter(({ number }) => number >= from && number < from + 300).length
  expect([count(0), count(600)]).toEqual([48, 48])
  expect(count(300)).toBeGreaterThan(180)
})

test('a target that is removed while it waits is not probed', async () => {
  const world = await watchSites([100], {}, { origin: () => HUNG })
  world.prober.changeTargets([], world.list.ids.slice(1))
  expect(new Set((await world.pass(20_000)).map(({ number }) => number))).toEqual(new Set([0]))
})

/** An origin whose handshakes take `ms`, give or take `spread` of that. */
function distant(ms, spread = 0) {
  let seed = 7
  return (_, isKept) => {
    seed = (seed * 48271) % 2147483647
    return { ...WELL, afterMs: (isKept ? ms / 3 : ms) * (1 + spread * (seed / 2 ** 30 - 1)) }
  }
}

test.each([
  ['800 ms', distant(800), distant(800)],
  ['600 to 1,000 ms', distant(800, 0.25), distant(800, 0.25)],
  ['800 ms since the stall', () => WELL, distant(800)],
])('600 endpoints whose handshakes take %s return within 20 s of a stall', async (_, before, after) => {
  const world = await watchSites([600], AVOID, { origin: before, poolOf: (number) => `p${number >> 2}` })
  world.origin = () => HUNG
  await world.pass(30_000)
  expect(countUp(world)).toBe(0)
  world.origin = after
  expect(await secondsUntil(world, () => countUp(world) === 600)).toBeLessThanOrEqual(20)
})

test('a distant site that hangs again in the middle of its return gets as few handshakes as before', async () => {
  const world = await watchSites([1000], {}, { origin: () => HUNG })
  world.origin = distant(800)
  await world.pass(6000)
  world.origin = () => HUNG
  await world.pass(20_000)
  expect((await world.pass(10_000)).length).toBe(48)
})
