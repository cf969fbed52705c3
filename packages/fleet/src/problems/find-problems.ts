import { type DetailLookup, TargetState, type Votes } from '@windrose/health'
import type { LoadSharing } from '../capacity/load-sharing.ts'
import type { ServerBody } from '../entries/server-body.ts'
import type { FleetOptions } from '../fleet-options.ts'
import type { EndpointIndex } from '../verdicts/endpoint-index.ts'
import type { Peer } from '../verdicts/peers.ts'
import type { Verdicts } from '../verdicts/verdicts.ts'
import { findBlindPeers, findUnconfirmed } from './blind-spots.ts'
import { findDifferences, findFleetProblems, findFullSites } from './fleet-problems.ts'
import type { FoundProblem, ProblemClock, ProblemKind } from './problems.ts'
import { findWrongClocks } from './wrong-clocks.ts'

interface FleetState {
  readonly endpointIndex: EndpointIndex
  readonly peers: readonly Peer[]
  readonly verdicts: Verdicts
  readonly votes: Votes
  readonly capacity: LoadSharing
  readonly clock: ProblemClock
  readonly replicator: { readonly isDisplaced: boolean }
  details(): DetailLookup
}

/** The problems that are looked for at every step. `own` is what this server has just sent to the others. */
export function findProblems(
  fleet: FleetState,
  { stores, namespace, notBefore = 0 }: Pick<FleetOptions, 'stores' | 'namespace' | 'notBefore'>,
  own: ServerBody,
): ReadonlyMap<ProblemKind, readonly FoundProblem[]> {
  const { endpointIndex, peers, verdicts, votes, clock } = fleet
  const { isDisplaced } = fleet.replicator
  const unconfirmed = findUnconfirmed(endpointIndex, {
    stale: verdicts.stale(endpointIndex),
    states: votes.global,
    hasVerdict: (id) => verdicts.memoryOf(id).verdict !== TargetState.none,
    detailOf: fleet.details(),
    peers,
  })
  return new Map([
    ...findFleetProblems({
      stores,
      namespace,
      isCut: own.cut,
      isDisplaced,
      peers,
      basis: votes.basis,
      now: clock.now(),
    }),
    ['endpoints_unconfirmed', unconfirmed],
    ['checks_not_running', findBlindPeers(own.blind, peers)],
    ['clock_wrong', findWrongClocks(peers, clock.timeMs(), notBefore)],
    ['site_full', findFullSites(fleet.capacity.sites(endpointIndex))],
    ['servers_differ', findDifferences(own, peers)],
  ])
}
