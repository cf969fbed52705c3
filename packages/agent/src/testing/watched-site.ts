import { CHECK_DEFAULTS, makeProbeTarget, TargetState } from '@windrose/health'
import { startProber } from '../prober.ts'

/** How a probe ends. `connects`: the origin accepts a new connection at once, or else after `connectMs`. `answers`: the response is complete. */
export const WELL = { outcome: 'success', afterMs: 10, connects: true, answers: true }
export const ERRING = { ...WELL, outcome: 'failure' }
export const SILENT = { outcome: 'failure', kind: 'silent', afterMs: 2500 }
export const HUNG = { outcome: 'failure', afterMs: 2500, connects: true }
export const REFUSED = { outcome: 'failure', afterMs: 1 }

const INIT = { intervalMs: 5000, timeoutMs: 2500, fastIntervalMs: 1000, downAfterMs: 2000, keepConnectionMs: 600_000 }

/** A prober with the default timing, after 20 s. `origin` gets the number of a target, whether it has a kept connection, and when that was opened. */
export async function watchSites(sizes, timing = {}, options = {}, nameOf = (_number) => 'web') {
  const { clock = millisecondClock() } = options
  const check = { ...CHECK_DEFAULTS, name: 'web', type: 'https', port: 443, ...INIT, ...timing }
  const targets = sizes
    .flatMap((size, site) => Array(size).fill(`s${site}`))
    .map((site, number) => ({
      ...makeProbeTarget(`10.0.${number >> 8}.${number & 255}`, 'ipv4', { ...check, name: nameOf(number) }),
      site,
      pool: options.poolOf?.(number),
      owner: options.ownerOf?.(number),
      number,
    }))
  const world = { origin: options.origin ?? (() => WELL), connects: [], open: new Set(), falls: 0, rounds: 0 }
  const probe = async ({ number, site }, _surroundings, signal, { onConnect, onHandshake, reuse }) => {
    const openedAt = reuse?.idle?.openedAt ?? clock.monotonicMs()
    const { outcome, kind, afterMs, connects, connectMs, answers, isRateLimited, isPassive } = world.origin(
      number,
      reuse?.idle !== undefined,
      openedAt,
    )
    if (reuse?.idle === undefined) world.connects.push({ number, site })
    if (reuse?.idle === undefined && connects) queueMicrotask(() => onConnect?.())
    if (connectMs !== undefined) clock.after(connectMs, () => onConnect?.())
    await new Promise((resolve) => {
      clock.after(afterMs, resolve)
      if (options.endsAborted) signal.addEventListener('abort', resolve)
    })
    if (reuse?.idle === undefined && answers) onHandshake?.()
    if (reuse !== undefined && answers) {
      reuse.left = reuse.idle ?? { isOpen: true, openedAt, close: () => world.open.delete(reuse.left) }
      world.open.add(reuse.left)
    }
    return { outcome, kind, reason: outcome, degraded: false, durationMs: afterMs, isRateLimited, isPassive }
  }
  const silence = () => !world.isControlRefused && new Promise((resolve) => clock.after(1000, () => resolve(false)))
  const onObservation = (_id, { state }) => {
    world.falls += Number(state === TargetState.down)
  }
  const prober = startProber(
    {
      name: 'ns1',
      descriptors: 20_000,
      random: () => 0.5,
      now: clock.wallMs,
      onStateChange() {},
      onObservation,
      ...options,
    },
    {
      clock,
      probe,
      renewalsPerSecond: options.renewalsPerSecond,
      askControl: async () => ++world.rounds > 0 && (!world.isControlBlocked || silence()),
    },
  )
  prober.setTargets(targets, ['192.0.2.53:53'])
  await clock.advance(20_000)
  const list = { ids: targets.map(({ id }) => id) }
  return Object.assign(world, {
    prober,
    list,
    targets,
    /** Returns the new connections of that time. */
    async pass(ms) {
      world.connects = []
      await clock.advance(ms)
      return world.connects
    },
    /** Waits until the first `count` targets are down. */
    async msUntilDown(count) {
      let ms = 0
      for (
        ;
        ms < 200_000 &&
        prober
          .states(list)
          .subarray(0, count)
          .some((state) => state !== TargetState.down);
        ms += 100
      )
        await clock.advance(100)
      return ms
    },
  })
}

/** Other test clocks search all timers for the next one, which takes minutes with a thousand targets. */
export function millisecondClock() {
  const due = new Map()
  let now = 0
  const after = (ms, run) => {
    const at = now + Math.max(1, Math.ceil(ms))
    const timer = { run }
    due.set(at, (due.get(at) ?? new Set()).add(timer))
    return () => due.get(at)?.delete(timer)
  }
  const every = (ms, run) => {
    const repeat = () => {
      cancel = after(ms, repeat)
      run()
    }
    let cancel = after(ms, repeat)
    return () => cancel()
  }
  const advance = async (ms) => {
    for (const end = now + ms; now < end;) {
      for (const { run } of due.get(++now) ?? []) run()
      if (due.delete(now)) await new Promise(setImmediate)
    }
  }
  return { wallMs: () => now, monotonicMs: () => now, after, every, advance }
}
