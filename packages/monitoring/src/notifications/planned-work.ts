import type { Fleet } from '@windrose/fleet'
import { maxOf } from '@windrose/system'
import { seemsStoreOf } from '../status/find-causes.ts'

type Problem = Fleet['problems']['all'][number]

/** A server of the fleet, with the addresses on which it answers queries. */
export interface Listener {
  readonly vantage: string
  readonly addresses: readonly string[]
}

/**
 * Finds the problems that come from work at a site that is drained as a whole: the loss of its servers, agents and stores. They stay
 * in the status, but are no reason for a ticket until the drain ends. `listeners` include this server.
 */
export function findPlannedWork(fleet: Fleet, listeners: readonly Listener[]): ReadonlySet<Problem> {
  const sites = fleet.endpointIndex.configuration.sites.map(({ name }) => name)
  const drained = sites.filter((site) => fleet.outages.isUnderWork(site))
  if (drained.length === 0) return new Set()
  const problems = fleet.problems.all
  const homesOf = (address: string): readonly string[] =>
    listeners.flatMap(({ vantage, addresses }) => (addresses.includes(address) ? vantage : []))
  const areDrained = (homes: readonly string[]): boolean =>
    homes.length > 0 && homes.every((home) => drained.includes(home))
  const isMemberOf = (site: string, { kind, subject }: Problem): boolean =>
    kind === 'witness_lost' && subject.startsWith(`${site}/`)

  function isStoreThere({ subject, since }: Problem): boolean {
    const homes = homesOf(URL.parse(subject)?.hostname.replace(/^\[|\]$/g, '') ?? '')
    if (homes.length > 0) return areDrained(homes)
    return drained.some((site) => {
      const lostAt = maxOf(problems.flatMap((problem) => (isMemberOf(site, problem) ? problem.since : [])))
      return seemsStoreOf(site, sites, subject, since - lostAt)
    })
  }

  // Work on the network makes all others look lost from inside the site. The servers outside report what is really lost.
  const isLeftToOthers =
    drained.includes(fleet.vantage) &&
    fleet.roster.members.some(({ kind, vantage }) => kind === 'server' && !drained.includes(vantage)) &&
    problems.some(({ kind }) => kind === 'cut_off')

  return new Set(
    problems.filter((problem) => {
      if (isLeftToOthers && OF_CONTACT.includes(problem.kind)) return true
      if (problem.kind === 'stores_lost') return !isLastStore(problem) && isStoreThere(problem)
      if (problem.kind === 'name_server_unreachable') return areDrained(homesOf(problem.subject))
      return drained.some((site) => isMemberOf(site, problem))
    }),
  )
}

const OF_CONTACT: readonly Problem['kind'][] = [
  'cut_off',
  'stores_lost',
  'fleet_not_heard',
  'witness_lost',
  'name_server_unreachable',
]

/** A fleet without any store cannot even end the drain on all servers. */
function isLastStore({ kind, level }: Problem): boolean {
  return kind === 'stores_lost' && level === 'error'
}
