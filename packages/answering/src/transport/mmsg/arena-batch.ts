import { dataViewOf, Exchange, type PacketBatch } from '@windrose/nameserver'
import { type Arena, BATCH, MSG_LEN } from './arena.ts'

/** The packets that the kernel has put into an arena, as the name server reads them. */
export class ArenaBatch implements PacketBatch {
  readonly octets: Uint8Array
  readonly view: DataView
  count = 0
  readonly starts: Int32Array
  readonly lengths: Int32Array = new Int32Array(BATCH)
  readonly sources: Int32Array = new Int32Array(BATCH)
  readonly families: Int32Array = new Int32Array(BATCH)
  readonly exchange: Exchange = new Exchange(new Uint8Array(0), new Uint8Array(0))
  readonly #arena: Arena
  readonly #packets: Uint8Array[]
  readonly #views: DataView[]

  constructor(arena: Arena) {
    this.#arena = arena
    this.octets = arena.octets
    this.view = arena.view
    this.starts = Int32Array.from({ length: BATCH }, (_, slot) => arena.packetStart(slot))
    this.#packets = Array.from({ length: BATCH }, (_, slot) => arena.packet(slot))
    this.#views = this.#packets.map(dataViewOf)
  }

  /** Notes the length and source address of each packet. */
  takeIn(received: number, family: 4 | 6): void {
    const arena = this.#arena
    this.count = received
    for (let slot = 0; slot < received; slot++) {
      this.lengths[slot] = this.view.getUint32(arena.header(slot) + MSG_LEN, true)
      this.sources[slot] = arena.name(slot) + (family === 4 ? SIN_ADDR : SIN6_ADDR)
      this.families[slot] = family
    }
  }

  /** Points `exchange` at the packet in a slot. */
  open(slot: number): Exchange {
    const { exchange } = this
    exchange.takeInPlace(this.#packets[slot]!, this.#views[slot]!, this.lengths[slot]!)
    exchange.takeSource(this.view, this.sources[slot]!, this.families[slot] as 4 | 6)
    return exchange
  }
}

/** Offsets of the address in struct sockaddr_in and sockaddr_in6. */
const SIN_ADDR = 4
const SIN6_ADDR = 8
