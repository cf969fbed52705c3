import { type About, type AnyKind, NOTE_KINDS, type NoteKind, type ProblemKind } from '@windrose/api'
import type { Log } from '@windrose/system'
import { type Clocks, elapsedMs, type LivedTime, type WallTime } from '@windrose/system'

/** A condition that people should know about while it lasts. Every detector gives this record. Its kind has its severity (`KINDS`). */
export interface Problem {
  /** The kind, for searches and metrics, such as `service_unhealthy`. */
  readonly kind: AnyKind
  /** The name of the service, site, store or peer that has the problem. */
  readonly subject: string
  /** What the problem is about. That decides who sees it, and who is told. */
  readonly about: About
  readonly message: string
  /** When it began, in epoch milliseconds, if that is known. */
  readonly since?: number
  /** Whether it is no reason for a notification at the moment. It only keeps one open that has named it. */
  readonly isDormant?: boolean
  /** What an inhibition compares, besides `about`. A pool is `service/site`. */
  readonly labels?: Readonly<Partial<Record<'pool' | 'address', readonly string[]>>>
  readonly impact?: Impact
}

/** What a problem does to the clients of a service. */
export interface Impact {
  /** A pool that is `down` is also `partial`, so that its recovery, one endpoint after the other, is no news. */
  readonly kind: 'no_address' | 'down' | 'partial'
  readonly service: string
  /** The clients for people, such as `web over IPv6 in country:DE`. */
  readonly clients: string
  /** Their address family and fence, which stay the same when `clients` grows or shrinks. */
  readonly family?: string
  /** The name of the problem in the notification log. */
  readonly key: string
  /** Whether clients have left the pool, because it fails a steady share of its probes. */
  readonly isUnreliable?: boolean
  /** Whether the pool had no clients, and whether it has begun to await failback. */
  readonly isIdle?: boolean
  readonly awaitsFailback?: boolean
  /** When the pool was last seen working, in epoch milliseconds. */
  readonly workedAt?: number | undefined
}

/** A problem that is logged, and that fails `windrose status --check`. */
export interface FleetProblem extends Problem {
  /** `error`: users are affected or about to be; `warn`: somebody should look today. */
  readonly level: 'error' | 'warn'
  readonly kind: ProblemKind
  /** The service, if the subject is a part of it: a fenced area, a family or a pool. */
  readonly service?: string
  /** The servers and agents whose lost vote the message names, as `vantage/name`. */
  readonly notVoting?: readonly string[]
  /** Only for `requests_failing`: the share that the message names. */
  readonly failedShare?: number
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

/** A note as it is found: a problem of low severity, which a working installation may have on purpose. */
export type FoundNote = Omit<Problem, 'kind'>

type ListedProblem = FleetProblem & { readonly since: WallTime }
type NoteLists = Readonly<Record<'shown' | 'sent', () => readonly FoundNote[]>>

/** A problem that has been found. It is reported after its `afterMs`. */
interface Known {
  readonly found: FoundProblem
  readonly problem: ListedProblem
  /** A change of the machine's time must not make a problem look old. */
  readonly foundAt: LivedTime
  readonly isReported: boolean
  /** Its position among the problems of the same millisecond. */
  readonly order: number
}

/** Keeps the present problems. It logs each when it begins and when it ends, and lists it while it lasts. */
export class Problems {
  readonly #log: Log
  readonly #clock: Clocks
  /** By kind and subject. Most kinds are set at every step, while thousands of services may have a problem of another. */
  readonly #known = new Map<ProblemKind, Map<string, Known>>()
  readonly #notes = new Map<NoteKind, NoteLists>()
  #listed: readonly ListedProblem[] | undefined
  #count = 0

  constructor(log: Log, clock: Clocks) {
    this.#log = log
    this.#clock = clock
  }

  /** Sets all present problems of a kind; those that are missing have ended. */
  set(kind: ProblemKind, found: readonly FoundProblem[]): void {
    const now = this.#clock.now()
    const subjects = new Set(found.map(({ subject }) => subject))
    const ofKind = this.#known.getOrInsertComputed(kind, () => new Map<string, Known>())
    for (const [subject, { problem, foundAt, isReported }] of ofKind) {
      if (subjects.has(subject)) continue
      ofKind.delete(subject)
      if (!isReported) continue
      this.#listed = undefined
      const seconds = Math.round(elapsedMs(foundAt, now) / 1000)
      this.#log.info(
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
      ofKind.set(finding.subject, { found: finding, problem, foundAt, isReported, order })
      if (isReported || before?.isReported) this.#listed = undefined
      if (isReported && known?.isReported !== true)
        this.#log[finding.level]({ event: kind, subject: finding.subject }, finding.message)
    }
  }

  setAll(found: ReadonlyMap<ProblemKind, readonly FoundProblem[]>): void {
    for (const [kind, problems] of found) this.set(kind, problems)
  }

  /** Adds the detector of a kind of note. Notes are not logged, so they are listed only when they are read. */
  watch(kind: NoteKind, shown: NoteLists['shown'], sent: NoteLists['sent'] = shown): void {
    this.#notes.set(kind, { shown, sent })
  }

  /** The notes for `status`, or those for receivers. The order of `kinds` is that of their importance. */
  listNotes(use: keyof NoteLists, kinds: readonly NoteKind[] = NOTE_KINDS): readonly Problem[] {
    return kinds.flatMap((kind) => (this.#notes.get(kind)?.[use]() ?? []).map((note) => ({ kind, ...note })))
  }

  /** The reported problems without the notes, the worst first. All readers share the list until a problem changes. */
  get all(): readonly ListedProblem[] {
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

function worstFirst(a: Known, b: Known): number {
  if (a.problem.level !== b.problem.level) return a.problem.level === 'error' ? -1 : 1
  return a.problem.since - b.problem.since || a.order - b.order
}
