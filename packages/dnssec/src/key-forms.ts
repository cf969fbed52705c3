import { generateKeyPairSync, type KeyObject, type webcrypto } from 'node:crypto'
import { Algorithm } from '@windrose/dns'

/** How the keys of one algorithm are made, used, and written in DNSKEY records and BIND's `.private` files. */
export interface KeyForm {
  /** Null if the algorithm hashes by itself. */
  readonly digest: string | null
  readonly generate: () => KeyObject
  /** The public key from the end of a DNSKEY record. */
  readonly readPublic: (octets: Buffer) => webcrypto.JsonWebKey
  readonly encodePublic: (key: webcrypto.JsonWebKey) => Buffer
  /** The lines of a `.private` file, each with its field in a JSON Web Key. */
  readonly lines: Readonly<Record<string, keyof webcrypto.JsonWebKey>>
  /** The length of a secret that has a fixed one. BIND leaves out its leading zeros. */
  readonly secretOctets?: number
}

/** The form of the keys of each algorithm, by its number. */
export const KEY_FORMS: Readonly<Record<number, KeyForm>> = {
  [Algorithm.RSASHA256]: rsa('sha256'),
  [Algorithm.RSASHA512]: rsa('sha512'),
  [Algorithm.ECDSAP256SHA256]: ecdsa('P-256', 'sha256', 32),
  [Algorithm.ECDSAP384SHA384]: ecdsa('P-384', 'sha384', 48),
  [Algorithm.ED25519]: eddsa('Ed25519', () => generateKeyPairSync('ed25519').privateKey),
  [Algorithm.ED448]: eddsa('Ed448', () => generateKeyPairSync('ed448').privateKey),
}

/** RFC 3110 section 2: the length of the exponent, the exponent, the modulus. */
function rsa(digest: string): KeyForm {
  return {
    digest,
    generate: () => generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey,
    readPublic: (octets) => {
      const [start, length] = octets[0] === 0 ? [3, octets.readUInt16BE(1)] : [1, octets[0]!]
      return { kty: 'RSA', e: textOf(octets, start, start + length), n: textOf(octets, start + length) }
    },
    encodePublic: ({ e, n }) => Buffer.concat([Buffer.of(octetsOf(e).length), octetsOf(e), octetsOf(n)]),
    lines: {
      Modulus: 'n',
      PublicExponent: 'e',
      PrivateExponent: 'd',
      Prime1: 'p',
      Prime2: 'q',
      Exponent1: 'dp',
      Exponent2: 'dq',
      Coefficient: 'qi',
    },
  }
}

/** RFC 6605 section 4: x, then y. */
function ecdsa(crv: string, digest: string, half: number): KeyForm {
  return {
    digest,
    generate: () => generateKeyPairSync('ec', { namedCurve: crv }).privateKey,
    readPublic: (octets) => ({ kty: 'EC', crv, x: textOf(octets, 0, half), y: textOf(octets, half) }),
    encodePublic: ({ x, y }) => Buffer.concat([octetsOf(x), octetsOf(y)]),
    lines: { PrivateKey: 'd' },
    secretOctets: half,
  }
}

/** RFC 8080 section 3. */
function eddsa(crv: string, generate: KeyForm['generate']): KeyForm {
  return {
    digest: null,
    generate,
    readPublic: (octets) => ({ kty: 'OKP', crv, x: textOf(octets, 0) }),
    encodePublic: ({ x }) => octetsOf(x),
    lines: { PrivateKey: 'd' },
  }
}

function textOf(octets: Buffer, start: number, end?: number): string {
  return octets.toString('base64url', start, end)
}

function octetsOf(base64url = ''): Buffer {
  return Buffer.from(base64url, 'base64url')
}
