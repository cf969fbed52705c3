import { type EndpointIndex, type Fleet, stateOn } from '@windrose/fleet'
import { isUpState, seenUpAnywhere, TargetState } from '@windrose/health'

/**
 * Follows the addresses that rollouts have added, beyond their trials. A server's agreement does not prove that the vantages reach
 * them: the first server agrees before the others probe, and an address beside a working one aborts nothing.
 */
export class AddedAddresses {
  readonly #fleet: Fleet
  /** The id of the rollout, by the id of the endpoint. */
  #addedBy: ReadonlyMap<string, string> = new Map()

  constructor(fleet: Fleet) {
    this.#fleet = fleet
  }

  /** Notes the endpoints that a rollout has added. Call it when this server has switched to its revision. */
  record(rollout: string, before: EndpointIndex): void {
    const known = new Set(before.endpoints.map(({ id }) => id))
    const addedBy = new Map<string, string>()
    for (const { id } of this.#fleet.endpointIndex.endpoints) {
      const by = known.has(id) ? this.#addedBy.get(id) : rollout
      if (by !== undefined) addedBy.set(id, by)
    }
    this.#addedBy = addedBy
  }

  /** By rollout: its endpoints that some of the named vantages reach, but not most (C9). An address that none reaches is a spare. */
  findUnreached(): ReadonlyMap<string, readonly string[]> {
    const found = new Map<string, string[]>()
    if (this.#addedBy.size === 0) return found
    const { endpointIndex, votes, pushes, verdicts, clock } = this.#fleet
    const { endpoints, targets } = endpointIndex
    const common = pushes.overlay(endpointIndex, votes.global, clock.now(), verdicts)
    const anywhere = seenUpAnywhere([...votes.vantages.values()], targets.length)
    const bySome = common.map((state, i) => (targets[i]?.check.vantages === undefined ? state : anywhere[i]!))
    const byMost = common.map((state, i) => (votes.undecided.has(i) ? TargetState.none : state))
    for (const endpoint of endpoints) {
      const by = this.#addedBy.get(endpoint.id)
      if (by === undefined || isUpState(stateOn(endpoint, byMost)) || !isUpState(stateOn(endpoint, bySome))) continue
      found.getOrInsert(by, []).push(endpoint.id)
    }
    return found
  }
}
