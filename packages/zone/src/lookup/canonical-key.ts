import { LOWER_CASE } from '@windrose/dns'
import type { QnameScan } from './qname-scan.ts'

/**
 * A name of a zone as octets that sort in canonical order (RFC 4034 section 6.1): its labels in lower case, from the one below
 * the apex to the first, each followed by an octet 0. Octets 0 and 1 inside a label are escaped with two octets, so that the end
 * of a label sorts before them. The key of the apex is empty.
 */
export class CanonicalKey {
  /** The key. Twice the length of the longest name is enough. */
  readonly octets: Uint8Array = new Uint8Array(512)
  length = 0

  /** Writes the key of a name. `below` is the length of the name whose labels are skipped: for a whole key, the apex. */
  write(name: QnameScan, below: number): void {
    this.length = 0
    this.#add(name, below, 0)
  }

  /** Writes the key of the wildcard below an ancestor of the name; `encloser` is the length of that ancestor. */
  writeWildcard(name: QnameScan, below: number, encloser: number): void {
    this.length = 0
    this.#add(name, below, name.length - encloser)
    this.octets[this.length++] = 0x2a
    this.octets[this.length++] = 0
  }

  /** Adds the labels between offset `first` and the name's last `below` octets, from right to left. */
  #add({ view, start, length, labels, labelStart }: QnameScan, below: number, first: number): void {
    const { octets } = this
    let to = this.length
    for (let label = labels - 1; label >= 0; label--) {
      const offset = labelStart[label]!
      if (offset >= length - below) continue
      if (offset < first) break
      const at = start + offset
      const end = at + 1 + view.getUint8(at)
      for (let i = at + 1; i < end; i++) {
        const octet = LOWER_CASE[view.getUint8(i)]!
        if (octet > 1) octets[to++] = octet
        else {
          octets[to++] = 1
          octets[to++] = octet + 1
        }
      }
      octets[to++] = 0
    }
    this.length = to
  }
}

/** Compares two keys, each given by its octets, start and end. */
export function compareKeys(
  a: Uint8Array,
  startA: number,
  endA: number,
  b: Uint8Array,
  startB: number,
  endB: number,
): number {
  const common = Math.min(endA - startA, endB - startB)
  for (let i = 0; i < common; i++) {
    const order = a[startA + i]! - b[startB + i]!
    if (order !== 0) return order
  }
  return endA - startA - (endB - startB)
}
