import type { Cancel, Clock } from '@windrose/system'

/** The outcome of one lookup. */
export interface LookupResult<Known> {
  /** What is known of the name now. After a failure it usually keeps the last addresses. */
  readonly known: Known
  /** The TTL of the answer in seconds; undefined if there was none, or an empty one. */
  readonly ttl?: number | undefined
  /** A part of the lookup has failed, although there is an answer. */
  readonly isIncomplete?: boolean
}

/** The timing of a `NameFollower`, and how it looks a name up. */
export interface NameFollowerOptions<Known> {
  readonly clock: Pick<Clock, 'after' | 'monotonicMs'>
  /** The limits of the wait for a TTL. */
  readonly refreshMs: readonly [min: number, max: number]
  /** The wait after a failed or incomplete lookup. It doubles each time, up to the maximum. */
  readonly retryMs: readonly [min: number, max: number]
  /** Whether that wait includes the time that the failed lookup took. By default it begins at its end. */
  readonly retriesFromStart?: boolean
  /** The most lookups that run at a time. Default: no limit. */
  readonly atOnce?: number
  /** Looks a name up. A failure is part of what is known. A rejection is a bug: it is left unhandled, and the name is looked up again. */
  readonly lookUp: (last: Known, key: string) => Promise<LookupResult<Known>>
  /** Called after each lookup of a name that is still followed. */
  readonly onResult: (known: Known, before: Known, key: string) => void
}

interface Followed<Known> {
  readonly key: string
  known: Known
  failures: number
  cancel?: Cancel
}

/** Looks names up again and again: when their TTL ends, and sooner after a failure. It keeps the last result of each. */
export class NameFollower<Known> {
  readonly #options: NameFollowerOptions<Known>
  readonly #names = new Map<string, Followed<Known>>()
  readonly #due = new Set<Followed<Known>>()
  /** The names that wait for their first result, and the callers of `settled` that wait for these. */
  readonly #unsettled = new Set<Followed<Known>>()
  readonly #onSettled: (() => void)[] = []
  #running = 0

  constructor(options: NameFollowerOptions<Known>) {
    this.#options = options
  }

  /**
   * Follows exactly these names, given by key with what is known before their first lookup. A name that is followed already keeps
   * its result and its timer. Running lookups of the other names have no effect.
   */
  follow(names: ReadonlyMap<string, Known>): void {
    for (const [key, followed] of this.#names) {
      if (names.has(key)) continue
      followed.cancel?.()
      this.#names.delete(key)
      this.#unsettled.delete(followed)
      this.#due.delete(followed)
    }
    for (const [key, known] of names) {
      if (this.#names.has(key)) continue
      const followed: Followed<Known> = { key, known, failures: 0 }
      this.#names.set(key, followed)
      this.#unsettled.add(followed)
      this.#due.add(followed)
    }
    this.#startDue()
  }

  /** What is known of a name; undefined if it is not followed. */
  get(key: string): Known | undefined {
    return this.#names.get(key)?.known
  }

  get all(): readonly Known[] {
    return this.#names
      .values()
      .map(({ known }) => known)
      .toArray()
  }

  /** Resolves when the first lookup of each name has succeeded or failed. */
  async settled(): Promise<void> {
    if (this.#unsettled.size > 0) await new Promise<void>((resolve) => this.#onSettled.push(resolve))
  }

  #startDue(): void {
    if (this.#unsettled.size === 0) for (const resolve of this.#onSettled.splice(0)) resolve()
    for (const followed of this.#due) {
      if (this.#running >= (this.#options.atOnce ?? Number.POSITIVE_INFINITY)) return
      this.#due.delete(followed)
      this.#running++
      void this.#lookUp(followed).finally(() => {
        this.#unsettled.delete(followed)
        this.#running--
        this.#startDue()
      })
    }
  }

  async #lookUp(followed: Followed<Known>): Promise<void> {
    const { clock, lookUp, onResult } = this.#options
    const start = clock.monotonicMs()
    const { key, known: before } = followed
    let result: LookupResult<Known> | undefined
    try {
      result = await lookUp(before, key)
    } finally {
      // Also after a rejection: one bug must not end the lookups for good.
      if (this.#names.get(key) === followed) this.#schedule(followed, result ?? { known: before }, start)
    }
    if (this.#names.get(key) === followed) onResult(result.known, before, key)
  }

  #schedule(followed: Followed<Known>, { known, ttl, isIncomplete = false }: LookupResult<Known>, start: number): void {
    const { clock, refreshMs, retryMs, retriesFromStart = false } = this.#options
    const spentMs = retriesFromStart ? clock.monotonicMs() - start : 0
    const hasFailed = ttl === undefined || isIncomplete
    const untilRefreshMs = ttl === undefined ? NEVER : clamp(1000 * ttl, refreshMs)
    const untilRetryMs = hasFailed ? clamp(retryMs[0] * 2 ** followed.failures, retryMs) - spentMs : NEVER
    followed.known = known
    followed.failures = hasFailed ? followed.failures + 1 : 0
    followed.cancel = clock.after(Math.min(untilRefreshMs, untilRetryMs), () => {
      this.#due.add(followed)
      this.#startDue()
    })
  }
}

const NEVER = Number.POSITIVE_INFINITY

function clamp(ms: number, [min, max]: readonly [number, number]): number {
  return Math.min(max, Math.max(min, ms))
}
