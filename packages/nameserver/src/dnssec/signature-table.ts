import { BACKDATED_SECONDS, SIGNATURE_OCTETS_MAX, VALID_SECONDS } from './signing.ts'

/**
 * DNSSEC signatures by the hash of what they sign. The memory is shared by all threads and survives new snapshots, so neither a
 * health change nor a reload makes an unchanged RRset be signed again.
 *
 * There are no locks. Each slot has a checksum of its words. A slot that two threads wrote at the same time, or that is read
 * during a write, has a wrong checksum and counts as missing: the thread then signs again. A signature can be in one of a few
 * slots. When all are taken, the oldest signature is replaced.
 *
 * A slot has 64 octets. A longer signature is cut into pieces, and each piece is found by the octets of the one before it: so
 * pieces of two signatures of one RRset are never put together.
 */
export class SignatureTable {
  /** The signature that was found or made last. */
  readonly signature: Int32Array = new Int32Array(SIGNATURE_OCTETS_MAX / 4)
  inception = 0
  expiration = 0
  readonly #words: Int32Array
  readonly #slots: number

  constructor(words: Int32Array) {
    this.#words = words
    this.#slots = Math.floor(words.length / SLOT_WORDS)
  }

  /** Whether there is a signature that need not be renewed yet. It is then in the fields above. `now` is in epoch seconds. */
  find(a: number, b: number, now: number, pieces = 1): boolean {
    const { signature } = this
    let isFound = this.#findPiece(a, b, now, 0)
    for (let at = SIGNATURE_WORDS; isFound && at < pieces * SIGNATURE_WORDS; at += SIGNATURE_WORDS) {
      isFound = this.#findPiece(a ^ signature[at - 1]!, b ^ signature[at - 2]!, now, at)
    }
    return isFound
  }

  /** Stores a signature of whole pieces. */
  keep(a: number, b: number, signature: Int32Array, inception: number, expiration: number): void {
    this.#keepPiece(a, b, signature, inception, expiration)
    for (let at = SIGNATURE_WORDS; at < signature.length; at += SIGNATURE_WORDS) {
      this.#keepPiece(a ^ signature[at - 1]!, b ^ signature[at - 2]!, signature.subarray(at), inception, expiration)
    }
  }

  #findPiece(a: number, b: number, now: number, at: number): boolean {
    const words = this.#words
    for (let i = 0; i < CHOICES; i++) {
      const slot = this.#slot(a, i)
      const inception = words[slot + Slot.inception]! >>> 0
      if (inception === 0) return false
      if (words[slot + Slot.a] !== a || words[slot + Slot.b] !== b) continue
      const expiration = words[slot + Slot.expiration]! >>> 0
      let sum = beginSum(a, b, inception, expiration)
      for (let word = 0; word < SIGNATURE_WORDS; word++) {
        const value = words[slot + Slot.signature + word]!
        this.signature[at + word] = value
        sum = addToSum(sum, value)
      }
      this.inception = inception
      this.expiration = expiration
      return words[slot + Slot.sum] === sum && now >= inception && now < renewal(expiration, b)
    }
    return false
  }

  #keepPiece(a: number, b: number, signature: Int32Array, inception: number, expiration: number): void {
    const words = this.#words
    let chosen = this.#slot(a, 0)
    for (let i = 0; i < CHOICES; i++) {
      const slot = this.#slot(a, i)
      const isSame = words[slot + Slot.a] === a && words[slot + Slot.b] === b
      if (isSame || words[slot + Slot.inception]! >>> 0 < words[chosen + Slot.inception]! >>> 0) chosen = slot
      if (words[slot + Slot.inception] === 0 || isSame) break
    }
    let sum = beginSum(a, b, inception, expiration)
    for (let word = 0; word < SIGNATURE_WORDS; word++) {
      words[chosen + Slot.signature + word] = signature[word]!
      sum = addToSum(sum, signature[word]!)
    }
    words[chosen + Slot.a] = a
    words[chosen + Slot.b] = b
    words[chosen + Slot.expiration] = expiration
    words[chosen + Slot.sum] = sum
    words[chosen + Slot.inception] = inception
  }

  #slot(a: number, choice: number): number {
    return (((a & 0x3fffffff) + choice) % this.#slots) * SLOT_WORDS
  }
}

/**
 * Memory for this many pieces of signatures, with those of a smaller table copied. One in four slots stays empty, so that few signatures
 * are evicted.
 */
export function createSignatures(count: number, before?: Int32Array): Int32Array {
  const slots = Math.min(SLOTS_MAX, Math.max(SLOTS_MIN, Math.ceil((count * 4) / 3)))
  if (before !== undefined && before.length >= slots * SLOT_WORDS) return before
  const words = new Int32Array(new SharedArrayBuffer(slots * SLOT_WORDS * 4))
  if (before === undefined) return words
  const table = new SignatureTable(words)
  for (let slot = 0; slot < before.length; slot += SLOT_WORDS) {
    const { [slot + Slot.a]: a, [slot + Slot.b]: b, [slot + Slot.inception]: inception } = before
    if (inception === 0) continue
    const signature = before.subarray(slot + Slot.signature, slot + SLOT_WORDS)
    // A slot that was being written has a wrong checksum: skip it.
    const expiration = before[slot + Slot.expiration]!
    if (sumOf(a!, b!, signature, inception!, expiration) !== before[slot + Slot.sum]) continue
    table.keep(a!, b!, signature, inception!, expiration)
  }
  return words
}

/**
 * When a signature is due for renewal. Signatures are renewed after half of their lifetime, or up to 18 hours earlier, so that those made
 * together are not renewed together.
 */
function renewal(expiration: number, b: number): number {
  return expiration - VALID_SECONDS / 2 - (b & 0xffff)
}

/** The slots that a signature of so many octets takes. */
export function piecesOf(octets: number): number {
  return (octets + 63) >> 6
}

/** Inception and expiration of a signature made now, in epoch seconds. */
export function validity(now: number): { readonly inception: number; readonly expiration: number } {
  return { inception: now - BACKDATED_SECONDS, expiration: now + VALID_SECONDS }
}

function sumOf(a: number, b: number, signature: Int32Array, inception: number, expiration: number): number {
  return signature.reduce(addToSum, beginSum(a, b, inception, expiration))
}

function beginSum(a: number, b: number, inception: number, expiration: number): number {
  return addToSum(addToSum(a ^ b, inception), expiration)
}

function addToSum(sum: number, word: number): number {
  return (Math.imul(sum, 0x01000193) + word) | 0
}

const Slot = { a: 0, b: 1, inception: 2, expiration: 3, sum: 4, signature: 5 } as const
const SIGNATURE_WORDS = 16
const SLOT_WORDS = 21
/** Number of neighbouring slots where a signature may be. */
const CHOICES = 8
const SLOTS_MIN = 4096
/** The most slots of the table, which then takes 64 MB. */
const SLOTS_MAX = 800_000
