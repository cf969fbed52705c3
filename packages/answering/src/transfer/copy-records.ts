import { type Name, Rclass, type Rr, Rtype, signatureHead, signedOctets } from '@windrose/dns'
import { keysFor, type Sign, type SigningKey, validity, type ZoneCopy } from '@windrose/nameserver'
import { nodeCut, nodeDname, rrsetCount, rrsetNode, rrsetRecords, rrsetType, zoneSoa } from '@windrose/zone'

/**
 * All records of a zone copy, one RRset at a time with its signatures, the SOA first. Signatures are made on demand. They get the
 * full lifetime, because a secondary may soon be unable to reach this server. `now` is in epoch seconds.
 */
export function* copyRecords(
  { image, signer }: ZoneCopy,
  sign: Sign,
  now: number,
): Generator<readonly Rr[], undefined> {
  const soa = zoneSoa(image)
  const apex = rrsetRecords(image, soa)[0]!.owner
  const signed = (rrset: number): readonly Rr[] => {
    const records = rrsetRecords(image, rrset)
    if (signer === undefined || !isAuthoritative(rrset)) return records
    const keys = keysFor(signer, records[0]!.rtype)
    return [...records, ...keys.map((key) => signatureOf(records, { key, sign, signer: apex, now }))]
  }
  /**
   * Whether the zone is authoritative for an RRset. At a zone cut the parent zone is authoritative only for DS and NSEC, and below it for
   * nothing (RFC 4035 section 2.2).
   */
  const isAuthoritative = (rrset: number): boolean => {
    const node = rrsetNode(image, rrset)
    const cut = nodeCut(image, node)
    const rtype = rrsetType(image, rrset)
    return cut < 0 || (cut === node && (rtype === Rtype.DS || rtype === Rtype.NSEC))
  }
  yield signed(soa)
  for (let rrset = 0; rrset < rrsetCount(image); rrset++) {
    // Records below a DNAME are never answered.
    if (rrset !== soa && nodeDname(image, rrsetNode(image, rrset)) < 0) yield signed(rrset)
  }
  return undefined
}

interface Signature {
  readonly key: SigningKey
  readonly sign: Sign
  readonly signer: Name
  readonly now: number
}

/** The RRSIG record over an RRset. */
function signatureOf(rrset: readonly Rr[], { key, sign, signer, now }: Signature): Rr {
  const { owner, ttl } = rrset[0]!
  const { algorithm, tag: keyTag, handle } = key
  const head = signatureHead(rrset, { algorithm, keyTag, signer, originalTtl: ttl, ...validity(now) })
  const signature = sign(handle, signedOctets(head, rrset), algorithm)
  const rdata = new Uint8Array(head.length + signature.length)
  rdata.set(head)
  rdata.set(signature, head.length)
  return { owner, rtype: Rtype.RRSIG, rclass: Rclass.IN, ttl, rdata }
}
