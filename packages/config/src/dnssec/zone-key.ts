import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto'
import { Algorithm, keyTag, type Name, printName, printRdata, ROOT, Rtype, readMasterFile } from '@windrose/dns'
import { type KeyTimes, printTimes, readTimes } from './key-times.ts'
import { isPair } from './sign-with-key.ts'

/** A zone's key, read from its two files in BIND's format: `Kexample.org.+013+12345.key` and `.private`. */
export interface ZoneKey {
  /** `Kexample.org.+013+12345` */
  readonly name: string
  readonly zone: Name
  /** The rdata of its DNSKEY record. */
  readonly dnskey: Uint8Array
  readonly algorithm: number
  readonly tag: number
  /** Whether a DS record may refer to it (RFC 4034 section 2.1.1): the SEP flag of key-signing and combined keys. */
  readonly isEntry: boolean
  readonly privateKey: KeyObject
  readonly times: KeyTimes
}

export const ALGORITHMS = { ecdsa: Algorithm.ECDSAP256SHA256, ed25519: Algorithm.ED25519 } as const

/** Reads a key from the texts of its two files, and tests it with a signature. */
export function readZoneKey(
  name: string,
  publicText: string,
  privateText: string,
): ZoneKey | { readonly problem: string } {
  const { records } = readMasterFile({ file: name, text: `$TTL 3600\n${publicText}`, origin: ROOT })
  const record = records.find(({ rtype }) => rtype === Rtype.DNSKEY)
  if (record === undefined) return { problem: 'there is no DNSKEY record in the .key file' }
  const dnskey = record.rdata
  const algorithm = dnskey[3]!
  if (algorithm !== Algorithm.ECDSAP256SHA256 && algorithm !== Algorithm.ED25519) {
    return { problem: `algorithm ${algorithm} is not supported: expected 13 (ECDSA P-256) or 15 (Ed25519)` }
  }
  const lines = new Map(
    privateText.split('\n').flatMap((line) => {
      const [, field, value] = /^(\w[\w-]*):\s*(.*?)\s*$/.exec(line) ?? []
      return field === undefined ? [] : [[field, value!] as const]
    }),
  )
  const secret = Buffer.from(lines.get('PrivateKey') ?? '', 'base64')
  const keys = secret.length === 32 ? keyObjects(algorithm, dnskey.subarray(4), secret) : undefined
  if (keys === undefined || !isPair(keys.privateKey, keys.publicKey)) {
    return { problem: 'the .private file does not hold the private half of the .key file' }
  }
  const isEntry = (dnskey[1]! & 1) === 1
  const { privateKey } = keys
  return {
    name,
    zone: record.owner,
    dnskey,
    algorithm,
    tag: keyTag(dnskey),
    isEntry,
    privateKey,
    times: readTimes(lines),
  }
}

/** Makes a combined key, which signs the whole zone. */
export function makeZoneKey(zone: Name, algorithm: number, times: KeyTimes): ZoneKey {
  const { privateKey, publicKey } =
    algorithm === Algorithm.ED25519
      ? generateKeyPairSync('ed25519')
      : generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const { x, y = '' } = publicKey.export({ format: 'jwk' })
  const dnskey = Uint8Array.from([1, 1, 3, algorithm, ...octetsOf(x!), ...octetsOf(y)])
  const tag = keyTag(dnskey)
  const name = `${keyPrefix(zone)}${digits(algorithm, 3)}+${digits(tag, 5)}`
  return { name, zone, dnskey, algorithm, tag, isEntry: true, privateKey, times }
}

/** The start of the names of a zone's keys: `Kexample.org.+`. A slash is written as %2F, as by dnssec-keygen. */
export function keyPrefix(zone: Name): string {
  return `K${printName(zone).toLowerCase().replaceAll('/', '%2F')}+`
}

/** The texts of a key's two files. */
export function printZoneKey({ zone, dnskey, algorithm, tag, privateKey, times }: ZoneKey): {
  readonly publicText: string
  readonly privateText: string
} {
  const dates = printTimes(times)
  const mnemonic = algorithm === Algorithm.ED25519 ? 'ED25519' : 'ECDSAP256SHA256'
  const secret = Buffer.from(privateKey.export({ format: 'jwk' }).d!, 'base64url').toString('base64')
  const comments = `This is a key-signing key, keyid ${tag}, for ${printName(zone)}\n${dates}`.replace(/^(?=.)/gm, '; ')
  return {
    publicText: `${comments}${printName(zone)} IN DNSKEY ${printRdata(Rtype.DNSKEY, dnskey)}\n`,
    privateText: `Private-key-format: v1.3\nAlgorithm: ${algorithm} (${mnemonic})\nPrivateKey: ${secret}\n${dates}`,
  }
}

function keyObjects(
  algorithm: number,
  open: Uint8Array,
  secret: Buffer,
): { readonly privateKey: KeyObject; readonly publicKey: KeyObject } | undefined {
  const half = (start: number): string => Buffer.from(open.subarray(start, start + 32)).toString('base64url')
  const jwk =
    algorithm === Algorithm.ED25519
      ? { kty: 'OKP', crv: 'Ed25519', x: half(0) }
      : { kty: 'EC', crv: 'P-256', x: half(0), y: half(32) }
  try {
    return {
      privateKey: createPrivateKey({ key: { ...jwk, d: secret.toString('base64url') }, format: 'jwk' }),
      publicKey: createPublicKey({ key: jwk, format: 'jwk' }),
    }
  } catch {
    return undefined
  }
}

function octetsOf(base64url: string): Buffer {
  return Buffer.from(base64url, 'base64url')
}

function digits(number: number, count: number): string {
  return String(number).padStart(count, '0')
}
