import { createContext, Script } from 'node:vm'
import type { PassiveBody } from '@windrose/health'
import type { ProbeAttempt } from './attempt.ts'

/**
 * Whether a regular expression matches anywhere in a text. Some patterns take extremely long on some texts: after 100 ms the
 * attempt ends as inconclusive, and the pattern is not tried again for a minute.
 */
export function matchPattern(attempt: ProbeAttempt, pattern: string, text: string, where: string): boolean {
  try {
    if ((slowUntil.get(pattern) ?? 0) <= performance.now()) {
      Object.assign(context, { pattern, text })
      return TEST.runInContext(context, { timeout: LIMIT_MS }) as boolean
    }
  } catch (error) {
    // An invalid pattern matches nothing.
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') return false
    slowUntil.set(pattern, performance.now() + REST_MS)
  }
  attempt.giveUp(`the pattern for ${where} takes too long to match`)
  return false
}

/** Whether a target has sent what a passive one sends. Ends the attempt if the pattern takes too long. */
export function matchPassive(attempt: ProbeAttempt, { body, bodyMatches }: PassiveBody, sent: Buffer): boolean {
  if (body !== undefined && !sent.includes(body)) return false
  return bodyMatches === undefined || matchPattern(attempt, bodyMatches, sent.toString('utf8'), 'the body')
}

const LIMIT_MS = 100
const REST_MS = 60_000
/** The script that runs a pattern. Its time limit also interrupts a running regular expression, which nothing else in Node does. */
const TEST = new Script('new RegExp(pattern, "u").test(text)')
const context = createContext({})
const slowUntil = new Map<string, number>()
