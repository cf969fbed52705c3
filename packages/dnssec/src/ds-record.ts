import { hash } from 'node:crypto'
import { digestedOctets, keyTag, type Name } from '@windrose/dns'
import type { ZoneKey } from './zone-key.ts'

/** The rdata of the DS record for a key, with a SHA-256 digest (RFC 4509). */
export function dsRdata(apex: Name, { dnskey }: Pick<ZoneKey, 'dnskey'>): Uint8Array {
  return Uint8Array.from(digestKey(apex, dnskey, 2))
}

/** Whether a DS record has a known digest type. Validating resolvers ignore all others (RFC 6840 section 5.2). */
export function hasKnownDigest(ds: Uint8Array): boolean {
  return ds[3]! in DIGESTS
}

/** Whether a DS record names a key. A validator needs all fields to match (RFC 4035 section 5.2). */
export function isOfKey(ds: Uint8Array, apex: Name, dnskey: Uint8Array): boolean {
  return hasKnownDigest(ds) && digestKey(apex, dnskey, ds[3]!).equals(ds)
}

/** The fields are tag, algorithm, digest type and digest (RFC 4034 section 5.1). */
function digestKey(apex: Name, dnskey: Uint8Array, type: number): Buffer {
  const tag = keyTag(dnskey)
  const digest = hash(DIGESTS[type]!, digestedOctets(apex, dnskey), 'buffer')
  return Buffer.concat([Uint8Array.of(tag >>> 8, tag & 0xff, dnskey[3]!, type), digest])
}

/** Digest types by number: RFC 4034, 4509 and 6605. */
const DIGESTS: Readonly<Record<number, string>> = { 1: 'sha1', 2: 'sha256', 4: 'sha384' }
