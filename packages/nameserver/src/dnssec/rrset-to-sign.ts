import type { Rr } from '@windrose/dns'
import {
  APEX,
  type Lookup,
  nodeFolded,
  nodeLength,
  nodeName,
  RrsetHash,
  rrsetHashA,
  rrsetHashB,
  rrsetNode,
  rrsetRecords,
  rrsetTtl,
  rrsetType,
  type ZoneImage,
} from '@windrose/zone'
import { dataViewOf } from '../exchange.ts'
import type { Snapshot } from '../snapshot.ts'
import { WHOAMI_SERVICE } from '../steered/built-in-services.ts'
import { RECORD_FIXED } from '../steered/compose-variant.ts'
import { recordsBetween } from '../steered/variant-records.ts'
import type { Slice } from '../wire/slice.ts'
import { clearType } from './proof.ts'
import type { Signer } from './signer.ts'
import type { SigningKey } from './signing.ts'

/** The parts of a runtime that are used here. */
interface SigningContext {
  readonly snapshot: Snapshot
  readonly found: Lookup
  /** The variant's records as they were copied. */
  readonly slice: Slice
  readonly signer: Signer | undefined
}

/** The RRset to sign: an RRset of a zone, the variant that was copied into the response, or records as values. One per thread. */
export class RrsetToSign {
  /** Its number in the zone's image; -1 if the RRset is not in a zone. */
  rrset = -1
  #values: readonly Rr[] | undefined = undefined
  /** The type to remove from an NSEC's type list, or 0. */
  denied = 0
  rtype = 0
  /** The node whose name is signed. For an answer from a wildcard this is the wildcard. */
  node = -1
  /** Labels of that name as an RRSIG counts them: without the asterisk of a wildcard (RFC 4034 section 3.1.3). */
  labels = 0
  originalTtl = 0
  readonly hash: RrsetHash = new RrsetHash()

  takeRrset({ found }: SigningContext, rrset: number, denied: number): void {
    const { image } = found
    this.rrset = rrset
    this.#values = undefined
    this.denied = denied
    this.rtype = rrsetType(image, rrset)
    this.#takeNode(image, rrsetNode(image, rrset))
    this.originalTtl = rrsetTtl(image, rrset)
    this.hash.a = rrsetHashA(image, rrset) ^ denied
    this.hash.b = rrsetHashB(image, rrset) ^ denied
  }

  /**
   * Takes the variant in the runtime's slice, or the part of it that is sent. The signature covers the service's largest TTL; the
   * decision's TTL is sent.
   */
  takeVariant({ snapshot, found, slice }: SigningContext): void {
    const { services } = snapshot
    const { image } = found
    const { octets, start, length } = slice
    this.rrset = -1
    this.#values = undefined
    this.rtype = octets.getUint16(start + 2)
    this.#takeNode(image, found.node)
    this.originalTtl = services[found.service]!.ttl.max
    this.hash.begin(
      image.view,
      nodeFolded(image, this.node),
      nodeLength(image, this.node),
      this.rtype,
      this.originalTtl,
    )
    for (let at = start; at < start + length;) {
      const size = octets.getUint16(at + RECORD_FIXED - 2)
      this.hash.add(octets, at + RECORD_FIXED, size)
      at += RECORD_FIXED + size
    }
  }

  /** Takes records of one RRset that steering returned for the name that was found. */
  takeValues(surroundings: SigningContext, records: readonly Rr[], originalTtl: number): void {
    const { found } = surroundings
    const { image } = found
    const node = found.node
    this.rrset = -1
    this.#takeNode(image, node)
    this.#values = records.map((record) => ({ ...record, owner: nodeName(image, node) }))
    this.rtype = records[0]!.rtype
    this.originalTtl = originalTtl
    this.hash.begin(image.view, nodeFolded(image, node), nodeLength(image, node), this.rtype, originalTtl)
    for (const { rdata } of records) this.hash.add(dataViewOf(rdata), 0, rdata.length)
  }

  /** Makes sure that the signer's table holds the signature made with this key. */
  sign(surroundings: SigningContext, key: SigningKey): void {
    const signer = surroundings.signer!
    // Signatures for a single client are not kept: clients choose the content and could fill the table.
    const isKept = this.rrset >= 0 || surroundings.found.service !== WHOAMI_SERVICE
    if (isKept ? signer.recall(key, this.hash) : !signer.maySignForOne()) return
    const { image } = surroundings.found
    const apex = nodeName(image, APEX)
    signer.sign(key, this.#records(surroundings), this.originalTtl, apex, isKept ? this.hash : undefined)
  }

  #takeNode(image: ZoneImage, node: number): void {
    const { octets } = image
    this.node = node
    this.labels = 0
    const start = nodeFolded(image, node)
    for (let at = start; octets[at]! > 0; at += 1 + octets[at]!) this.labels++
    if (octets[start] === 1 && octets[start + 1] === 0x2a) this.labels--
  }

  #records({ found, slice }: SigningContext): readonly Rr[] {
    const { image } = found
    if (this.#values !== undefined) return this.#values
    if (this.rrset < 0) {
      return recordsBetween(slice.octets, slice.start, slice.start + slice.length, nodeName(image, this.node))
    }
    const records = rrsetRecords(image, this.rrset)
    if (this.denied !== 0) clearType(dataViewOf(records[0]!.rdata), 0, this.denied)
    return records
  }
}
