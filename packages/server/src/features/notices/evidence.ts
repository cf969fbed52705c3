import type { Fleet } from '@windrose/fleet'
import { isVoting } from '@windrose/fleet'
import { BEAT_MS, detectionMs, isUpState, SILENCE_MS, TargetState } from '@windrose/health'
import type { Endpoint } from '@windrose/steering'
import type { Incident } from '../incidents/incident.ts'

/** The present evidence for an open incident. */
export interface Evidence {
  /** The places that see the failure, if they are half of the known places or fewer; otherwise empty. */
  readonly seenFrom: readonly string[]
  /** Another place sees the same endpoint up. */
  readonly isDisputed: boolean
}

/** Returns the best evidence; undefined if no place sees an endpoint of the incident down now, as when it flaps or is unknown. */
export function findEvidence(fleet: Fleet, incident: Incident): Evidence | undefined {
  const { endpointIndex, votes, verdicts } = fleet
  const down = endpointsOf(fleet, incident).filter(({ id }) => verdicts.memoryOf(id).verdict === TargetState.down)
  // A verdict outlasts its votes: after a start or a cut, or when its only witness is lost. Pushes are no votes.
  const isUnfounded = ({ index }: { index: number }): boolean => {
    const { counting } = endpointIndex.endpoints[index]!
    const isSpared = (position: number): boolean =>
      endpointIndex.targets[position]!.check.type !== 'push' && votes.global[position] !== TargetState.down
    return counting.length > 0 && counting.every(isSpared)
  }
  if (down.every(isUnfounded)) return undefined
  const places = [...votes.vantages]
  const known = countKnownPlaces(fleet)
  let best: Evidence = { seenFrom: [], isDisputed: false }
  for (const position of down.flatMap(({ index }) => endpointIndex.endpoints[index]!.counting)) {
    if (votes.global[position] !== TargetState.down) continue
    const seenFrom = places.flatMap(([place, states]) => (states[position] === TargetState.down ? [place] : [])).sort()
    if (2 * seenFrom.length > known) return { seenFrom: [], isDisputed: false }
    const isDisputed = places.some(([, states]) => isUpState(states[position]!))
    if (seenFrom.length > best.seenFrom.length || (best.isDisputed && !isDisputed)) best = { seenFrom, isDisputed }
  }
  return best
}

/** The endpoints of the pools that an incident is about. */
export function endpointsOf({ endpointIndex }: Fleet, { site, services }: Incident): readonly Endpoint[] {
  const hurt = new Set(services.map(({ service }) => service))
  return endpointIndex.configuration.services
    .flatMap(({ name, pools }) => (hurt.has(name) ? pools.filter(({ siteName }) => siteName === site) : []))
    .flatMap(({ endpoints }) => endpoints)
}

/** The places that vote, if they are half of the known places or fewer; otherwise empty. */
export function findIsolatedPlaces(fleet: Fleet): readonly string[] {
  const places = [...fleet.votes.vantages.keys()].sort()
  return 2 * places.length > countKnownPlaces(fleet) ? [] : places
}

function countKnownPlaces({ votes, peers }: Fleet): number {
  return new Set([...votes.vantages.keys(), ...peers.map(({ vantage }) => vantage)]).size
}

/** Notices repairs. For a while after one, verdicts still describe the fault: endpoints have to rise first. */
export class RepairWatch {
  readonly #fleet: Fleet
  #voting: ReadonlySet<string> = new Set()
  /** Milliseconds of LivedClock. */
  readonly #startedAt: number
  #joinedAt: number
  #cutAt = Number.NEGATIVE_INFINITY
  #recovery: { readonly of: unknown; readonly ms: number } | undefined

  constructor(fleet: Fleet) {
    this.#fleet = fleet
    this.#startedAt = fleet.clock.now()
    this.#joinedAt = this.#startedAt
  }

  /** Call it at every beat. Returns what has happened so recently that checks may not have followed. */
  poll(): { readonly hasStarted: boolean; readonly wasCut: boolean; readonly hasJoined: boolean } {
    const { peers, prober, clock } = this.#fleet
    const now = clock.now()
    const voting = peers.filter(isVoting).map(({ key }) => key)
    if (voting.some((key) => !this.#voting.has(key))) this.#joinedAt = now
    this.#voting = new Set(voting)
    if (prober.isCut) this.#cutAt = now
    const since = now - this.#recoveryMs()
    return { hasStarted: this.#startedAt > since, wasCut: this.#cutAt > since, hasJoined: this.#joinedAt > since }
  }

  /** How long the slowest check takes to change its result either way, and others to receive that. */
  #recoveryMs(): number {
    const { targets } = this.#fleet.endpointIndex
    if (this.#recovery?.of !== targets) {
      const slowest = targets.reduce((most, { check }) => {
        const changeMs = (Math.max(check.rise, check.fall) + 1) * check.intervalMs + check.timeoutMs
        return check.type === 'push' ? most : Math.max(most, changeMs, detectionMs(check))
      }, 0)
      this.#recovery = { of: targets, ms: Math.min(slowest, LONGEST_MS) + SILENCE_MS + BEAT_MS }
    }
    return this.#recovery.ms
  }
}

/** One check that runs hourly must not hold back the notices of all others. */
const LONGEST_MS = 120_000
