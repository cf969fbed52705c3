import { Rtype } from '@windrose/dns'
import {
  apexLength,
  CanonicalKey,
  Found,
  findNsec,
  type Lookup,
  nodeRrset,
  type QnameScan,
  rrsetNode,
} from '@windrose/zone'

/** The result of a lookup. */
interface LookupState {
  readonly found: Lookup
}

/**
 * The NSEC records that prove the result of a lookup (RFC 4035 section 3.1.3), as RRset numbers. One per thread, overwritten for
 * each name.
 *
 *   NXDOMAIN            the NSEC that covers the name, and the one that covers the wildcard
 *   NODATA              the NSEC of the name, without the type; for an empty non-terminal the one that covers it
 *   from a wildcard     the NSEC that covers the name itself
 */
export class Proof {
  readonly nsecs: Int32Array = new Int32Array(2)
  count = 0
  /** A type that the name may have but this answer denies, or 0. The name's own NSEC must not list it. */
  denied = 0
  readonly #key = new CanonicalKey()

  /** Finds the NSEC records for the name that was looked up. `isDenial`: the answer is negative. */
  find(findings: LookupState, name: QnameScan, qtype: number, isDenial: boolean): void {
    const { image, node, kind, wildcard, encloserLength } = findings.found
    const apex = apexLength(image)
    const key = this.#key
    this.count = 0
    if (wildcard || kind === Found.nxdomain) this.cover(findings, name)
    // Only steered names have records of a type at some times and not at others.
    this.denied = isDenial && kind === Found.steered ? qtype : 0
    if (kind === Found.nxdomain) this.coverWildcard(findings, name)
    else if (isDenial) {
      let own = nodeRrset(image, node, Rtype.NSEC)
      if (own < 0) {
        if (wildcard) key.writeWildcard(name, apex, encloserLength)
        else key.write(name, apex)
        own = findNsec(image, key)
      }
      this.#add(own)
    }
  }

  /** Starts a proof with the NSEC that covers the name, and returns it. */
  cover({ found: { image } }: LookupState, name: QnameScan): number {
    this.#key.write(name, apexLength(image))
    this.count = 0
    this.denied = 0
    const nsec = findNsec(image, this.#key)
    this.#add(nsec)
    return nsec
  }

  /** Completes the proof of NXDOMAIN: adds the NSEC that covers the wildcard. */
  coverWildcard({ found: { image, encloserLength } }: LookupState, name: QnameScan): void {
    this.#key.writeWildcard(name, apexLength(image), encloserLength)
    this.#add(findNsec(image, this.#key))
  }

  /** The type to remove from the type list of this NSEC RRset, or 0. */
  deniedBy({ found }: LookupState, nsec: number): number {
    return this.denied !== 0 && rrsetNode(found.image, nsec) === found.node ? this.denied : 0
  }

  #add(nsec: number): void {
    if (this.count === 0 || this.nsecs[0] !== nsec) this.nsecs[this.count++] = nsec
  }
}

/**
 * Removes A, AAAA or TXT from the type list of the NSEC rdata at `start`. The list keeps its length, because its first window
 * also has RRSIG and NSEC.
 */
export function clearType(octets: DataView, start: number, rtype: number): void {
  let bitmap = start
  while (octets.getUint8(bitmap) > 0) bitmap += octets.getUint8(bitmap) + 1
  const at = bitmap + 3 + (rtype >> 3)
  octets.setUint8(at, octets.getUint8(at) & ~(0x80 >> (rtype & 7)))
}
