import { type DetailLookup, type ProbeTarget, type TargetDetail, TargetState } from '@windrose/health'
import { formatFirst, formatPlainCount } from '@windrose/text'
import type { BlindChecks } from '../replication/entries/server-body.ts'
import { isVoting, type Peer } from '../replication/peers.ts'
import type { EndpointIndex, IndexedEndpoint } from '../table/endpoint-index.ts'
import type { FoundProblem } from './problems.ts'

/** The facts from which this server reports endpoints that nobody votes on. */
export interface UnconfirmedFacts {
  readonly stale: readonly IndexedEndpoint[]
  /** The common results, by position of the target. */
  readonly states: Uint8Array
  readonly hasVerdict: (endpoint: string) => boolean
  /** This server's own results. */
  readonly detailOf: DetailLookup
  readonly peers: readonly Peer[]
  /** The lost server to which a target has pushed. */
  readonly strandedAt: (target: string) => string | undefined
}

/** Returns one problem for each site with endpoints on which nobody votes. An endpoint that has never worked is a different problem. */
export function findUnconfirmed(
  { configuration, targets }: EndpointIndex,
  found: UnconfirmedFacts,
): readonly FoundProblem[] {
  const { stale, states, hasVerdict, detailOf, peers, strandedAt } = found
  const isAwaited = ({ id, check }: ProbeTarget): boolean => check.type === 'push' && strandedAt(id) === undefined
  const bySite = new Map<number, { readonly id: string; readonly position: number; count: number }>()
  for (const { index, id, counting } of stale) {
    const position = counting.find((i) => states[i] === TargetState.none && !isAwaited(targets[i]!))
    if (position === undefined || (!hasVerdict(id) && detailOf(position)?.isBlind !== true)) continue
    const { site } = configuration.endpoints[index]!
    const first = bySite.getOrInsert(site, { id, position, count: 0 })
    first.count++
  }
  const notVoting = peers.flatMap((peer) => (isVoting(peer) ? [] : `${peer.vantage}/${peer.name}`)).slice(0, 3)
  return [...bySite].map(([site, { id, position, count }]) => {
    const subject = configuration.sites[site]!.name
    const { check, id: target } = targets[position]!
    const here = Array.isArray(check.vantages)
      ? `check ${check.name} has no vote from its vantages ${formatFirst(check.vantages, 3)}`
      : `check ${check.name} ${explainMissing(detailOf(position), strandedAt(target))}`
    const others = notVoting.length === 0 ? '' : `; ${notVoting.join(', ')} not voting`
    const which = count === 1 ? id : `${id} and ${count - 1} more at site ${subject}`
    const effect = check.withoutData === 'keep' ? 'keeping the last verdict' : 'preferring confirmed endpoints'
    const message = `no server or agent can check ${which}, ${effect}: ${here}${others}`
    return { level: 'error', subject, about: { site: subject }, message, notVoting }
  })
}

function explainMissing(detail: TargetDetail | undefined, receiver: string | undefined): string {
  if (receiver !== undefined) return `got its pushes at ${receiver}, so send them to another server`
  if (detail === undefined) return 'has no result here'
  return `${detail.isBlind ? 'cannot run' : 'cannot get through from'} here: ${detail.reason}`
}

/** The problem of a server or agent that cannot run some checks. `who` names it. */
export function blindProblem(who: string, subject: string, blind: BlindChecks | undefined): readonly FoundProblem[] {
  if (blind === undefined) return []
  const message = `${who} cannot run the checks of ${formatPlainCount(blind.count, 'target')}: ${blind.reason}`
  return [{ level: 'warn', subject, about: { machine: subject }, message, afterMs: BLIND_MS }]
}

/** Finds the servers and agents that cannot run some of their checks. */
export function findBlindPeers(own: BlindChecks | undefined, peers: readonly Peer[]): readonly FoundProblem[] {
  const others = peers.filter(isVoting).flatMap(({ kind, vantage, name, body }) => {
    return blindProblem(`${kind} ${vantage}/${name}`, `${vantage}/${name}`, body.blind)
  })
  return [...blindProblem('this server', '', own), ...others]
}

/** For how long a prober must be unable to run a check. A short lack of descriptors or processor time is no problem. */
const BLIND_MS = 4000
