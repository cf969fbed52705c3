import { KINDS } from '@windrose/api'
import { Inhibitor, type Problem, RETURN_MS, SOON_MS } from '@windrose/fleet'
import { type Group, readGroup } from './groups.ts'

/** What the notification log says of one problem. */
export interface Told {
  /** The key of the entry, which is that of another group if the problem shares a page. */
  readonly key: string
  /** When it was sent, in epoch milliseconds. */
  readonly at: number
  readonly isTicket: boolean
  readonly isFlapping: boolean
}

/** One problem at one receiver. Times are in milliseconds of LivedClock. */
export class TrackedProblem {
  readonly id: string
  /** Undefined if it keeps no notification open, and ends with its update: an unreliable pool is only named beside the reason for a page. */
  readonly group: Group | undefined
  /** Its records when it last held. Empty if only other processes have seen it. */
  records: readonly Problem[] = []
  /** Those that the receiver should get now. */
  news: readonly Problem[] = []
  /** Since when it has held without a break, and since when it has been news. */
  heldSince: number | undefined
  newSince: number | undefined
  /** When it last held. */
  heldAt: number
  /** Since when no server has seen it, although it is in the log. */
  goneSince: number | undefined
  told: Told | undefined
  /** How often the receiver was told, and when this server learnt of the last time. */
  times = 0
  toldAt = 0
  /** When it last fired while the receiver knew of it, and what the log said then. */
  firedAt: number = Number.NEGATIVE_INFINITY
  firedAs: Told | undefined
  /** For how long it has been due, and for how long this server has been ready to send it. Short spells add up. */
  dueMs = 0
  readyMs = 0
  isSending = false

  constructor(id: string, now: number) {
    const group = readGroup(id.slice(id.indexOf('@') + 1))
    this.id = id
    this.group = group?.kind === 'unreliable' ? undefined : group
    this.heldAt = now
  }

  /** Whether it holds, or flaps: like `keep_firing_for` in Prometheus, that keeps its notification open. */
  isFiring(now: number): boolean {
    return this.heldSince !== undefined || (this.told?.isFlapping === true && now - this.heldAt < FLAPPING_MS)
  }

  /** Pools of several teams may share an id. A service that leaves a team during its outage still counts, also after a restart. */
  choose(records: readonly Problem[] | undefined, receives: Audience['receives']): readonly Problem[] | undefined {
    if (records === undefined || records.every(receives)) return records
    const known = new Set(this.records.map(({ impact }) => impact?.service))
    const own = records.filter((record) => receives(record) || known.has(record.impact?.service))
    return own.length > 0 ? own : known.size === 0 ? records : undefined
  }

  see(records: readonly Problem[] | undefined, told: Told | undefined, now: number): void {
    this.heldSince = records && (this.heldSince ?? now)
    if (records !== undefined) Object.assign(this, { records, heldAt: now, goneSince: undefined })
    if (told !== undefined && (this.told === undefined || told.at > this.told.at))
      Object.assign(this, { times: this.times + 1, toldAt: now, dueMs: 0, readyMs: 0, goneSince: undefined })
    this.told = told
    // The probes of an unreliable pool pass now and then, and its page goes on standing for it.
    if (told !== undefined && (this.isFiring(now) || this.records[0]?.kind === 'unreliable'))
      Object.assign(this, { firedAt: now, firedAs: told })
  }

  /** Whether the receiver lacks it. A problem that flaps is news again if it returns and stays. */
  isUntold(now: number): boolean {
    if (this.heldSince === undefined) return false
    return (
      this.told === undefined ||
      (this.told.isFlapping && this.heldSince > this.toldAt + AGREE_MS && now - this.heldSince >= STAYS_MS)
    )
  }
}

/** The records that a receiver should get now. */
export function recordsOf(problems: readonly TrackedProblem[]): readonly Problem[] {
  return problems.flatMap(({ news }) => news)
}

/** The facts about a receiver that decide what is news to it. */
export interface Audience {
  readonly receives: (problem: Problem) => boolean
  /** Whether it has a `page_after`. */
  readonly isPerson: boolean
  /** Whether an entry of the log can be relied on to stay open. */
  readonly isReliable: (key: string, target: Problem) => boolean
}

/** Compares the problems that hold now with what one receiver was told, by any server. */
export class TrackedProblems {
  readonly #byId = new Map<string, TrackedProblem>()

  get(id: string, now: number): TrackedProblem {
    return this.#byId.getOrInsertComputed(id, () => new TrackedProblem(id, now))
  }

  /** Both maps are by id. `timeMs` is `now` in epoch milliseconds. Returns the problems that are news. */
  compare(
    present: ReadonlyMap<string, readonly Problem[]>,
    told: ReadonlyMap<string, Told>,
    audience: Audience,
    now: number,
    timeMs: number,
  ): readonly TrackedProblem[] {
    const { receives, isPerson, isReliable } = audience
    for (const id of told.keys()) this.get(id, now)
    for (const [id, records] of present)
      if (records.some((record) => !record.isDormant && receives(record))) this.get(id, now)
    for (const [id, tracked] of this.#byId) {
      tracked.see(tracked.choose(present.get(id), receives), told.get(id), now)
      if (tracked.told === undefined && now - tracked.heldAt >= FLAPPING_MS) this.#byId.delete(id)
    }
    const all = [...this.#byId.values()]
    const inhibitor = new Inhibitor(
      all.flatMap((tracked) =>
        now - tracked.firedAt < AVERAGE_MS
          ? tracked.records.map((problem) => ({ problem, tracked, isFlapping: tracked.firedAs!.isFlapping }))
          : [],
      ),
    )
    const isInhibited = (target: TrackedProblem, problem: Problem): boolean =>
      inhibitor.inhibits(problem, ({ tracked: source }, { isBrief, isForPeople, isForReturns }) => {
        const { key, at, isTicket } = source.firedAs!
        if (source === target || (isForPeople && !isPerson) || (isTicket && KINDS[problem.kind].severity === 'page'))
          return false
        if (isForReturns && (target.times === 0 || now - target.heldSince! >= RETURN_MS)) return false
        // Of the two clocks, one survives a restart, and the other a wrong time.
        const afterMs = Math.max(target.heldSince! - source.toldAt, timeMs - (now - target.heldSince!) - at)
        const lingerMs =
          problem.kind === 'requests_failing' && source.records[0]!.kind !== 'unreliable' ? AVERAGE_MS : LINGER_MS
        return now - source.firedAt < lingerMs && (!isBrief || afterMs < SOON_MS) && isReliable(key, problem)
      })
    for (const tracked of all) {
      const isNews = (problem: Problem): boolean =>
        !problem.isDormant && receives(problem) && !isInhibited(tracked, problem)
      tracked.news = tracked.isUntold(now) ? tracked.records.filter(isNews) : []
      tracked.newSince = tracked.news.length > 0 ? (tracked.newSince ?? now) : undefined
    }
    return all.filter(({ news }) => news.length > 0)
  }
}

/** A problem that has been absent for so long has no past. */
const FLAPPING_MS = 900_000
/** A problem that holds for so long at a stretch is an outage, and no wobble. */
const STAYS_MS = 120_000
/** How much later than the sender another server may see a failure. */
const AGREE_MS = 10_000
/** A source inhibits for so long after its end, because the alarm may see a recovery later than the verdicts. */
const LINGER_MS = 12_000
/** The same for the failed share, which is an average over minutes. */
const AVERAGE_MS = 180_000
