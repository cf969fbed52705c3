import type { PeerEntry, PeerPart } from '@windrose/store'
import { PROCESS_START, SILENCE_MS } from '@windrose/system'
import { fieldsOf } from '../../replication/entries/fields-of.ts'
import { goodFields } from '../../replication/entries/foreign-data.ts'
import type { PartSharing, SharedPart } from '../../replication/entries/part-sharing.ts'
import { readServerBody } from '../../replication/entries/server-body.ts'
import type { EndpointIndex } from '../../table/endpoint-index.ts'
import { type ClientMove, MOVE, shiftMove } from '../records/move.ts'
import type { HealthRecords } from '../records/records.ts'
import { OVERLOAD, type Overload, type SavedOverloads } from './overloads.ts'
import type { UnreliablePools } from './unreliable-pools.ts'

interface Moves {
  readonly places: Readonly<Record<string, ClientMove>>
  readonly overloads: SavedOverloads
}

type Pools = Pick<UnreliablePools, 'hear' | 'hearOverloads' | 'overloadsRevision' | 'saveOverloads'>

/**
 * Shares between servers the last move of clients away from each pool or machine, and takes the latest one (C13). So they move together,
 * and a new server knows what earlier moves have cost. Times are those of the sender's LivedClock. A fleet in which nothing has moved sends
 * nothing. The overloads of services travel in the same part, under a key that is no place, so that all servers share alike (C11).
 */
export class MoveExchange {
  readonly #part: SharedPart<Moves>
  readonly #records: HealthRecords
  readonly #pools: Pools
  /** By server, on the clock of this one. */
  readonly #heard = new Map<string, readonly (readonly [string, ClientMove])[]>()
  /** The parts whose overloads were taken. */
  #taken = new WeakSet<Moves>()
  #endpoints: EndpointIndex['endpoints'] | undefined
  #revision = 0

  constructor(parts: PartSharing, records: HealthRecords, pools: Pools) {
    this.#records = records
    this.#pools = pools
    this.#part = parts.share('moves', {
      read: (body) => ({ places: MOVES.parse(body), overloads: OVERLOADS.parse(fieldsOf(body)['overloads']) }),
      isReady: isOfProcess,
      onReceived: (moves, sender) => this.#receive(moves, sender),
    })
  }

  /** Publishes this server's moves, and takes those of others. Call it after each update of the verdicts. */
  step({ endpoints }: EndpointIndex, now: number): void {
    for (const key of this.#heard.keys()) if (this.#part.of(key) === undefined) this.#heard.delete(key)
    // Another server may have got a revision or the list of a source sooner.
    if (endpoints !== this.#endpoints) {
      for (const moves of this.#heard.values()) this.#pools.hear(moves)
      this.#taken = new WeakSet()
    }
    this.#endpoints = endpoints
    this.#takeOverloads(now)
    const revision = this.#records.movesRevision + this.#pools.overloadsRevision
    if (this.#revision === revision) return
    this.#revision = revision
    const moves = [...this.#records.moves()].sort(([, a], [, b]) => b.to - a.to || b.at - a.at)
    // As in the state file, `since` travels as an age. At the start of the clock, that is its time with a minus sign.
    const overloads = this.#pools.saveOverloads(PROCESS_START)
    const shared = Object.keys(overloads).length > 0 && { overloads }
    this.#part.publish({ ...Object.fromEntries(moves.slice(0, MOVES_MAX)), ...shared }, true)
  }

  #receive({ places }: Moves, { key, body, receivedAt, since }: PeerEntry): void {
    // The first answers of a new server cannot wait until the sender is seen to write again.
    const aheadMs = Math.max(receivedAt, since) - readServerBody(body).lived
    const entries = Object.entries(places).slice(0, MOVES_MAX)
    const heard = entries.map(([place, move]) => [place, shiftMove(move, aheadMs)] as const)
    this.#heard.set(key, heard)
    this.#pools.hear(heard)
  }

  /** Only servers that run count. The entry of a lost one may be a day old, and would make the whole fleet share. */
  #takeOverloads(now: number): void {
    for (const { server, body } of this.#part.all()) {
      if (
        this.#taken.has(body) ||
        now - server.receivedAt >= SILENCE_MS ||
        !isOfProcess(server, server.parts.get('moves')!)
      )
        continue
      this.#taken.add(body)
      const aheadMs = server.receivedAt - readServerBody(server.body).lived
      const shift = (overload: Overload): Overload => ({ ...overload, since: Math.min(now, aheadMs - overload.since) })
      const entries = Object.entries(body.overloads).slice(0, MOVES_MAX)
      this.#pools.hearOverloads(entries.map(([service, overload]) => [service, shift(overload)]))
    }
  }
}

/** Whether a server's present process has written a part. An earlier one had another clock. */
function isOfProcess({ incarnation }: PeerEntry, part: PeerPart): boolean {
  return part.incarnation === incarnation
}

const MOVES = goodFields(MOVE)
const OVERLOADS = goodFields(OVERLOAD)
/**
 * The most moves that are exchanged. Each server decides alone about further places. Those that have their clients back are left out first.
 */
const MOVES_MAX = 5000
