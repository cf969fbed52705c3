import type { Fleet, SharedPart } from '@windrose/fleet'
import { Memo, Value } from '@windrose/system'
import { type LogEntries, type LogEntry, type OpenUpdate, readLogEntries } from './log-entries.ts'
import { NAME_LENGTH } from './receivers/receivers.ts'

/**
 * The fleet's log of what any server has sent to each receiver, or has tried to send. A key is `RECEIVER/GROUP`.
 *
 * An attempt has an entry of its own, `RECEIVER/attempt:UPDATE:GROUP`, which only an end replaces. So it outlives a lost response, and a
 * later notification from the other side of a split (A7).
 */
export class NotificationLog extends Value<LogEntries> {
  readonly #fleet: Fleet
  readonly #part: SharedPart<LogEntries>
  readonly #heard = new WeakSet<LogEntries>()

  constructor(fleet: Fleet) {
    super({})
    this.#fleet = fleet
    this.#part = fleet.parts.share('told', { read: readLogEntries })
  }

  /** Adds the entries of the other servers. */
  hear(): void {
    for (const { body } of this.#part.all()) {
      if (this.#heard.has(body)) continue
      this.#heard.add(body)
      this.learn(Object.fromEntries(Object.entries(body).map(([key, { isOwn: _, ...entry }]) => [key, entry])))
    }
  }

  /** Adds the entries that are newer than the known ones, and passes all on to the other servers. */
  learn(sent: LogEntries): void {
    const known = this.current
    const newer = Object.entries(sent).filter(([key, { at }]) => at > (known[key]?.at ?? 0))
    const next = withoutOldEnds({ ...known, ...Object.fromEntries(newer) })
    if (newer.every(([key]) => next[key] === known[key])) return
    this.set(next)
    this.#part.publish(next, true)
  }

  /** Records a notification that a receiver has accepted, and the attempts that it has `resolved`. */
  addSent(key: string, entry: Omit<LogEntry, 'at'>, resolved: readonly number[]): void {
    this.#add([[key, entry], ...endsOf(key, resolved)])
  }

  /** Records that some problems or attempts have ended. The version grows by the least step, so that news from another server wins over it. */
  amend(key: string, entry: LogEntry | undefined, resolved: readonly number[]): void {
    if (entry !== undefined) this.learn({ [key]: { ...entry, at: entry.at + 1 } })
    this.#add(endsOf(key, resolved))
  }

  /** Records a "down" that a receiver may have got. A few of its problems are enough to tell when it is over. */
  addAttempt(
    key: string,
    { id, since, tickets }: Omit<LogEntry, 'at'>,
    { update, harms, noAddress }: OpenUpdate,
  ): void {
    const few = harms.split(' ', ATTEMPTED_MAX).join(' ')
    this.#add([[attemptKey(key, update), { status: 'down', id, since, tickets, update, noAddress, harms: few }]])
  }

  /** The attempts that are not resolved. */
  attemptsOf(key: string): readonly LogEntry[] {
    return this.#open.get(key)?.flatMap(([name, entry]) => (name === key ? [] : entry)) ?? []
  }

  /** The groups of a receiver that have a "down", sent or attempted, that no end has followed. */
  listOpen(receiver: string): readonly string[] {
    return [...this.#open.keys()].flatMap((key) => (key.startsWith(receiver) ? key.slice(NAME_LENGTH + 1) : []))
  }

  /** Whether another server knows that a group is open, and so may resolve it. */
  isOpenElsewhere(key: string): boolean {
    return this.#part.all().some(({ body }) => body[key]?.status === 'down')
  }

  get #open(): ReadonlyMap<string, readonly Entry[]> {
    return OPEN.of(this, [this.current], () => {
      const open = Object.entries(this.current).filter(([, { status }]) => status === 'down')
      return Map.groupBy(open, ([key]) => key.replace(/^(\w+\/)attempt:\d+:/, '$1'))
    })
  }

  #add(entries: readonly (readonly [string, Omit<LogEntry, 'at'>])[]): void {
    // `at` is also the version of an entry: it must grow even if the clock of another server is ahead.
    const atOf = (key: string): number => Math.max(this.#fleet.clock.timeMs(), (this.current[key]?.at ?? 0) + 1)
    this.learn(Object.fromEntries(entries.map(([key, entry]) => [key, { ...entry, at: atOf(key), isOwn: true }])))
  }
}

type Entry = readonly [key: string, LogEntry]

const OPEN = new Memo<ReadonlyMap<string, readonly Entry[]>>()

function endsOf(key: string, updates: readonly number[]): readonly (readonly [string, Omit<LogEntry, 'at'>])[] {
  return updates.map((update) => [attemptKey(key, update), { status: 'up' }])
}

function attemptKey(key: string, update: number): string {
  return key.replace('/', `/attempt:${update}:`)
}

/** Machines come and go, and so do their groups. At worst, an end that was dropped is sent again. */
function withoutOldEnds(all: LogEntries): LogEntries {
  const ends = Object.entries(all).filter(([, { status }]) => status === 'up')
  if (ends.length <= ENDS_MAX) return all
  const oldest = ends.map(([, { at }]) => at).sort((a, b) => b - a)[ENDS_MAX - 1]!
  return Object.fromEntries(Object.entries(all).filter(([, { status, at }]) => status === 'down' || at >= oldest))
}

const ATTEMPTED_MAX = 20
/** The most ended groups that the log keeps. */
export const ENDS_MAX = 2000
