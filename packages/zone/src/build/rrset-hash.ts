/**
 * A 64-bit hash of an RRset: owner, type, TTL and rdata, whatever the order of the records. Cached signatures are found by it.
 * Names are hashed in lower case, rdata as it is.
 *
 * The two halves are mixed separately, so that a collision in one is not a collision in the other.
 */
export class RrsetHash {
  a = 0
  b = 0
  #recordA = 0
  #recordB = 0

  /** Starts a new RRset. The owner is in `octets`, in lower case. */
  begin(octets: DataView, start: number, length: number, rtype: number, ttl: number): void {
    this.#hash(octets, start, length)
    this.a = mixA(mixA(this.#recordA, rtype), ttl)
    this.b = mixB(mixB(this.#recordB, rtype), ttl)
  }

  /** Adds the rdata of one record. */
  add(octets: DataView, start: number, length: number): void {
    this.#hash(octets, start, length)
    this.a = (this.a + finish(this.#recordA)) | 0
    this.b = (this.b + finish(this.#recordB)) | 0
  }

  #hash(octets: DataView, start: number, length: number): void {
    let a = length
    let b = ~length
    let at = start
    const end = start + length
    for (; at + 4 <= end; at += 4) {
      const word = octets.getInt32(at, true)
      a = mixA(a, word)
      b = mixB(b, word)
    }
    for (; at < end; at++) {
      const octet = octets.getUint8(at)
      a = mixA(a, octet)
      b = mixB(b, octet)
    }
    this.#recordA = a
    this.#recordB = b
  }
}

function mixA(hash: number, word: number): number {
  const mixed = Math.imul(hash ^ word, 0x9e3779b1)
  return mixed ^ (mixed >>> 15)
}

function mixB(hash: number, word: number): number {
  const mixed = Math.imul((hash + word) | 0, 0x85ebca6b)
  return mixed ^ (mixed >>> 13)
}

/** Spreads every bit over the whole word, so that sums of hashes do not cancel out: the finalizer of MurmurHash3. */
function finish(hash: number): number {
  let mixed = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35)
  return mixed ^ (mixed >>> 16)
}
