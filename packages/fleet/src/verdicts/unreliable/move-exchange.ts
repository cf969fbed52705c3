import type { PeerEntry } from '@windrose/store'
import { goodFields } from '../../replication/entries/foreign-data.ts'
import type { PartSharing, SharedPart } from '../../replication/entries/part-sharing.ts'
import { readServerBody } from '../../replication/entries/server-body.ts'
import type { EndpointIndex } from '../../table/endpoint-index.ts'
import { type ClientMove, MOVE, shiftMove } from '../records/move.ts'
import type { HealthRecords } from '../records/records.ts'
import type { UnreliablePools } from './unreliable-pools.ts'

type Moves = Readonly<Record<string, ClientMove>>

/**
 * Shares between servers the last move of clients away from each pool or machine, and takes the latest one (C13). So they move together,
 * and a new server knows what earlier moves have cost. Times are those of the sender's LivedClock. A fleet in which nothing has moved sends
 * nothing.
 */
export class MoveExchange {
  readonly #part: SharedPart<Moves>
  readonly #records: HealthRecords
  readonly #pools: Pick<UnreliablePools, 'hear'>
  /** By server, on the clock of this one. */
  readonly #heard = new Map<string, readonly (readonly [string, ClientMove])[]>()
  #endpoints: EndpointIndex['endpoints'] | undefined
  #revision = 0

  constructor(parts: PartSharing, records: HealthRecords, pools: Pick<UnreliablePools, 'hear'>) {
    this.#records = records
    this.#pools = pools
    this.#part = parts.share('moves', {
      read: (body) => MOVES.parse(body),
      // A later process has another clock.
      isReady: ({ incarnation }, part) => part.incarnation === incarnation,
      onReceived: (moves, sender) => this.#receive(moves, sender),
    })
  }

  /** Publishes this server's moves, and takes those of others. Call it after each update of the verdicts. */
  step({ endpoints }: EndpointIndex): void {
    for (const key of this.#heard.keys()) if (this.#part.of(key) === undefined) this.#heard.delete(key)
    // Another server may have got a revision or the list of a source sooner.
    if (endpoints !== this.#endpoints) for (const moves of this.#heard.values()) this.#pools.hear(moves)
    this.#endpoints = endpoints
    if (this.#revision === this.#records.movesRevision) return
    this.#revision = this.#records.movesRevision
    const moves = [...this.#records.moves()].sort(([, a], [, b]) => b.to - a.to || b.at - a.at)
    this.#part.publish(Object.fromEntries(moves.slice(0, MOVES_MAX)), true)
  }

  #receive(moves: Moves, { key, body, receivedAt, since }: PeerEntry): void {
    // The first answers of a new server cannot wait until the sender is seen to write again.
    const aheadMs = Math.max(receivedAt, since) - readServerBody(body).lived
    const entries = Object.entries(moves).slice(0, MOVES_MAX)
    const heard = entries.map(([place, move]) => [place, shiftMove(move, aheadMs)] as const)
    this.#heard.set(key, heard)
    this.#pools.hear(heard)
  }
}

const MOVES = goodFields(MOVE)
/**
 * The most moves that are exchanged. Each server decides alone about further places. Those that have their clients back are left out first.
 */
const MOVES_MAX = 5000
