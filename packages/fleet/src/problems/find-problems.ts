import type { ProblemKind } from '@windrose/api'
import { TargetState } from '@windrose/health'
import { formatSpan } from '@windrose/text'
import type { ServerBody } from '../replication/entries/server-body.ts'
import type { Peer } from '../replication/peers.ts'
import type { ReplicationOptions } from '../replication/replication-options.ts'
import type { ServerTrust } from '../replication/server-trust.ts'
import type { FleetView } from '../verdicts/fleet-view.ts'
import { findBlindPeers, findUnconfirmed } from './blind-spots.ts'
import { findDifferences, findFleetProblems, findFullSites } from './fleet-problems.ts'
import { findLateProbers } from './late-probers.ts'
import { findLimitedChecks } from './limited-checks.ts'
import type { FoundProblem } from './problems.ts'
import { THIS_SERVER } from './problems.ts'

/** The options of a server that are needed to find the problems of its fleet. */
export interface ProblemOptions extends Pick<ReplicationOptions, 'stores' | 'namespace'> {
  /** A time that has certainly passed, in epoch milliseconds: a clock before it is wrong. */
  readonly notBefore?: number
}

/** The problems that are checked at every step. `own` is what this server has just sent to the others. */
export function findProblems(
  fleet: FleetView,
  { stores, namespace, notBefore = 0 }: ProblemOptions,
  own: ServerBody,
  trust: ServerTrust,
): ReadonlyMap<ProblemKind, readonly FoundProblem[]> {
  const { endpointIndex, peers, verdicts, votes, clock } = fleet
  const { isDisplaced, strangers } = fleet.replication.replicator
  const distrust = trust.explainDistrust(peers)
  const unconfirmed = findUnconfirmed(endpointIndex, {
    stale: verdicts.stale(endpointIndex),
    states: votes.global,
    hasVerdict: (id) => verdicts.memoryOf(id).verdict !== TargetState.none && !verdicts.records.find(id)?.absence,
    detailOf: fleet.details(),
    peers,
    strandedAt: (target) => fleet.pushes.strandedAt(target),
  })
  return new Map([
    ...findFleetProblems({
      stores,
      namespace,
      isCut: own.cut,
      isDisplaced,
      strangers,
      peers: fleet.roster.members,
      silentMs: (key) => clock.timeMs() - (fleet.roster.heardAt(key) ?? clock.timeMs()),
      isMissed: (peer) => isMissed(fleet, peer),
      basis: votes.basis,
      now: clock.now(),
    }),
    ['endpoints_unconfirmed', unconfirmed],
    ['checks_not_running', findBlindPeers(own.blind, peers)],
    ['probes_limited', findLimitedChecks(own.limited, peers)],
    ['prober_behind', findLateProbers(own, peers)],
    ['clock_wrong', findWrongClocks(peers, clock.timeMs(), notBefore)],
    ['site_full', findFullSites(fleet.capacity.sites(endpointIndex))],
    ['servers_differ', findDifferences(own, peers)],
    ['own_key_not_trusted', distrust ? [{ level: 'error', subject: '', about: THIS_SERVER, message: distrust }] : []],
  ])
}

/** Whether a store has worked for long enough since a member was last heard, in this process or an earlier one. */
function isMissed({ replication, roster, clock }: FleetView, { key, ageMs, knownMs }: Peer): boolean {
  const { watchedFrom } = replication.replicator
  if (Number.isFinite(watchedFrom)) return clock.now() - Math.min(ageMs, knownMs) < watchedFrom
  return (roster.heardAt(key) ?? Number.POSITIVE_INFINITY) < (replication.watchedAt ?? 0)
}

/**
 * Compares the clocks of all processes. If most others disagree with this one, the problem is reported as its own,
 * with an empty subject: of two, nobody knows which is right. `notBefore` is a time that has certainly passed.
 */
function findWrongClocks(peers: readonly Peer[], timeMs: number, notBefore: number): readonly FoundProblem[] {
  const warn = (subject: string, text: string): FoundProblem => {
    return {
      level: 'warn',
      subject,
      about: { machine: subject },
      message: `${text}: check NTP`,
      afterMs: subject === '' ? 0 : SETTLE_MS,
    }
  }
  if (timeMs < notBefore) {
    return [warn('', `the clock of this server reads ${new Date(timeMs).toISOString()}, before this release was built`)]
  }
  const clocks = peers.flatMap(({ kind, vantage, name, isAlive, ageMs, body: { time } }) =>
    isAlive && time !== undefined ? [{ kind, name: `${vantage}/${name}`, aheadMs: time + ageMs - timeMs }] : [],
  )
  const differing = clocks.filter(({ aheadMs }) => Math.abs(aheadMs) > CLOCK_TOLERANCE_MS)
  const [first] = differing
  if (first !== undefined && 2 * differing.length > clocks.length) {
    const own = warn('', `the clock of this server is ${formatLead(-first.aheadMs)} that of ${first.name}`)
    return [{ ...own, afterMs: SETTLE_MS }]
  }
  return differing.map(({ kind, name, aheadMs }) =>
    warn(name, `the clock of ${kind} ${name} is ${formatLead(aheadMs)} that of this server`),
  )
}

function formatLead(ms: number): string {
  return `${formatSpan(Math.abs(ms))} ${ms > 0 ? 'ahead of' : 'behind'}`
}

/** The largest difference between two clocks that is not reported. */
export const CLOCK_TOLERANCE_MS = 60_000
/** The wait before a wrong clock is reported. After a pause of this process, the entries that it has read are old. */
const SETTLE_MS = 4000
