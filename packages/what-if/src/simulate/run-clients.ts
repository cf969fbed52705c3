import type { ClientsBody, ClientsRequest } from '@windrose/api'
import { type CompileRefusal, Geographies } from '@windrose/snapshot'
import { realMachine } from '@windrose/system'
import { compareStates, type PresentState, type WhatIfRefusal } from '../compare-states.ts'
import { clientSpace } from './client-space.ts'
import { compareServices } from './compared-services.ts'
import { type ClassCount, type CountedRegion, countClients } from './count-clients.ts'
import { mapRegions } from './map-regions.ts'
import type { ComparedSides } from './measure-demand.ts'
import type { MovedService } from './measured-loads.ts'
import { ServiceKinds } from './service-kinds.ts'
import { ServiceMoves } from './service-moves.ts'
import { SiteNumbers } from './site-numbers.ts'
import { type CountryClasses, unitsOf, type WeighedClients, weighClients } from './weigh-clients.ts'

/** The clients of a country, by class. */
export interface CountedCountry extends CountryClasses {
  readonly regions: readonly CountedRegion[]
}

/** Where clients go, and how many there are: the numbers are the same until the client map or a database changes. */
export interface CountedClients {
  readonly body: Omit<ClientsBody, 'loads'>
  readonly counted: readonly CountedCountry[]
  /** What a drain moves, of all services: a site serves them all. */
  readonly moved: readonly MovedService[]
}

/**
 * Compares the present sites of a service's clients with those if everything were up and no override in force. With `drain`,
 * compares the sites during that drain with the present ones; with `only`, the drain covers this service alone. Without `known`
 * clients it reads the databases and counts them.
 */
export async function runClients(
  present: PresentState,
  { service: name, type, drain, only }: ClientsRequest,
  known?: readonly CountedCountry[],
): Promise<CountedClients | WhatIfRefusal> {
  const geographies = new Geographies(realMachine)
  const sites = drain === undefined ? [] : [drain]
  const pools = sites.map((site) => ({ target: `${name}/${site}`, state: 'drained' as const }))
  const requested = only === undefined ? { kill: [], drain: sites, set: [] } : { kill: [], drain: [], set: pools }
  const now = await compareStates(present, undefined, requested, geographies)
  if (!('before' in now)) return now
  const { compiled, aliases, nowMs } = present
  const allWell: PresentState = { compiled, nowMs, overrides: [], ...(aliases === undefined ? {} : { aliases }) }
  const usual = drain === undefined ? await compareStates(allWell, undefined, undefined, geographies) : now
  if (!('before' in usual)) return usual
  const numbers = new SiteNumbers()
  const siteOf = numbers.reader(compiled.configuration)
  const sides = { before: { side: usual.before, siteOf }, after: { side: now.after, siteOf } }
  const compared = compareServices({ service: name, name: undefined, type }, sides)
  if ('problem' in compared) return compared
  // Exactly one service was requested.
  const { before, after } = compared[0]!
  const counted = known ?? countCountries(geographies, present, after.service!.clientMap, type)
  if ('refusal' in counted) return counted
  const moved = drain === undefined ? [] : moveAll(geographies, present, sides, numbers)
  if ('refusal' in moved) return moved
  const moves = new ServiceMoves(before, after, type === 'A' ? 'ipv4' : 'ipv6')
  const print = (classes: readonly ClassCount[]) => moves.sum(classes).print((site) => numbers.name(site))
  const weighed = weigh(counted, present, name)
  const weighted = { by: weighed.by, ...print(weighed.all) }
  const countries = counted.map(({ country, classes, regions }, index) => {
    const { units, before, after } = print(classes)
    const movedWeight = Math.min(1, moves.sum(weighed.countries[index]!).moved() / (weighted.units || 1))
    return [
      country,
      { units, before, after, movedWeight, regions: mapRegions(regions, { before, after }, moves, numbers) },
    ] as const
  })
  const all = print(counted.flatMap(({ classes }) => classes))
  return { body: { service: name, type, ...all, weighted, countries: Object.fromEntries(countries) }, counted, moved }
}

function weigh(countries: readonly CountedCountry[], { recent }: PresentState, service: string): WeighedClients {
  const counts = recent?.get(service)
  return weighClients(countries, counts && { counts })
}

/** The moves of the clients of every service, as a simulation has them. Only sites with a capacity have a load to move. */
function moveAll(
  geographies: Geographies,
  present: PresentState,
  sides: ComparedSides,
  numbers: SiteNumbers,
): readonly MovedService[] | CompileRefusal {
  if (!present.measured?.sites.length) return []
  const compared = compareServices({ service: undefined, name: undefined, type: 'A' }, sides)
  if ('problem' in compared) return []
  const countries = new Map<number, readonly CountedCountry[]>()
  const kinds = new ServiceKinds(sides.before.side, sides.after.side, present.recent)
  const byKind = new Map<string, MovedService['weighted']>()
  const moved: MovedService[] = []
  for (const { before, after } of compared) {
    const { name, clientMap } = after.service!
    if (!countries.has(clientMap)) {
      const counted = countCountries(geographies, present, clientMap, 'A')
      if ('refusal' in counted) return counted
      countries.set(clientMap, counted)
    }
    const kind = kinds.of(before.service, after.service)
    if (!byKind.has(kind)) {
      const sums = new ServiceMoves(before, after, 'ipv4').sum(weigh(countries.get(clientMap)!, present, name).all)
      byKind.set(
        kind,
        sums.print((site) => numbers.name(site)),
      )
    }
    moved.push({ service: name, weighted: byKind.get(kind)! })
  }
  return moved
}

/** The countries that have clients, the largest first. */
function countCountries(
  geographies: Geographies,
  { compiled: { configuration, geography } }: PresentState,
  clientMap: number,
  type: ClientsRequest['type'],
): readonly CountedCountry[] | CompileRefusal {
  const places = geographies.places(configuration.geo.databases)
  if ('refusal' in places) return places
  const space = clientSpace(places.map, undefined)
  const map = geography.maps[clientMap]
  const { countries, regions } = countClients(space, map, map, type === 'A' ? 4 : 6)
  return countries
    .map((classes, index) => ({ country: space.countries[index]!, classes, regions: regions[index]! }))
    .filter(({ classes }) => classes.length > 0)
    .sort((a, b) => unitsOf(b.classes) - unitsOf(a.classes) || (a.country < b.country ? -1 : 1))
}
