import { type Rr, Rtype } from '@windrose/dns'
import { formatAddress, maskAddress } from '@windrose/ip'

/** The text of an SPF record, with one character for each octet. Undefined for other records. RFC 7208 sections 3.3 and 4.5. */
export function readSpf({ rtype, rdata }: Pick<Rr, 'rtype' | 'rdata'>): string | undefined {
  if (rtype !== Rtype.TXT && rtype !== Rtype.SPF) return undefined
  let text = ''
  for (let at = 0; at < rdata.length; at += 1 + rdata[at]!)
    text += String.fromCharCode(...rdata.subarray(at + 1, at + 1 + rdata[at]!))
  return /^v=spf1( |$)/i.test(text) ? text : undefined
}

/** The rdata for such a text, in strings of 255 octets. */
export function composeSpf(text: string): Uint8Array {
  const strings = text.match(/.{1,255}/gs) ?? []
  return Uint8Array.from(Buffer.from(strings.map((part) => String.fromCharCode(part.length) + part).join(''), 'latin1'))
}

/** A term of SPF that looks up the addresses of host names. RFC 7208 sections 5.3 and 5.5. */
export interface AddressTerm {
  readonly qualifier: string
  readonly mechanism: 'a' | 'ptr'
  /** In lower case, without a final dot. It may have macros, but not `%{d}`. */
  readonly domain: string
  /** The prefix lengths, if the term has them. */
  readonly length4: number | undefined
  readonly length6: number | undefined
}

/** Reads a term of the record at `owner`. Undefined for other terms, and for invalid ones. */
export function readAddressTerm(term: string, owner: string): AddressTerm | undefined {
  const found = /^([-+~?]?)(a|ptr)(?::(.+?))?(?:\/(\d{1,2}))?(?:\/\/(\d{1,3}))?$/.exec(term.toLowerCase())
  if (found === null) return undefined
  const [, qualifier = '', mechanism, domain = '%{d}', ...lengths] = found
  const [length4, length6] = lengths.map((length) => (length === undefined ? undefined : Number(length)))
  if ((length4 ?? 0) > 32 || (length6 ?? 0) > 128) return undefined
  const expanded = domain.replace(/\.$/, '').replaceAll('%{d}', () => owner)
  return { qualifier, mechanism: mechanism as 'a' | 'ptr', domain: expanded, length4, length6 }
}

/** The term that matches what an `a` term matched by one address of its domain, or by the host name that the domain led to. */
export function formatFixedTerm({ qualifier, length4, length6 }: AddressTerm, value: Uint8Array | string): string {
  if (typeof value === 'string')
    return `${qualifier}a:${value}${length4 === undefined ? '' : `/${length4}`}${length6 === undefined ? '' : `//${length6}`}`
  const [mechanism, length] = value.length === 4 ? ['ip4', length4] : ['ip6', length6]
  const network = length === undefined ? formatAddress(value) : `${formatAddress(maskAddress(value, length))}/${length}`
  return `${qualifier}${mechanism}:${network}`
}
