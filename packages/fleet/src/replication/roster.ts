import type { PeerEntry, Store } from '@windrose/store'
import { type FleetKeys, readWriterKey, writerKey } from '@windrose/system'
import * as z from 'zod'
import { fieldsOf } from './entries/fields-of.ts'
import { goodFields, TIME } from './entries/foreign-data.ts'
import type { PartSharing, SharedPart } from './entries/part-sharing.ts'
import { NO_MARKS } from './entries/passive-marks.ts'
import { readServerBody } from './entries/server-body.ts'
import type { Peer } from './peers.ts'

interface LastHeard {
  /** Epoch milliseconds, by the clock of the server that keeps the roster. */
  readonly at: number
  /** Whether its last entry said that it was stopped on purpose. */
  readonly left: boolean
}

/** When each member was last heard, by writer key. The state file and the part `missed` have this form. */
export type SavedRoster = Readonly<Record<string, LastHeard>>

interface RosterOptions {
  readonly self: Pick<Peer, 'vantage' | 'name'>
  readonly stores: readonly Store[]
  readonly trust?: () => FleetKeys | undefined
  readonly saved: { readonly roster?: unknown } | undefined
}

const ROSTER = goodFields(z.object({ at: TIME, left: z.boolean().catch(false) }))

/**
 * Remembers each member that was heard, for as long as the fleet's keys list it (A11). The stores forget a silent member after a
 * day, or when they are emptied. From then on it is no peer, so no majority, lease or rollout counts it. But it is still missed.
 *
 * Replicas are not listed by name, and come and go, so they are not remembered.
 *
 * Servers tell each other whom the stores have forgotten, so a server with an empty disk misses the same members.
 */
export class Roster {
  readonly #options: RosterOptions
  readonly #part: SharedPart<SavedRoster>
  readonly #heard: Map<string, LastHeard>
  #keys: FleetKeys | undefined
  /** What was read with these keys. New keys may list a member that was skipped. */
  #read = new WeakSet<PeerEntry | SavedRoster>()
  #published = '{}'
  #members: readonly Peer[] = []

  constructor(options: RosterOptions, parts: PartSharing) {
    this.#options = options
    this.#part = parts.share('missed', { read: (body) => ROSTER.parse(body) })
    this.#heard = new Map(Object.entries(ROSTER.parse(options.saved?.roster)))
  }

  /**
   * The peers, and the members that the stores have forgotten. Those are not alive, and have an empty body. Use this list to
   * tell people who is missing, and `Fleet.peers` to count or to wait.
   */
  get members(): readonly Peer[] {
    return this.#members
  }

  /** The other servers that the keys list by name, but that are not among the members, as `vantage/name`. */
  get unheardServers(): readonly string[] {
    const known = new Set([
      writerKey({ kind: 'server', ...this.#options.self }),
      ...this.#members.map(({ key }) => key),
    ])
    return [...(this.#keys?.keys() ?? [])].flatMap((key) => {
      const writer = readWriterKey(key)
      return writer?.kind === 'server' && !known.has(key) ? `${writer.vantage}/${writer.name}` : []
    })
  }

  get saved(): SavedRoster {
    return Object.fromEntries(this.#heard)
  }

  /** When a member was last heard, also before this process started, in epoch milliseconds. Undefined in a fleet without keys. */
  heardAt(key: string): number | undefined {
    return this.#heard.get(key)?.at
  }

  /**
   * Brings the roster up to date. Call it at each step. `now` is in milliseconds of LivedClock. Returns whether the roster has grown or
   * shrunk.
   */
  update(received: ReadonlyMap<string, PeerEntry>, peers: readonly Peer[], now: number, timeMs: number): boolean {
    const { self, stores, trust } = this.#options
    const keys = stores.length > 0 ? trust?.() : undefined
    const own = writerKey({ kind: 'server', ...self })
    if (keys !== this.#keys) this.#read = new WeakSet()
    this.#keys = keys
    const { size } = this.#heard
    const byKey = new Map(peers.map((peer) => [peer.key, peer]))
    if (keys !== undefined) {
      for (const entry of received.values())
        if (keys.has(entry.key)) this.#note(entry, byKey.get(entry.key), now, timeMs)
      for (const peer of peers) if (peer.isAlive) this.#learnFrom(peer, timeMs)
    }
    for (const key of this.#heard.keys()) if (key === own || !keys?.has(key)) this.#heard.delete(key)
    const absent = [...this.#heard].filter(([key]) => !byKey.has(key))
    this.#publish(Object.fromEntries(absent))
    const missed = absent.filter(([, { at, left }]) => !left || timeMs - at >= STOPPED_MS)
    this.#members = [...peers, ...missed.map(([key, { at }]) => silentPeer(key, Math.max(0, timeMs - at), now))]
    return this.#heard.size !== size
  }

  /** An agent that has said farewell stays a peer for some seconds. */
  #note(entry: PeerEntry, peer: Peer | undefined, now: number, timeMs: number): void {
    if (this.#read.has(entry)) return
    this.#read.add(entry)
    const known = this.#heard.get(entry.key)
    const left = fieldsOf(entry.body)['left'] === true
    // An entry that nobody saw arrive may be old. Only its own time tells, and a farewell has none.
    const writtenAt = Math.min(timeMs, peer?.body.time ?? (known?.left === left ? known.at : timeMs))
    const isSeen = Number.isFinite(entry.receivedAt)
    const at = isSeen ? timeMs - (now - entry.receivedAt) : Math.max(writtenAt, known?.at ?? writtenAt)
    this.#heard.set(entry.key, { at: Math.round(at), left })
  }

  #learnFrom({ key: server, body, ageMs }: Peer, timeMs: number): void {
    const theirs = this.#part.of(server)
    if (theirs === undefined || body.time === undefined || this.#read.has(theirs)) return
    this.#read.add(theirs)
    for (const [key, { at: theirAt, left }] of Object.entries(theirs)) {
      // Only the age crosses machines, because their clocks may differ.
      const at = Math.round(timeMs - Math.max(0, body.time + ageMs - theirAt))
      const known = this.#heard.get(key)
      if (known === undefined || at > known.at + TOLERANCE_MS) this.#heard.set(key, { at, left })
    }
  }

  #publish(absent: SavedRoster): void {
    const text = JSON.stringify(absent)
    if (text !== this.#published) this.#part.publish(absent)
    this.#published = text
  }
}

function silentPeer(key: string, ageMs: number, knownMs: number): Peer {
  return {
    ...readWriterKey(key)!,
    key,
    start: 0,
    isAlive: false,
    ageMs,
    knownMs,
    body: NO_BODY,
    states: NO_STATES,
    passive: NO_MARKS,
  }
}

const NO_BODY = readServerBody({})
const NO_STATES = new Uint8Array()
/** A clean stop excuses an agent for this long. After that, somebody has forgotten to start or to remove it. */
const STOPPED_MS = 86_400_000
/**
 * By how much a time must be later to count. The time in a beat is rounded. Without a tolerance, two servers would make a member younger in
 * turns.
 */
const TOLERANCE_MS = 60_000
