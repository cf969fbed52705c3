import type { LateCheck } from '@windrose/agent'
import { SEVERAL_TEAMS } from '@windrose/health'
import { formatSpan } from '@windrose/text'
import type { ServerBody } from '../replication/entries/server-body.ts'
import { isVoting, type Peer } from '../replication/peers.ts'
import type { FoundProblem } from './problems.ts'

/** How a prober lacks time, as its heartbeat has it. */
type Lateness = Pick<ServerBody, 'behind' | 'starved'>

/** The problem of a server or agent that probes less often than it should, or is too slow to time its probes. `who` names it. */
export function behindProblem(who: string, subject: string, { behind, starved }: Lateness): readonly FoundProblem[] {
  if (behind === undefined && starved === undefined) return []
  if (behind === undefined) {
    const message = `${who} could not run its probes for ${starved} % of the last minute, so it may overlook slow responses and lost packets: it lacks processor time`
    return [{ level: 'warn', subject, about: { machine: subject }, message, afterMs: BEHIND_MS }]
  }
  const { check, owner, intervalMs, realIntervalMs, lacks } = behind
  const team = owner === SEVERAL_TEAMS ? undefined : owner
  const whose = owner === undefined ? '' : ` for ${team === undefined ? 'several teams' : `team ${team}`}`
  const message = `${who} runs the check ${check}${whose} every ${formatSpan(realIntervalMs)} instead of every ${formatSpan(intervalMs)}: ${REMEDIES[lacks]}`
  return [{ level: 'warn', subject, about: { machine: subject, team }, message, afterMs: BEHIND_MS }]
}

/** Finds the servers and agents that probe less often than they should. */
export function findLateProbers(own: Lateness, peers: readonly Peer[]): readonly FoundProblem[] {
  const others = peers
    .filter(isVoting)
    .flatMap(({ kind, vantage, name, body }) => behindProblem(`${kind} ${vantage}/${name}`, `${vantage}/${name}`, body))
  return [...behindProblem('this server', '', own), ...others]
}

const REMEDIES: Readonly<Record<LateCheck['lacks'], string>> = {
  cpu: 'it lacks processor time; add keep_connection to checks with TLS and set the idle time of their origins above the interval, or lengthen the interval',
  descriptors: 'it lacks file descriptors; raise their limit (LimitNOFILE= in systemd)',
}

/** The wait before a late prober is reported. It is longer than one measurement, so that a single pause is not. */
const BEHIND_MS = 20_000
