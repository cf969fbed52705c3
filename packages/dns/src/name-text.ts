import { readOctets } from './character-string.ts'
import { LABEL_OCTETS_MAX, NAME_OCTETS_MAX, type Name, ROOT } from './name.ts'

/** Why a text is not a valid name: one short sentence, without the text itself. */
export interface NameProblem {
  readonly problem: string
}

/**
 * Reads a name in presentation format (RFC 1035 section 5.1): labels separated by dots, `\.` and the like for a character with a
 * special meaning, `\DDD` for any octet in decimal. A name without a final dot is relative and needs `origin`; `@` alone is the
 * origin.
 */
export function readName(text: string, origin?: Name): Name | NameProblem {
  if (text === '@') return origin ?? { problem: 'the name @ needs an origin' }
  if (text === '.') return ROOT
  const octets = SCRATCH
  let length = 1
  let labelStart = 0
  for (let at = 0; at < text.length;) {
    const code = text.charCodeAt(at)
    if (code === DOT) {
      if (length - 1 === labelStart) return { problem: at === 0 ? 'a name cannot begin with a dot' : EMPTY_LABEL }
      octets[labelStart] = length - 1 - labelStart
      labelStart = length++
      at++
      continue
    }
    if (code >= 0x20 && code <= 0x7e && code !== BACKSLASH) {
      octets[length++] = code
      at++
    } else {
      const character = readCharacter(text, at)
      if (typeof character === 'string') return { problem: character }
      octets[length++] = character.octet
      at += character.length
    }
    if (length - 1 - labelStart > LABEL_OCTETS_MAX) return { problem: 'a label is longer than 63 octets' }
  }
  if (length === 1) return { problem: 'the name is empty' }
  octets[labelStart] = length - 1 - labelStart
  if (length - 1 === labelStart) return length > NAME_OCTETS_MAX ? { problem: TOO_LONG } : octets.slice(0, length)
  if (origin === undefined) return { problem: 'the name is relative (it has no final dot) and there is no origin' }
  if (length + origin.length > NAME_OCTETS_MAX) return { problem: TOO_LONG }
  octets.set(origin, length)
  return octets.slice(0, length + origin.length)
}

/** The name that is being read. What is written beyond its end is lost: the name is too long then. */
const SCRATCH = new Uint8Array(NAME_OCTETS_MAX)

/**
 * Reads a name in a master file. Unlike `readName`, it takes characters outside ASCII as the octets that they have in the file, as
 * BIND does. `NOT_ASCII` finds them.
 */
export function readFileName(text: string, origin: Name): Name | NameProblem {
  if (!NOT_ASCII.test(text)) return readName(text, origin)
  const escaped = text.replace(/\\[\x20-\x7e]|\\?([^\x20-\x7e])/gu, (found, character: string | undefined) => {
    if (character === undefined) return found
    const octets = readOctets(character) as number[]
    return octets.map((octet) => `\\${octet.toString().padStart(3, '0')}`).join('')
  })
  return readName(escaped, origin)
}

/** Matches a character outside printable ASCII. */
export const NOT_ASCII: RegExp = /[^\x20-\x7e]/
/** The hint for a name that has such a character. */
export const NOT_ASCII_HINT = 'resolvers ask for the xn-- form of such a name'

/**
 * Formats the name that starts at `start` in the octets: absolute, with escapes where a character would not be read back as
 * itself: `www.example.org.`.
 */
export function formatName(name: Uint8Array, start = 0): string {
  if (name[start] === 0) return '.'
  let text = ''
  for (let at = start; name[at]! > 0;) {
    const end = at + 1 + name[at]!
    for (at++; at < end; at++) text += ESCAPED_OCTETS[name[at]!]!
    text += '.'
  }
  return text
}

const EMPTY_LABEL = 'a label is empty (two dots in a row)'
const TOO_LONG = 'the name is longer than 255 octets'

/** Reads one character or escape of a label. Returns a string if it is invalid: the problem. */
function readCharacter(text: string, at: number): { octet: number; length: number } | string {
  const code = text.charCodeAt(at)
  if (code > 0x7e || code < 0x20) {
    return 'the name has a character outside ASCII; write it in its xn-- form, or each octet as \\DDD'
  }
  if (code !== BACKSLASH) return { octet: code, length: 1 }
  const next = text.charCodeAt(at + 1)
  if (Number.isNaN(next)) return 'the name ends in the middle of an escape'
  if (!isDigit(next)) {
    if (next > 0x7e || next < 0x20) return 'only a printable ASCII character can follow a backslash'
    return { octet: next, length: 2 }
  }
  const digits = text.slice(at + 1, at + 4)
  if (!/^[0-9]{3}$/.test(digits) || Number(digits) > 255)
    return `\\${digits} is not an octet: expected three digits, at most 255`
  return { octet: Number(digits), length: 4 }
}

const BACKSLASH = 0x5c
const DOT = 0x2e

function isDigit(code: number): boolean {
  return code >= 0x30 && code <= 0x39
}

/** The printed form of each octet in a label: characters with a special meaning in master files are escaped. */
const ESCAPED_OCTETS: readonly string[] = Array.from({ length: 256 }, (_, octet) => {
  if (octet <= 0x20 || octet >= 0x7f) return `\\${octet.toString().padStart(3, '0')}`
  const character = String.fromCharCode(octet)
  return '."();@$\\'.includes(character) ? `\\${character}` : character
})
