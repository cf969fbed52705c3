import { formatAddress, readAddress } from '@windrose/ip'
import { formatQuoted } from '../character-string.ts'
import { readBase64 } from './base-encodings.ts'

/** How to read the value of a SvcParamKey from the octets of its text, how to format it, and whether it is well formed. */
export interface SvcParamForm {
  readonly key: number
  readonly mnemonic: string
  /** The value in wire format; a string if it is invalid: the problem. */
  read(text: readonly number[]): Uint8Array | string
  /** Formats a value; undefined if `read` would refuse the text. */
  format(value: Uint8Array): string | undefined
  isWellFormed(value: Uint8Array): boolean
}

/** Service parameter keys of RFC 9460 section 14.3.2, RFC 9461 (dohpath) and RFC 9540 (ohttp). */
export const SvcParamKey = {
  MANDATORY: 0,
  ALPN: 1,
  NO_DEFAULT_ALPN: 2,
  PORT: 3,
  IPV4HINT: 4,
  ECH: 5,
  IPV6HINT: 6,
  DOHPATH: 7,
  OHTTP: 8,
} as const

/** The number of a key, from its mnemonic or `key123`; undefined for any other text. */
export function svcParamKeyOf(text: string): number | undefined {
  const lower = text.toLowerCase()
  const form = SVC_PARAM_FORMS.find(({ mnemonic }) => mnemonic === lower)
  if (form !== undefined) return form.key
  // Printed as key8 and with any value, because BIND 9.18 and NSD 4.6 do not know the mnemonic.
  if (lower === 'ohttp') return SvcParamKey.OHTTP
  const digits = /^key(0|[1-9][0-9]{0,4})$/.exec(lower)?.[1]
  return digits !== undefined && Number(digits) <= 0xffff ? Number(digits) : undefined
}

/** The mnemonic of a key, or `key123`. */
export function formatSvcParamKey(key: number): string {
  return svcParamFormOf(key)?.mnemonic ?? `key${key}`
}

/** The form of a key's values; undefined for an unknown key. */
export function svcParamFormOf(key: number): SvcParamForm | undefined {
  return SVC_PARAM_FORMS.find((form) => form.key === key)
}

const mandatory: SvcParamForm = {
  key: SvcParamKey.MANDATORY,
  mnemonic: 'mandatory',
  read: (text) => {
    const keys: number[] = []
    for (const part of asText(text).split(',')) {
      const key = svcParamKeyOf(part)
      if (key === undefined) return `unknown key "${part}"`
      if (keys.includes(key)) return `"${part}" is listed twice`
      keys.push(key)
    }
    return Uint8Array.from(keys.sort((a, b) => a - b).flatMap((key) => [key >> 8, key & 0xff]))
  },
  format: (value) => mandatoryKeys(value).map(formatSvcParamKey).join(','),
  isWellFormed: (value) => {
    const keys = mandatoryKeys(value)
    return (
      value.length >= 2 &&
      value.length % 2 === 0 &&
      keys[0] !== 0 &&
      keys.every((key, i) => i === 0 || key > keys[i - 1]!)
    )
  },
}

/** The keys listed in the value of `mandatory`. */
export function mandatoryKeys(value: Uint8Array): number[] {
  const keys: number[] = []
  for (let i = 0; i + 1 < value.length; i += 2) keys.push((value[i]! << 8) | value[i + 1]!)
  return keys
}

const alpn: SvcParamForm = {
  key: SvcParamKey.ALPN,
  mnemonic: 'alpn',
  read: (text) => {
    const value: number[] = []
    for (const id of splitValueList(text)) {
      if (id.length === 0) return 'a protocol id is empty'
      if (id.length > 255) return 'a protocol id is longer than 255 octets'
      value.push(id.length, ...id)
    }
    return Uint8Array.from(value)
  },
  format: (value) => {
    const list: number[] = []
    for (const id of protocolIds(value)) {
      if (list.length > 0) list.push(COMMA)
      for (const octet of id) list.push(...(octet === COMMA || octet === BACKSLASH ? [BACKSLASH, octet] : [octet]))
    }
    return formatQuoted(Uint8Array.from(list))
  },
  isWellFormed: (value) => {
    let at = 0
    while (at < value.length && value[at]! > 0) at += 1 + value[at]!
    return value.length > 0 && at === value.length
  },
}

