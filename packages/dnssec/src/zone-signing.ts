import { hash } from 'node:crypto'
import { type Name, Rclass, type Rr, Rtype } from '@windrose/dns'
import type { SigningKey, ZoneSigner } from '@windrose/nameserver'
import { dsRdata } from './ds-record.ts'
import { keyState } from './key-times.ts'
import type { ZoneKey } from './zone-key.ts'

/** How a zone is signed at a given time. */
export interface ZoneSigning {
  readonly signer: ZoneSigner
  /** DNSKEY, CDS and CDNSKEY. */
  readonly records: readonly Rr[]
  /** Epoch seconds at which the result changes; Infinity if no date is ahead. */
  readonly changesAt: number
  /** Epoch seconds from which no key signs any more, if that is less than 30 days ahead. */
  readonly endsAt: number | undefined
}

/** Computes how a zone is signed at a time. Undefined if no key is active. */
export function signingOf(apex: Name, keys: readonly ZoneKey[], now: number): ZoneSigning | undefined {
  const inState = (...states: readonly string[]): ZoneKey[] =>
    keys.filter(({ times }) => states.includes(keyState(times, now)))
  const active = inState('active').sort((a, b) => (b.times.Activate ?? 0) - (a.times.Activate ?? 0) || a.tag - b.tag)
  const published = inState('published', 'active', 'retired')
  if (active.length === 0) return undefined
  // Every published algorithm signs everything (RFC 4035 section 2.2), also before its key is active and after it has retired.
  // That is all that a change of algorithm needs (RFC 6781 section 4.1.4).
  const algorithms = [...new Set(published.map(({ algorithm }) => algorithm))].sort((a, b) => a - b)
  const signers = algorithms.map((algorithm) => {
    const own = published.filter((key) => key.algorithm === algorithm)
    const ownActive = active.filter((key) => own.includes(key))
    const entries = own.filter(({ isEntry }) => isEntry)
    const able = ownActive.length > 0 ? ownActive : own
    const zoneKey = able.find(({ isEntry }) => !isEntry) ?? able[0]!
    // So validation works with any of these keys in the parent's DS record: before, during and after a rollover.
    return { zoneKey, entries: entries.length > 0 ? entries : [zoneKey] }
  })
  const endsAt = keys
    .map(({ times }) => Math.min(times.Inactive ?? FOREVER, times.Delete ?? FOREVER))
    .reduce((max, time) => Math.max(max, time), Number.NEGATIVE_INFINITY)
  const record = { owner: apex, rclass: Rclass.IN, ttl: DNSKEY_TTL }
  return {
    signer: {
      zoneKeys: signers.map(({ zoneKey }) => signingKey(zoneKey)),
      entryKeys: signers.flatMap(({ entries }) => entries.map(signingKey)),
    },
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

function signingKey({ algorithm, tag, dnskey, privateKey, signatureOctets, times }: ZoneKey): SigningKey {
  const digest = hash('sha256', dnskey, 'buffer')
  const key = {
    algorithm,
    tag,
    signatureOctets,
    hashA: digest.readInt32LE(0),
    hashB: digest.readInt32LE(4),
    handle: privateKey,
  }
  return times.Delete === undefined ? key : { ...key, withdrawnAt: times.Delete }
}
