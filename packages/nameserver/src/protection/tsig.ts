import { equalNames, type Name } from '@windrose/dns'

/** A secret that two name servers share (RFC 8945). */
export interface TsigKey {
  /** The name of the key, in lower case, because the hash covers this form. */
  readonly name: Name
  /** The name of the algorithm, such as `hmac-sha256`. */
  readonly algorithm: string
  readonly secret: Uint8Array
}

/** Compares two configured keys. Keys of different zones may have the same name. */
export function isSameKey(a: TsigKey, b: TsigKey): boolean {
  return (
    equalNames(a.name, b.name) &&
    a.algorithm === b.algorithm &&
    a.secret.length === b.secret.length &&
    a.secret.every((octet, i) => octet === b.secret[i])
  )
}

/** A query that had a TSIG record, and the function that signs its answer. */
export interface SignedQuery {
  /** Whether one of our keys made the signature, recently enough. */
  readonly isAccepted: boolean
  /** The key that made the signature, if it is one of ours. */
  readonly key: TsigKey | undefined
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
