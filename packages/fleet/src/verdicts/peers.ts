import {
  type DetailLookup,
  listTargets,
  packStates,
  readDetails,
  SILENCE_MS,
  type TargetList,
  unpackStates,
} from '@windrose/health'
import { type PeerEntry, writerKey } from '@windrose/store'
import { fieldsOf } from '../entries/fields-of.ts'
import { readPublished } from '../entries/published-checks.ts'
import { readServerBody, type ServerBody } from '../entries/server-body.ts'

/** A process that is known from the stores. */
export interface Peer {
  /** `agent:eu-west/probe-1` */
  readonly key: string
  readonly kind: 'server' | 'agent'
  readonly vantage: string
  readonly name: string
  /** True if it has written something new within SILENCE_MS. */
  readonly isAlive: boolean
  /** Milliseconds of LivedClock since its last new entry; Infinity if none was seen yet. */
  readonly ageMs: number
  /** Milliseconds of LivedClock since its entry was first seen. */
  readonly knownMs: number
  readonly body: ServerBody
  /** Its check results, by position of the target. */
  readonly states: Uint8Array
}

/**
 * Reads the check results of other processes for the targets of this server. A writer sends results by position in a target list,
 * and names the list by its hash: the list may be this server's or that of another server.
 */
export class Peers {
  readonly #heard: () => ReadonlyMap<string, PeerEntry>
  /** This server's target lists, the present one first. For a moment after a change, peers still use an old one. */
  #lists: readonly [TargetList, ...TargetList[]] = [listTargets([])]
  /** Target lists of other servers, by the object that they were read from. */
  #published: ReadonlyMap<unknown, TargetList> = new Map()
  /** What was last read, by writer: most writers send the same at every beat. */
  readonly #read = new Map<string, { readonly from: unknown; readonly body: ServerBody; readonly states: Uint8Array }>()
  readonly #details = new Map<string, { readonly from: unknown; readonly lookup: DetailLookup }>()

  constructor(heard: () => ReadonlyMap<string, PeerEntry>) {
    this.#heard = heard
  }

  /** Sets the target list of a new configuration. */
  setList(list: TargetList): void {
    this.#lists = [list, ...this.#lists.filter(({ hash }) => hash !== list.hash).slice(0, OLD_LISTS)]
    this.#readAgain()
  }

  /** All known processes, except those that were stopped. */
  all(now: number): readonly Peer[] {
    const heard = this.#heard()
    this.#learnLists(heard)
    return [...heard.values()].flatMap((one) => {
      const key = writerKey(one)
      const ageMs = now - one.heardAt
      const { body, states } = this.#readBody(key, one.body)
      if (body.left) return []
      return {
        key,
        kind: one.kind,
        vantage: one.vantage,
        name: one.name,
        isAlive: ageMs < SILENCE_MS,
        ageMs,
        knownMs: now - one.since,
        body,
        states,
      }
    })
  }

  /** Reasons, latencies and loads of a process, by position of the target. */
  details(key: string): DetailLookup {
    const body = this.#heard().get(key)?.parts.get('detail')?.body
    const known = this.#details.get(key)
    if (known !== undefined && known.from === body) return known.lookup
    const lookup = this.#readDetails(body)
    this.#details.set(key, { from: body, lookup })
    return lookup
  }

  #readDetails(body: unknown): DetailLookup {
    const details = fieldsOf(body)
    // An agent has details for the lists of all servers: prefer this server's own.
    const list = [...this.#lists, ...this.#published.values()].find(({ hash }) => details[hash] !== undefined)
    if (list === undefined) return () => undefined
    const lookup = readDetails(details[list.hash], list.ids.length)
    if (list === this.#lists[0]) return lookup
    const placed = this.#place(list, (position) => position)
    return (position) => (placed[position] === undefined ? undefined : lookup(placed[position]))
  }

  #readBody(key: string, from: unknown): { readonly body: ServerBody; readonly states: Uint8Array } {
    const known = this.#read.get(key)
    if (known !== undefined && known.from === from) return known
    const body = readServerBody(from)
    const isSame = known !== undefined && JSON.stringify(known.body.words) === JSON.stringify(body.words)
    const read = { from, body, states: isSame ? known.states : this.#unpack(body) }
    this.#read.set(key, read)
    return read
  }

  #unpack({ words: states }: ServerBody): Uint8Array {
    const [{ hash: own, ids }] = this.#lists
    const said = unpackStates(states[own] ?? '', ids.length) ?? new Uint8Array(ids.length)
    if (states[own] !== undefined) return said
    for (const [hash, packed] of Object.entries(states)) {
      const list = this.#listOf(hash)
      const unpacked = list && unpackStates(packed, list.ids.length)
      if (unpacked === undefined) continue
      for (const [i, state] of this.#place(list!, (at) => unpacked[at]).entries())
        if (state !== undefined) said[i] = state
    }
    return said
  }

  /** Reorders values from another target list to the one of this server. */
  #place<T>({ ids }: TargetList, at: (position: number) => T): readonly (T | undefined)[] {
    const positions = new Map(ids.map((id, position) => [id, position]))
    return this.#lists[0].ids.map((id) => {
      const position = positions.get(id)
      return position === undefined ? undefined : at(position)
    })
  }

  #listOf(hash: string): TargetList | undefined {
    return [...this.#lists, ...this.#published.values()].find((list) => list.hash === hash)
  }

  /** Reads the target lists of other servers, which may run another configuration. */
  #learnLists(heard: ReadonlyMap<string, PeerEntry>): void {
    const published = new Map<unknown, TargetList>()
    for (const { kind, parts } of heard.values()) {
      const body = parts.get('checks')?.body
      if (kind === 'server' && body !== undefined)
        published.set(body, this.#published.get(body) ?? readPublished(body).list)
    }
    const isNew = [...published.keys()].some((body) => !this.#published.has(body))
    this.#published = published
    // Forget the data of processes that are gone.
    if (isNew || this.#read.size > heard.size) this.#readAgain()
  }

  #readAgain(): void {
    this.#read.clear()
    this.#details.clear()
  }
}

/** The check results of a peer in the form in which it sends them. */
export function packedStates(list: TargetList, states: Uint8Array): Readonly<Record<string, string>> {
  return { [list.hash]: packStates(states) }
}

const OLD_LISTS = 4
