import { printSpan } from '@windrose/text'
import type { Peer } from '../verdicts/peers.ts'
import type { FoundProblem } from './problems.ts'

/**
 * Compares the clocks of all processes. If most others disagree with this one, the problem is reported as its own,
 * with an empty subject: of two, nobody knows which is right. `notBefore` is a time that has certainly passed.
 */
export function findWrongClocks(peers: readonly Peer[], timeMs: number, notBefore: number): readonly FoundProblem[] {
  const warn = (subject: string, text: string): FoundProblem => {
    return { level: 'warn', subject, message: `${text}: check NTP`, afterMs: subject === '' ? 0 : SETTLE_MS }
  }
  if (timeMs < notBefore) {
    return [warn('', `the clock of this server reads ${new Date(timeMs).toISOString()}, before this release was built`)]
  }
  const clocks = peers.flatMap(({ kind, vantage, name, isAlive, ageMs, body: { time } }) =>
    isAlive && time !== undefined ? [{ kind, name: `${vantage}/${name}`, aheadMs: time + ageMs - timeMs }] : [],
  )
  const differing = clocks.filter(({ aheadMs }) => Math.abs(aheadMs) > TOLERANCE_MS)
  const [first] = differing
  if (first !== undefined && 2 * differing.length > clocks.length) {
    const own = warn('', `the clock of this server is ${printLead(-first.aheadMs)} that of ${first.name}`)
    return [{ ...own, afterMs: SETTLE_MS }]
  }
  return differing.map(({ kind, name, aheadMs }) =>
    warn(name, `the clock of ${kind} ${name} is ${printLead(aheadMs)} that of this server`),
  )
}

function printLead(ms: number): string {
  return `${printSpan(Math.abs(ms))} ${ms > 0 ? 'ahead of' : 'behind'}`
}

const TOLERANCE_MS = 60_000
/** After a pause of this process, the entries that it has read are old. */
const SETTLE_MS = 4000
