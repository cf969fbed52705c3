import { BATCH_MAX, copyOctets, dataViewOf, Exchange, type PacketBatch } from '@windrose/nameserver'
import { familyAt, findIpHeader, HEADERS_MAX, headersBefore, Ipv4, Ipv6, NO_QUERY, QUERY_MAX } from './frame.ts'
import { BLOCK_OCTETS } from './reply-frame.ts'
import { FRAME_OCTETS } from './xdp-socket.ts'

/** The longest response: what fits into a frame after any headers, in whole blocks. */
export const RESPONSE_MAX: number = (FRAME_OCTETS - HEADERS_MAX) & -BLOCK_OCTETS

/* The memory of a batch: the lengths of its queries, then a slot for each, with the source address before the message. */
const SLOTS: number = 4 * BATCH_MAX
const SOURCE_OCTETS = 16
/** The size of a slot, an odd number of cache lines: otherwise the slots would share a few cache sets and evict each other. */
const SLOT_OCTETS: number = FRAME_OCTETS + 64
/** The size of the memory of one batch. */
export const BATCH_OCTETS: number = SLOTS + BATCH_MAX * SLOT_OCTETS

/**
 * The queries of some frames, as the name server reads them. They are copied into slots and answered there: an array for the
 * message in each of thousands of frames would cost more than the copy, and the frames stay as they came.
 */
export class FrameBatch implements PacketBatch {
  readonly octets: Uint8Array
  readonly view: DataView
  count = 0
  readonly starts: Int32Array = Int32Array.from({ length: BATCH_MAX }, (_, slot) => startOf(slot))
  readonly lengths: Int32Array
  readonly sources: Int32Array = this.starts.map((start) => start - SOURCE_OCTETS)
  readonly families: Int32Array = new Int32Array(BATCH_MAX)
  /** By slot: where its frame begins, and the IP header in it. */
  readonly frames: Int32Array = new Int32Array(BATCH_MAX)
  readonly ipHeaders: Int32Array = new Int32Array(BATCH_MAX)
  readonly #exchange = new Exchange(new Uint8Array(0), new Uint8Array(0))
  #mtu = -1
  /** Each slot for IPv4, then each for IPv6. The length of an array limits the response. */
  #packets: Uint8Array[] = []
  #views: DataView[] = []

  /** `memory` has BATCH_OCTETS. The main thread reads it if this one fails. */
  constructor(memory: SharedArrayBuffer) {
    this.octets = new Uint8Array(memory)
    this.view = new DataView(memory)
    this.lengths = new Int32Array(memory, 0, BATCH_MAX)
  }

  /** Begins a batch. A response that does not fit into the MTU is truncated, never fragmented (RFC 9715). */
  clear(mtu: number): void {
    this.count = 0
    if (mtu !== this.#mtu) this.#limitTo(mtu)
  }

  /** Adds the query in a frame, if there is one. */
  add(frames: DataView, start: number, end: number): void {
    const ip = findIpHeader(frames, start, end)
    if (ip === NO_QUERY) return
    const slot = this.count++
    const family = familyAt(frames, ip)
    const message = ip + headersBefore(family)
    this.frames[slot] = start
    this.ipHeaders[slot] = ip
    this.families[slot] = family
    this.lengths[slot] = end - message
    const to = startOf(slot)
    if (family === 4) this.view.setInt32(to - SOURCE_OCTETS, frames.getInt32(ip + Ipv4.source))
    else copyOctets(frames, ip + Ipv6.source, SOURCE_OCTETS, this.view, to - SOURCE_OCTETS)
    copyOctets(frames, message, end - message, this.view, to)
  }

  /** The exchange for the query in a slot. */
  open(slot: number): Exchange {
    const exchange = this.#exchange
    const family = this.families[slot] as 4 | 6
    const index = family === 4 ? slot : BATCH_MAX + slot
    exchange.takeInPlace(this.#packets[index]!, this.#views[index]!, this.lengths[slot]!)
    exchange.takeSource(this.view, this.sources[slot]!, family)
    return exchange
  }

  #limitTo(mtu: number): void {
    this.#mtu = mtu
    this.#packets = ([4, 6] as const).flatMap((family) => {
      const room = Math.max(QUERY_MAX, Math.min(RESPONSE_MAX, mtu - headersBefore(family)))
      return Array.from(this.starts, (start) => this.octets.subarray(start, start + room))
    })
    this.#views = this.#packets.map(dataViewOf)
  }
}

/** The queries in the slots from `first` up to `end` after a thread failed, for the log. */
export function heldQueries(memory: SharedArrayBuffer, first: number, end: number): Uint8Array[] {
  const lengths = new Int32Array(memory, 0, BATCH_MAX).subarray(first, end)
  return Array.from(lengths, (length, i) => new Uint8Array(memory, startOf(first + i), length).slice())
}

function startOf(slot: number): number {
  return SLOTS + slot * SLOT_OCTETS + SOURCE_OCTETS
}
