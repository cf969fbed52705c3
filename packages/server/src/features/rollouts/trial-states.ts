import type { Fleet } from '@windrose/fleet'
import { type DetailLookup, hasFamily, isUpState, mayVote, TargetState } from '@windrose/health'

/** Whether this server's own probes of a target count. Otherwise it goes by the results of the others. */
function countsHere(fleet: Fleet): (position: number) => boolean {
  const { targets } = fleet.endpointIndex
  const self = fleet.prober.isCut ? undefined : fleet.voters().find(({ key }) => key === undefined)
  return (position) => self !== undefined && mayVote(self.vantage, targets[position]!.check)
}

/** The details of this server's probes, where they count. */
export function ownDetails(fleet: Fleet): DetailLookup {
  const [counts, details] = [countsHere(fleet), fleet.details()]
  return (position) => (counts(position) ? details(position) : undefined)
}

/**
 * The common results. A target without a vote counts as down if its probe here has failed. The first server of a rollout
 * `isAhead` of the others.
 */
export function statesOf(fleet: Fleet, isAhead: boolean): Uint8Array {
  const { endpointIndex, votes, pushes, verdicts, clock } = fleet
  const [details, byNamed] = [ownDetails(fleet), namedStates(fleet, isAhead)]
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
    const named = voters.filter(({ vantage }) => mayVote(vantage, endpointIndex.targets[i]!.check))
    const probing = named.filter(({ key }) => !behind.has(key) || fleet.details(key)(i) !== undefined)
    const lacking = probing.filter(({ states }) => !isUpState(states[i]!))
    const isReached = lacking.length < probing.length
    // The other servers probe a new target only after this one has agreed. If they can make a majority, their trials decide.
    const mayPass = probing.length < named.length && 2 * countVantages(lacking) < countVantages(named)
    if (mayPass && (isReached || probing.length === 0)) return TargetState.up
    const failing = lacking.filter(({ key }) => fleet.details(key)(i)?.isUp === false)
    if (!isReached) return failing.length > 0 || named.length === 0 ? TargetState.down : state
    if (!votes.undecided.has(i)) return state
    // During a trial these failures do not become votes, so they are counted here.
    const against = failing.filter(
      ({ key, states, reported }) =>
        states[i] === TargetState.down ||
        (fleet.details(key)(i)!.hasFailed && hasFamily(reported, endpointIndex.targets, i)),
    )
    const all = named.filter((one) => against.includes(one) || !failing.includes(one))
    return 2 * countVantages(against) >= countVantages(all) ? TargetState.down : state
  }
}

function countVantages(voters: readonly { readonly vantage: string }[]): number {
  return new Set(voters.map(({ vantage }) => vantage)).size
}

/** A server does not vote on a target that it has never seen up, so the vote of the first server alone would pass a new check. */
export function withOwnResults(fleet: Fleet, states: Uint8Array): Uint8Array {
  const [{ targets }, counts, details] = [fleet.endpointIndex, countsHere(fleet), fleet.details()]
  return states.map((state, i) => {
    if (!counts(i) || targets[i]!.check.type === 'push') return state
    const isUp = details(i)?.isUp
    return isUp === undefined ? TargetState.none : isUp ? state : TargetState.down
  })
}

/** Why some targets fail: here, or else at another place that votes on them. */
export function findReason(fleet: Fleet, positions: readonly number[]): string | undefined {
  const { targets } = fleet.endpointIndex
  for (const { key, vantage } of fleet.voters()) {
    const details = positions.filter((i) => mayVote(vantage, targets[i]!.check)).map(fleet.details(key))
    const reason = details.find((one) => one?.isUp === false)?.reason
    if (reason !== undefined) return key === undefined ? reason : `${reason} (from ${vantage})`
  }
  return undefined
}
