import type { ClientsBody, ClientsRequest } from '@windrose/api'
import { Geographies } from '@windrose/snapshot'
import { someHealth } from '@windrose/steering'
import { realMachine } from '@windrose/system'
import { compareStates, type PresentState, type WhatIfRefusal } from '../compare-states.ts'
import { allAlive } from '../verdict-tables.ts'
import type { Census, CountedFamilies } from './census.ts'
import { compareServices } from './compared-services.ts'
import { mapRegions } from './map-regions.ts'
import type { ComparedSides } from './measure-demand.ts'
import type { MovedService } from './measured-loads.ts'
import { openCensus, orRefusal } from './open-census.ts'
import { ServiceKinds } from './service-kinds.ts'
import { ServiceMoves } from './service-moves.ts'
import { SiteNumbers } from './site-numbers.ts'
import { sumUnits } from './weigh-clients.ts'

/** Where clients go, and how many there are: the numbers are the same until the client map or a database changes. */
export interface CountedClients {
  readonly body: Omit<ClientsBody, 'loads'>
  readonly counted: CountedFamilies
  /** The clients of all services that a drain moves: a site serves them all. */
  readonly moved: readonly MovedService[]
}

/**
 * Compares the present sites of a service's clients with those if nothing had failed and no override in force. With `drain`,
 * compares the sites during that drain with the present ones; with `only`, the drain covers this service alone. Without `known`
 * clients it reads the databases and counts them.
 */
export async function runClients(
  present: PresentState,
  { service: name, type, drain, only, services, replaces }: ClientsRequest,
  known?: CountedFamilies,
): Promise<CountedClients | WhatIfRefusal> {
  const geographies = new Geographies(realMachine)
  const sites = drain === undefined ? [] : [drain]
  const pools = sites.map((text) => {
    const [site, share] = text.split('=')
    return { target: `${name}/${site}`, state: 'drained' as const, share }
  })
  const requested = only === undefined ? { kill: [], drain: sites, set: [] } : { kill: [], drain: [], set: pools }
  const replaced = replaces?.split(',') ?? []
  const overrides = present.overrides.filter(({ id }) => !replaced.includes(id))
  const now = await compareStates({ ...present, overrides }, undefined, requested, geographies)
  if (!('before' in now)) return now
  const { compiled, aliases, nowMs } = present
  const roles = present.health &&
    someHealth(present.health, ({ state }) => state === 'passive') && {
      health: allAlive(compiled.configuration, present.health),
    }
  const allWell: PresentState = {
    compiled,
    nowMs,
    overrides: [],
    ...(aliases === undefined ? {} : { aliases }),
    ...roles,
  }
  const baseline = drain === undefined ? allWell : replaces === undefined ? undefined : present
  const usual = baseline ? await compareStates(baseline, undefined, undefined, geographies) : now
  if (!('before' in usual)) return usual
  const numbers = new SiteNumbers()
  const siteOf = numbers.reader(compiled.configuration)
  const sides = { before: { side: usual.before, siteOf }, after: { side: now.after, siteOf } }
  const compared = compareServices({ service: name, name: undefined, type }, sides)
  if ('problem' in compared) return compared
  // Exactly one service was requested.
  const { before, after } = compared[0]!
  const census = openCensus(compiled.configuration, geographies, known)
  return orRefusal(() => {
    const clients = census.of(before, after)
    const moves = new ServiceMoves(before, after, type === 'A' ? 'ipv4' : 'ipv6')
    const nameOf = (site: number): string | null => numbers.name(site)
    const { by, sums, movedByCountry } = clients.weigh(moves, present.recent?.get(name))
    const movedWeights = movedByCountry()
    const { byCountry, regionsOf } = clients.count(type === 'A' ? 4 : 6)
    const counted = byCountry
      .map((country, index) => ({ ...country, regions: () => regionsOf(index) }))
      .filter(({ classes }) => classes.length > 0)
      .sort((a, b) => sumUnits(b.classes) - sumUnits(a.classes) || (a.country < b.country ? -1 : 1))
    const countries = counted.map(({ country, classes, regions }) => {
      const { units, before, after } = moves.sum(classes).toBody(nameOf)
      const mapped = mapRegions(regions, { before, after }, moves, numbers)
      return [country, { units, before, after, movedWeight: movedWeights.get(country)!, regions: mapped }] as const
    })
    const all = moves.sum(counted.flatMap(({ classes }) => classes)).toBody(nameOf)
    const weighted = { by, ...sums.toBody(nameOf) }
    const listsAll = services === 'all'
    // Only sites with a capacity have a load to move.
    const movesLoad = drain !== undefined && Boolean(present.measured?.sites.length)
    const moved = listsAll || movesLoad ? moveAll(census, present, sides, numbers) : []
    return {
      body: {
        service: name,
        type,
        ...all,
        weighted,
        countries: Object.fromEntries(countries),
        ...(listsAll && { services: moved }),
      },
      counted: census.counted,
      moved,
    }
  })
}

/** The moves of the clients of every service, as a simulation has them. */
function moveAll(
  census: Census,
  { recent }: PresentState,
  sides: ComparedSides,
  numbers: SiteNumbers,
): NonNullable<ClientsBody['services']> {
  const compared = compareServices({ service: undefined, name: undefined, type: 'A' }, sides)
  if ('problem' in compared) return []
  const kinds = new ServiceKinds(sides.before.side, sides.after.side, recent)
  const byKind = new Map<string, Pick<ClientsBody, 'moves' | 'weighted'>>()
  const nameOf = (site: number): string | null => numbers.name(site)
  return compared.map(({ before, after }) => {
    const { name } = after.service!
    const kind = kinds.of(before.service, after.service)
    if (!byKind.has(kind)) {
      const clients = census.of(before, after)
      const moves = new ServiceMoves(before, after, 'ipv4')
      const { by, sums } = clients.weigh(moves, recent?.get(name))
      const networks = moves.sum(clients.count(4).byCountry.flatMap(({ classes }) => classes)).toBody(nameOf)
      byKind.set(kind, { moves: networks.moves, weighted: { by, ...sums.toBody(nameOf) } })
    }
    return { service: name, ...byKind.get(kind)! }
  })
}
