import { countedMsOf, MINUTE_MS, type Totals } from './tally.ts'

const MINUTES = 60

/** The failed share of each service in each minute of the last hour, in memory only. */
export class RecentMinutes {
  /** Each service has a ring with two numbers for each minute: the time that was counted, and the time lost. */
  readonly #rings = new Map<string, { minute: number; readonly times: Float32Array }>()

  add(service: string, totals: Totals, at: number): void {
    const minute = minuteOf(at)
    const ring = this.#rings.getOrInsertComputed(service, () => ({ minute, times: new Float32Array(2 * MINUTES) }))
    if (minute < ring.minute || minute >= ring.minute + MINUTES) ring.times.fill(0)
    else for (let next = ring.minute + 1; next <= minute; next++) ring.times.fill(0, slotOf(next), slotOf(next) + 2)
    ring.minute = minute
    ring.times[slotOf(minute)]! += countedMsOf(totals)
    ring.times[slotOf(minute) + 1]! += totals.lostMs + totals.announcedLostMs
  }

  /** The shares up to the minute of `now`, and the start of the first minute. */
  of(service: string, now: number): { readonly from: number; readonly shares: readonly (number | null)[] } {
    const ring = this.#rings.get(service)
    const first = minuteOf(now) - MINUTES + 1
    const shareIn = (minute: number): number | null => {
      if (ring === undefined || minute > ring.minute || minute <= ring.minute - MINUTES) return null
      const countedMs = ring.times[slotOf(minute)] ?? 0
      const lostMs = ring.times[slotOf(minute) + 1] ?? 0
      return countedMs === 0 ? null : Number((lostMs / countedMs).toPrecision(4))
    }
    return { from: first * MINUTE_MS, shares: Array.from({ length: MINUTES }, (_, i) => shareIn(first + i)) }
  }

  /** Forgets the services without data in the last hour. */
  prune(now: number): void {
    for (const [service, { minute }] of this.#rings)
      if (Math.abs(minuteOf(now) - minute) >= MINUTES) this.#rings.delete(service)
  }
}

function minuteOf(timeMs: number): number {
  return Math.floor(timeMs / MINUTE_MS)
}

function slotOf(minute: number): number {
  return 2 * (minute % MINUTES)
}
