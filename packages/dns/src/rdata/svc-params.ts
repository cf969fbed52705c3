import { formatQuoted, readOctets } from '../character-string.ts'
import type { Field } from './field.ts'
import { formatSvcParamKey, mandatoryKeys, SvcParamKey, svcParamFormOf, svcParamKeyOf } from './svc-param-values.ts'
import type { Words } from './words.ts'

/**
 * The service parameters of SVCB and HTTPS, RFC 9460 sections 2.1 and 2.2: on the wire in ascending order of their
 * keys, each once; in a file in any order, as `key=value`, `key="value"` or `key`.
 */
export const svcParams: Field = {
  mayBeEmpty: true,
  parse: (reader, writer) => {
    const values = new Map<number, Uint8Array>()
    let last = -1
    while (reader.remaining > 0) {
      const key = reader.u16()
      const value = reader.take(reader.u16())
      if (key <= last || svcParamFormOf(key)?.isWellFormed(value) === false) reader.fail()
      if (reader.short) return
      last = key
      values.set(key, value)
      writer.u16(key)
      writer.u16(value.length)
      writer.bytes(value)
    }
    if (missingMandatory(values) !== undefined) reader.fail()
  },
  read: (words, writer) => {
    const values = new Map<number, Uint8Array>()
    const first = words.peek()
    while (!words.atEnd) readParam(words, values)
    const missing = missingMandatory(values)
    if (first === undefined || words.problem !== undefined) return
    if (missing !== undefined)
      words.refuse(first, `'mandatory' lists ${formatSvcParamKey(missing)}, which is not there`)
    if (values.has(SvcParamKey.NO_DEFAULT_ALPN) && !values.has(SvcParamKey.ALPN)) {
      words.refuse(first, "'no-default-alpn' needs 'alpn' beside it")
    }
    for (const [key, value] of [...values].sort(([a], [b]) => a - b)) {
      writer.u16(key)
      writer.u16(value.length)
      writer.bytes(value)
    }
  },
  format: (reader) => {
    const texts: string[] = []
    while (reader.remaining > 0) {
      const key = reader.u16()
      const value = reader.take(reader.u16())
      const form = svcParamFormOf(key)
      const text = form === undefined ? (value.length === 0 ? '' : formatQuoted(value)) : form.format(value)
      if (text === undefined) reader.fail()
      texts.push(text === '' ? formatSvcParamKey(key) : `${formatSvcParamKey(key)}=${text}`)
    }
    if (texts.includes('no-default-alpn') && !texts.some((text) => text.startsWith('alpn='))) reader.fail()
    return texts.join(' ')
  },
}

function readParam(words: Words, values: Map<number, Uint8Array>): void {
  const word = words.next('a parameter')!
  const equals = word.text.indexOf('=')
  const mnemonic = equals < 0 || word.quoted ? word.text : word.text.slice(0, equals)
  // A quote starts a new word: `alpn="h2"` is two words.
  const hasQuotes = equals === word.text.length - 1 && equals >= 0 && words.peek()?.quoted === true
  const written = hasQuotes ? words.next('a value')!.text : word.text.slice(equals + 1)
  const key = word.quoted ? undefined : svcParamKeyOf(mnemonic)
  if (key === undefined) {
    words.refuse(word, `unknown service parameter "${mnemonic}"`, 'such as alpn=h2,h3 or key667=text')
  } else if (values.has(key)) {
    words.refuse(word, `the parameter ${mnemonic} is listed twice`)
  } else {
    const text = readOctets(equals < 0 ? '' : written)
    const value = typeof text === 'string' ? text : readValue(key, mnemonic, text)
    if (typeof value === 'string') words.refuse(word, `${mnemonic}: ${value}`)
    else values.set(key, value)
  }
}

/**
 * Reads the value of a parameter. A known key that is written by number takes its value as plain octets, so the value is checked like a
 * received one.
 */
function readValue(key: number, mnemonic: string, text: readonly number[]): Uint8Array | string {
  const form = svcParamFormOf(key)
  const value = form === undefined || form.mnemonic !== mnemonic.toLowerCase() ? Uint8Array.from(text) : form.read(text)
  if (typeof value === 'string') return value
  return form?.isWellFormed(value) === false ? 'the value is missing or malformed' : value
}

/** The first key that `mandatory` lists, but that is missing. RFC 9460 section 8 forbids that. */
function missingMandatory(values: ReadonlyMap<number, Uint8Array>): number | undefined {
  const value = values.get(SvcParamKey.MANDATORY)
  return value === undefined ? undefined : mandatoryKeys(value).find((key) => !values.has(key))
}
