import type { Prober } from '@windrose/agent'
import type { ProbeTarget } from '@windrose/health'
import type { ServerBody } from './server-body.ts'

/**
 * Composes what a server or agent reports about itself in each heartbeat, so that others notice a wrong clock and checks that cannot run.
 */
export class SelfReport {
  readonly #prober: Pick<Prober, 'detail' | 'revision' | 'stats'>
  #counted: { readonly revision: number; readonly nextAt: number; readonly blind: ServerBody['blind'] } | undefined

  constructor(prober: Pick<Prober, 'detail' | 'revision' | 'stats'>) {
    this.#prober = prober
  }

  /**
   * Makes the fields for the next beat. `targets` are those of the prober that may lack a state. `now` is in milliseconds of LivedClock,
   * `timeMs` in epoch milliseconds.
   */
  make(
    targets: Iterable<ProbeTarget>,
    now: number,
    timeMs: number,
  ): Pick<ServerBody, 'time' | 'blind' | 'limited' | 'lossy' | 'starved' | 'behind'> {
    const { revision } = this.#prober
    if (this.#counted === undefined || (this.#counted.revision !== revision && now >= this.#counted.nextAt)) {
      const details = Array.from(targets, ({ id, check }) => (check.isAuxiliary ? undefined : this.#prober.detail(id)))
      const blind = details.filter((detail) => detail?.isBlind)
      const nextAt = now + Math.max(COUNT_MS, details.length * REST_MS)
      this.#counted = { revision, nextAt, blind: blind[0] && { count: blind.length, reason: blind[0].reason } }
    }
    const { blind } = this.#counted
    const { behind, limited = [], isLossy, starvedPercent } = this.#prober.stats()
    return {
      time: Math.round(timeMs / CLOCK_STEP_MS) * CLOCK_STEP_MS,
      ...(blind && { blind }),
      ...(limited.length > 0 && { limited }),
      ...(isLossy && { lossy: true }),
      ...(starvedPercent !== undefined && { starved: starvedPercent }),
      ...(behind && { behind }),
    }
  }
}

/**
 * The step to which the time in a beat is rounded. Readers parse a body only if it has changed, so the time must not change with every
 * beat.
 */
const CLOCK_STEP_MS = 10_000
const COUNT_MS = 1000
/** Each target that was read delays the next count by this long, which keeps the thread free when there are very many. */
const REST_MS = 0.1
