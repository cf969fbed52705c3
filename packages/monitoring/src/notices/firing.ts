import { isDeepStrictEqual } from 'node:util'
import { type Fleet, fieldsOf, type SharedPart } from '@windrose/fleet'
import { receiverIn } from './ledger.ts'

/** What one server still sees, by the keys of the ledger. */
interface Seen {
  readonly keys: ReadonlySet<unknown>
  /** The keys of the harms, with spaces between them. Undefined if the server does not list them. */
  readonly harms: Readonly<Record<string, unknown>> | undefined
  /** The names of the receivers in `harms`. */
  readonly receivers: readonly string[]
}

/**
 * Tells the other servers which harm this one still sees. No server resolves an alert that fires at another (A7).
 *
 * The part is a list of keys. A key with the prefix `sending:` says that a mail about it is on its way. The last item is an object with the harms, unless they are too many.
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

  /** `firing` and `sending` have keys of the ledger. */
  publish(firing: readonly string[], harms: Readonly<Record<string, string>>, sending: readonly string[] = []): void {
    const keys = [...firing, ...sending.map((key) => `${SENDING}${key}`)]
    const octets = Object.values(harms).reduce((sum, { length }) => sum + length, 0)
    const body = octets > HARM_OCTETS_MAX ? keys : [...keys, harms]
    const isFirstQuiet = keys.length === 0 && this.#published.length === 0
    if (!isDeepStrictEqual(body, this.#published)) this.#part.publish(body, !isFirstQuiet)
    this.#published = body
  }

  isElsewhere(key: string): boolean {
    return this.#fleet.peers.some((peer) => peer.isAlive && this.#part.of(peer.key)?.keys.has(key))
  }

  isSentElsewhere(key: string): boolean {
    return this.isElsewhere(`${SENDING}${key}`)
  }

  /**
   * The keys of the harms that other servers see. Undefined if one of them does not list its harms, or may know the receiver by
   * another name: it would then give the same numbers to other alerts. `receivers` are the names of this server's.
   */
  harmsElsewhere(key: string, receivers: readonly string[]): readonly string[] | undefined {
    const others = this.#fleet.peers
      .filter(({ kind, ageMs }) => kind === 'server' && ageMs < ABANDONED_MS)
      .map((peer) => this.#part.of(peer.key) ?? readSeen([]))
    const mayDiffer = ({ receivers: theirs }: Seen): boolean =>
      !theirs.includes(receiverIn(key)) && theirs.some((name) => !receivers.includes(name))
    if (others.some((seen) => seen.harms === undefined || mayDiffer(seen))) return undefined
    return others.map(({ harms }) => harms![key]).flatMap((keys) => (typeof keys === 'string' ? keys.split(' ') : []))
  }
}

function readSeen(body: unknown): Seen {
  const items: readonly unknown[] = Array.isArray(body) ? body : []
  const harms = typeof items.at(-1) === 'object' ? fieldsOf(items.at(-1)) : undefined
  return { keys: new Set(items), harms, receivers: [...new Set(Object.keys(harms ?? {}).map(receiverIn))] }
}

const SENDING = 'sending:'
/** The time after which an alert that no server sees is abandoned. Its only witness has restarted by then. */
export const ABANDONED_MS = 60_000
/** That is 200,000 harms. The keys must still fit into the part. */
const HARM_OCTETS_MAX = 1_800_000
