import { formatTime } from '@windrose/core'
import { formatName, formatRdata, type Name, Rtype } from '@windrose/dns'
import { hasKnownDigest, isOfKey } from '@windrose/dnssec'
import { type EntryKey, entryKeysOf } from '@windrose/snapshot'
import { maxOf } from '@windrose/system'
import { recordsAt } from '@windrose/zone'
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
  const zone = formatName(apex)
  if (signer === undefined) {
    if (ds.length === 0) return []
    const message = `the parent has a DS record, but ${zone} is not signed: validating resolvers refuse its answers`
    return [{ level: 'error', message, hint: 'remove the DS record there, or sign the zone' }]
  }
  // CDS records contain the DS records that the parent should have (RFC 7344).
  const cds = recordsAt(zones, apex, Rtype.CDS)
  const wanted = cds.map(({ rdata }) => `${zone} IN DS ${formatRdata(Rtype.DS, rdata)}`)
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
  const date = formatTime(end * 1000).slice(0, 10)
  const message = `the DS records of the parent name only a key of ${zone} that is withdrawn on ${date}: validating resolvers will refuse its answers`
  return [{ level: 'error', message, hint: `replace them with: ${wanted.join('; ')}` }]
}

const WARNED_SECONDS = 30 * 86_400

/** Whether validating resolvers refuse the zone now. */
export function breaksChain(ds: readonly Uint8Array[], { apex, zones, signer }: DelegatedZone): boolean {
  return ds.some(hasKnownDigest) && trustedUntil(ds, apex, entryKeysOf(zones, apex, signer)) === 0
}

/** Epoch seconds at which the last key that a DS record names leaves the zone. 0 if none is named, Infinity if one stays. */
export function trustedUntil(ds: readonly Uint8Array[], apex: Name, keys: readonly EntryKey[]): number {
  const named = keys.filter(({ dnskey }) => ds.some((record) => isOfKey(record, apex, dnskey)))
  return maxOf([0, ...named.map(({ until }) => until)])
}
