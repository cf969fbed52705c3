import { CHECK_DEFAULTS, checkTimeMs, makeProbeTarget, TargetState } from '@windrose/health'
import { realClock } from '@windrose/system'
import { startProber } from '../prober.ts'
import { Doubts } from './doubts.ts'

const TIMING = { intervalMs: 5000, timeoutMs: 2500, fastIntervalMs: 1000, downAfterMs: 2000, jitter: 0 }
const SILENT = { outcome: 'failure', afterMs: 2500 }
const REFUSED = { outcome: 'failure', afterMs: 1 }
const WELL = { outcome: 'success', afterMs: 10 }

const started = []
beforeEach(() => jest.useFakeTimers({ now: 0 }))
afterEach(async () => {
  for (const prober of started.splice(0)) await prober.stop()
  jest.useRealTimers()
})

const pass = (ms) => jest.advanceTimersByTimeAsync(ms)

/** A prober that has watched the endpoints of one site for half a minute. `origin` says how a probe that starts now ends. */
async function watch(count = 1, timing = {}, turn = { index: 0, of: 1 }) {
  const check = { ...CHECK_DEFAULTS, name: 'web', type: 'tcp', port: 80, ...TIMING, ...timing }
  const targets = Array.from({ length: count }, (_, i) => ({
    ...makeProbeTarget(`10.0.${i >> 8}.${i & 255}`, 'ipv4', check),
    site: 'fra',
  }))
  const world = { targets, starts: [], origin: (_address) => WELL }
  const probe = async ({ address }, _surroundings, _signal, { onConnect }) => {
    const { outcome, afterMs, connects } = world.origin(address)
    if (connects) onConnect?.()
    world.starts.push({ address, at: Date.now() })
    await realClock.sleep(afterMs)
    return { outcome, reason: outcome, degraded: false, durationMs: afterMs }
  }
  const clock = { ...realClock, wallMs: () => Date.now() }
  const prober = startProber(
    { name: `place${turn.index}`, random: () => 0.5, now: Date.now, onStateChange: () => undefined },
    { clock, probe, askControl: async () => true },
  )
  started.push(prober)
  prober.takeTurn(turn)
  prober.setTargets(targets, [])
  await pass(30_000)
  const states = () => [...prober.states({ ids: targets.map(({ id }) => id) })]
  return Object.assign(world, {
    prober,
    states,
    /** Changes the origin, and waits for its next probe. */
    async change(origin) {
      world.origin = origin
      world.starts = []
      while (world.starts.length === 0) await pass(1)
    },
    async msUntil(state) {
      const from = Date.now()
      while (states().some((current) => current !== state) && Date.now() - from < 100_000) await pass(10)
      return Date.now() - from
    },
  })
}

