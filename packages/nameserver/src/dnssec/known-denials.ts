import { copyOctets } from '../wire/slice.ts'

/**
 * The DNSSEC records of NXDOMAIN answers: the signature of the SOA record, and the signed NSEC records. They are the same for all
 * names in one gap of the chain that have the same closest encloser, so each thread composes them once and then copies them. That
 * takes a third of the time.
 */
export class KnownDenials {
  /** Whether `find` found something to copy. */
  isKnown = false
  /** By slot: the NSEC that covers the name, the closest encloser, the time, and the numbers of octets and records; the zone. */
  readonly #words: Int32Array = new Int32Array(SLOTS * SLOT_WORDS)
  readonly #octets: DataView = new DataView(new ArrayBuffer(SLOTS * SLOT_OCTETS))
  #slot = 0

  /**
   * The number of octets for a name that this NSEC of a zone covers, below this closest encloser; 0 if they are not known. `now` is in
   * epoch seconds.
   */
  find(zone: number, nsec: number, encloser: number, now: number): number {
    const words = this.#words
    const slot = Math.imul(nsec ^ (encloser << 8) ^ (zone << 16), 0x9e3779b1) >>> SLOT_SHIFT
    const at = slot * SLOT_WORDS
    this.#slot = slot
    const age = (now - words[at + Slot.time]!) >>> 0
    this.isKnown =
      words[at + Slot.length]! > 0 &&
      words[at + Slot.zone] === zone &&
      words[at + Slot.nsec] === nsec &&
      words[at + Slot.encloser] === encloser &&
      age < KEPT_SECONDS
    if (this.isKnown) return words[at + Slot.length]!
    words[at + Slot.zone] = zone
    words[at + Slot.nsec] = nsec
    words[at + Slot.encloser] = encloser
    words[at + Slot.time] = now
    words[at + Slot.length] = 0
    return 0
  }

  /** Keeps the records between two positions of a response for the name that was searched last. */
  keep(out: DataView, start: number, end: number, records: number): void {
    if (end - start > SLOT_OCTETS) return
    copyOctets(out, start, end - start, this.#octets, this.#slot * SLOT_OCTETS)
    this.#words[this.#slot * SLOT_WORDS + Slot.length] = end - start
    this.#words[this.#slot * SLOT_WORDS + Slot.records] = records
  }

  /** How many records were found. */
  get records(): number {
    return this.#words[this.#slot * SLOT_WORDS + Slot.records]!
  }

  /** Copies what was found to `at`. Every owner ends with the given pointer to the zone's name. Returns the end. */
  copy(out: DataView, at: number, pointer: number): number {
    const octets = this.#octets
    const start = this.#slot * SLOT_OCTETS
    const end = start + this.#words[this.#slot * SLOT_WORDS + Slot.length]!
    const to = copyOctets(octets, start, end - start, out, at)
    for (let record = start; record < end;) {
      let apex = record
      while (octets.getUint8(apex) < 0xc0) apex += 1 + octets.getUint8(apex)
      out.setUint16(at + apex - start, pointer)
      record = apex + RECORD_HEAD + octets.getUint16(apex + RECORD_HEAD - 2)
    }
    return to
  }

  clear(): void {
    this.#words.fill(0)
  }
}

/** The number of slots, 256 KiB in all. The records of a zone with usual names take less than half of a slot. */
const SLOTS = 256
const SLOT_SHIFT = 24
const SLOT_OCTETS = 1024
const SLOT_WORDS = 8
const Slot = { nsec: 0, encloser: 1, time: 2, length: 3, records: 4, zone: 5 } as const
/** How long a slot is valid. Then the signatures are looked up again: they may have to be renewed. */
const KEPT_SECONDS = 60
/** Octets of a record between the labels of its owner and its rdata: pointer, type, class, TTL and length. */
const RECORD_HEAD = 12
