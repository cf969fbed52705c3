import type { LateCheck } from '@windrose/agent'
import { SEVERAL_TEAMS } from '@windrose/health'
import { formatSpan } from '@windrose/text'
import { isVoting, type Peer } from '../replication/peers.ts'
import type { FoundProblem } from './problems.ts'

/** The problem of a server or agent that probes less often than it should. `who` names it. */
export function behindProblem(who: string, subject: string, behind: LateCheck | undefined): readonly FoundProblem[] {
  if (behind === undefined) return []
  const { check, owner, intervalMs, realIntervalMs, lacks } = behind
  const team = owner === SEVERAL_TEAMS ? undefined : owner
  const whose = owner === undefined ? '' : ` for ${team === undefined ? 'several teams' : `team ${team}`}`
  const message = `${who} runs the check ${check}${whose} every ${formatSpan(realIntervalMs)} instead of every ${formatSpan(intervalMs)}: ${REMEDIES[lacks]}`
  return [{ level: 'warn', subject, about: { machine: subject, team }, message, afterMs: BEHIND_MS }]
}

/** Finds the servers and agents that probe less often than they should. */
export function findLateProbers(own: LateCheck | undefined, peers: readonly Peer[]): readonly FoundProblem[] {
  const others = peers
    .filter(isVoting)
    .flatMap(({ kind, vantage, name, body }) =>
      behindProblem(`${kind} ${vantage}/${name}`, `${vantage}/${name}`, body.behind),
    )
  return [...behindProblem('this server', '', own), ...others]
}

const REMEDIES: Readonly<Record<LateCheck['lacks'], string>> = {
  cpu: 'it lacks processor time; add keep_connection to checks with TLS and set the idle time of their origins above the interval, or lengthen the interval',
  descriptors: 'it lacks file descriptors; raise their limit (LimitNOFILE= in systemd)',
}

/** The wait before a late prober is reported. It is longer than one measurement, so that a single pause is not. */
const BEHIND_MS = 20_000
