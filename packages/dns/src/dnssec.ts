import { foldName, isWildcard, labelCount, type Name } from './name.ts'
import { canonicalRdata } from './rdata/parse-rdata.ts'
import type { Rr } from './rr.ts'
import { Rtype } from './rtype.ts'

/** DNSSEC algorithms that windrose signs with, by their numbers (RFC 5702, RFC 6605, RFC 8080). */
export const Algorithm = {
  RSASHA256: 8,
  RSASHA512: 10,
  ECDSAP256SHA256: 13,
  ECDSAP384SHA384: 14,
  ED25519: 15,
  ED448: 16,
} as const

/** The key tag of a DNSKEY record's rdata (RFC 4034 appendix B). */
export function keyTag(dnskey: Uint8Array): number {
  let sum = 0
  for (const [i, octet] of dnskey.entries()) sum += (i & 1) === 0 ? octet << 8 : octet
  return (sum + (sum >> 16)) & 0xffff
}

/** The input for the digest of a DS record (RFC 4034 section 5.1.4). */
export function digestedOctets(owner: Name, dnskey: Uint8Array): Uint8Array {
  const octets = new Uint8Array(owner.length + dnskey.length)
  octets.set(foldName(owner))
  octets.set(dnskey, owner.length)
  return octets
}

/** The fields of an RRSIG, except the signature. Times are epoch seconds. */
export interface SignatureFields {
  readonly algorithm: number
  readonly originalTtl: number
  readonly expiration: number
  readonly inception: number
  readonly keyTag: number
  readonly signer: Name
}

/** The rdata of an RRset's RRSIG, up to the signature. For a wildcard, pass the wildcard itself as the owner (RFC 4034 3.1.3). */
export function signatureHead([first]: readonly Rr[], fields: SignatureFields): Uint8Array {
  const { owner, rtype } = first!
  const head = new Uint8Array(18 + fields.signer.length)
  const view = new DataView(head.buffer)
  view.setUint16(0, rtype)
  head[2] = fields.algorithm
  head[3] = signedLabels(owner)
  view.setUint32(4, fields.originalTtl)
  view.setUint32(8, fields.expiration)
  view.setUint32(12, fields.inception)
  view.setUint16(16, fields.keyTag)
  head.set(foldName(fields.signer), 18)
  return head
}

/** The number of labels in an RRSIG for this owner: a wildcard's asterisk does not count. */
function signedLabels(owner: Name): number {
  return labelCount(owner) - (isWildcard(owner) ? 1 : 0)
}

/** The octets to sign: the start of the RRSIG, and the records in canonical form and order (RFC 4034 sections 3.1.8.1 and 6). */
export function signedOctets(head: Uint8Array, rrset: readonly Rr[]): Uint8Array {
  const owner = foldName(rrset[0]!.owner)
  const rdatas = rrset.map(({ rtype, rdata }) => canonicalRdata(rtype, rdata)).sort(compareOctets)
  const length = rdatas.reduce((sum, rdata) => sum + owner.length + 10 + rdata.length, head.length)
  const octets = new Uint8Array(length)
  const view = new DataView(octets.buffer)
  octets.set(head)
  let at = head.length
  for (const rdata of rdatas) {
    octets.set(owner, at)
    at += owner.length
    view.setUint16(at, rrset[0]!.rtype)
    view.setUint16(at + 2, rrset[0]!.rclass)
    octets.set(head.subarray(4, 8), at + 4)
    view.setUint16(at + 8, rdata.length)
    octets.set(rdata, at + 10)
    at += 10 + rdata.length
  }
  return octets
}

/** Compares as unsigned octets from the left; a missing octet sorts first (RFC 4034 section 6.3). */
function compareOctets(a: Uint8Array, b: Uint8Array): number {
  for (let i = 0; i < a.length && i < b.length; i++) if (a[i] !== b[i]) return a[i]! - b[i]!
  return a.length - b.length
}

/** Types that exist only in signed zones, and that the signer creates. */
export function isMadeBySigner(rtype: number): boolean {
  return rtype === Rtype.RRSIG || rtype === Rtype.NSEC || rtype === Rtype.NSEC3 || rtype === Rtype.NSEC3PARAM
}
