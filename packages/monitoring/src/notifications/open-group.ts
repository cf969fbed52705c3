import { KINDS } from '@windrose/api'
import type { Incident } from '../incidents/incident.ts'
import type { Evidence } from './evidence.ts'
import { ABANDONED_MS } from './firing.ts'
import { type Group, groupOf } from './groups.ts'
import { type LogEntry, type OpenUpdate, readIds, UPDATES_MAX, updatesOf, writeIds } from './log-entries.ts'
import type { NotificationLog } from './notification-log.ts'
import type { Sender } from './sender.ts'
import type { Told, TrackedProblem, TrackedProblems } from './tracked-problems.ts'

/** An open update with its problems. */
export interface Update extends OpenUpdate {
  readonly problems: readonly TrackedProblem[]
}

/** What one receiver has open for a group, or may have, by the notification log. */
export class OpenGroup {
  readonly name: string
  readonly key: string
  /** The last notification, unless it was an end. */
  readonly sent: LogEntry | undefined
  readonly attempts: readonly LogEntry[]
  /** The updates that the receiver has accepted, the oldest first, and those that were only attempted. */
  readonly accepted: readonly Update[]
  readonly attempted: readonly Update[]

  constructor(receiver: string, name: string, log: NotificationLog, tracked: TrackedProblems, now: number) {
    this.name = name
    this.key = `${receiver}/${name}`
    const last = log.current[this.key]
    this.sent = last?.status === 'down' ? last : undefined
    this.attempts = log.attemptsOf(this.key)
    const read = (update: OpenUpdate): Update => ({
      ...update,
      problems: readIds(update.harms, name).map((id) => tracked.get(id, now)),
    })
    this.accepted =
      this.sent === undefined ? [] : updatesOf(this.sent).map((update) => read({ at: last!.at, ...update }))
    this.attempted = this.attempts.flatMap(({ update = 0, harms = '', noAddress }) =>
      this.accepted.some((known) => known.update === update) ? [] : read({ update, harms, noAddress }),
    )
  }

  /** The last "down", sent or attempted. Undefined if nothing is open. */
  get last(): LogEntry | undefined {
    return this.sent ?? this.attempts[0]
  }

  get updates(): readonly Update[] {
    return [...this.accepted, ...this.attempted]
  }

  /** What the receiver was told, by the ids of the problems. */
  listTold(): readonly (readonly [string, Told])[] {
    const flapping = new Set(readIds(this.sent?.flapping, this.name))
    return this.accepted.flatMap(({ update, at = 0, problems }) => {
      const isTicket = this.sent!.tickets?.includes(update) === true
      return problems.map(({ id }) => [id, { key: this.key, at, isTicket, isFlapping: flapping.has(id) }] as const)
    })
  }

  /** The entry without some updates, and without the problems that were over at `endedAt`, whose return is then news. Undefined if that changes nothing. */
  without(ending: readonly Update[], endedAt: number): LogEntry | undefined {
    const lasts = ({ goneSince = Number.POSITIVE_INFINITY }: TrackedProblem): boolean => goneSince > endedAt
    if (
      this.accepted.every(
        (update) => !ending.includes(update) && (update.problems.every(lasts) || !update.problems.some(lasts)),
      )
    )
      return undefined
    const left = this.accepted.filter((update) => !ending.includes(update))
    return {
      ...this.sent!,
      ...this.toEntry(
        left.map((update) => ({ ...update, problems: update.problems.filter(lasts) })),
        [],
      ),
    }
  }

  /** The updates after one more, which takes its problems from the older ones. If they are too many, two old ones of one severity become one. */
  with(added: Update, tickets: readonly number[]): readonly Update[] {
    const moved = new Set(added.problems)
    const before = this.accepted.map((update) => ({
      ...update,
      problems: update.problems.filter((problem) => !moved.has(problem)),
    }))
    const all = [...before.filter(({ problems }) => problems.length > 0), added]
    if (all.length <= UPDATES_MAX) return all
    const heirOf = ({ update }: Update): Update =>
      all.find((other) => tickets.includes(other.update) === tickets.includes(update))!
    const displaced = all.find((update) => heirOf(update) !== update)!
    const heir = heirOf(displaced)
    return all.flatMap((update) =>
      update === displaced
        ? []
        : update === heir
          ? { ...heir, problems: [...heir.problems, ...displaced.problems] }
          : update,
    )
  }

  /** The lists of an entry with these updates. `flapping` are the problems that begin to flap. */
  toEntry(
    updates: readonly Update[],
    flapping: readonly TrackedProblem[],
  ): Pick<LogEntry, 'harms' | 'flapping' | 'alerts'> {
    const write = (problems: readonly TrackedProblem[]): string =>
      writeIds(
        problems.map(({ id }) => id),
        this.name,
      )
    const all = updates.flatMap(({ problems }) => problems)
    return {
      harms: write(all),
      flapping: write([...flapping, ...all.filter(({ told, isSending }) => told?.isFlapping && !isSending)]),
      alerts: updates.map(({ problems, ...update }) => ({ ...update, harms: write(problems) })),
    }
  }

  /**
   * Finds out which problems have ended, and sets their `goneSince`. `elsewhere` has those that other servers see. Returns the ones that the
   * others must leave open. A server that has not seen a problem must first have had time to find it, and leaves the end to one that has.
   */
  review(
    elsewhere: Pick<ReadonlySet<string>, 'has'> | undefined,
    evidence: Pick<Evidence, 'knowsEnd'>,
    { sender, incidents }: { readonly sender: Sender; readonly incidents: ReadonlyMap<string, Incident> },
  ): readonly TrackedProblem[] {
    const { now, isInMinority } = sender
    const isOwn = this.last?.isOwn === true
    return [...new Set(this.updates.flatMap(({ problems }) => problems))].filter((problem) => {
      const { group, id } = problem
      if (group === undefined) return false
      const isUnseen = problem.records.length === 0 && (incidents.get(groupOf(group))?.upAt ?? 0) < this.last!.at
      const isSearching = isUnseen && !isSettled(group, sender)
      const isFiring = problem.isFiring(now)
      const isUnknown = isUnseen && (isSearching || (isInMinority && !isOwn) || !evidence.knowsEnd(id, group, isOwn))
      const isOpen = isFiring || isUnknown || elsewhere?.has(id)
      problem.goneSince = isOpen ? undefined : (problem.goneSince ?? now + (isUnseen && !isOwn ? ABANDONED_MS : 0))
      return isFiring || (isSearching && isOwn)
    })
  }
}

/** Since when all of these problems have been over; Infinity if one of them lasts. */
export function endOf(problems: readonly TrackedProblem[]): number {
  return problems.reduce(
    (latest, { group, goneSince = Number.POSITIVE_INFINITY }) => Math.max(latest, group ? goneSince : 0),
    0,
  )
}

/** Whether the checks of a server have caught up with its start, and with the end of a cut. */
function isSettled({ kind }: Group, { now, contact, recoveryMs }: Sender): boolean {
  return now >= Math.max(0, contact.lastCut.to) + recoveryMs && (now >= FOUND_MS || !KINDS[kind].isFoundLate)
}

/** Some problems are reported only after three minutes. */
const FOUND_MS = 200_000
