import { setTimeout as pause } from 'node:timers/promises'
import { processSeconds, residentMegabytes } from '../measure/threads.ts'
import { countEndpoints, type Estate, type Size } from './estate.ts'
import { startReaders } from './readers.ts'
import type { Watcher } from './watchers.ts'

/** Times are in seconds, and NaN if they were not measured. Those of a site are means over its services. */
export interface Figures {
  /** Until all endpoints are seen up. */
  readonly start: number
  readonly coreShare: number
  readonly microseconds: number
  readonly dueShare: number
  readonly silent: number
  readonly recovery: number
  readonly closed: number
  readonly peakMegabytes: number
}

export interface Extras {
  readonly hasReaders?: boolean
  /** After the silence the site recovers, and then takes no new connections. */
  readonly goesOn?: boolean
}

/** Measures a watcher that has just been started, and stops it. */
export async function measureWatcher(
  watcher: Watcher,
  estate: Estate,
  size: Size,
  { hasReaders, goesOn }: Extras = {},
): Promise<Figures> {
  const { pid, api, longIntervalMs } = watcher
  const readers = new AbortController()
  try {
    const start = api === undefined ? Number.NaN : await untilAllUp(api, size)
    if (hasReaders) startReaders(api!, readers.signal)
    await pause(api === undefined ? HAPROXY_SETTLE_MS : SETTLE_MS)
    const [usedBefore, probesBefore] = [processSeconds(pid), estate.probes]
    await pause(QUIET_MS)
    const [used, probes] = [processSeconds(pid) - usedBefore, estate.probes - probesBefore]
    watcher.look()
    await pause(LOOK_MS)
    // A watcher that has left the site while it worked has no time to show.
    const isEarly = watcher.look().includes(true)
    const silent =
      isEarly || longIntervalMs !== undefined
        ? Number.NaN
        : await estate.fail('silent', () => untilMoved(watcher, true).finally(() => pause(api ? DOWN_MS : 0)))
    const peakMegabytes = residentMegabytes(pid).peak
    const recovery = goesOn && !isEarly ? await untilMoved(watcher, false) : Number.NaN
    if (goesOn) await untilAllUp(api!, size).then(() => pause(DOWN_MS))
    const closed = goesOn && !isEarly ? await estate.fail('closed', () => untilMoved(watcher, true)) : Number.NaN
    const cost = {
      coreShare: (used * 1000) / QUIET_MS,
      microseconds: probes === 0 ? Number.NaN : (used * 1e6) / probes,
    }
    const dueShare = probes / (countEndpoints(size) * (QUIET_MS / (longIntervalMs ?? INTERVAL_MS)))
    return { start, ...cost, dueShare, silent, recovery, closed, peakMegabytes }
  } finally {
    readers.abort()
    await watcher.stop()
  }
}

const INTERVAL_MS = 5000
const SETTLE_MS = 10_000
/** HAProxy begins at its fast interval, and does not say when all endpoints have passed. */
const HAPROXY_SETTLE_MS = 30_000
const QUIET_MS = 20_000
const DOWN_MS = 5000
const LOOK_MS = 200
export const LONGEST_S = 60
const START_MAX_S = 240

/** NaN if that takes too long. The other figures still count. */
export async function untilAllUp(api: string, size: Size): Promise<number> {
  const from = performance.now()
  for (; secondsSince(from) < START_MAX_S; await pause(2000)) {
    const text = await fetch(`${api}/metrics`).then(
      (response) => response.text(),
      () => '',
    )
    const counts = [...text.matchAll(/\{site="\w+",verdict="up"\} (\d+)/g)].map(([, count]) => Number(count))
    if (counts.reduce((sum, count) => sum + count, 0) === countEndpoints(size)) return secondsSince(from)
  }
  return Number.NaN
}

async function untilMoved({ look }: Watcher, wanted: boolean): Promise<number> {
  const from = performance.now()
  const times = look().map(() => LONGEST_S)
  while (times.includes(LONGEST_S) && secondsSince(from) < LONGEST_S) {
    const askedAt = secondsSince(from)
    await pause(LOOK_MS)
    for (const [n, hasLeft] of look().entries()) if (hasLeft === wanted) times[n] = Math.min(times[n]!, askedAt)
  }
  return times.reduce((sum, time) => sum + time) / times.length
}

function secondsSince(from: number): number {
  return (performance.now() - from) / 1000
}
