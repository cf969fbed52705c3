import { TargetState } from '@windrose/health'
import { ERRING, REFUSED, SILENT, WELL, watchSites } from '../testing/watched-site.ts'

test('a small installation connects for each probe', async () => {
  const world = await watchSites([40, 10, 2])
  expect(await world.pass(20_000)).toHaveLength(4 * 52)
})

test('a large one connects 20 times a second, in turn over its sites and their endpoints', async () => {
  const connects = await (await watchSites([600, 200])).pass(20_000)
  const large = connects.filter(({ site }) => site === 's0').map(({ number }) => number)
  expect([connects.length, large.length].map((count) => Math.round(count / 50) * 50)).toEqual([400, 200])
  expect(new Set(large).size).toBe(large.length)
})

test('each of very many sites gets a new connection about once a second', async () => {
  const connects = await (await watchSites(Array(50).fill(12))).pass(40_000)
  expect(connects.length / 50 / 40).toBeCloseTo(1, 1)
})

test('no connection is used after the time of its check', async () => {
  const connects = await (await watchSites([600], { keepConnectionMs: 8000 })).pass(15_000)
  expect(new Set(connects.map(({ number }) => number)).size).toBe(600)
})

test('kept connections leave descriptors for running probes, and all close with the prober', async () => {
  const world = await watchSites([400], {}, { descriptors: 1100 })
  expect([world.open.size > 90, world.open.size <= 100]).toEqual([true, true])
  await world.prober.stop()
  await world.pass(100)
  expect(world.open.size).toBe(0)
})

test.each([
  ['resets', REFUSED],
  ['drops', SILENT],
])('a firewall that %s idle connections causes no failure', async (_, failure) => {
  const world = await watchSites([300], { fall: 1 })
  world.origin = (_number, isKept) => (isKept ? failure : WELL)
  await world.pass(20_000)
  expect(world.prober.stats().results).toMatchObject({ failure: 0, inconclusive: 0 })
})

test('the retry after a dropped connection waits for max_rate, and not for the next interval', async () => {
  const world = await watchSites([1], { maxRate: 1 }, { renewalsPerSecond: 0.001 })
  let hasFailed = false
  world.origin = (_number, isKept) => {
    hasFailed ||= isKept
    return isKept ? REFUSED : WELL
  }
  const connects = []
  for (let ms = 0; ms < 6000 && !hasFailed; ms += 50) connects.push(...(await world.pass(50)))
  connects.push(...(await world.pass(800)))
  expect([hasFailed, connects.length, (await world.pass(1000)).length]).toEqual([true, 0, 1])
})

test('every endpoint gets results if retries after dropped connections use up max_rate', async () => {
  const world = await watchSites([300], { maxRate: 70 })
  const connected = new Set()
  let probes = 0
  world.origin = (number, isKept) => {
    probes++
    if (!isKept) connected.add(number)
    return isKept ? REFUSED : WELL
  }
  await world.pass(20_000)
  expect(probes).toBeLessThanOrEqual(21 * 70)
  expect([connected.size, world.prober.stats().results.failure]).toEqual([300, 0])
})

test.each([
  ['goes silent', SILENT, SILENT, 4000],
  ['drops new connections', WELL, SILENT, 4000],
  ['has closed its listeners', WELL, REFUSED, 4000],
  ['fails its health page', ERRING, ERRING, 4000],
])('a site of 1,000 endpoints that %s is down within seconds', async (_, onKept, onNew, ms) => {
  const world = await watchSites([1000])
  world.origin = (_number, isKept) => (isKept ? onKept : onNew)
  expect(await world.msUntilDown(1000)).toBeLessThanOrEqual(ms)
})

test('without down_after, a site that takes no new connections does not wait for the turns of its endpoints', async () => {
  const world = await watchSites([1000], { downAfterMs: undefined })
  world.origin = (_number, isKept) => (isKept ? WELL : REFUSED)
  expect(await world.msUntilDown(1000)).toBeLessThan(10_000)
})

test('a service of a large site that takes no new connections falls as a whole when its first endpoint is tried', async () => {
  const world = await watchSites([1000], {}, {}, (number) => `check${number % 100}`)
  world.origin = (number, isKept) => (isKept || number % 100 > 0 ? WELL : REFUSED)
  const down = () => world.prober.states(world.list).filter((state) => state === TargetState.down).length
  for (let s = 0; s < 60 && down() === 0; s++) await world.pass(1000)
  await world.pass(2000)
  expect(down()).toBe(10)
})

