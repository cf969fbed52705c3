import { type DetailLookup, type Votes, Word } from '@windrose/health'
import type { LoadSharing } from '../capacity/load-sharing.ts'
import type { ServerBody } from '../entries/server-body.ts'
import type { FleetOptions } from '../fleet-options.ts'
import type { Witness } from '../verdicts/peers.ts'
import type { Verdicts } from '../verdicts/verdicts.ts'
import type { Watched } from '../verdicts/watched.ts'
import { findBlindWitnesses, findUnconfirmed } from './blind-spots.ts'
import { findDifferences, findFleetProblems, findFullSites } from './fleet-problems.ts'
import type { Found, ProblemClock, ProblemKind } from './problems.ts'
import { findWrongClocks } from './wrong-clocks.ts'

interface FleetState {
  readonly watched: Watched
  readonly witnesses: readonly Witness[]
  readonly verdicts: Verdicts
  readonly votes: Votes
  readonly capacity: LoadSharing
  readonly clock: ProblemClock
  readonly exchange: { readonly isDisplaced: boolean }
  details(): DetailLookup
}

/** The problems that are looked for at every step. `own` is what this server has just sent to the others. */
export function findProblems(
  fleet: FleetState,
  { stores, notBefore = 0 }: Pick<FleetOptions, 'stores' | 'notBefore'>,
  own: ServerBody,
): ReadonlyMap<ProblemKind, readonly Found[]> {
  const { watched, witnesses, verdicts, votes, clock } = fleet
  const { isDisplaced } = fleet.exchange
  const unconfirmed = findUnconfirmed(watched, {
    stale: verdicts.stale(watched),
    words: votes.global,
    hasVerdict: (id) => verdicts.memoryOf(id).verdict !== Word.none,
    detailOf: fleet.details(),
    witnesses,
  })
  return new Map([
    ...findFleetProblems({ stores, isCut: own.cut, isDisplaced, witnesses, basis: votes.basis, now: clock.now() }),
    ['endpoints_unconfirmed', unconfirmed],
    ['checks_not_running', findBlindWitnesses(own.blind, witnesses)],
    ['clock_wrong', findWrongClocks(witnesses, clock.timeMs(), notBefore)],
    ['site_full', findFullSites(fleet.capacity.sites(watched))],
    ['servers_differ', findDifferences(own, witnesses)],
  ])
}
