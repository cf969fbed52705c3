import type { AvailabilityFiguresBody } from '@windrose/api'
import type { LossPeriod } from './losses.ts'

/** The time with data, and the part of it that was lost: the failed share times its duration. Neither includes announced outages. */
export interface Measured {
  measuredMs: number
  lostMs: number
}

/** The measured time of a service, with announced outages and the last resort apart. */
export interface Totals extends Measured {
  announcedMs: number
  announcedLostMs: number
  /** The share of the requests that the service of `on_all_down` has served, times its duration. It is not part of `measuredMs`. */
  lastResortMs: number
}

/** The availability that was measured for one service in one period. */
export interface AvailabilityTally extends Totals {
  /** What each site would have lost without steering. */
  readonly sites: Map<string, Measured>
  losses: LossPeriod[]
}

/** A day of one service. A service that has changed its team on that day has a row for each team. */
export interface ServiceDay {
  readonly service: string
  readonly team: string | null
  readonly tally: AvailabilityTally
}

/** A minute in milliseconds. */
export const MINUTE_MS = 60_000
/** A day in milliseconds. */
export const DAY_MS = 86_400_000

/** The start of the day (UTC) of a time, in epoch milliseconds. It stands for that day. */
export function startOfDay(timeMs: number): number {
  return Math.floor(timeMs / DAY_MS) * DAY_MS
}

/** Totals of zero. */
export function createTotals(): Totals {
  return { measuredMs: 0, lostMs: 0, announcedMs: 0, announcedLostMs: 0, lastResortMs: 0 }
}

/** A tally without any counts. */
export function createTally(): AvailabilityTally {
  return { measuredMs: 0, lostMs: 0, announcedMs: 0, announcedLostMs: 0, lastResortMs: 0, sites: new Map(), losses: [] }
}

/** Returns the milliseconds for which there is data. */
export function countedMsOf({ measuredMs, announcedMs, lastResortMs }: Totals): number {
  return measuredMs + announcedMs + lastResortMs
}

/** Adds totals to `sum`, and returns that. */
export function addTotals(sum: Totals, more: Totals): Totals {
  sum.measuredMs += more.measuredMs
  sum.lostMs += more.lostMs
  sum.announcedMs += more.announcedMs
  sum.announcedLostMs += more.announcedLostMs
  sum.lastResortMs += more.lastResortMs
  return sum
}

/** Adds a tally to `sum`. */
export function addTally(sum: AvailabilityTally, more: AvailabilityTally): void {
  addTotals(sum, more)
  more.sites.forEach(({ measuredMs, lostMs }, site) => {
    addToSite(sum, site, measuredMs, lostMs)
  })
  for (const loss of more.losses) sum.losses.push(loss)
}

/** Adds measured and lost time to one site of a tally. */
export function addToSite({ sites }: AvailabilityTally, site: string, measuredMs: number, lostMs: number): void {
  const sum = sites.get(site)
  if (sum === undefined) {
    sites.set(site, { measuredMs, lostMs })
    return
  }
  sum.measuredMs += measuredMs
  sum.lostMs += lostMs
}

/** Rounds to milliseconds. A loss is never rounded to nothing, because that would read as 100 %. */
export function wholeMs(ms: number): number {
  return ms > 0 ? Math.max(1, Math.round(ms)) : 0
}

/** Converts milliseconds to seconds, rounded as by `wholeMs`. */
export function toSeconds(ms: number): number {
  return wholeMs(ms) / 1000
}

type MeasuredBody = Pick<AvailabilityFiguresBody, 'availability' | 'measuredSeconds' | 'lostSeconds'>

/** Measured time as the API shows it. */
export function toMeasuredBody({ measuredMs, lostMs }: Measured): MeasuredBody {
  return {
    availability: measuredMs === 0 ? null : Math.max(0, 1 - wholeMs(lostMs) / wholeMs(measuredMs)),
    measuredSeconds: toSeconds(measuredMs),
    lostSeconds: toSeconds(lostMs),
  }
}

/** The figures of the API, for totals that were counted in a time of `spanMs`. */
export function toTotalsBody(totals: Totals, spanMs: number): AvailabilityFiguresBody {
  const missingMs = spanMs - countedMsOf(totals)
  return {
    ...toMeasuredBody(totals),
    lastResortSeconds: toSeconds(totals.lastResortMs),
    announcedSeconds: toSeconds(totals.announcedMs),
    announcedLostSeconds: toSeconds(totals.announcedLostMs),
    noDataSeconds: missingMs < Math.min(spanMs, UNCOUNTED_MS) ? 0 : toSeconds(missingMs),
  }
}

/** Steps do not end at the time of a request, so a few missing seconds are not a gap. */
const UNCOUNTED_MS = 10_000
