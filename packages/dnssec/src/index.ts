/**
 * The DNSSEC keys of zones: their files, their times, their DS records, and which of them sign now.
 *
 * Read `zone-key.ts` first. `hold-keys.ts` keeps a key that the parent zone still needs. The package `nameserver` makes the proofs.
 */

export { dsRdata, hasKnownDigest, isOfKey } from './ds-record.ts'
export type { HeldKeys, TrustChain } from './hold-keys.ts'
export { holdKeys } from './hold-keys.ts'
export type { KeyTimes } from './key-times.ts'
export { keyState } from './key-times.ts'
export type { KeyProblem } from './read-key-folder.ts'
export { readKeyFolder } from './read-key-folder.ts'
export { CHAINS_FILE, loadChains, readChains, serializeChains } from './saved-chains.ts'
export { signWithKey } from './sign-with-key.ts'
export type { ZoneKey } from './zone-key.ts'
export { ALGORITHMS, makeZoneKey, readZoneKey, toKeyFileTexts } from './zone-key.ts'
export type { ZoneSigning } from './zone-signing.ts'
export { DNSKEY_TTL, signingOf } from './zone-signing.ts'
