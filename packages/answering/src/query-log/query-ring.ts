import type { Address, Prefix } from '@windrose/ip'

/** A query that was selected for the log, with its response. */
export interface LoggedQuery {
  /** Time of the answer, in epoch milliseconds. */
  readonly timeMs: number
  /** Time it took to answer, in microseconds. */
  readonly tookUs: number
  /** Number of queries that this one stands for. */
  readonly count: number
  readonly resolver: Address
  /** The client subnet in the query. */
  readonly client: Prefix | undefined
  /** The service's epoch, which changes whenever its decisions may have changed; 0 if no service decided. */
  readonly epoch: number
  /** Names without spaces: the revision, then the service and the site that the answer leads to, if any. */
  readonly names: readonly string[]
  /** The response, at most RESPONSE_ROOM octets of it. */
  readonly response: Uint8Array
}

/**
 * Passes queries from one answering thread to the thread that writes the log, through slots in shared memory. There is one writer
 * and one reader, and neither waits: if all slots are in use, a query is dropped and counted.
 */
export class QueryRing {
  readonly #cells: Int32Array
  readonly #octets: Buffer

  /** `memory` has RING_OCTETS. */
  constructor(memory: SharedArrayBuffer) {
    this.#cells = new Int32Array(memory, 0, CELLS_OCTETS / 4)
    this.#octets = Buffer.from(memory, CELLS_OCTETS)
  }

  /** Queries that were selected but are not in the log. The number wraps around at 2^31. */
  get lost(): number {
    return Atomics.load(this.#cells, Cell.lost)
  }

  /** Counts queries that were read from the ring but could not be written to the file. Both threads may call it. */
  lose(count: number): void {
    Atomics.add(this.#cells, Cell.lost, count)
  }

  put(query: LoggedQuery): void {
    const written = this.#cells[Cell.written]!
    if (((written - Atomics.load(this.#cells, Cell.read)) | 0) >= SLOTS) {
      this.lose(1)
      return
    }
    const octets = this.#octets
    const at = (written & (SLOTS - 1)) * SLOT_OCTETS
    const { client, resolver, response } = query
    octets.writeDoubleLE(query.timeMs, at + Field.time)
    octets.writeFloatLE(query.tookUs, at + Field.took)
    octets.writeUInt32LE(query.count, at + Field.count)
    octets.writeInt32LE(query.epoch, at + Field.epoch)
    octets[at + Field.resolverLength] = resolver.length
    octets.set(resolver, at + Field.resolver)
    octets[at + Field.clientLength] = client?.address.length ?? 0
    octets[at + Field.clientBits] = client?.length ?? 0
    if (client !== undefined) octets.set(client.address, at + Field.client)
    octets[at + Field.namesLength] = octets.write(query.names.join(' '), at + Field.names, NAMES_ROOM)
    octets.writeUInt16LE(response.length, at + Field.responseLength)
    octets.set(response, at + Field.response)
    Atomics.store(this.#cells, Cell.written, (written + 1) | 0)
  }

  /** The oldest query in the ring; undefined if it is empty. */
  take(): LoggedQuery | undefined {
    const read = this.#cells[Cell.read]!
    if (Atomics.load(this.#cells, Cell.written) === read) return undefined
    const start = (read & (SLOTS - 1)) * SLOT_OCTETS
    const slot = Buffer.from(this.#octets.subarray(start, start + SLOT_OCTETS))
    Atomics.store(this.#cells, Cell.read, (read + 1) | 0)
    const part = (first: number, length: number): Buffer => slot.subarray(first, first + length)
    const clientLength = slot[Field.clientLength]!
    return {
      timeMs: slot.readDoubleLE(Field.time),
      tookUs: slot.readFloatLE(Field.took),
      count: slot.readUInt32LE(Field.count),
      epoch: slot.readInt32LE(Field.epoch),
      resolver: part(Field.resolver, slot[Field.resolverLength]!),
      client:
        clientLength === 0 ? undefined : { address: part(Field.client, clientLength), length: slot[Field.clientBits]! },
      names: part(Field.names, slot[Field.namesLength]!).toString().split(' '),
      response: part(Field.response, slot.readUInt16LE(Field.responseLength)),
    }
  }
}

/** Positions in the head of the ring. `written` and `read` only grow. */
const Cell = { written: 0, read: 1, lost: 2 } as const
const CELLS_OCTETS = 64

/** The number of slots, a power of two. The reader polls ten times per second: enough for 10,000 queries per second and thread. */
export const SLOTS = 1024
/** Room for a response of the usual UDP size. */
const SLOT_OCTETS = 1536
/** Positions of the parts of a query in its slot. */
const Field = {
  time: 0,
  took: 8,
  count: 12,
  epoch: 16,
  responseLength: 20,
  resolverLength: 22,
  clientLength: 23,
  clientBits: 24,
  namesLength: 25,
  resolver: 32,
  client: 48,
  names: 64,
  response: 256,
} as const
const NAMES_ROOM: number = Field.response - Field.names
/** The most octets of a response that a slot holds. */
export const RESPONSE_ROOM: number = SLOT_OCTETS - Field.response

/** Size of one ring. The system allocates the memory only when it is used. */
export const RING_OCTETS: number = CELLS_OCTETS + SLOTS * SLOT_OCTETS
