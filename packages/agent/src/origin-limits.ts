import type { ProbeTarget } from '@windrose/health'
import type { Timing } from '@windrose/system'

/** The sign of a limit: status 429, or new connections that fail only at the usual pace. */
export type LimitSign = 'requests' | 'connections'

/** A limit that an origin has put on this prober. */
export interface KnownLimit {
  readonly sign: LimitSign
  /** The factor by which the interval is lengthened. With 1, only the extra probes stop. */
  readonly slowdown: number
  /** How often the usual pace has met the limit. With 0, the limit is only suspected. */
  readonly hits: number
}

/** What `OriginLimits` keeps across a restart. */
export interface LimitsMemory {
  /** The limits by the id of the target. After a restart, each pause begins again. */
  readonly limits?: Readonly<Record<string, KnownLimit>> | undefined
}

/** The origins of one check that limit this prober, for a ticket. `address` is that of the slowest. */
export interface LimitedCheck {
  readonly check: string
  readonly owner?: string | undefined
  readonly address: string
  readonly sign: LimitSign
  readonly intervalMs: number
  readonly usualIntervalMs: number
}

/**
 * The limits that a prober has met, by the id of the target. A limit may be lifted, so the usual pace is tried again after a pause
 * that doubles with each hit. If that goes well for an hour, the limit is forgotten.
 */
export class OriginLimits {
  readonly #clock: Timing
  readonly #limits = new Map<string, KnownLimit & { readonly pauseEndsAt: number }>()

  constructor(clock: Timing, { limits = {} }: LimitsMemory = {}) {
    this.#clock = clock
    for (const [id, limit] of Object.entries(limits)) this.#set(id, limit)
  }

  /** The factor for the interval of a target; undefined while it has the usual pace. */
  slowdown(id: string): number | undefined {
    const limit = this.#limits.get(id)
    return limit !== undefined && this.#clock.monotonicMs() < limit.pauseEndsAt ? limit.slowdown : undefined
  }

  /** Whether a target has just returned to the usual pace, so that a failed connection is a sign of its limit. */
  isOnTrial({ id, check }: ProbeTarget): boolean {
    const limit = this.#limits.get(id)
    const sinceMs = this.#clock.monotonicMs() - (limit?.pauseEndsAt ?? 0)
    return limit?.sign === 'connections' && sinceMs >= 0 && sinceMs < TRIAL_INTERVALS * check.intervalMs
  }

  /** Notes a target that has begun to accept connections at a slower pace. That is chance, unless it fails its trial. */
  suspect(id: string): void {
    this.#set(id, { sign: 'connections', slowdown: 2, hits: 0 })
  }

  /** Notes a sign of a limit. If extra probes can have caused it, the regular ones keep their pace. */
  hit(id: string, sign: LimitSign, isByExtraProbes: boolean): void {
    const known = this.#find(id)
    const present = this.slowdown(id)
    const needed = isByExtraProbes ? 1 : Math.min(SLOWDOWN_MAX, 2 * (present ?? 1))
    const hits = (known?.hits ?? 0) + Number(present === undefined)
    this.#set(id, { sign, slowdown: Math.max(needed, known?.slowdown ?? 1), hits })
  }

  /** Copies a limit to a target whose check has got another timing. */
  inherit(id: string, earlier: string): void {
    if (this.#limits.has(earlier)) this.#limits.set(id, this.#limits.get(earlier)!)
  }

  forget(id: string): void {
    this.#limits.delete(id)
  }

  /** The first checks by name. A limit counts until it is forgotten, so that its ticket outlasts a trial. */
  listChecks(targets: ReadonlyMap<string, ProbeTarget>): readonly LimitedCheck[] {
    const byCheck = new Map<string, LimitedCheck>()
    for (const [{ address, owner, check }, { sign, slowdown }] of this.#confirmed(targets)) {
      const intervalMs = slowdown * check.intervalMs
      if (intervalMs > (byCheck.get(check.name)?.intervalMs ?? 0))
        byCheck.set(check.name, {
          check: check.name,
          address,
          sign,
          intervalMs,
          usualIntervalMs: check.intervalMs,
          ...(owner && { owner }),
        })
    }
    return [...byCheck.keys()]
      .sort()
      .slice(0, LIMITED_CHECKS_MAX)
      .map((name) => byCheck.get(name)!)
  }

  memory(targets: ReadonlyMap<string, ProbeTarget>): LimitsMemory {
    const limits = [...this.#confirmed(targets)].map(([{ id }, { sign, slowdown, hits }]) => [
      id,
      { sign, slowdown, hits },
    ])
    return limits.length === 0 ? {} : { limits: Object.fromEntries(limits) }
  }

  *#confirmed(targets: ReadonlyMap<string, ProbeTarget>): Generator<readonly [ProbeTarget, KnownLimit]> {
    for (const id of this.#limits.keys()) {
      const limit = this.#find(id)
      if (limit !== undefined && limit.hits > 0 && targets.has(id)) yield [targets.get(id)!, limit]
    }
  }

  #find(id: string): KnownLimit | undefined {
    const limit = this.#limits.get(id)
    if (limit !== undefined && this.#clock.monotonicMs() >= limit.pauseEndsAt + HOUR_MS) this.forget(id)
    return this.#limits.get(id)
  }

  #set(id: string, limit: KnownLimit): void {
    const pauseMs = limit.hits === 0 ? 0 : Math.min(PAUSE_MAX_MS, HOUR_MS * 2 ** (limit.hits - 1))
    this.#limits.set(id, { ...limit, pauseEndsAt: this.#clock.monotonicMs() + pauseMs })
  }
}

/** The largest factor by which an interval grows. A slower pace would find a dead site too late. */
export const SLOWDOWN_MAX = 4
/** The most rate-limited checks that one heartbeat of an agent lists. */
export const LIMITED_CHECKS_MAX = 8
const TRIAL_INTERVALS = 10
const HOUR_MS = 3_600_000
const PAUSE_MAX_MS: number = 24 * HOUR_MS
