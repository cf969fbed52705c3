import type { Fleet, SharedPart } from '@windrose/fleet'
import { Memo, Value } from '@windrose/system'
import { withoutAlerts } from './open-alerts.ts'
import { NAME_LENGTH } from './receivers/receivers.ts'
import { readSentNotices, type SentNotice, type SentNotices } from './sent-notices.ts'

/**
 * The fleet's shared record of the notices that any server has sent to each receiver, or has tried to. A key is `RECEIVER/TOPIC`.
 *
 * An attempt has an entry of its own, `RECEIVER/attempt:UPDATE:TOPIC`, which only an end replaces. So it outlives a lost response, and a
 * later notice from the other side of a split (A7).
 */
export class NoticeLedger extends Value<SentNotices> {
  readonly #fleet: Fleet
  readonly #part: SharedPart<SentNotices>
  readonly #heard = new WeakSet<SentNotices>()

  constructor(fleet: Fleet) {
    super({})
    this.#fleet = fleet
    this.#part = fleet.parts.share('told', { read: readSentNotices })
  }

  /** Adds the entries of the other servers. */
  hear(): void {
    for (const { body } of this.#part.all()) {
      if (this.#heard.has(body)) continue
      this.#heard.add(body)
      this.learn(Object.fromEntries(Object.entries(body).map(([key, { isOwn: _, ...notice }]) => [key, notice])))
    }
  }

  /** Adds the entries that are newer than the known ones, and passes all on to the other servers. */
  learn(sent: SentNotices): void {
    const known = this.current
    const newer = Object.entries(sent).filter(([key, { at }]) => at > (known[key]?.at ?? 0))
    const next = withoutOldEnds({ ...known, ...Object.fromEntries(newer) })
    if (newer.every(([key]) => next[key] === known[key])) return
    this.set(next)
    this.#part.publish(next, true)
  }

  /** Records a notice that a receiver has accepted, and the attempts that it has `resolved`. */
  addSent(key: string, notice: Omit<SentNotice, 'at'>, resolved: readonly number[]): void {
    this.#add([[key, notice], ...resolved.map((update) => [attemptKey(key, update), { status: 'up' }] as const)])
  }

  /** Records the end of some updates. The version grows by the least step, so that news from another server wins over it. */
  addResolved(key: string, updates: readonly number[]): void {
    const sent = this.current[key]
    if (sent?.status === 'down')
      this.learn({ [key]: { ...withoutAlerts(sent, updates), at: sent.at + 1, isOwn: true } })
    this.#add(updates.map((update) => [attemptKey(key, update), { status: 'up' }]))
  }

  /** Records a "down" that a receiver may have got. A few of its harms are enough to tell when it is over. */
  addAttempt(
    key: string,
    { harms = '', flapping: _, alerts: __, pages: ___, ...notice }: Omit<SentNotice, 'at'>,
  ): void {
    this.#add([[attemptKey(key, notice.update ?? 0), { ...notice, harms: harms.split(' ', HARMS_MAX).join(' ') }]])
  }

  /** The updates that were attempted, and are not resolved. */
  attemptsOf(key: string): readonly number[] {
    return this.#open.get(key)?.flatMap(([name, { update = 0 }]) => (name === key ? [] : update)) ?? []
  }

  /** The attempt of one update, unless it is resolved. */
  attemptOf(key: string, update: number): SentNotice | undefined {
    const attempt = this.current[attemptKey(key, update)]
    return attempt?.status === 'down' ? attempt : undefined
  }

  /** The last "down" of a key, sent or attempted, unless an end has followed. */
  unresolved(key: string): SentNotice | undefined {
    const sent = this.current[key]
    return sent?.status === 'down' ? sent : this.#open.get(key)?.[0]?.[1]
  }

  /** The topics that are unresolved, by receiver. */
  get openTopics(): ReadonlyMap<string, readonly string[]> {
    const byReceiver = Map.groupBy(this.#open.keys(), receiverIn)
    return new Map(byReceiver.entries().map(([receiver, keys]) => [receiver, keys.map(topicIn)]))
  }

  get #open(): ReadonlyMap<string, readonly Entry[]> {
    return OPEN.of(this, [this.current], () => {
      const open = Object.entries(this.current).filter(([, { status }]) => status === 'down')
      return Map.groupBy(open, ([key]) => key.replace(/^(\w+\/)attempt:\d+:/, '$1'))
    })
  }

  #add(entries: readonly (readonly [string, Omit<SentNotice, 'at'>])[]): void {
    // `at` is also the version of an entry: it must grow even if the clock of another server is ahead.
    const atOf = (key: string): number => Math.max(this.#fleet.clock.timeMs(), (this.current[key]?.at ?? 0) + 1)
    this.learn(Object.fromEntries(entries.map(([key, notice]) => [key, { ...notice, at: atOf(key), isOwn: true }])))
  }
}

type Entry = readonly [key: string, SentNotice]

const OPEN = new Memo<ReadonlyMap<string, readonly Entry[]>>()

/** The name of the receiver in a key of the ledger. */
export function receiverIn(key: string): string {
  return key.slice(0, NAME_LENGTH)
}

function topicIn(key: string): string {
  return key.slice(NAME_LENGTH + 1)
}

function attemptKey(key: string, update: number): string {
  return key.replace('/', `/attempt:${update}:`)
}

/** Machines come and go, and so do their topics. At worst, an end that was dropped is sent again. */
function withoutOldEnds(all: SentNotices): SentNotices {
  const ends = Object.entries(all).filter(([, { status }]) => status === 'up')
  if (ends.length <= ENDS_MAX) return all
  const oldest = ends.map(([, { at }]) => at).sort((a, b) => b - a)[ENDS_MAX - 1]!
  return Object.fromEntries(Object.entries(all).filter(([, { status, at }]) => status === 'down' || at >= oldest))
}

const HARMS_MAX = 20
/** The most ended topics that the record of sent notices keeps. */
export const ENDS_MAX = 2000
