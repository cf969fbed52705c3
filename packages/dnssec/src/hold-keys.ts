import type { Name } from '@windrose/dns'
import { isOfKey } from './ds-record.ts'
import { keyState } from './key-times.ts'
import { type KeyProblem, readKeyFolder } from './read-key-folder.ts'
import type { ZoneKey } from './zone-key.ts'

/** A zone's chain of trust, as it was when the server last ran. */
export interface TrustChain {
  /** The rdata of the DS records that were last seen in the parent zone. */
  readonly ds: readonly Uint8Array[]
  /** The folder of the keys that signed. */
  readonly folder: string
  /** Epoch seconds at which the last key that a DS record names was to leave the zone; Infinity if no date was set. */
  readonly until: number
}

/** The keys that sign a zone from a start until the next reload, because those of the configuration would break its chain of trust. */
export interface HeldKeys {
  readonly folder: string
  /** Empty if no key that the DS records name is left. The zone is then served as well as it can be, unsigned if need be. */
  readonly keys: readonly ZoneKey[]
}

/**
 * What a start signs with in place of the `configured` keys. Undefined if those keep the chain as long as before. A start cannot be
 * refused as a reload can, and must not wait for the parent. `now` is in epoch seconds.
 */
export function holdKeys(
  apex: Name,
  configured: readonly ZoneKey[] | KeyProblem,
  { ds, folder, until }: TrustChain,
  now: number,
): HeldKeys | undefined {
  // A key that is damaged or exposed is still an error in the configuration.
  if (until <= now || ('problem' in configured && !configured.isMissing)) return undefined
  const isNamed = ({ dnskey }: ZoneKey): boolean => ds.some((record) => isOfKey(record, apex, dnskey))
  const isActive = ({ times }: ZoneKey): boolean => keyState(times, now) === 'active'
  const lasts = ({ times }: ZoneKey): boolean =>
    keyState(times, now) !== 'not yet published' && (times.Delete ?? until) >= until
  const own = 'problem' in configured ? [] : configured
  if (own.some(isActive) && own.filter(isNamed).some(lasts)) return undefined
  const found = own.some(isNamed) ? own : readKeyFolder(folder, apex)
  if ('problem' in found || !found.some(isNamed)) return { folder, keys: [] }
  // Without its other dates, the key is active. A newer active key still signs the zone's data.
  const times = Number.isFinite(until) ? { Delete: until } : {}
  // The configured keys stay, because the parent may have got their DS record while the server was stopped.
  const others = own.filter((key) => !found.some(({ dnskey }) => Buffer.compare(dnskey, key.dnskey) === 0))
  return { folder, keys: [...found.map((key) => (isNamed(key) ? { ...key, times } : key)), ...others] }
}
