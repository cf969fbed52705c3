import { createHash } from 'node:crypto'
import { digestedOctets, type Name, Rclass, type Rr, Rtype } from '@windrose/dns'
import type { SigningKey, ZoneSigner } from '@windrose/nameserver'
import { keyState } from './key-times.ts'
import type { ZoneKey } from './zone-key.ts'

/** How a zone is signed at a given time. */
export interface ZoneSigning {
  readonly signer: ZoneSigner
  /** DNSKEY, CDS and CDNSKEY. */
  readonly records: readonly Rr[]
  /** The algorithms of the published keys, each once. */
  readonly algorithms: readonly number[]
  /** Epoch seconds at which the result changes; Infinity if no date is ahead. */
  readonly changesAt: number
  /** Epoch seconds from which no key signs any more, if that is less than 30 days ahead. */
  readonly endsAt: number | undefined
}

/** Undefined if no key is active. */
export function signingOf(apex: Name, keys: readonly ZoneKey[], now: number): ZoneSigning | undefined {
  const inState = (...states: readonly string[]): ZoneKey[] =>
    keys.filter(({ times }) => states.includes(keyState(times, now)))
  const active = inState('active').sort((a, b) => (b.times.Activate ?? 0) - (a.times.Activate ?? 0) || a.tag - b.tag)
  const published = inState('published', 'active', 'retired')
  const zoneKey = active.find(({ isEntry }) => !isEntry) ?? active[0]
  if (zoneKey === undefined) return undefined
  // So validation works with any of these keys in the parent's DS record: before, during and after a rollover.
  const entries = published.filter(({ isEntry }) => isEntry)
  const endsAt = keys
    .map(({ times }) => Math.min(times.Inactive ?? FOREVER, times.Delete ?? FOREVER))
    .reduce((max, time) => Math.max(max, time), Number.NEGATIVE_INFINITY)
  const record = { owner: apex, rclass: Rclass.IN, ttl: DNSKEY_TTL }
  return {
    signer: { zoneKeys: [signingKey(zoneKey)], entryKeys: (entries.length > 0 ? entries : [zoneKey]).map(signingKey) },
    records: [
      ...published.map(({ dnskey }) => ({ ...record, rtype: Rtype.DNSKEY, rdata: dnskey })),
      // The DS records that the parent should have (RFC 7344).
      ...active
        .filter(({ isEntry }) => isEntry)
        .flatMap((key) => [
          { ...record, rtype: Rtype.CDS, rdata: dsRdata(apex, key) },
          { ...record, rtype: Rtype.CDNSKEY, rdata: key.dnskey },
        ]),
    ],
    algorithms: [...new Set(published.map(({ algorithm }) => algorithm))],
    changesAt: [...keys.flatMap(({ times }) => Object.values(times)), endsAt - WARNED_SECONDS]
      .filter((time) => time > now)
      .reduce((min, time) => Math.min(min, time), FOREVER),
    endsAt: endsAt - WARNED_SECONDS <= now ? endsAt : undefined,
  }
}

const FOREVER = Number.POSITIVE_INFINITY
const WARNED_SECONDS = 30 * 86_400

/** Seconds for which resolvers cache the keys. */
export const DNSKEY_TTL = 3600

/** The rdata of the DS record for a key, with a SHA-256 digest (RFC 4509). */
export function dsRdata(
  apex: Name,
  { dnskey, algorithm, tag }: Pick<ZoneKey, 'dnskey' | 'algorithm' | 'tag'>,
): Uint8Array {
  const digest = createHash('sha256').update(digestedOctets(apex, dnskey)).digest()
  return Uint8Array.from([tag >> 8, tag & 255, algorithm, 2, ...digest])
}

function signingKey({ algorithm, tag, dnskey, privateKey, times }: ZoneKey): SigningKey {
  const hash = createHash('sha256').update(dnskey).digest()
  const key = { algorithm, tag, hashA: hash.readInt32LE(0), hashB: hash.readInt32LE(4), handle: privateKey }
  return times.Delete === undefined ? key : { ...key, withdrawnAt: times.Delete }
}
