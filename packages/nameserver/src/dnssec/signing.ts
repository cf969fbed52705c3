/** A key that signs, as the answer path sees it. */
export interface SigningKey {
  /** DNSSEC algorithm number: 13 or 15, whose signatures have 64 octets. */
  readonly algorithm: number
  readonly tag: number
  /** 64 bits unique to this key: the signatures of all keys are in one table. */
  readonly hashA: number
  readonly hashB: number
  /** Passed to `Sign`. */
  readonly handle: unknown
  /** Epoch seconds at which the key leaves the zone; undefined if no date is set. */
  readonly withdrawnAt?: number
}

/** The signing keys of a zone. */
export interface ZoneSigner {
  /** The key for all RRsets that `entryKeys` does not sign; a list of one. */
  readonly zoneKeys: readonly SigningKey[]
  /** The keys that a DS record may refer to. They sign DNSKEY, CDS and CDNSKEY (RFC 4035 section 2.2, RFC 7344 section 4.1). */
  readonly entryKeys: readonly SigningKey[]
}

/** Keys and signatures for the answers of signed zones. */
export interface Signing {
  /** By zone; undefined if the zone is not signed. */
  readonly signers: readonly (ZoneSigner | undefined)[]
  /** The signatures of all threads: see SignatureTable. */
  readonly table: Int32Array
}

/**
 * Signs with a key's handle. It is passed in because the answer path has no cryptography. Returns 64 octets: r and s for P-256
 * (RFC 6605 section 4), or an Ed25519 signature (RFC 8080 section 4).
 */
export type Sign = (handle: unknown, data: Uint8Array) => Uint8Array

/** Lifetime of a signature. The other constant allows for resolvers whose clocks are behind ours. */
export const VALID_SECONDS: number = 14 * 86400
export const BACKDATED_SECONDS: number = 3 * 3600
