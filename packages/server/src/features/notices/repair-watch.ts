import { type Fleet, isVoting } from '@windrose/fleet'
import { BEAT_MS, detectionMs, SILENCE_MS } from '@windrose/health'
import { LastResult } from '@windrose/system'

interface Repairs {
  readonly hasStarted: boolean
  readonly wasCut: boolean
  /** One endpoint that answers again ends a cut, and the control servers may still contradict that. */
  readonly mayBeCut: boolean
  readonly hasJoined: boolean
}

/** Notices repairs. For a while after one, verdicts still describe the fault: endpoints have to rise first. */
export class RepairWatch {
  readonly #fleet: Fleet
  #voting: ReadonlySet<string> = new Set()
  /** Milliseconds of LivedClock. */
  readonly #startedAt: number
  #joinedAt: number
  #cutAt = Number.NEGATIVE_INFINITY
  readonly #recovery = new LastResult<number>()

  constructor(fleet: Fleet) {
    this.#fleet = fleet
    this.#startedAt = fleet.clock.now()
    this.#joinedAt = this.#startedAt
  }

  /** Call it at every beat. Returns what has happened so recently that checks may not have followed. */
  poll(): Repairs {
    const { peers, prober, clock } = this.#fleet
    const now = clock.now()
    const voting = peers.filter(isVoting).map(({ key }) => key)
    if (voting.some((key) => !this.#voting.has(key))) this.#joinedAt = now
    this.#voting = new Set(voting)
    if (prober.isCut) this.#cutAt = now
    const since = now - this.#recoveryMs()
    return {
      hasStarted: this.#startedAt > since,
      wasCut: this.#cutAt > since,
      mayBeCut: this.#cutAt > now - SILENCE_MS,
      hasJoined: this.#joinedAt > since,
    }
  }

  /** How long the slowest check takes to change its result either way, and others to receive that. */
  #recoveryMs(): number {
    const { targets } = this.#fleet.endpointIndex
    return this.#recovery.of(targets, [], () => {
      const slowest = targets.reduce((most, { check }) => {
        const changeMs = (Math.max(check.rise, check.fall) + 1) * check.intervalMs + check.timeoutMs
        return check.type === 'push' ? most : Math.max(most, changeMs, detectionMs(check))
      }, 0)
      return Math.min(slowest, LONGEST_MS) + SILENCE_MS + BEAT_MS
    })
  }
}

/** One check that runs hourly must not hold back the notices of all others. */
const LONGEST_MS = 120_000
