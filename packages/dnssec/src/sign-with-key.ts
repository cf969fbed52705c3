import { type KeyObject, sign, verify } from 'node:crypto'
import { KEY_FORMS } from './key-forms.ts'

/** A signature as an RRSIG record has it; for ECDSA that is r and s (RFC 6605 section 4). */
export function signWithKey(key: KeyObject, data: Uint8Array, algorithm: number): Uint8Array {
  return sign(KEY_FORMS[algorithm]!.digest, data, { key, dsaEncoding: 'ieee-p1363' })
}

/**
 * Signs once, and returns the octets of a signature. Undefined if the two keys do not belong together: Node accepts halves of
 * different keys.
 */
export function testKeyPair(privateKey: KeyObject, publicKey: KeyObject, algorithm: number): number | undefined {
  const data = new Uint8Array(32)
  const signature = signWithKey(privateKey, data, algorithm)
  const key = { key: publicKey, dsaEncoding: 'ieee-p1363' } as const
  return verify(KEY_FORMS[algorithm]!.digest, data, key, signature) ? signature.length : undefined
}