test('an old connection that answers late does not make up for a new one that has failed', async () => {
  const world = await watchSites([500])
  world.origin = (number, isKept) => (number > 4 ? WELL : isKept ? { ...WELL, afterMs: 2000 } : REFUSED)
  expect(await world.msUntilDown(5)).toBeLessThan(9000)
})

test.each([5, 1000])('%i endpoints stay up if only their old connections get errors', async (count) => {
  const world = await watchSites([1000])
  const erred = new Set()
  world.origin = (number, _isKept, openedAt) =>
    number < count && openedAt < 20_000 && erred.add(number) ? ERRING : WELL
  await world.pass(20_000)
  expect([erred.size > count / 2, world.falls]).toEqual([true, 0])
})

test('errors of old connections do not count because of an earlier outage', async () => {
  const world = await watchSites([1000])
  world.origin = () => ERRING
  await world.pass(5000)
  world.origin = () => WELL
  await world.pass(20_000)
  world.falls = 0
  world.origin = (_number, _isKept, openedAt) => (openedAt < 45_000 ? ERRING : WELL)
  await world.pass(20_000)
  expect(world.falls).toBe(0)
})

test('a site of 1,000 endpoints whose new connections get errors does not wait for their turns', async () => {
  const world = await watchSites([1000])
  world.origin = (_number, _isKept, openedAt) => (openedAt < 20_000 ? WELL : ERRING)
  expect(await world.msUntilDown(1000)).toBeLessThan(10_000)
})

test.each([
  ['a pool restarts', (number) => (number < 10 ? REFUSED : WELL)],
  ['the site is slow', () => ({ ...WELL, afterMs: 2000 })],
  ['its health page fails', () => ERRING],
])('most endpoints of a site keep their connection when %s', async (_, origin) => {
  const world = await watchSites([1000])
  world.origin = origin
  expect(new Set((await world.pass(6000)).map(({ number }) => number)).size).toBeLessThan(300)
})

test('a large site that is silent for less than down_after stays up', async () => {
  const world = await watchSites([1000])
  world.origin = () => SILENT
  await world.pass(1900)
  world.origin = () => WELL
  await world.pass(10_000)
  expect(world.falls).toBe(0)
})

test('five minutes of errors of one service do not slow the verdicts of another', async () => {
  const world = await watchSites([80])
  let state = 1
  const noisy = (number) => {
    state = (state * 16_807) % 2_147_483_647
    return number >= 20 && state % 5 === 0 ? ERRING : WELL
  }
  world.origin = noisy
  await world.pass(300_000)
  expect(world.rounds).toBeLessThan(140)
  world.origin = () => SILENT
  expect(await world.msUntilDown(20)).toBeLessThan(4500)
})

test.each([
  ['from the start', (number) => (number < 3 ? `small${number}` : 'large')],
  ['since a change', () => 'large'],
])('endpoints that are alone in their pools %s do not wait behind a thousand others', async (_, poolOf) => {
  const world = await watchSites([1000], {}, { poolOf })
  world.prober.changeTargets(
    world.targets.slice(0, 3).map((target) => ({ ...target, pool: `small${target.number}` })),
    [],
  )
  await world.pass(6000)
  expect((await world.pass(10_000)).filter(({ number }) => number < 3)).toHaveLength(6)
  world.origin = (number, isKept) => (isKept || number >= 3 ? WELL : SILENT)
  expect(await world.msUntilDown(3)).toBeLessThanOrEqual(9000)
  expect(world.prober.stats().checks).toMatchObject([{ targets: 1000 }])
})

test.each([
  ['a thousand pools', (number) => `${number}`],
  ['a large pool and twenty small ones', (number) => `${Math.min(number, 20)}`],
])('a site with %s costs no more handshakes, and is down as soon if it drops new connections', async (_, poolOf) => {
  const world = await watchSites([1000], {}, { poolOf })
  expect((await world.pass(20_000)).length).toBeLessThan(440)
  world.origin = (_number, isKept) => (isKept ? WELL : SILENT)
  expect(await world.msUntilDown(1000)).toBeLessThanOrEqual(4000)
})
