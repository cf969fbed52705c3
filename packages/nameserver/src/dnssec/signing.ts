/** A key that signs, as the answer path sees it. */
export interface SigningKey {
  /** DNSSEC algorithm number. */
  readonly algorithm: number
  /** The length of its signatures, at most SIGNATURE_OCTETS_MAX. */
  readonly signatureOctets: number
  readonly tag: number
  /** 64 bits unique to this key: the signatures of all keys are in one table. */
  readonly hashA: number
  readonly hashB: number
  /** The key as `Sign` needs it. */
  readonly handle: unknown
  /** Epoch seconds at which the key leaves the zone; undefined if no date is set. */
  readonly withdrawnAt?: number
}

/** The signing keys of a zone. */
export interface ZoneSigner {
  /** The keys for all RRsets that `entryKeys` does not sign: one for each algorithm. */
  readonly zoneKeys: readonly SigningKey[]
  /** The keys that a DS record may refer to. They sign DNSKEY, CDS and CDNSKEY (RFC 4035 section 2.2, RFC 7344 section 4.1). */
  readonly entryKeys: readonly SigningKey[]
}

/** Keys and signatures for the answers of signed zones. */
export interface Signing {
  /** The keys of each zone; undefined if the zone is not signed. */
  readonly signers: readonly (ZoneSigner | undefined)[]
  /** The signatures of all threads: see SignatureTable. */
  readonly table: Int32Array
}

/** Signs with a key's handle. It is passed in because the answer path has no cryptography. */
export type Sign = (handle: unknown, data: Uint8Array, algorithm: number) => Uint8Array

/** The longest signature: that of an RSA key with 4096 bits (RFC 5702 section 2). */
export const SIGNATURE_OCTETS_MAX = 512

/** The lifetime of a signature. */
export const VALID_SECONDS: number = 14 * 86400
/** How long before its making a signature begins to be valid. That allows for resolvers whose clocks are behind ours. */
export const BACKDATED_SECONDS: number = 3 * 3600
