import type { Name } from '@windrose/dns'

/** A secret that two name servers share (RFC 8945). */
export interface TsigKey {
  /** In lower case, because the hash covers this form. */
  readonly name: Name
  /** For example `hmac-sha256`. */
  readonly algorithm: string
  readonly secret: Uint8Array
}

/** A query that had a TSIG record, and the function that signs its answer. */
export interface SignedQuery {
  /** Whether one of our keys made the signature, recently enough. */
  readonly isAccepted: boolean
  /** Maximum number of octets that `sign` adds. */
  readonly octets: number
  /** The answer with its TSIG record. If the query was not accepted, the record states why (RFC 8945 section 5.2). */
  sign(answer: Uint8Array): Uint8Array
}

/**
 * Checks a query that ends with a TSIG record; undefined if the record is malformed. It is passed in because the answer path has
 * no cryptography. `now` is in epoch seconds.
 */
export type CheckTsig = (query: Uint8Array, keys: readonly TsigKey[], now: number) => SignedQuery | undefined
