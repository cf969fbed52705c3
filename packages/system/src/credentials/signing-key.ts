import { createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto'

/** Reads a private key from the text of a PEM file (PKCS #8). */
export function readPrivateKey(pem: string): KeyObject | { readonly problem: string } {
  try {
    const key = createPrivateKey(pem)
    return key.asymmetricKeyType === 'ed25519'
      ? key
      : { problem: `a key for ${key.asymmetricKeyType}: expected ed25519` }
  } catch {
    return { problem: 'no private key in PEM format' }
  }
}

/** The 32 octets of a public key, or of the public half of a private one, in base64. */
export function formatPublicKey(key: KeyObject): string {
  const publicKey = key.type === 'public' ? key : createPublicKey(key as never)
  return publicKey.export({ format: 'der', type: 'spki' }).subarray(PUBLIC_DER.length).toString('base64')
}

/** Reads a public key in the form of `formatPublicKey`; undefined for any other text. */
export function readPublicKey(base64: string): KeyObject | undefined {
  const octets = Buffer.from(base64, 'base64')
  if (octets.length !== 32) return undefined
  return createPublicKey({ key: Buffer.concat([PUBLIC_DER, octets]), format: 'der', type: 'spki' })
}

/** The start of a SubjectPublicKeyInfo for Ed25519, up to the key itself (RFC 8410). */
const PUBLIC_DER = Buffer.from('302a300506032b6570032100', 'hex')
