import type { Fleet, FoundNote } from '@windrose/fleet'
import { isUpState, positionsIn, TargetState } from '@windrose/health'
import { healthOf, isTakenOut } from '@windrose/steering'
import { formatFirst } from '@windrose/text'
import { type EndpointFault, faultAt } from './endpoint-fault.ts'

type Voter = ReturnType<Fleet['voters']>[number]

/** A target whose samples fail at one vantage. */
interface Path {
  readonly vantage: string
  readonly target: string
  /** Its count of failed samples since which the other half of the vantages have seen none. */
  readonly failuresBefore: number | undefined
  readonly isProven: boolean
}

/**
 * Finds the targets that half of the vantages find unreliable, while the other half see no probe fail (C8). Two servers are in this state
 * when the path between them loses packets. Each then blames the site of the other, so no client moves, and only a person can find out more.
 *
 * The scores of a fault that all have seen decay at different times, which looks the same for a while. So some samples must fail during the tie.
 */
export class UnreliablePaths {
  #paths: ReadonlyMap<string, Path> = new Map()

  /**
   * One note for each pair of places. `isPaged` says whether people know of an endpoint's trouble already. The paths of the `lossy`
   * vantages are left out, because these have a note of their own.
   */
  find(fleet: Fleet, isPaged: (fault: EndpointFault) => boolean, lossy: readonly string[] = []): readonly FoundNote[] {
    this.#follow(fleet)
    const faults = [...this.#paths.values()]
      .flatMap((path) => (path.isProven ? listFaults(path, fleet, isPaged) : []))
      .filter(({ vantage, site }) => !lossy.includes(vantage) && !lossy.includes(site))
    const vantages = new Set([...fleet.voters(), ...fleet.roster.members].map(({ vantage }) => vantage))
    const byPlaces = Map.groupBy(faults, ({ vantage, site }) => [...new Set([vantage, site])].sort().join(' and '))
    return [...byPlaces].map(([subject, all]) => {
      const untold = all.filter(({ isDormant }) => !isDormant)
      const named = (untold.length > 0 ? untold : all).sort((a, b) => (a.name < b.name ? -1 : 1))
      const names = formatFirst([...new Set(named.map(({ name }) => name))], NAMED)
      return {
        subject,
        about: { site: named[0]!.site },
        message: `the path ${formatEnds(named[0]!, vantages)} is unreliable: probes keep failing or stalling for ${names}; either side may lose packets, so no client moves`,
        isDormant: untold.length === 0,
      }
    })
  }

  #follow(fleet: Fleet): void {
    const voters = fleet.voters()
    const { known, voting } = fleet.contact.vantages
    const hearsAll = voting === known
    // A path that loses packets also loses the votes of the other side for a while.
    const isUnheard = ({ vantage }: Path): boolean => !hearsAll && !voters.some((voter) => voter.vantage === vantage)
    const next = new Map(this.#paths.entries().filter(([, path]) => isUnheard(path)))
    const ties = new Ties(fleet, voters)
    for (const voter of voters) {
      const { vantage, key = '', sampled } = voter
      for (const target of ties.suspectsOf(voter)) {
        const name = `${target} ${key}`
        const before = this.#paths.get(name)
        const failures = sampled?.[target]?.[1]
        if (before?.isProven || (before !== undefined && !hearsAll)) next.set(name, before)
        else if (hearsAll && ties.isTied(target)) {
          const failuresBefore = failures && Math.min(failures, before?.failuresBefore ?? failures)
          const goesOn = (failures ?? 0) - (failuresBefore ?? 0) >= FURTHER_FAILURES
          next.set(name, { vantage, target, failuresBefore, isProven: goesOn && ties.isConfirmedBy(voter, target) })
        }
      }
    }
    this.#paths = next
  }
}

/** Reads the scores of the voters at one moment. */
class Ties {
  readonly #fleet: Fleet
  readonly #vantages: readonly (readonly Voter[])[]
  readonly #confirmed: ReadonlyMap<Voter, ReadonlySet<string>>

  constructor(fleet: Fleet, voters: readonly Voter[]) {
    this.#fleet = fleet
    this.#vantages = [...Map.groupBy(voters, ({ vantage }) => vantage).values()]
    this.#confirmed = new Map(voters.map((voter) => [voter, new Set(voter.unreliable())]))
  }

  /** The ids of the targets that have failed a voter's samples lately. */
  suspectsOf(voter: Voter): ReadonlySet<string> {
    const counted = Object.keys(voter.sampled ?? {}).filter((id) => hasFailures(voter, id))
    return new Set([...this.#confirmed.get(voter)!, ...counted])
  }

  isConfirmedBy(voter: Voter, target: string): boolean {
    return this.#confirmed.get(voter)!.has(target)
  }

  isTied(target: string): boolean {
    const position = positionsIn(this.#fleet.endpointIndex.list).get(target)
    if (position === undefined) return false
    const voting = this.#vantages
      .map((voters) => voters.filter(({ states }) => states[position] !== TargetState.none))
      .filter(({ length }) => length > 0)
    const suspects = (voter: Voter): boolean => this.isConfirmedBy(voter, target) || hasFailures(voter, target)
    // Details arrive later than the counts in the beat.
    const isClean = (voter: Voter): boolean =>
      isUpState(voter.states[position]!) &&
      !hasFailures(voter, target) &&
      this.#fleet.details(voter.key)(position)?.failedPercent === undefined
    const isHalf = (holds: (voters: readonly Voter[]) => boolean): boolean =>
      2 * voting.filter(holds).length === voting.length
    return voting.length > 0 && isHalf((voters) => voters.some(suspects)) && isHalf((voters) => voters.every(isClean))
  }
}

/** Only its name tells at which site a vantage stands. Without that, the two directions of a path cannot be joined. */
function formatEnds({ vantage, site }: { vantage: string; site: string }, vantages: ReadonlySet<string>): string {
  if (vantage === site) return `from vantage ${vantage} to its own site`
  return vantages.has(site)
    ? `between ${[vantage, site].sort().join(' and ')}`
    : `from vantage ${vantage} to site ${site}`
}

function hasFailures({ sampled }: Voter, target: string): boolean {
  return (sampled?.[target]?.[1] ?? 0) > 0
}

/** An endpoint is dormant if something else tells of it, or an operator's work explains its failures. */
function listFaults(
  { vantage, target }: Path,
  { endpointIndex, verdicts }: Fleet,
  isPaged: (fault: EndpointFault) => boolean,
): readonly (EndpointFault & Pick<Path, 'vantage'>)[] {
  const { list, endpointsOf, table } = endpointIndex
  return (endpointsOf[positionsIn(list).get(target) ?? -1] ?? []).flatMap((endpoint) => {
    if (!endpoint.counting.some((position) => list.ids[position] === target)) return []
    const cell = healthOf(table.health, endpoint.index)
    const { isOnTrial, scoreExcusedUntil } = verdicts.records.of(endpoint)
    const isExcused = isOnTrial || scoreExcusedUntil !== undefined || isTakenOut(cell)
    const isKnown = cell.state !== 'up' || verdicts.unreliable.endpoints.has(endpoint.id)
    const fault = faultAt(endpointIndex, endpoint.index, false, vantage)
    return { ...fault, vantage, isDormant: isExcused || isKnown || isPaged(fault) }
  })
}

const NAMED = 3
/** So many samples must fail at one side, while the other sees none. A fault that all can see seldom does that by chance. */
const FURTHER_FAILURES = 3