describe('a check with down_after', () => {
  test('probes once in each interval while all is well', async () => {
    const world = await watch(2)
    world.starts = []
    await pass(60_000)
    expect(world.starts).toHaveLength(24)
    expect(world.prober.takeDoubts()).toEqual([])
  })

  test.each([
    ['fails', () => ({ outcome: 'failure', afterMs: 2000 }), TargetState.down],
    ['fails now and then', (_, count) => ({ outcome: count % 3 ? 'success' : 'failure', afterMs: 2000 }), undefined],
  ])('never starts a slow command that %s while it still runs', async (_, origin, state) => {
    const world = await watch(1, { type: 'command', whenUnreliable: 'avoid' })
    await world.change((address) => origin(address, world.starts.length))
    const [{ check }] = world.targets
    if (state !== undefined) expect(await world.msUntil(state)).toBeLessThan(checkTimeMs(check)[0])
    await pass(60_000)
    const gapsMs = world.starts.slice(1).map(({ at }, i) => at - world.starts[i].at)
    expect(gapsMs.length).toBeGreaterThan(12)
    expect(Math.min(...gapsMs)).toBeGreaterThanOrEqual(2000)
  })

  test('finds silence in little more than one timeout, and tells the other places once', async () => {
    const world = await watch()
    await world.change(() => SILENT)
    expect(await world.msUntil(TargetState.down)).toBe(2720)
    expect(world.prober.takeDoubts()).toEqual([world.targets[0].id])
    expect(world.starts.length).toBeLessThanOrEqual(8)
    expect(Object.values(world.prober.stats().skipped)).toEqual([0, 0, 0, 0])
  })

  test.each([
    [2000, 2210],
    [20_000, 20_210],
  ])('lets refusals last for %i ms before the endpoint is down', async (downAfterMs, expected) => {
    const world = await watch(1, { downAfterMs })
    await world.change(() => REFUSED)
    const ms = await world.msUntil(TargetState.down)
    expect(ms).toBeGreaterThanOrEqual(downAfterMs)
    expect(ms).toBeLessThanOrEqual(expected)
  })

  test.each([
    ['silence', SILENT],
    ['refusals', REFUSED],
  ])('never takes an endpoint down for %s of less than that time', async (_, failure) => {
    for (const lastsMs of [100, 1000, 1990]) {
      const world = await watch()
      await world.change(() => failure)
      await pass(lastsMs)
      world.origin = () => WELL
      for (let i = 0; i < 100; i++) {
        await pass(50)
        expect(world.states()).not.toEqual([TargetState.down])
      }
      expect(world.states()).toEqual([TargetState.up])
    }
  })

  test('finds silence as quickly right after a short one, whose probes succeeded late', async () => {
    const world = await watch()
    await world.change(() => ({ outcome: 'success', afterMs: 1010 }))
    await pass(1000)
    world.origin = () => WELL
    await pass(2000)
    await world.change(() => SILENT)
    expect(await world.msUntil(TargetState.down)).toBe(2720)
  })

  test('takes a slow answer as a success, and soon stops following it up', async () => {
    const world = await watch()
    await world.change(() => ({ outcome: 'success', afterMs: 2400 }))
    await pass(20_000)
    expect(world.states()).toEqual([TargetState.up])
    world.starts = []
    await pass(60_000)
    expect(world.starts).toHaveLength(12)
  })

  test.each([600, 1200])('leaves an origin up that takes %i ms for one request after the other', async (ms) => {
    const world = await watch()
    let freeAt = 0
    await world.change(() => {
      freeAt = Math.max(freeAt, Date.now()) + ms
      const afterMs = freeAt - Date.now()
      return { ...(afterMs < 2500 ? { outcome: 'success', afterMs } : SILENT), connects: true }
    })
    for (let i = 0; i < 300; i++) {
      await pass(100)
      expect(world.states()).not.toEqual([TargetState.down])
    }
    expect([world.starts.length, world.prober.takeDoubts()]).toEqual([7, []])
  })

  test('finds an origin that accepts connections and never answers in one and a half timeouts', async () => {
    const world = await watch()
    await world.change(() => ({ ...SILENT, connects: true }))
    await pass(2400)
    expect(world.starts).toHaveLength(3)
    expect(2400 + (await world.msUntil(TargetState.down))).toBe(3860)
  })

  test('finds silence as quickly after many probes that have connected and ended', async () => {
    const world = await watch()
    await world.change(() => ({ ...WELL, connects: true }))
    await pass(31_000)
    await world.change(() => SILENT)
    expect(await world.msUntil(TargetState.down)).toBe(2720)
  })

  test('probes an endpoint that is down at its interval, and needs separate successes for a rise', async () => {
    const world = await watch()
    await world.change(() => SILENT)
    await pass(10_000)
    world.starts = []
    await pass(60_000)
    expect(world.starts).toHaveLength(12)
    await world.change(() => WELL)
    expect(await world.msUntil(TargetState.up)).toBe(4010)
  })

  test('gives an endpoint that fails again and again at most one extra probe in each interval', async () => {
    const world = await watch(1, { fastIntervalMs: undefined })
    let probes = 0
    await world.change(() => (++probes % 3 === 0 ? WELL : REFUSED))
    await pass(600_000)
    expect(world.starts.length).toBeGreaterThan(200)
    expect(world.starts.length).toBeLessThanOrEqual(2 * 121 + 74)
  })

  test('finds a whole site dead together with its first endpoint', async () => {
    const world = await watch(20)
    await world.change(() => SILENT)
    expect(await world.msUntil(TargetState.down)).toBeLessThan(3500)
  })

  test('looks at only eight neighbours of one dead endpoint, and at none for one lost probe', async () => {
    const world = await watch(30, { intervalMs: 30_000 })
    await pass(60_000)
    const probed = () => new Set(world.starts.map(({ address }) => address)).size
    await world.change(() => (world.starts.length === 0 ? SILENT : WELL))
    await pass(250)
    expect([world.starts.length, probed()]).toEqual([2, 1])
    await world.change((address) => (address === (world.starts[0]?.address ?? address) ? REFUSED : WELL))
    await pass(150)
    expect(probed()).toBe(9)
  })

  test('starts about four probes for each endpoint, and tells the others of few, when a large site dies', async () => {
    const world = await watch(1000, { intervalMs: 20_000, fastIntervalMs: undefined })
    await world.change(() => REFUSED)
    expect(await world.msUntil(TargetState.down)).toBeLessThan(3500)
    expect(world.starts.length).toBeLessThanOrEqual(4500)
    expect(world.prober.takeDoubts().length).toBeLessThanOrEqual(16 + 14)
  }, 60_000)

  test('obeys max_rate with its extra probes', async () => {
    const world = await watch(1, { maxRate: 1 })
    await world.change(() => REFUSED)
    await pass(1500)
    expect(world.starts).toHaveLength(2)
  })

  test('probes at once what another place doubts, but keeps enough probes for its own doubts', async () => {
    const world = await watch()
    world.starts = []
    for (let i = 0; i < 100; i++) {
      world.prober.hearDoubts([world.targets[0].id, 'unknown'])
      await pass(20)
    }
    expect(world.starts.length).toBeGreaterThanOrEqual(4)
    expect(world.starts.length).toBeLessThanOrEqual(5)
    expect(world.states()).toEqual([TargetState.up])
    await world.change(() => SILENT)
    expect(await world.msUntil(TargetState.down)).toBe(2720)
  })

  test('takes turns with the other places and the other endpoints of its site', async () => {
    const places = []
    for (const index of [0, 1, 2]) places.push(await watch(2, { intervalMs: 6000 }, { index, of: 3 }))
    for (const place of places) place.starts = []
    await pass(12_000)
    const times = places.flatMap(({ starts }) => starts.map(({ at }) => at)).sort((a, b) => a - b)
    expect(times.slice(1).map((at, i) => Math.round((at - times[i]) / 10) * 10)).toEqual(Array(11).fill(1000))
  })

  test.each([3_601_700, -3_601_700])('misses no probe when the clock is set by %i ms', async (stepMs) => {
    const world = await watch()
    jest.setSystemTime(Date.now() + stepMs)
    world.starts = []
    await pass(30_000)
    const gaps = world.starts.slice(1).map(({ at }, i) => at - world.starts[i].at)
    expect(gaps.length).toBeGreaterThanOrEqual(5)
    expect(Math.max(...gaps)).toBeLessThanOrEqual(5001)
  })

  test('starts no probe for a target that was removed while it was in doubt', async () => {
    const world = await watch()
    await world.change(() => SILENT)
    await pass(300)
    world.prober.setTargets([], [])
    world.starts = []
    await pass(10_000)
    expect(world.starts).toEqual([])
  })
})

