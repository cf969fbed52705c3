import { quoteStrings } from '../character-strings.ts'
import type { SourceValue } from '../source-value.ts'

/**
 * The fields of a value in the order of the rdata. Older versions of octoDNS use other names for some of them. A default follows
 * an `=`.
 */
const FIELDS: Readonly<Record<string, string>> = {
  CAA: 'flags=0 tag "value"',
  DS: 'key_tag|flags protocol|algorithm digest_type|algorithm digest|public_key',
  HTTPS: 'svcpriority targetname',
  MX: 'preference|priority exchange|value',
  NAPTR: 'order preference "flags" "service" "regexp" replacement',
  SRV: 'priority weight port target',
  SSHFP: 'algorithm fingerprint_type fingerprint',
  SVCB: 'svcpriority targetname',
  TLSA: 'certificate_usage selector matching_type certificate_association_data',
  URI: 'priority weight "target"',
  LOC: 'lat_degrees lat_minutes lat_seconds lat_direction long_degrees long_minutes long_seconds long_direction altitude size precision_horz precision_vert',
}

/** Formats a value of an octoDNS record in presentation format. */
export function formatOctodnsRdata(type: string, value: SourceValue): string | { readonly problem: string } {
  if (type === 'TXT' || type === 'SPF')
    return value.text === undefined ? { problem: 'expected a string' } : formatText(value.text)
  if (value.text !== undefined) return value.text
  if (!Object.hasOwn(FIELDS, type)) return { problem: 'windrose has no records of this type' }
  const words: string[] = []
  for (const field of FIELDS[type]!.split(' ')) {
    const [spellings = '', usual] = field.replaceAll('"', '').split('=')
    const names = spellings.split('|')
    const text = names.map((name) => value.textAt(name)).find((found) => found !== undefined) ?? usual
    if (text === undefined) return { problem: `the value has no ${names.join(' or ')}` }
    words.push(field.startsWith('"') ? quoteField(text) : text)
  }
  const parameters = (value.at('svcparams')?.entries ?? []).map(([key, { items }]) => {
    return items.length === 0 ? key : `${key}="${items.map(({ text }) => text).join(',')}"`
  })
  return [...words, ...parameters].join(' ')
}

/** Whether the regexp of a NAPTR value looks as if it was not written for a master file. */
export function hasLoneBackslash(value: SourceValue): boolean {
  return (value.textAt('regexp') ?? '').replace(/\\([\\"]|\d{3})/g, '').includes('\\')
}

/**
 * Quotes a field for a master file. octoDNS puts a field between quotes as it is, so it has the escapes of a master file already. It must
 * not end the quotes early.
 */
function quoteField(text: string): string {
  return `"${text.replace(/\\.|["\\]/g, (found) => found.padStart(2, '\\'))}"`
}

/** Formats the value of a TXT record. octoDNS writes a semicolon as `\;`, and accepts a text that is already split: `"one" "two"`. */
function formatText(text: string): string {
  const whole = text.replace(/^"([\s\S]*)"$/, '$1').replaceAll('" "', '')
  return quoteStrings(whole.replaceAll('\\;', ';'))
}
