import { isPlausibleSerial, type KnownSerials, type NumberedContent } from '@windrose/snapshot'

/** What a server has from the others about one zone. */
export interface HeardSerials {
  /** What each serves, or served when it was last heard. */
  readonly reports: readonly (NumberedContent & { readonly isAlive: boolean })[]
  /** False while this server cannot know who is alive. Its content may be old then, and must not displace other content. */
  readonly isInformed: boolean
  readonly isClockWrong: boolean
}

/** One moment, in epoch seconds and in milliseconds of LivedClock. */
interface Moment {
  readonly seconds: number
  readonly livedMs: number
}

/**
 * The greatest serials that were given out for one zone, and whether a secondary may be stuck with one of them.
 *
 * Only the *leading* content, the one with the greatest serial on a living server, ever gets a new serial without a change. After
 * that it leads alone, so servers with different contents do not outbid each other.
 */
export class SerialMemory {
  #own: NumberedContent
  /** The greatest first. */
  #others: readonly NumberedContent[]
  #doubtedMs: number | undefined
  #overtakenMs: number | undefined

  constructor({ own, others }: KnownSerials) {
    this.#own = own
    this.#others = others
  }

  get greatest(): number {
    return Math.max(this.#own.serial, this.#others[0]?.serial ?? 0)
  }

  /** Up to this time of LivedClock, serials may have been given out that no server remembers. */
  doubtBefore(livedMs: number): void {
    this.#doubtedMs = livedMs
  }

  /** Takes what this server and the others serve now. */
  observe(own: NumberedContent, heard: HeardSerials, now: Moment): void {
    const all = [this.#own, ...this.#others, ...heard.reports.map(({ hash, serial }) => ({ hash, serial }))]
    const distinct = new Map(all.map((content) => [contentKey(content), content]))
    distinct.delete(contentKey(own))
    if (contentKey(own) !== contentKey(this.#own)) this.#overtakenMs = undefined
    this.#own = own
    this.#others = [...distinct.values()].sort(greatestFirst).slice(0, KEPT_MAX)
    const doubtedSeconds = now.seconds - (now.livedMs - (this.#doubtedMs ?? Number.NEGATIVE_INFINITY)) / 1000
    if (own.serial >= Math.floor(doubtedSeconds)) this.#doubtedMs = undefined
    this.#overtakenMs = this.#isOvertaken(heard, now) ? (this.#overtakenMs ?? now.livedMs) : undefined
  }

  /** For `serialFor`. Empty while the own serial is far ahead of the clock, so that the next compilation goes back to the clock. */
  known(now: Moment): readonly KnownSerials[] {
    if (!isPlausibleSerial(this.#own.serial, now.seconds)) return []
    const isOvertaken = now.livedMs - (this.#overtakenMs ?? now.livedMs) >= SERIAL_PATIENCE_MS
    return [{ own: this.#own, others: this.#plausible(now), ...(isOvertaken && { isOvertaken }) }]
  }

  #isOvertaken({ reports, isInformed, isClockWrong }: HeardSerials, now: Moment): boolean {
    const own = this.#own
    const living = [own, ...reports.filter(({ isAlive }) => isAlive)].sort(greatestFirst)
    if (!isInformed || contentKey(living[0]!) !== contentKey(own)) return false
    // A mere doubt is not worth a serial from a wrong clock.
    if (this.#doubtedMs !== undefined && !isClockWrong) return true
    return this.#plausible(now).some(({ hash, serial }) => hash !== own.hash && serial >= own.serial)
  }

  #plausible({ seconds }: Moment): readonly NumberedContent[] {
    return this.#others.filter(({ serial }) => isPlausibleSerial(serial, seconds))
  }
}

/**
 * Returns a function that tells, once for each, when a server has been silent for a day. It may have fed secondaries after it was
 * last heard. Sooner than that it may be the other side of a split, with newer content.
 */
export function watchLosses(): (living: Iterable<string>, livedMs: number) => boolean {
  const heardMs = new Map<string, number>()
  return (living, livedMs) => {
    for (const key of living) heardMs.set(key, livedMs)
    const { size } = heardMs
    for (const [key, ms] of heardMs) if (livedMs - ms >= DAY_MS) heardMs.delete(key)
    return heardMs.size < size
  }
}

const DAY_MS = 86_400_000
/** A server that lags by a few changes can still take their serials. */
const KEPT_MAX = 8
/** For how long a serial may stay overtaken. That is longer than a server needs to restart, to catch up, or to notice a wrong clock. */
export const SERIAL_PATIENCE_MS = 10_000

function contentKey({ hash, serial }: NumberedContent): string {
  return `${serial} ${hash}`
}

function greatestFirst(a: NumberedContent, b: NumberedContent): number {
  return b.serial - a.serial || Number(a.hash < b.hash) - Number(a.hash > b.hash)
}
