import { DAYS_KEPT } from '../day-files.ts'
import { DAY_MS, startOfDay } from '../tally.ts'
import { type DayCoverage, leadMsOf, NO_COVERAGE } from './coverage.ts'
import type { DayIndex } from './day-index.ts'

/** A day for which another server has data that this one lacks. */
export interface WantedDay {
  /** The key of that server. */
  readonly server: string
  readonly day: number
  /** 0 if it has as much, but at other times. */
  readonly leadMs: number
  /** Changes when another request may bring something new. */
  readonly state: string
}

/** The requests for one day to one server, in monotonic milliseconds. */
interface Attempts {
  readonly state: string
  readonly firstAt: number
  readonly lastAt: number
  readonly isAnswered: boolean
  /** The number of recent requests. Older ones count less. */
  readonly recent: number
}

const PAUSE_MIN_MS = 5000
/**
 * The pause is this share of the time since the first request. So a server that cannot measure a service lags by at most a tenth of
 * that time, and requests that bring nothing become ever rarer.
 */
const PAUSE_SHARE = 0.1
const QUICK_REQUESTS = 4
const HALF_LIFE_MS = 600_000

/** Decides which days to request from whom. A day that no server has measured better is never requested. */
export class WantedDays {
  /** The newest day first, and for each day the server with the most. */
  all: readonly WantedDay[] = []
  readonly #attempts = new Map<string, Attempts>()

  /** Finds the days that others have measured better. `others` has the coverages of the servers that are heard, by their keys. */
  update(
    index: Pick<DayIndex, 'coverages' | 'until' | 'elapsedOf'>,
    others: ReadonlyMap<string, ReadonlyMap<number, DayCoverage>>,
  ): void {
    const oldest = startOfDay(index.until) - (DAYS_KEPT - 1) * DAY_MS
    const wants: WantedDay[] = []
    for (const [server, coverages] of others) {
      for (const [day, other] of coverages) {
        if (day < oldest || day >= index.until) continue
        const own = index.coverages.get(day) ?? NO_COVERAGE
        const leadMs = leadMsOf(other, own, index.elapsedOf(day))
        if (leadMs < 0 || (leadMs === 0 && other.gaps === own.gaps)) continue
        const state = `${other.services} ${other.missingMs} ${other.gaps} ${own.services} ${own.gaps}`
        wants.push({ server, day, leadMs, state })
      }
    }
    this.all = wants.sort((a, b) => b.day - a.day || b.leadMs - a.leadMs)
    // A gap that lasts is filled again and again, so the attempts of today outlast their want.
    const keys = new Set(wants.map(wantKey))
    for (const key of this.#attempts.keys())
      if (!keys.has(key) && !key.startsWith(`${startOfDay(index.until)} `)) this.#attempts.delete(key)
  }

  /** At most `max` wants of one server that are due. */
  choose(now: number, max: number): readonly WantedDay[] {
    const due = this.all.filter((want) => this.#isDue(want, now))
    // The server that was asked longest ago comes first, so one that never responds holds up no other.
    const askedAt = (want: WantedDay): number => this.#attempts.get(wantKey(want))?.lastAt ?? -1
    const [first] = due.toSorted((a, b) => askedAt(a) - askedAt(b))
    return due.filter(({ server }) => server === first!.server).slice(0, max)
  }

  /** Call it when a request for a day has got its response, or has timed out. */
  noteAttempt(want: WantedDay, now: number, isAnswered: boolean): void {
    const known = this.#attempts.get(wantKey(want))
    const firstAt = known?.state === want.state ? known.firstAt : now
    const recent = 1 + (known === undefined ? 0 : known.recent * 0.5 ** ((now - known.lastAt) / HALF_LIFE_MS))
    this.#attempts.set(wantKey(want), { state: want.state, firstAt, lastAt: now, isAnswered, recent })
  }

  #isDue(want: WantedDay, now: number): boolean {
    const known = this.#attempts.get(wantKey(want))
    if (known === undefined) return true
    // The data of one service may come and go all day, and each response has all services.
    if (known.state !== want.state)
      return now - known.lastAt >= PAUSE_MIN_MS * Math.max(1, known.recent - QUICK_REQUESTS) ** 2
    if (want.leadMs === 0 && known.isAnswered) return false
    return now - known.lastAt >= Math.max(PAUSE_MIN_MS, PAUSE_SHARE * (known.lastAt - known.firstAt))
  }
}

function wantKey({ day, server }: WantedDay): string {
  return `${day} ${server}`
}
