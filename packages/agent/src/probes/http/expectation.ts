import type { HttpRequestCheck } from '@windrose/health'
import type { Attempt } from '../attempt.ts'
import { matchPattern } from '../match-pattern.ts'

/**
 * The first expectation that a response with an accepted status does not meet; undefined if it meets all. Ends the attempt if a
 * pattern takes too long.
 */
export function missedExpectation(
  attempt: Attempt,
  { expectHeaders = [], expectBody, expectBodyMatches, bodyLimit }: HttpRequestCheck,
  headerText: (name: string) => string | undefined,
  body: Buffer,
): string | undefined {
  for (const { name, absent = false, equals, matches } of expectHeaders) {
    const header = `the header ${name}`
    const value = headerText(name.toLowerCase())
    if (absent !== (value === undefined)) return `${header} is ${absent ? 'present' : 'missing'}`
    if (value === undefined) continue
    if (equals !== undefined && value !== equals) return `${header} is not as expected`
    if (matches !== undefined && !matchPattern(attempt, matches, value, header)) return `${header} does not match`
  }
  const encoding = headerText('content-encoding') ?? ''
  const part = body.length < bodyLimit ? 'the body' : `the first ${bodyLimit} bytes of the body`
  const where = encoding === '' ? part : `${part}, which is encoded as ${encoding}`
  if (expectBody !== undefined && !body.includes(expectBody)) return `the expected text is not in ${where}`
  if (expectBodyMatches === undefined) return undefined
  const isMatch = matchPattern(attempt, expectBodyMatches, body.toString('utf8'), 'the body')
  return isMatch ? undefined : `the pattern does not match in ${where}`
}
