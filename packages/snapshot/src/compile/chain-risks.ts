import { keyTag, type Name, Rtype, readName } from '@windrose/dns'
import type { ZoneSigner } from '@windrose/nameserver'
import { findName, lookupName, recordsAt, rrsetRecords, type ZoneSet } from '@windrose/zone'
import type { Compiled } from './compiled.ts'

/** A key that the parent's DS record may name. */
export interface EntryKey {
  /** Its rdata. */
  readonly dnskey: Uint8Array
  /** Epoch seconds at which it leaves the zone; Infinity if no date is set. */
  readonly until: number
}

/** The keys that a DS record may name, of this configuration alone. Those of other providers in the zone file do not sign here. */
export function entryKeysOf(zones: ZoneSet, apex: Name, signer: ZoneSigner | undefined): readonly EntryKey[] {
  const published = signer === undefined ? [] : recordsAt(zones, apex, Rtype.DNSKEY)
  return published.flatMap(({ rdata: dnskey }) => {
    const key = signer!.entryKeys.find(({ algorithm, tag }) => dnskey[3] === algorithm && keyTag(dnskey) === tag)
    return key === undefined ? [] : { dnskey, until: key.withdrawnAt ?? Number.POSITIVE_INFINITY }
  })
}

/** A change of a signed zone that breaks its chain of trust, if the parent's DS records depend on what goes. */
export interface ChainRisk {
  readonly zone: string
  readonly change: 'unsigned' | 'removed' | 'keys' | 'ds'
  readonly before: ChainEnds
  readonly after: ChainEnds
}

interface ChainEnds {
  readonly keys: readonly EntryKey[]
  /** The rdata of the DS records; undefined unless the parent is served here too. */
  readonly ds: readonly Uint8Array[] | undefined
}

type Signed = Pick<Compiled, 'configuration' | 'zones' | 'keys'>

/** Finds the signed zones that lose a key or a DS record. It asks nobody, so most changes cost no query to a parent. */
export function findChainRisks(before: Signed, after: Signed): readonly ChainRisk[] {
  const positions = new Map(after.configuration.zones.map(({ apex }, i) => [apex.toLowerCase(), i]))
  return before.configuration.zones.flatMap(({ apex: zone, hasDnssec }, i): ChainRisk[] => {
    if (!hasDnssec) return []
    const apex = readName(zone) as Name
    const position = positions.get(zone.toLowerCase())
    const was = endsOf(before, apex, i)
    const is = endsOf(after, apex, position ?? -1)
    const found = (change: ChainRisk['change']): ChainRisk[] => [{ zone, change, before: was, after: is }]
    if (position === undefined) return found('removed')
    if (!after.configuration.zones[position]!.hasDnssec) return found('unsigned')
    // A candidate that was compiled without its keys tells nothing of them.
    if (after.keys?.signers[position] === undefined) return []
    const isKept = (key: EntryKey): boolean =>
      is.keys.some(({ dnskey, until }) => isSame(dnskey, key.dnskey) && until >= key.until)
    if (!was.keys.every(isKept)) return found('keys')
    const losesDs = was.ds?.some((record) => is.ds?.every((other) => !isSame(record, other))) === true
    return losesDs ? found('ds') : []
  })
}

function endsOf({ zones, keys }: Signed, apex: Name, position: number): ChainEnds {
  return { keys: entryKeysOf(zones, apex, keys?.signers[position]), ds: ownDs(zones, apex) }
}

/** The DS records of a served zone, if its parent is served too. */
export function ownDs(zones: ZoneSet, apex: Name): readonly Uint8Array[] | undefined {
  const { zone, image, rrset } = lookupName(zones, apex, Rtype.DS)
  if (zone < 0 || zone === findName(zones, apex)?.zone) return undefined
  const records = rrset < 0 ? [] : rrsetRecords(image, rrset)
  return records.flatMap(({ rtype, rdata }) => (rtype === Rtype.DS ? [rdata] : []))
}

function isSame(a: Uint8Array, b: Uint8Array): boolean {
  return Buffer.compare(a, b) === 0
}