test('a check that becomes more patient keeps its results, and uses its new timing', async () => {
  const world = await watch(2)
  await world.change((address) => (address === '10.0.0.0' ? WELL : REFUSED))
  await pass(10_000)
  for (const [i, { address, check }] of world.targets.entries())
    world.targets[i] = makeProbeTarget(address, 'ipv4', { ...check, downAfterMs: 30_000 })
  world.prober.setTargets(world.targets, [])
  expect(world.states()).toEqual([TargetState.up, TargetState.down])
  expect(world.prober.detail(world.targets[1].id)).toMatchObject({ reason: 'failure' })
  await world.change(() => REFUSED)
  expect(await world.msUntil(TargetState.down)).toBeGreaterThanOrEqual(30_000)
})

describe('a check that becomes less patient', () => {
  const { none, up, down } = TargetState
  function retime(world, timing) {
    for (const [i, { address, check }] of world.targets.entries())
      world.targets[i] = makeProbeTarget(address, 'ipv4', { ...check, ...timing })
    world.prober.setTargets(world.targets, [])
  }

  test('keeps a "down" until it has risen, and an "up" until its first result', async () => {
    const world = await watch(2)
    await world.change((address) => (address === '10.0.0.0' ? WELL : REFUSED))
    await pass(10_000)
    retime(world, { timeoutMs: 1000 })
    expect([world.states(), world.prober.detail(world.targets[0].id)]).toEqual([[up, down], undefined])
    world.origin = (address) => (address === '10.0.0.0' ? REFUSED : WELL)
    await pass(500)
    expect(world.states()).toEqual([none, down])
  })

  test('passes on no "down" if the endpoint has never passed it', async () => {
    const world = await watch()
    retime(world, { timeoutMs: 1000 })
    world.origin = () => REFUSED
    await pass(10_000)
    expect(world.states()).toEqual([down])
    retime(world, { timeoutMs: 2500 })
    expect(world.states()).toEqual([none])
  })
})

