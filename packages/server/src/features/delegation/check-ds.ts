import { createHash } from 'node:crypto'
import { digestedOctets, keyTag, type Name, printName, printRdata, Rtype } from '@windrose/dns'
import { type EntryKey, entryKeysOf } from '@windrose/snapshot'
import { maxOf } from '@windrose/system'
import { recordsAt } from '@windrose/zone'
import { printTime } from '../../control/print-values.ts'
import type { DelegatedZone, DelegationFinding } from './delegated-zone.ts'

/**
 * Compares the DS records of the parent with the keys of the zone. One DS record of a key that stays in the zone is enough.
 * `now` is in epoch seconds.
 */
export function checkDs(
  ds: readonly Uint8Array[],
  { apex, zones, signer }: Pick<DelegatedZone, 'apex' | 'zones' | 'signer'>,
  now: number,
): readonly DelegationFinding[] {
  const zone = printName(apex)
  if (signer === undefined) {
    if (ds.length === 0) return []
    const message = `the parent has a DS record, but ${zone} is not signed: validating resolvers refuse its answers`
    return [{ level: 'error', message, hint: 'remove the DS record there, or sign the zone' }]
  }
  // CDS records contain the DS records that the parent should have (RFC 7344).
  const cds = recordsAt(zones, apex, Rtype.CDS)
  const wanted = cds.map(({ rdata }) => `${zone} IN DS ${printRdata(Rtype.DS, rdata)}`)
  if (ds.length === 0) {
    // With algorithm 0 the zone asks for that: RFC 8078 section 4.
    if (cds.some(({ rdata }) => rdata[2] === 0)) return []
    const message = `${zone} is signed, but the parent has no DS record: resolvers do not validate its answers`
    return [{ level: 'warn', message, hint: `add there: ${wanted.join('; ')}` }]
  }
  const end = trustedUntil(ds, apex, entryKeysOf(zones, apex, signer))
  if (end === 0) {
    const message = `no DS record of the parent names a key of ${zone}: validating resolvers refuse its answers`
    // This server may be the only one with these keys. A new DS record would then break the zone on all others.
    const copy = 'if some servers have the right keys, copy these to the others and reload'
    return [
      {
        level: 'error',
        message,
        hint: `${copy}; otherwise replace the DS records with: ${wanted.join('; ')}`,
      },
    ]
  }
  if (end > now + WARNED_SECONDS) return []
  const date = printTime(end * 1000).slice(0, 10)
  const message = `the DS records of the parent name only a key of ${zone} that is withdrawn on ${date}: validating resolvers will refuse its answers`
  return [{ level: 'error', message, hint: `replace them with: ${wanted.join('; ')}` }]
}

const WARNED_SECONDS = 30 * 86_400

/** Whether validating resolvers refuse the zone now. They ignore DS records with an unknown digest type (RFC 6840 section 5.2). */
export function breaksChain(ds: readonly Uint8Array[], { apex, zones, signer }: DelegatedZone): boolean {
  return ds.some((one) => one[3]! in DIGESTS) && trustedUntil(ds, apex, entryKeysOf(zones, apex, signer)) === 0
}

/** Epoch seconds at which the last key that a DS record names leaves the zone. 0 if none is named, Infinity if one stays. */
export function trustedUntil(ds: readonly Uint8Array[], apex: Name, keys: readonly EntryKey[]): number {
  const named = keys.filter(({ dnskey }) => ds.some((one) => isOfKey(one, apex, dnskey)))
  return maxOf([0, ...named.map(({ until }) => until)])
}

/**
 * Compares a DS record with a key. Its fields are tag, algorithm, digest type and digest (RFC 4034 section 5.1), and a validator
 * needs all of them to match (RFC 4035 section 5.2).
 */
export function isOfKey(ds: Uint8Array, apex: Name, dnskey: Uint8Array): boolean {
  const digest = DIGESTS[ds[3]!]
  if (digest === undefined) return false
  const tag = keyTag(dnskey)
  const head = Uint8Array.of(tag >>> 8, tag & 0xff, dnskey[3]!, ds[3]!)
  return Buffer.concat([head, createHash(digest).update(digestedOctets(apex, dnskey)).digest()]).equals(ds)
}

/** Digest types by number: RFC 4034, 4509 and 6605. */
const DIGESTS: Readonly<Record<number, string>> = { 1: 'sha1', 2: 'sha256', 4: 'sha384' }
