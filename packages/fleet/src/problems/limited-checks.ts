import type { LimitedCheck } from '@windrose/agent'
import { SEVERAL_TEAMS } from '@windrose/health'
import { formatSpan } from '@windrose/text'
import { isVoting, type Peer } from '../replication/peers.ts'
import type { FoundProblem } from './problems.ts'

/** One problem for each check whose origins limit the probes of any server or agent. It names the slowest address. */
export function findLimitedChecks(own: readonly LimitedCheck[] = [], peers: readonly Peer[]): readonly FoundProblem[] {
  const all = [...own, ...peers.filter(isVoting).flatMap(({ body }) => body.limited ?? [])]
  all.sort((a, b) => b.intervalMs - a.intervalMs || a.address.localeCompare(b.address))
  return [...Map.groupBy(all, ({ check }) => check)].map(([subject, [slowest]]) => {
    const { owner, address, sign, intervalMs, usualIntervalMs } = slowest!
    const effect =
      intervalMs > usualIntervalMs
        ? `probes it every ${formatSpan(intervalMs)} instead of every ${formatSpan(usualIntervalMs)}`
        : 'sends it fewer extra probes'
    const message = `${address} ${SIGNS[sign]}, so the check ${subject} ${effect}, and may find a failure late`
    return { level: 'warn', subject, about: { team: owner === SEVERAL_TEAMS ? undefined : owner }, message }
  })
}

const SIGNS: Readonly<Record<LimitedCheck['sign'], string>> = {
  requests: 'responds to probes with status 429, as a rate limit or a quota does',
  connections: 'rejects new connections at the usual pace, as "ufw limit" does',
}
