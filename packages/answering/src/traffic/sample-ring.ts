import { HEADER_OCTETS, type Name } from '@windrose/dns'
import type { Address } from '@windrose/ip'
import type { Exchange } from '@windrose/nameserver'

/** A query that was drawn for the statistics. */
export interface RingSample {
  /** Number of queries that it stands for. */
  readonly weight: number
  readonly tookMs: number
  /** The name in wire format, as the client spelt it. */
  readonly qname: Name
  readonly qtype: number
  readonly resolver: Address
  /** The address of the client subnet, if the query named one. */
  readonly subnet: Address | undefined
  /** The version of the snapshot that `service` and `clientClass` are numbers of. */
  readonly version: number
  /** The index of the service; -1 if none answered. */
  readonly service: number
  readonly clientClass: number
}

/**
 * Passes a random sample of one thread's queries to the main thread, through shared memory. There is one writer and one reader,
 * and neither waits. The reader sets the rate, and the writer lowers it when a burst fills the ring.
 */
export class SampleRing {
  readonly #cells: Int32Array
  readonly #octets: Uint8Array
  readonly #view: DataView

  /** `memory` has SAMPLE_RING_OCTETS. */
  constructor(memory: SharedArrayBuffer) {
    this.#cells = new Int32Array(memory, 0, CELLS_OCTETS / 4)
    this.#octets = new Uint8Array(memory, CELLS_OCTETS)
    this.#view = new DataView(memory, CELLS_OCTETS)
  }

  /** The sampling rate: one query in `mask + 1`, a power of two, is to be drawn. */
  get mask(): number {
    return this.#cells[Cell.mask]!
  }

  /** Stores an answered query. Allocates nothing. */
  put({ query, reply, source, family, packet }: Exchange, weight: number, tookNs: number, version: number): void {
    const cells = this.#cells
    const written = cells[Cell.written]!
    const waiting = (written - Atomics.load(cells, Cell.read)) | 0
    if (waiting >= SLOTS) return
    if (waiting >= BURST && waiting % HALVE_EVERY === 0) cells[Cell.mask] = Math.min(MASK_MAX, 2 * weight - 1)
    const octets = this.#octets
    const view = this.#view
    const at = (written & (SLOTS - 1)) * SLOT_OCTETS
    view.setInt32(at + Field.weight, weight)
    view.setInt32(at + Field.took, tookNs)
    view.setInt32(at + Field.version, version)
    view.setInt32(at + Field.service, reply.service)
    view.setInt32(at + Field.clientClass, reply.clientClass)
    view.setUint16(at + Field.qtype, query.qtype)
    const hasSubnet = query.subnetLength > 0 && query.subnetSource > 0
    octets[at + Field.resolverLength] = family === 4 ? 4 : 16
    octets[at + Field.subnetLength] = hasSubnet ? (query.subnetFamily === 1 ? 4 : 16) : 0
    octets[at + Field.qnameLength] = query.qname.length
    octets.set(source, at + Field.resolver)
    octets.set(query.subnetAddress, at + Field.subnet)
    for (let i = 0; i < query.qname.length; i++) octets[at + Field.qname + i] = packet[HEADER_OCTETS + i]!
    Atomics.store(cells, Cell.written, (written + 1) | 0)
  }

  /** Empties the ring, and sets the rate so that as many queries again give at most SAMPLES_WANTED samples. */
  takeAll(): RingSample[] {
    const cells = this.#cells
    const written = Atomics.load(cells, Cell.written)
    const samples: RingSample[] = []
    for (let read = cells[Cell.read]!; read !== written; read = (read + 1) | 0) {
      samples.push(this.#read((read & (SLOTS - 1)) * SLOT_OCTETS))
    }
    Atomics.store(cells, Cell.read, written)
    const oneIn = samples.reduce((sum, { weight }) => sum + weight, 0) / SAMPLES_WANTED
    cells[Cell.mask] = oneIn <= 1 ? 0 : Math.min(MASK_MAX, 2 ** Math.ceil(Math.log2(oneIn)) - 1)
    return samples
  }

  #read(at: number): RingSample {
    const view = this.#view
    const part = (start: number, lengthAt: number): Uint8Array =>
      this.#octets.slice(at + start, at + start + this.#octets[at + lengthAt]!)
    return {
      weight: view.getInt32(at + Field.weight),
      tookMs: view.getInt32(at + Field.took) / 1e6,
      qname: part(Field.qname, Field.qnameLength),
      qtype: view.getUint16(at + Field.qtype),
      resolver: part(Field.resolver, Field.resolverLength),
      subnet: this.#octets[at + Field.subnetLength] === 0 ? undefined : part(Field.subnet, Field.subnetLength),
      version: view.getInt32(at + Field.version),
      service: view.getInt32(at + Field.service),
      clientClass: view.getInt32(at + Field.clientClass),
    }
  }
}

/** Positions in the head of the ring. `written` and `read` only grow. */
const Cell = { written: 0, read: 1, mask: 2 } as const
const CELLS_OCTETS = 64

/** Samples between two polls of the reader, under steady traffic. Each costs the main thread more than an answer costs. */
export const SAMPLES_WANTED = 64
/** The number of slots, a power of two. */
const SLOTS = 512
/** From this many waiting samples on, the rate is halved again and again: the ring lasts for millions of queries. */
const BURST = 128
const HALVE_EVERY = 24
const MASK_MAX = 0xffff

const Field = {
  weight: 0,
  took: 4,
  version: 8,
  service: 12,
  clientClass: 16,
  resolverLength: 20,
  subnetLength: 21,
  qnameLength: 22,
  qtype: 24,
  resolver: 32,
  subnet: 48,
  qname: 64,
} as const
const SLOT_OCTETS = 320

/** The size of one sample ring. */
export const SAMPLE_RING_OCTETS: number = CELLS_OCTETS + SLOTS * SLOT_OCTETS
