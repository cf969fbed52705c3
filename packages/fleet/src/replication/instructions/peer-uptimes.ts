import type { PeerEntry } from '@windrose/store'
import type { Clock } from '@windrose/system'
import { BEAT_MS } from '@windrose/system'
import { fieldsOf } from '../entries/fields-of.ts'

/** How far the monotonic clock of another server's process is ahead of this one. Delays can only make it seem less. */
export interface ClockLead {
  /** The start of that process. */
  readonly start: number
  /** Never more than the last beat shows. Clocks drift, and with a lead that is too large an end gets earlier at every exchange. */
  readonly ms: number
  /** Since when all beats have agreed. */
  readonly from: number
}

interface Measured {
  readonly lead: ClockLead
  readonly uptime: number
  /** The lead in the first of the beats that agree. */
  readonly firstMs: number
  /** When the last of them arrived. */
  readonly to: number
  /** Its time of day less its uptime. */
  readonly epoch: number
}

/** Relates the monotonic clocks of the other servers to this one, by the uptimes in their heartbeats. */
export class PeerUptimes {
  readonly #clock: Pick<Clock, 'monotonicMs' | 'wallMs'>
  #measured: ReadonlyMap<string, Measured> = new Map()

  constructor(clock: Pick<Clock, 'monotonicMs' | 'wallMs'>) {
    this.#clock = clock
  }

  /** Measures the leads. Call it when beats have arrived. */
  measure(received: ReadonlyMap<string, PeerEntry>): void {
    const now = this.#clock.monotonicMs()
    const measured = new Map<string, Measured>()
    for (const [key, { start, body }] of received) {
      const { uptime, time } = fieldsOf(body)
      if (typeof uptime !== 'number' || typeof time !== 'number') continue
      const known = this.#measured.get(key)
      const isSame = known?.lead.start === start
      const ms = uptime - now
      const agrees = isSame && Math.abs(ms - known.firstMs) < JITTER_MS
      const [firstMs, from] = agrees ? [known.firstMs, known.lead.from] : [ms, now]
      const lead = { start, ms: Math.min(ms, firstMs), from }
      measured.set(
        key,
        isSame && known.uptime === uptime ? known : { lead, uptime, firstMs, to: now, epoch: time - uptime },
      )
    }
    this.#measured = measured
  }

  /**
   * The lead of another server's clock. It is undefined until beats have agreed for a while, because one beat may have lain in a store for
   * a day.
   */
  leadOf(key: string): ClockLead | undefined {
    const known = this.#measured.get(key)
    return known !== undefined && known.to - known.lead.from >= JITTER_MS ? known.lead : undefined
  }

  /** Whether other servers are heard, and all show the time of day of this one. */
  get doClocksAgree(): boolean {
    const now = this.#clock.monotonicMs()
    const timeMs = this.#clock.wallMs()
    const heard = [...this.#measured].filter(([key, { to }]) => now - to < JITTER_MS && this.leadOf(key))
    return (
      heard.length > 0 &&
      heard.every(([, { epoch, lead }]) => Math.abs(epoch + now + lead.ms - timeMs) < EQUAL_CLOCKS_MS)
    )
  }
}

const JITTER_MS = 2 * BEAT_MS
/** The difference below which two clocks count as equal. */
export const EQUAL_CLOCKS_MS = 10_000
