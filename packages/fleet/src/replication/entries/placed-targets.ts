import { hash } from 'node:crypto'
import { type Configuration, teamOfService } from '@windrose/config'
import { changedPositions, goneFrom, type ProbeTarget, SEVERAL_TEAMS } from '@windrose/health'
import type { EndpointIndex } from '../../table/endpoint-index.ts'

/** All targets as probers get them: with their sites, pools and owners. */
export function targetsToProbe(endpointIndex: EndpointIndex): readonly ProbeTarget[] {
  return endpointIndex.targets.map((_, position) => placeTarget(endpointIndex, position))
}

/** The targets that have come and gone, as probers get them. One of a source with other pools, owners or hosts counts as added. */
export function targetsBetween(
  before: EndpointIndex,
  after: EndpointIndex,
): { readonly added: readonly ProbeTarget[]; readonly gone: readonly string[] } {
  const { list } = after
  const moved = new Map(
    changedPositions(before.list.ids, list.ids).map((position) => [before.list.ids[position], position]),
  )
  const added: ProbeTarget[] = []
  for (let position = after.common.ids.length; position < list.ids.length; position++) {
    if (after.usersOf[position] === before.usersOf[position]) continue
    const id = list.ids[position]
    const earlier = before.list.ids[position] === id ? position : moved.get(id)
    const target = placeTarget(after, position)
    const known = earlier === undefined ? undefined : placeTarget(before, earlier)
    if (known?.check !== target.check || known.pool !== target.pool || known.owner !== target.owner) added.push(target)
  }
  return { added, gone: goneFrom(before.list, list) }
}

function placeTarget({ targets, usersOf, common, configuration }: EndpointIndex, position: number): ProbeTarget {
  const { endpoints, services, sites } = configuration
  const target = targets[position]!
  const users = usersOf[position]!.map(({ index }) => endpoints[index]!)
  const site = users[0] && sites[users[0].site]?.name
  if (site === undefined) return target
  // The targets of the configuration travel only as a whole, so no source may change their pools or owners.
  const members = position < common.ids.length ? users.filter(({ probes }) => probes === undefined) : users
  const owner = ownerOf(configuration, members)
  const placed = { site, ...(owner !== undefined && { owner }), ...target }
  if ((target.check.keepConnectionMs ?? target.check.downAfterMs) === undefined) return placed
  const pools = new Set(members.map((user) => `${services[user.service]!.name}/${sites[user.site]?.name}`))
  // Thousands of pools can share a target. If two hashes collide, their pools only share their turns.
  const digest = hash('sha256', `${target.family} ${[...pools].sort()}`, 'base64url')
  return { pool: digest.slice(0, 6), ...placed }
}

function ownerOf(configuration: EndpointIndex['configuration'], users: Configuration['endpoints']): string | undefined {
  if (configuration.teams === undefined) return undefined
  const teams = users.map(({ service }) => teamOfService(configuration, configuration.services[service]!.name)?.name)
  if (teams.includes(undefined)) return undefined
  return teams.every((team) => team === teams[0]) ? teams[0] : SEVERAL_TEAMS
}
