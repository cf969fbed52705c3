import { isDeepStrictEqual } from 'node:util'
import { type Fleet, fieldsOf, type SharedPart } from '@windrose/fleet'
import { readIds } from './log-entries.ts'

/** What one server still sees, by the keys of the notification log. */
interface Seen {
  readonly keys: ReadonlySet<unknown>
  /** The lists of problems, as in the log. */
  readonly problems: Readonly<Record<string, unknown>>
}

/**
 * Tells the other servers which open notifications this one still has a reason for. No server resolves what fires at another (A7).
 *
 * The part is a list of keys. A key with the prefix `sending:` says that a mail about it is on its way. The last item is an object with the
 * problems of each key, unless they are too many.
 */
export class Firing {
  readonly #fleet: Fleet
  readonly #part: SharedPart<Seen>
  #published: readonly unknown[] = []

  constructor(fleet: Fleet) {
    this.#fleet = fleet
    this.#part = fleet.parts.share('firing', { read: readSeen })
    this.#part.publish(this.#published)
  }

  publish(problems: Readonly<Record<string, string>>, sending: readonly string[]): void {
    const keys = [...Object.keys(problems), ...sending.map((key) => `${SENDING}${key}`)]
    const octets = Object.values(problems).reduce((sum, { length }) => sum + length, 0)
    const body = octets > OCTETS_MAX ? keys : [...keys, problems]
    const isFirstQuiet = keys.length === 0 && this.#published.length === 0
    if (!isDeepStrictEqual(body, this.#published)) this.#part.publish(body, !isFirstQuiet)
    this.#published = body
  }

  /** The problems of a group that fire at other servers. Undefined if none of them sees anything wrong there. */
  findElsewhere(key: string, group: string): Pick<ReadonlySet<string>, 'has'> | undefined {
    const lists = this.#fleet.peers.flatMap((peer) => {
      const seen = peer.ageMs < ABANDONED_MS ? this.#part.of(peer.key) : undefined
      return seen?.keys.has(key) ? [seen.problems[key]] : []
    })
    if (lists.length === 0) return undefined
    return lists.every((list) => typeof list === 'string')
      ? new Set(lists.flatMap((list) => readIds(list, group)))
      : { has: () => true }
  }

  isMailedElsewhere(key: string): boolean {
    return this.#fleet.peers.some((peer) => peer.isAlive && this.#part.of(peer.key)?.keys.has(`${SENDING}${key}`))
  }
}

function readSeen(body: unknown): Seen {
  const items: readonly unknown[] = Array.isArray(body) ? body : []
  return { keys: new Set(items), problems: fieldsOf(items.at(-1)) }
}

const SENDING = 'sending:'
/** For so long, the list of a silent server counts. A restart is over by then. */
export const ABANDONED_MS = 60_000
/** That is 200,000 problems. The keys must still fit into the part. */
const OCTETS_MAX = 1_800_000