const port: SvcParamForm = {
  key: SvcParamKey.PORT,
  mnemonic: 'port',
  read: (text) => {
    const digits = asText(text)
    if (!/^[0-9]{1,5}$/.test(digits) || Number(digits) > 0xffff)
      return `invalid port "${digits}": expected a number from 0 to 65535`
    return Uint8Array.of(Number(digits) >> 8, Number(digits))
  },
  format: (value) => String((value[0]! << 8) | value[1]!),
  isWellFormed: (value) => value.length === 2,
}

const ech: SvcParamForm = {
  key: SvcParamKey.ECH,
  mnemonic: 'ech',
  read: (text) => readBase64(asText(text)) ?? 'expected base 64',
  format: (value) => (value.length === 0 ? '' : `"${value.toBase64()}"`),
  // BIND also serves an empty one.
  isWellFormed: () => true,
}

const dohpath: SvcParamForm = {
  key: SvcParamKey.DOHPATH,
  mnemonic: 'dohpath',
  read: (text) =>
    DOH_TEMPLATE.test(asText(text))
      ? Uint8Array.from(text)
      : 'expected a path with the variable dns, such as /dns-query{?dns}',
  format: (value) => (DOH_TEMPLATE.test(asText([...value])) ? formatQuoted(value) : undefined),
  isWellFormed: (value) => value.length > 0,
}

/** A path with the variable `dns` in one of its expressions: RFC 9461 section 5, RFC 6570 section 2. */
const DOH_TEMPLATE = /^\/.*\{[+#./;?&]?(?:[^{},]*,)*dns[,:*}]/s

const noDefaultAlpn: SvcParamForm = {
  key: SvcParamKey.NO_DEFAULT_ALPN,
  mnemonic: 'no-default-alpn',
  read: (text) => (text.length === 0 ? new Uint8Array(0) : 'it takes no value'),
  format: () => '',
  isWellFormed: (value) => value.length === 0,
}

function addressHint(key: number, mnemonic: string, octets: 4 | 16): SvcParamForm {
  return {
    key,
    mnemonic,
    read: (text) => {
      const value: number[] = []
      for (const part of asText(text).split(',')) {
        const address = readAddress(part)
        if (address?.length !== octets) return `invalid ${octets === 4 ? 'IPv4' : 'IPv6'} address "${part}"`
        value.push(...address)
      }
      return Uint8Array.from(value)
    },
    format: (value) => {
      const addresses: string[] = []
      for (let i = 0; i < value.length; i += octets) addresses.push(formatAddress(value.subarray(i, i + octets)))
      return addresses.join(',')
    },
    isWellFormed: (value) => value.length > 0 && value.length % octets === 0,
  }
}

const SVC_PARAM_FORMS: readonly SvcParamForm[] = [
  mandatory,
  alpn,
  noDefaultAlpn,
  port,
  addressHint(SvcParamKey.IPV4HINT, 'ipv4hint', 4),
  ech,
  addressHint(SvcParamKey.IPV6HINT, 'ipv6hint', 16),
  dohpath,
]

const COMMA = 0x2c
const BACKSLASH = 0x5c

function asText(octets: readonly number[]): string {
  return octets.map((octet) => String.fromCharCode(octet)).join('')
}

/** Splits at commas; `\,` and `\\` stand for themselves (RFC 9460 appendix A.1). */
function splitValueList(text: readonly number[]): number[][] {
  const items: number[][] = [[]]
  for (let i = 0; i < text.length; i++) {
    if (text[i] === COMMA) items.push([])
    else {
      if (text[i] === BACKSLASH && i + 1 < text.length) i++
      items[items.length - 1]!.push(text[i]!)
    }
  }
  return items
}

function protocolIds(value: Uint8Array): Uint8Array[] {
  const ids: Uint8Array[] = []
  for (let at = 0; at < value.length; at += 1 + value[at]!) ids.push(value.subarray(at + 1, at + 1 + value[at]!))
  return ids
}
