import { isDeepStrictEqual } from 'node:util'
import { type Fleet, fieldsOf, type SharedPart } from '@windrose/fleet'

/** What one server still sees, by the keys of the ledger. */
interface Seen {
  readonly keys: ReadonlySet<unknown>
  /** The keys of the harms, with spaces between them. Undefined if the server does not list them. */
  readonly harms: Readonly<Record<string, unknown>> | undefined
}

/**
 * Tells the other servers which harm this one still sees. No server resolves an alert that fires at another (A7).
 *
 * The part is a list of keys. Its last item is an object with the harms, which version 0.5.0 neither writes nor reads.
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

  /** `keys` are those of the ledger. */
  publish(keys: readonly string[], harms: Readonly<Record<string, string>>): void {
    const octets = Object.values(harms).reduce((sum, { length }) => sum + length, 0)
    const body = octets > HARM_OCTETS_MAX ? keys : [...keys, harms]
    if (!isDeepStrictEqual(body, this.#published))
      this.#part.publish(body, keys.length > 0 || this.#published.length > 0)
    this.#published = body
  }

  isElsewhere(key: string): boolean {
    return this.#fleet.peers.some((peer) => peer.isAlive && this.#part.of(peer.key)?.keys.has(key))
  }

  /** The keys of the harms that other servers see. Undefined if one of them does not list its harms, and so may see any. */
  harmsElsewhere(key: string): readonly string[] | undefined {
    const lists = this.#fleet.peers
      .filter(({ kind, ageMs }) => kind === 'server' && ageMs < ABANDONED_MS)
      .map((peer) => this.#part.of(peer.key)?.harms)
    if (!lists.every((harms) => harms !== undefined)) return undefined
    return lists.flatMap(({ [key]: harms }) => (typeof harms === 'string' ? harms.split(' ') : []))
  }
}

function readSeen(body: unknown): Seen {
  const items: readonly unknown[] = Array.isArray(body) ? body : []
  return { keys: new Set(items), harms: typeof items.at(-1) === 'object' ? fieldsOf(items.at(-1)) : undefined }
}

/** The only witness of an alert has restarted by then. */
export const ABANDONED_MS = 60_000
/** That is 200,000 harms. The keys must still fit into the part. */
const HARM_OCTETS_MAX = 1_800_000
