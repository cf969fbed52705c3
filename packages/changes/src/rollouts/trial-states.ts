import { type Fleet, type IndexedEndpoint, tallyNamed } from '@windrose/fleet'
import { type DetailLookup, isUpState, mayVote, TargetState } from '@windrose/health'

/** Whether this server's own probes of a target count. Otherwise it goes by the results of the others. */
function countsHere(fleet: Fleet): (position: number) => boolean {
  const { targets } = fleet.endpointIndex
  const self = fleet.prober.isCut ? undefined : fleet.voters().find(({ key }) => key === undefined)
  return (position) => self !== undefined && mayVote(self.vantage, targets[position]!.check)
}

/** The details of this server's probes, where they count. */
export function ownDetails(fleet: Fleet): DetailLookup {
  const counts = countsHere(fleet)
  const details = fleet.details()
  return (position) => (counts(position) ? details(position) : undefined)
}

/**
 * The common results. A target without a vote counts as down if its probe here has failed. The first server of a rollout
 * `isAhead` of the others.
 */
export function trialStates(fleet: Fleet, isAhead: boolean): Uint8Array {
  const { endpointIndex, votes, pushes, verdicts, clock } = fleet
  const details = ownDetails(fleet)
  const byNamed = namedStates(fleet, isAhead)
  return pushes.overlay(endpointIndex, votes.global, clock.now(), verdicts).map((state, i) => {
    if (endpointIndex.targets[i]!.check.vantages !== undefined) return byNamed(i)
    return state === TargetState.none && details(i)?.isUp === false ? TargetState.down : state
  })
}

/** The results of checks with `vantages`. */
function namedStates(fleet: Fleet, isAhead: boolean): (position: number) => number {
  const { endpointIndex, votes, peers } = fleet
  const behind = new Set<string | undefined>(
    peers.flatMap(({ kind, key }) => (isAhead && kind === 'server' ? key : [])),
  )
  const voters = fleet.voters()
  return (i) => {
    const state = votes.undecided.has(i) ? TargetState.none : votes.global[i]!
    if (isUpState(state)) return state
    const witnesses = voters.map((voter) => ({
      ...voter,
      detail: fleet.details(voter.key)(i),
      isBehind: behind.has(voter.key),
    }))
    const count = tallyNamed(witnesses, endpointIndex.targets, i)
    const named = count('reaches', 'behind', ...LACKING)
    const lacking = count(...LACKING)
    const isReached = count('reaches') > 0
    // The other servers probe a new target only after this one has agreed. If they can make a majority, their trials decide.
    const mayPass = count('behind') > 0 && 2 * lacking < named
    if (mayPass && (isReached || lacking === 0)) return TargetState.up
    if (!isReached) return count('fails', 'abstains') > 0 || named === 0 ? TargetState.down : state
    if (!votes.undecided.has(i)) return state
    // During a trial these failures do not become votes, so they are counted here.
    return 2 * count('fails') >= count('reaches', 'behind', 'fails', 'open') ? TargetState.down : state
  }
}

const LACKING = ['fails', 'abstains', 'open'] as const

/**
 * The states with this server's own results. A server does not vote on a target that it has never seen up, so the vote of the first server
 * alone would pass a new check.
 */
export function withOwnResults(fleet: Fleet, states: Uint8Array): Uint8Array {
  const { targets } = fleet.endpointIndex
  const counts = countsHere(fleet)
  const details = fleet.details()
  return states.map((state, i) => {
    if (!counts(i) || targets[i]!.check.type === 'push') return state
    const isUp = details(i)?.isUp
    return isUp === undefined ? TargetState.none : isUp ? state : TargetState.down
  })
}

/** Whether the "up" of an agent may still be for the timing before. Its details are always for the present one. */
export function awaitsAgents(fleet: Fleet, { counting }: IndexedEndpoint): boolean {
  const { targets } = fleet.endpointIndex
  const agents = new Set<string | undefined>(fleet.peers.flatMap(({ kind, key }) => (kind === 'agent' ? key : [])))
  return fleet
    .voters()
    .some(
      ({ key, states }) =>
        agents.has(key) &&
        counting.some(
          (i) => targets[i]!.check.type !== 'push' && isUpState(states[i]!) && !fleet.details(key)(i)?.isUp,
        ),
    )
}

/** Returns why some targets fail their checks: at this server, or else at another vantage that votes on them. */
export function findReason(fleet: Fleet, positions: readonly number[]): string | undefined {
  const { targets } = fleet.endpointIndex
  for (const { key, vantage } of fleet.voters()) {
    const details = positions.filter((i) => mayVote(vantage, targets[i]!.check)).map(fleet.details(key))
    const reason = details.find((detail) => detail?.isUp === false)?.reason
    if (reason !== undefined) return key === undefined ? reason : `${reason} (from ${vantage})`
  }
  return undefined
}
