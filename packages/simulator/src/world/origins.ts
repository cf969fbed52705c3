import type { Timeline } from '../host/timeline.ts'
import type { OriginLimit } from './origin-limits.ts'

/**
 * What an origin does on an ordinary day. None of this is a fault: all promises hold meanwhile.
 *
 *   restarting   it refuses connections
 *   erring       it accepts connections, and its health page fails
 *   redirecting  it works, but its check gets a redirect, and fails
 *   overloaded   it accepts connections, and never answers in time
 *   patchy       the same for a third of the probes, by chance
 *   slow         it answers just in time
 *   off          no machine answers at its address
 */
export type OriginCondition = 'restarting' | 'erring' | 'redirecting' | 'overloaded' | 'patchy' | 'slow' | 'off'

interface Spell {
  readonly condition: OriginCondition
  readonly from: number
  readonly to: number
}

/** The conditions of all origins until now, by address. */
export class Origins {
  /** The addresses that respond as a replica does. Only a check with `passive_when` sees that. */
  readonly passive: Set<string> = new Set()
  /** By address. `Network.probe` and `Network.isUp` know nothing of them, so these addresses need judges of their own. */
  readonly limits: Map<string, OriginLimit> = new Map()
  /** The addresses that fail their next request. */
  readonly failsOnce: Set<string> = new Set()
  /** `ADDRESS SERVICE` of the applications that are dead behind a living proxy. */
  readonly deadApplications: Set<string> = new Set()
  readonly #timeline: Timeline
  readonly #spells = new Map<string, Spell[]>()

  constructor(timeline: Timeline) {
    this.#timeline = timeline
  }

  /** Without `forMs` the condition lasts until the end. */
  set(address: string, condition: OriginCondition, forMs: number = Number.POSITIVE_INFINITY): void {
    const from = this.#timeline.now
    this.#spells.set(address, [...(this.#spells.get(address) ?? []), { condition, from, to: from + forMs }])
  }

  /** Undefined if the origin is well. Of conditions that overlap, the earliest counts. */
  conditionOf(address: string): OriginCondition | undefined {
    return this.#spells.get(address)?.find(({ to }) => to > this.#timeline.now)?.condition
  }

  /** Whether the origin fails every probe now. */
  isFailing(address: string): boolean {
    const condition = this.conditionOf(address)
    return condition !== undefined && condition !== 'slow' && condition !== 'patchy'
  }

  /** Whether the origin was well for a moment between two conditions, since a time on the timeline. */
  hadGap(address: string, since: number): boolean {
    const spells = this.#spells.get(address) ?? []
    const isCovered = (at: number): boolean => spells.some(({ from, to }) => from <= at && at < to)
    return spells.some(({ to }) => to >= since && to <= this.#timeline.now && !isCovered(to))
  }

  /** Whether the origin can have begun to pass probes again since a time on the timeline. */
  mayHaveRecovered(address: string, since: number): boolean {
    const spells = this.#spells.get(address) ?? []
    return spells.some(({ condition, to }) => to >= since && (condition === 'patchy' || to <= this.#timeline.now))
  }

  /** Whether the origin can have failed a probe since a time on the timeline. One that has always been off does not count. */
  mayHaveFailed(address: string, since: number): boolean {
    return (
      this.#spells.get(address)?.some(({ condition, from, to }) => condition !== 'slow' && from > 0 && to >= since) ===
      true
    )
  }
}
