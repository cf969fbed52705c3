import { type KeyObject, sign, verify } from 'node:crypto'

/** The 64 octets of a DNSSEC signature: r and s for P-256 (RFC 6605 section 4), or an Ed25519 signature (RFC 8080 section 4). */
export function signWithKey(key: KeyObject, data: Uint8Array): Uint8Array {
  return key.asymmetricKeyType === 'ec'
    ? sign('sha256', data, { key, dsaEncoding: 'ieee-p1363' })
    : sign(null, data, key)
}

/** Whether the two keys belong together, tested with a signature: Node accepts halves of different keys. */
export function isPair(privateKey: KeyObject, publicKey: KeyObject): boolean {
  const data = new Uint8Array(32)
  try {
    const signature = signWithKey(privateKey, data)
    const key = { key: publicKey, dsaEncoding: 'ieee-p1363' } as const
    return (
      signature.length === 64 && verify(publicKey.asymmetricKeyType === 'ec' ? 'sha256' : null, data, key, signature)
    )
  } catch {
    return false
  }
}
