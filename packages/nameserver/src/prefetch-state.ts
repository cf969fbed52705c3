import { QnameScan } from '@windrose/zone'
import type { Snapshot } from './snapshot.ts'

/** Packets that a transport received in one batch, in one array of octets. */
export interface PacketBatch {
  readonly octets: Uint8Array
  readonly view: DataView
  readonly count: number
  /** By packet: position of its first octet, its length, and the position and family of its source address. */
  readonly starts: Int32Array
  readonly lengths: Int32Array
  readonly sources: Int32Array
  readonly families: Int32Array
}

/** Maximum number of packets in a batch. */
export const BATCH_MAX = 64

/** The intermediate results of `prefetch`, by packet. One per thread, overwritten by each batch. */
export class PrefetchState {
  /** Whether the snapshot is large: see `outgrowsCaches`. */
  isNeeded = false
  /** The name of the packet that is being read. */
  readonly name: QnameScan = new QnameScan()
  readonly zoneNumbers: Int32Array = new Int32Array(BATCH_MAX)
  /** The next thing to read: a slot, a service, a trie entry or a body. */
  readonly next: Int32Array = new Int32Array(BATCH_MAX)
  /** The position of the client's list in the `surroundings` of the world. */
  readonly lists: Int32Array = new Int32Array(BATCH_MAX)
  /** Whether the map of the world is read next, a body or nothing. */
  readonly kinds: Int32Array = new Int32Array(BATCH_MAX)
  /** Position of the client's address, and its family. */
  readonly clients: Int32Array = new Int32Array(BATCH_MAX)
  readonly families: Int32Array = new Int32Array(BATCH_MAX)
  /** A value made from everything that was read, so that the compiler cannot remove the reads. */
  touched = 0
}

/** Whether prefetching saves more than it costs. It adds a fifth to the work on a query. */
export function outgrowsCaches({ zones, maps }: Pick<Snapshot, 'zones' | 'maps'>): boolean {
  return zones.octets >= LARGE_ZONES_OCTETS || (maps[0]?.world.byteLength ?? 0) >= LARGE_TRIE_OCTETS
}

/** The size from which zones outgrow the caches: about 20,000 names. */
const LARGE_ZONES_OCTETS = 2 << 20
/** The size from which a trie outgrows the caches: twice that of a map of countries. */
const LARGE_TRIE_OCTETS = 8 << 20
