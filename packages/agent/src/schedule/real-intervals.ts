import type { Check } from '@windrose/health'
import type { TargetOwner } from './owner-counts.ts'

/** The check whose probes are furthest behind their schedule. It is a team's only if those of the platform are on time. */
export interface LateCheck {
  readonly check: string
  readonly owner?: TargetOwner
  readonly intervalMs: number
  /** The mean time between two probes of a target. */
  readonly realIntervalMs: number
  /** What the prober lacks. */
  readonly lacks: 'cpu' | 'descriptors'
}

/** Measures how often targets are really probed. Times are milliseconds of one monotonic clock. */
export class RealIntervals {
  /** By owner and name of the check, since `#since`. */
  readonly #gaps = new Map<
    string,
    { check: string; owner: TargetOwner; intervalMs: number; sumMs: number; count: number }
  >()
  #since: number
  #lacks: LateCheck['lacks'] = 'cpu'
  #behind: LateCheck | undefined

  constructor(now: number) {
    this.#since = now
  }

  /** Takes the time between two routine probes of one target, unless a configured limit has caused it. */
  add({ name, intervalMs }: Check, gapMs: number, owner?: TargetOwner): void {
    const key = `${owner ?? ''} ${name}`
    const gaps = this.#gaps.get(key)
    if (gaps?.intervalMs !== intervalMs) this.#gaps.set(key, { check: name, owner, intervalMs, sumMs: gapMs, count: 1 })
    else {
      gaps.sumMs += gapMs
      gaps.count++
    }
  }

  /** Notes that a probe was skipped for lack of a file descriptor. */
  noteNoDescriptor(): void {
    this.#lacks = 'descriptors'
  }

  /** The check that was furthest behind in the last whole window; undefined if all were on time. Call it every few seconds. */
  behindAt(now: number): LateCheck | undefined {
    if (now - this.#since < WINDOW_MS) return this.#behind
    const factorOf = ({ realIntervalMs, intervalMs }: LateCheck): number => realIntervalMs / intervalMs
    this.#behind = this.#gaps
      .values()
      .map(({ check, owner, intervalMs, sumMs, count }) => ({
        check,
        ...(owner !== undefined && { owner }),
        intervalMs,
        realIntervalMs: Math.round(sumMs / count),
        lacks: this.#lacks,
      }))
      .filter((behind) => factorOf(behind) > TOLERATED)
      .toArray()
      .sort((a, b) => Number(b.owner === undefined) - Number(a.owner === undefined) || factorOf(b) - factorOf(a))[0]
    this.#gaps.clear()
    this.#lacks = 'cpu'
    this.#since = now
    return this.#behind
  }
}

const WINDOW_MS = 15_000
const TOLERATED = 1.25
