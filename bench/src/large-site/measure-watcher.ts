import { setTimeout as pause } from 'node:timers/promises'
import { fetchApi } from '../measure/fetch-api.ts'
import { processSeconds, residentMegabytes } from '../measure/threads.ts'
import { countEndpoints, type Estate, type Size } from './estate.ts'
import { startReaders } from './readers.ts'
import type { Watcher } from './watchers.ts'

/** Times are in seconds, and NaN if they were not measured. Those of a site are means over its services. */
export interface Figures {
  /** Until all endpoints are seen up. */
  readonly start: number
  /** The processor time until then. */
  readonly startCpu: number
  readonly coreShare: number
  readonly microseconds: number
  readonly dueShare: number
  readonly silent: number
  readonly recovery: number
  readonly closed: number
  readonly quietMegabytes: number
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
    const start = api === undefined ? Number.NaN : await untilAllUp(api, countEndpoints(size))
    const startCpu = api === undefined ? Number.NaN : processSeconds(pid)
    if (hasReaders) startReaders(api!, readers.signal)
    await pause(api === undefined ? HAPROXY_SETTLE_MS : SETTLE_MS)
    const usedBefore = processSeconds(pid)
    const probesBefore = estate.probes
    await pause(QUIET_MS)
    const used = processSeconds(pid) - usedBefore
    const probes = estate.probes - probesBefore
    const quietMegabytes = residentMegabytes(pid).now
    watcher.haveLeft()
    await pause(LOOK_MS)
    // A watcher that has left the site while it worked has no time to show.
    const isEarly = watcher.haveLeft().includes(true)
    const silent =
      isEarly || longIntervalMs !== undefined
        ? Number.NaN
        : await estate.fail('silent', () => untilMoved(watcher, true).finally(() => pause(api ? DOWN_MS : 0)))
    const peakMegabytes = residentMegabytes(pid).peak
    const recovery = goesOn && !isEarly ? await untilMoved(watcher, false) : Number.NaN
    if (goesOn) await untilAllUp(api!, countEndpoints(size)).then(() => pause(DOWN_MS))
    const closed = goesOn && !isEarly ? await estate.fail('closed', () => untilMoved(watcher, true)) : Number.NaN
    const cost = {
      coreShare: (used * 1000) / QUIET_MS,
      microseconds: probes === 0 ? Number.NaN : (used * 1e6) / probes,
    }
    const dueShare = probes / (countEndpoints(size) * (QUIET_MS / (longIntervalMs ?? INTERVAL_MS)))
    return { start, startCpu, ...cost, dueShare, silent, recovery, closed, quietMegabytes, peakMegabytes }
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
export async function untilAllUp(api: string, endpoints: number, secondsMax: number = START_MAX_S): Promise<number> {
  const from = performance.now()
  for (; secondsSince(from) < secondsMax; await pause(1000)) {
    const up = await sumMetric(api, 'windrose_site_endpoints\\{site="\\w+",verdict="up"\\}').catch(() => 0)
    if (up === endpoints) return secondsSince(from)
  }
  return Number.NaN
}

/** Adds up the series of a server that match a pattern. */
export async function sumMetric(api: string, series: string): Promise<number> {
  const text = await (await fetchApi(`${api}/metrics?endpoints=off`)).text()
  return text.matchAll(new RegExp(`^${series} (\\d+)`, 'gm')).reduce((sum, [, count]) => sum + Number(count), 0)
}

async function untilMoved(watcher: Watcher, wanted: boolean): Promise<number> {
  const times = await timesUntilMoved(watcher, wanted)
  return times.reduce((sum, time) => sum + time) / times.length
}

/** By service: the seconds until it has left the first site, or has returned. */
export async function timesUntilMoved({ haveLeft }: Watcher, wanted: boolean): Promise<readonly number[]> {
  const from = performance.now()
  const times = haveLeft().map(() => LONGEST_S)
  while (times.includes(LONGEST_S) && secondsSince(from) < LONGEST_S) {
    const askedAt = secondsSince(from)
    await pause(LOOK_MS)
    for (const [n, hasLeft] of haveLeft().entries()) if (hasLeft === wanted) times[n] = Math.min(times[n]!, askedAt)
  }
  return times
}

function secondsSince(from: number): number {
  return (performance.now() - from) / 1000
}