test('a check without down_after follows up nothing, and ignores the doubts of others', async () => {
  const world = await watch(1, { downAfterMs: undefined })
  await world.change(() => SILENT)
  world.prober.hearDoubts([world.targets[0].id])
  expect(await world.msUntil(TargetState.down)).toBe(7510)
  expect([world.starts.length, world.prober.takeDoubts()]).toEqual([3, []])
})

describe('the doubts about one target', () => {
  /** Its probes have taken so long. Extra ones find no room, so the test begins all. */
  function open(...durationsMs) {
    const world = { mayFall: true, asked: 0, told: 0 }
    const doubts = new Doubts({
      clock: { ...realClock, monotonicMs: Date.now },
      turns: { add: () => undefined, remove: () => undefined },
      isCongested: () => false,
      isLost: () => false,
      mayFall: () => world.mayFall,
      probeNow: () => ++world.asked < 0,
      onDoubt: () => world.told++,
    })
    const target = makeProbeTarget('10.0.0.1', 'ipv4', { ...CHECK_DEFAULTS, type: 'tcp', port: 80, ...TIMING })
    doubts.add(target)
    const begin = () => doubts.watch(target.id, false)
    for (const durationMs of durationsMs) begin().onEnd({ outcome: 'success', durationMs })
    /** Begins a probe that gets no connection. Returns the time until a follow-up is asked for, to the next 100 ms. */
    const lateAfterMs = async () => {
      const from = Date.now()
      begin()
      for (world.asked = 0; world.asked === 0 && Date.now() - from < 5000;) await pass(100)
      return Date.now() - from
    }
    return Object.assign(world, { begin, lateAfterMs, doubts, id: target.id })
  }

  test.each([
    ['one probe', [420], 900],
    ['the third slowest, in any order', [900, 220, 420, 220, 220, 800, 220, 220], 900],
    ['the last eight', [900, 900, 900, ...Array(6).fill(220)], 500],
  ])('a probe is late after twice the time of %s', async (_, durationsMs, ms) => {
    expect(await open(...durationsMs).lateAfterMs()).toBe(ms)
  })

  test('follow-ups that succeed together count as one duration', async () => {
    const world = open(...Array(8).fill(220))
    for (const probe of Array.from({ length: 8 }, world.begin)) probe.onEnd({ outcome: 'success', durationMs: 900 })
    expect(await world.lateAfterMs()).toBe(500)
  })

  test.each([
    ['may fall is told to the others at its second miss, and only then', true, [0, 1, 1]],
    ['is down already is told to nobody', false, [0, 0, 0]],
  ])('a target that %s', (_, mayFall, told) => {
    const world = Object.assign(open(10), { mayFall })
    const miss = () => {
      world.begin().onEnd({ outcome: 'failure' })
      return world.told
    }
    expect([miss(), miss(), miss()]).toEqual(told)
  })

  test('a probe that is late and then fails is one miss, and one that is dropped is none', async () => {
    const world = open(10)
    const late = world.begin()
    await pass(2500)
    late.onEnd({ outcome: 'failure' })
    world.begin().onEnd(undefined)
    expect(world.told).toBe(0)
  })

  test.each([
    ['that is well is probed', [10], () => undefined, 1],
    ['that has never passed is not probed', [], () => undefined, 0],
    ['whose probe is under way is not probed', [10], (world) => world.begin(), 0],
    ['that is down is not probed', [10], (world) => Object.assign(world, { mayFall: false }), 0],
  ])('when another place doubts it, a target %s', (_, durationsMs, prepare, asked) => {
    const world = open(...durationsMs)
    prepare(world)
    world.doubts.hear(world.id)
    expect(world.asked).toBe(asked)
  })
})
