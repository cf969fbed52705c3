import { createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto'
import {
  Algorithm,
  formatName,
  formatRdata,
  keyTag,
  type Name,
  ROOT,
  type Rr,
  Rtype,
  readMasterFile,
} from '@windrose/dns'
import { SIGNATURE_OCTETS_MAX } from '@windrose/nameserver'
import { KEY_FORMS } from './key-forms.ts'
import { formatTimes, type KeyTimes, readTimes } from './key-times.ts'
import { testKeyPair } from './sign-with-key.ts'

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
  readonly signatureOctets: number
  readonly times: KeyTimes
}

/** The algorithms of new keys, by their names on the command line. */
export const ALGORITHMS: Readonly<Record<'ecdsa' | 'ed25519' | 'ecdsa384' | 'rsa', number>> = {
  ecdsa: Algorithm.ECDSAP256SHA256,
  ed25519: Algorithm.ED25519,
  ecdsa384: Algorithm.ECDSAP384SHA384,
  rsa: Algorithm.RSASHA256,
}

/** Reads a key from the texts of its two files, and tests it with a signature. */
export function readZoneKey(
  name: string,
  publicText: string,
  privateText: string,
): ZoneKey | { readonly problem: string } {
  const record = findDnskey(publicText)
  if (record === undefined) return { problem: 'there is no DNSKEY record in the .key file' }
  const dnskey = record.rdata
  const algorithm = dnskey[3]!
  if (KEY_FORMS[algorithm] === undefined) {
    const known = Object.entries(Algorithm).map(([mnemonic, number]) => `${number} (${mnemonic})`)
    return { problem: `algorithm ${algorithm} is not supported: expected ${known.join(', ')}` }
  }
  const lines = new Map(
    privateText.split('\n').flatMap((line) => {
      const [, field, value] = /^(\w[\w-]*):\s*(.*?)\s*$/.exec(line) ?? []
      return field === undefined ? [] : [[field, value!] as const]
    }),
  )
  const pair = readPair(algorithm, Buffer.from(dnskey.subarray(4)), lines)
  if (pair === undefined) return { problem: 'the .private file does not hold the private half of the .key file' }
  if (pair.signatureOctets > SIGNATURE_OCTETS_MAX) {
    return { problem: `the key has ${pair.signatureOctets * 8} bits: DNSSEC allows ${SIGNATURE_OCTETS_MAX * 8}` }
  }
  const times = readTimes(lines)
  if ('problem' in times) return times
  const isEntry = (dnskey[1]! & 1) === 1
  return { name, zone: record.owner, dnskey, algorithm, tag: keyTag(dnskey), isEntry, ...pair, times }
}

/** Makes a combined key, which signs the whole zone. */
export function makeZoneKey(zone: Name, algorithm: number, times: KeyTimes): ZoneKey {
  const form = KEY_FORMS[algorithm]!
  const privateKey = form.generate()
  const signatureOctets = testKeyPair(privateKey, createPublicKey(privateKey), algorithm)!
  const dnskey = Uint8Array.from([1, 1, 3, algorithm, ...form.encodePublic(privateKey.export({ format: 'jwk' }))])
  const tag = keyTag(dnskey)
  const name = `${keyPrefix(zone)}${digits(algorithm, 3)}+${digits(tag, 5)}`
  return { name, zone, dnskey, algorithm, tag, isEntry: true, privateKey, signatureOctets, times }
}

/** The zone of the DNSKEY record in a `.key` file; undefined if it has none, as the file of a TSIG key. */
export function zoneOfKey(publicText: string): Name | undefined {
  return findDnskey(publicText)?.owner
}

function findDnskey(publicText: string): Rr | undefined {
  const { records } = readMasterFile({ file: '', text: `$TTL 3600\n${publicText}`, origin: ROOT })
  return records.find(({ rtype }) => rtype === Rtype.DNSKEY)
}

/** The start of the names of a zone's keys: `Kexample.org.+`. A slash is written as %2F, as by dnssec-keygen. */
export function keyPrefix(zone: Name): string {
  return `K${formatName(zone).toLowerCase().replaceAll('/', '%2F')}+`
}

/** The texts of a key's two files. */
export function toKeyFileTexts({ zone, dnskey, algorithm, tag, isEntry, privateKey, times }: ZoneKey): {
  readonly publicText: string
  readonly privateText: string
} {
  const dates = formatTimes(times)
  const [mnemonic] = Object.entries(Algorithm).find(([, number]) => number === algorithm)!
  const jwk = privateKey.export({ format: 'jwk' })
  const secret = Object.entries(KEY_FORMS[algorithm]!.lines).map(
    ([line, field]) => `${line}: ${Buffer.from(jwk[field] as string, 'base64url').toString('base64')}\n`,
  )
  const title = `This is a ${isEntry ? 'key' : 'zone'}-signing key, keyid ${tag}, for ${formatName(zone)}`
  const comments = `${title}\n${dates}`.replace(/^(?=.)/gm, '; ')
  return {
    publicText: `${comments}${formatName(zone)} IN DNSKEY ${formatRdata(Rtype.DNSKEY, dnskey)}\n`,
    privateText: `Private-key-format: v1.3\nAlgorithm: ${algorithm} (${mnemonic})\n${secret.join('')}${dates}`,
  }
}

/** `open` is the public key of the DNSKEY record, `lines` are those of the `.private` file. */
function readPair(
  algorithm: number,
  open: Buffer,
  lines: ReadonlyMap<string, string>,
): Pick<ZoneKey, 'privateKey' | 'signatureOctets'> | undefined {
  const form = KEY_FORMS[algorithm]!
  const secret = Object.entries(form.lines).map(([line, field]) => {
    const octets = Buffer.from(lines.get(line) ?? '', 'base64')
    const zeros = Buffer.alloc(Math.max(0, (form.secretOctets ?? 0) - octets.length))
    return [field, Buffer.concat([zeros, octets]).toString('base64url')]
  })
  try {
    const jwk = form.readPublic(open)
    const privateKey = createPrivateKey({ key: { ...jwk, ...Object.fromEntries(secret) }, format: 'jwk' })
    const signatureOctets = testKeyPair(privateKey, createPublicKey({ key: jwk, format: 'jwk' }), algorithm)
    return signatureOctets === undefined ? undefined : { privateKey, signatureOctets }
  } catch {
    return undefined
  }
}

function digits(number: number, count: number): string {
  return String(number).padStart(count, '0')
}
