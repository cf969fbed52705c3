import { type About, type AlertKind, KINDS, type ProblemKind } from '@windrose/api'
import type { Log } from '@windrose/system'
import { type Clocks, elapsedMs, type LivedTime, type WallTime } from '@windrose/system'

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
  /** What the problem is about. That decides who sees it, and who is told. */
  readonly about: About
  /** Whether another problem or an incident tells of the same harm, so this one is no reason for a message. */
  readonly isSymptom?: boolean
  /** The servers and agents whose lost vote the message names, as `vantage/name`. */
  readonly notVoting?: readonly string[]
  /** Only for `requests_failing`: the share that the message names. */
  readonly failedShare?: number
  readonly message: string
}

/** The subject of a problem that concerns this server itself, and no service, team, site, zone or other machine. */
export const THIS_SERVER: About = { machine: '' }

/** A problem as it is found. */
export interface FoundProblem extends Omit<FleetProblem, 'kind'> {
  /** How long the problem must last before it is reported, in milliseconds; 0 by default. */
  readonly afterMs?: number
  /** If it changes before the problem is reported, the wait begins again. */
  readonly cause?: string
}

/** A note: a condition that is worth knowing, but that a working installation may have on purpose. */
export type FoundNote = Pick<FleetProblem, 'subject' | 'about' | 'message' | 'isSymptom'>

interface ListedProblem<K extends AlertKind> extends Omit<FleetProblem, 'kind'> {
  readonly kind: K
  readonly since: WallTime
}

/**
 * A problem that has been found. A problem passes two thresholds: it is reported after its `afterMs`, and due for a message after the
 * `delayMs` of its kind.
 */
interface Known<K extends AlertKind> {
  readonly found: FoundProblem
  readonly problem: ListedProblem<K>
  /** A change of the machine's time must not make a problem look old. */
  readonly foundAt: LivedTime
  readonly isReported: boolean
  /** When the delay of its message began. Undefined while it is no reason for one. */
  delay: { readonly since: LivedTime; isOver: boolean } | undefined
  /** Its position among the problems of the same millisecond. */
  readonly order: number
}

/** Keeps the present problems. It logs each when it begins and when it ends, and lists it while it lasts. */
export class Problems<K extends AlertKind = ProblemKind> {
  readonly #log: Log | undefined
  readonly #clock: Clocks
  /** By kind and subject. Most kinds are set at every step, while thousands of services may have a problem of another. */
  readonly #known = new Map<K, Map<string, Known<K>>>()
  #listed: readonly ListedProblem<K>[] | undefined
  #count = 0

  constructor(log: Log | undefined, clock: Clocks) {
    this.#log = log
    this.#clock = clock
  }

  /** Sets all present problems of a kind; those that are missing have ended. */
  set(kind: K, found: readonly FoundProblem[]): void {
    const now = this.#clock.now()
    const subjects = new Set(found.map(({ subject }) => subject))
    const ofKind = this.#known.getOrInsertComputed(kind, () => new Map<string, Known<K>>())
    for (const [subject, { problem, foundAt, isReported }] of ofKind) {
      if (subjects.has(subject)) continue
      ofKind.delete(subject)
      if (!isReported) continue
      this.#listed = undefined
      const seconds = Math.round(elapsedMs(foundAt, now) / 1000)
      this.#log?.info(
        { event: `${kind}_resolved`, subject: problem.subject, seconds },
        `resolved after ${seconds} s: ${problem.message}`,
      )
    }
    for (const finding of found) {
      const before = ofKind.get(finding.subject)
      if (before?.found === finding && before.isReported) continue
      const { afterMs = 0, cause, ...shown } = finding
      const known = before?.isReported === true || before?.found.cause === cause ? before : undefined
      const problem = { ...shown, kind, since: known?.problem.since ?? this.#clock.timeMs() }
      const foundAt = known?.foundAt ?? now
      const isReported = elapsedMs(foundAt, now) >= afterMs
      const order = before?.order ?? this.#count++
      ofKind.set(finding.subject, { found: finding, problem, foundAt, isReported, delay: known?.delay, order })
      if (isReported || before?.isReported) this.#listed = undefined
      if (isReported && known?.isReported !== true)
        this.#log?.[finding.level]({ event: kind, subject: finding.subject }, finding.message)
    }
  }

  setAll(found: ReadonlyMap<K, readonly FoundProblem[]>): void {
    for (const [kind, problems] of found) this.set(kind, problems)
  }

  /** Advances the delays of the reported problems that are a reason for a message. Call it at every beat. */
  passDelays(isReason: (problem: ListedProblem<K>) => boolean): void {
    const now = this.#clock.now()
    for (const [kind, ofKind] of this.#known) {
      const { delayMs, togetherMs = 0 } = KINDS[kind]
      for (const known of ofKind.values())
        known.delay =
          known.isReported && isReason(known.problem) ? (known.delay ?? { since: now, isOver: false }) : undefined
      const running = [...ofKind.values()].flatMap(({ delay }) => (delay?.isOver === false ? delay : []))
      if (!running.some(({ since }) => elapsedMs(since, now) >= delayMs)) continue
      // Those that would follow soon join the same message.
      for (const delay of running) delay.isOver = elapsedMs(delay.since, now) >= delayMs - togetherMs
    }
  }

  isDue(kind: K, subject: string): boolean {
    return this.#known.get(kind)?.get(subject)?.delay?.isOver === true
  }

  /** The reported problems, the worst first. All readers share the list until a problem changes. */
  get all(): readonly ListedProblem<K>[] {
    this.#listed ??= [...this.#known.values()]
      .flatMap((ofKind) =>
        ofKind
          .values()
          .filter(({ isReported }) => isReported)
          .toArray(),
      )
      .sort(worstFirst)
      .map(({ problem }) => problem)
    return this.#listed
  }
}

function worstFirst(a: Known<AlertKind>, b: Known<AlertKind>): number {
  if (a.problem.level !== b.problem.level) return a.problem.level === 'error' ? -1 : 1
  return a.problem.since - b.problem.since || a.order - b.order
}
