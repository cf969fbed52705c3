import { areMostWitnesses, type Fleet } from '@windrose/fleet'
import { isUnready, isUpState, TargetState } from '@windrose/health'
import type { Endpoint } from '@windrose/steering'
import type { Incident } from './incident.ts'
import { endpointsAt } from './inputs/avoided-pools.ts'

/** The present evidence for an open incident. */
export interface IncidentEvidence {
  /** The places that see the failure, if they are half of the known places or fewer; otherwise empty. */
  readonly seenFrom: readonly string[]
  /** Whether another place sees the same endpoint up. */
  readonly isDisputed: boolean
}

/** Returns the best evidence; undefined if no place sees an endpoint of the incident down now, as when it flaps or is unknown. */
export function findEvidence(fleet: Fleet, incident: Incident): IncidentEvidence | undefined {
  const { endpointIndex, votes, verdicts } = fleet
  const down = incidentEndpoints(fleet, incident).filter(({ id }) => verdicts.memoryOf(id).verdict === TargetState.down)
  // A verdict outlasts its votes: after a start or a cut, or when its only witness is lost. Pushes are no votes, and neither
  // is the report of a source.
  const isUnfounded = ({ index }: { index: number }): boolean => {
    const { counting, rule } = endpointIndex.endpoints[index]!
    const isSpared = (position: number): boolean =>
      endpointIndex.targets[position]!.check.type !== 'push' && votes.global[position] !== TargetState.down
    return !isUnready(rule) && counting.length > 0 && counting.every(isSpared)
  }
  if (down.every(isUnfounded)) return undefined
  const places = [...votes.vantages]
  let best: IncidentEvidence = { seenFrom: [], isDisputed: false }
  for (const position of down.flatMap(({ index }) => endpointIndex.endpoints[index]!.counting)) {
    if (votes.global[position] !== TargetState.down) continue
    const seenFrom = places.flatMap(([place, states]) => (states[position] === TargetState.down ? [place] : [])).sort()
    if (areMostWitnesses(seenFrom, fleet.contact)) return { seenFrom: [], isDisputed: false }
    const isDisputed = places.some(([, states]) => isUpState(states[position]!))
    if (seenFrom.length > best.seenFrom.length || (best.isDisputed && !isDisputed)) best = { seenFrom, isDisputed }
  }
  return best
}

/** The endpoints of the pools that an incident is about. */
export function incidentEndpoints({ endpointIndex }: Fleet, { site, services }: Incident): readonly Endpoint[] {
  const hurt = new Set(services.map(({ service }) => service))
  return endpointIndex.configuration.services.flatMap(
    (service) => (hurt.has(service.name) && endpointsAt(service, site)) || [],
  )
}

/** Lists the vantages that vote, if they are half of the known ones or fewer; otherwise none. */
export function findIsolatedPlaces(fleet: Fleet): readonly string[] {
  const places = [...fleet.votes.vantages.keys()].sort()
  return areMostWitnesses(places, fleet.contact) ? [] : places
}
