import type { ProblemKind } from '@windrose/api'
import type { Log } from '@windrose/system'

/** A condition that an operator should know about while it lasts. */
export interface FleetProblem {
  /** `error`: users are affected or about to be; `warn`: somebody should look today. */
  readonly level: 'error' | 'warn'
  /** The kind, for searches and metrics, such as `service_unhealthy`. */
  readonly kind: ProblemKind
  /** The name of the service, store or peer that has the problem. */
  readonly subject: string
  /** The service, if the subject is a part of it: a fenced area, a family or a pool. */
  readonly service?: string
  /** The servers and agents whose lost vote the message names, as `vantage/name`. */
  readonly notVoting?: readonly string[]
  readonly message: string
}

/** A problem as it is found. */
export interface FoundProblem extends Omit<FleetProblem, 'kind'> {
  /** How long the problem must last before it is reported, in milliseconds; 0 by default. */
  readonly afterMs?: number
  /** If it changes before the problem is reported, the wait begins again. */
  readonly cause?: string
}

interface Known {
  readonly problem: FleetProblem
  /** Epoch milliseconds. */
  readonly since: number
  /** Milliseconds of LivedClock, so that a change of the machine's time does not make a problem look old. */
  readonly foundAt: number
  readonly isReported: boolean
  readonly cause: string | undefined
}

export interface ProblemClock {
  /** Milliseconds of LivedClock. */
  now(): number
  /** Epoch milliseconds. */
  timeMs(): number
}

/** Problems are logged when they begin and when they end, and listed while they last. */
export class Problems {
  readonly #log: Log
  readonly #clock: ProblemClock
  readonly #known = new Map<string, Known>()

  constructor(log: Log, clock: ProblemClock) {
    this.#log = log
    this.#clock = clock
  }

  /** Sets all present problems of a kind; those that are missing have ended. */
  set(kind: ProblemKind, found: readonly FoundProblem[]): void {
    const now = this.#clock.now()
    const subjects = new Set(found.map(({ subject }) => subject))
    for (const [key, { problem, foundAt, isReported }] of this.#known) {
      if (problem.kind !== kind || subjects.has(problem.subject)) continue
      this.#known.delete(key)
      if (!isReported) continue
      const seconds = Math.round((now - foundAt) / 1000)
      this.#log.info(
        { event: `${kind}_resolved`, subject: problem.subject, seconds },
        `resolved after ${seconds} s: ${problem.message}`,
      )
    }
    for (const { afterMs = 0, cause, ...one } of found) {
      const key = `${kind} ${one.subject}`
      const before = this.#known.get(key)
      const known = before?.isReported === true || before?.cause === cause ? before : undefined
      const { since, foundAt } = known ?? { since: this.#clock.timeMs(), foundAt: now }
      const isReported = now - foundAt >= afterMs
      this.#known.set(key, { problem: { ...one, kind }, since, foundAt, isReported, cause })
      if (isReported && known?.isReported !== true)
        this.#log[one.level]({ event: kind, subject: one.subject }, one.message)
    }
  }

  setAll(found: ReadonlyMap<ProblemKind, readonly FoundProblem[]>): void {
    for (const [kind, problems] of found) this.set(kind, problems)
  }

  /** The worst problems first; `since` is in epoch milliseconds. */
  get all(): readonly (FleetProblem & { readonly since: number })[] {
    const listed = [...this.#known.values()].flatMap(({ problem, since, isReported }) =>
      isReported ? [{ ...problem, since }] : [],
    )
    return listed.sort((a, b) => (a.level === b.level ? a.since - b.since : a.level === 'error' ? -1 : 1))
  }
}
