import { hasMoreLines } from '@windrose/system'
import type { Problem } from '@windrose/text'
import { findUnreadable, lineComments } from '@windrose/text'
import { serviceReferenceSchema } from '../schema/name.ts'

/** A line of a `steer_file`. Lines and columns count from 1. */
export interface SteerLine {
  readonly line: number
  readonly name: string
  readonly nameColumn: number
  readonly service: string
  readonly serviceColumn: number
}

const STEER_LINES_MAX = 1_000_000

/**
 * Reads lines of `NAME SERVICE`, with spaces or tabs between them. A word that starts with `#` begins a comment. Yields an error
 * for every other line that is not empty, and only one for a file of more than `linesMax` lines, or that is not plain text.
 */
export function* readSteerFile(
  file: string,
  text: string,
  linesMax: number = STEER_LINES_MAX,
): Generator<SteerLine | Problem> {
  if (hasMoreLines(text, linesMax)) {
    const position = { file, line: linesMax + 1, column: 1 }
    const hint = 'steer a wildcard such as *.app, or split the zone'
    yield { severity: 'error', position, message: `more than ${linesMax} lines`, hint }
    return
  }
  const unreadable = findUnreadable(text, lineComments(/(?<!\S)#/))
  if (unreadable !== undefined) {
    const { line, column, message, hint } = unreadable
    yield { severity: 'error', position: { file, line, column }, message, hint }
    return
  }
  const valid = new Set<string>()
  for (let start = 0, line = 1; start < text.length; line++) {
    const error = (index: number, message: string, hint: string): Problem => ({
      severity: 'error',
      position: { file, line, column: index + 1 },
      message,
      hint,
    })
    const end = text.indexOf('\n', start) + 1 || text.length
    const [name, service, extra] = firstWords(text.slice(start, end))
    start = end
    if (name === undefined) continue
    if (service === undefined) yield error(name.index, 'a name without a service', FORM)
    else if (extra !== undefined) yield error(extra.index, 'more than two words', FORM)
    else if (valid.has(service[0]) || serviceReferenceSchema.safeParse(service[0]).success) {
      valid.add(service[0])
      yield { line, name: name[0], nameColumn: name.index + 1, service: service[0], serviceColumn: service.index + 1 }
    } else
      yield error(service.index, 'not a service', 'the name of a service, or SERVICE/SITE for its pool at one site')
  }
}

const FORM = 'expected NAME SERVICE, such as "www web"; a comment starts with #'

/** At most three words, before any comment. */
function firstWords(line: string): RegExpExecArray[] {
  const words: RegExpExecArray[] = []
  for (const word of line.matchAll(/\S+/g)) {
    if (word[0].startsWith('#') || words.push(word) === 3) break
  }
  return words
}
