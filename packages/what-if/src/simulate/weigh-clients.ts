import type { Weight } from '@windrose/api'
import { POPULATIONS } from '@windrose/geo'
import type { ClassCount } from './count-clients.ts'

/** The networks of a country, by class. */
export interface CountryClasses {
  readonly country: string
  readonly classes: readonly ClassCount[]
}

/** Clients in another unit than networks: queries or people. */
export interface WeighedClients {
  readonly by: Weight
  /** The clients of each country, in the order of the countries that were weighed. */
  readonly countries: readonly (readonly ClassCount[])[]
  /** All clients, with those that are in no country. */
  readonly all: readonly ClassCount[]
}

/** The recent queries of a service, and what is needed to follow them into the state after a change. */
export interface RecentQueries {
  /** The number of queries, by class number before the change. */
  readonly counts: Float64Array
  /**
   * Networks of classes that no country has, such as private ones; the first list with the class counts. Undefined if both
   * states have the same client map.
   */
  readonly elsewhere?: readonly (readonly ClassCount[])[] | undefined
}

/**
 * Weighs clients by recent queries, or without any by population. A country's people are shared evenly among its networks, and
 * the queries of a class among its people.
 */
export function weighClients(countries: readonly CountryClasses[], queries?: RecentQueries): WeighedClients {
  const people = populations.getOrInsertComputed(countries, () => byPopulation(countries))
  if (queries === undefined || !queries.counts.some((count) => count > 0)) return people
  const { counts, elsewhere } = queries
  const left = new Map(counts.entries().filter(([, count]) => count > 0))
  /** Shares out the queries of the classes in these lists. Each class is shared out once. */
  const shareAmong = (lists: readonly (readonly ClassCount[])[]): ClassCount[][] => {
    const sums = new Map<number, number>()
    for (const { before, units } of lists.flat()) sums.set(before, (sums.get(before) ?? 0) + units)
    const shared = lists.map((rows) =>
      rows
        .filter(({ before }) => left.has(before))
        .map((row) => ({ ...row, units: left.get(row.before)! * (row.units / sums.get(row.before)!) })),
    )
    for (const before of sums.keys()) left.delete(before)
    return shared
  }
  const inCountries = shareAmong(people.countries)
  // Class 0 has all clients that nothing locates: a few named networks do not stand for them.
  const outside = (elsewhere ?? []).flatMap((rows) => shareAmong([rows.filter(({ before }) => before !== 0)]))
  const rest = [...left].map(([before, units]) => ({ before, after: elsewhere === undefined ? before : 0, units }))
  return { by: 'queries', countries: inCountries, all: [...inCountries, ...outside, rest].flat() }
}

/** The memoized weights by population. All services of a client map weigh the same countries. */
const populations = new WeakMap<readonly CountryClasses[], WeighedClients>()

/**
 * Weighs the networks of each country by its population. Networks in a country of unknown population count as average ones. If no
 * population is known, networks are counted.
 */
function byPopulation(countries: readonly CountryClasses[]): WeighedClients {
  const known = countries.filter(({ country, classes }) => Object.hasOwn(POPULATIONS, country) && classes.length > 0)
  const people = known.reduce((sum, { country }) => sum + POPULATIONS[country]!, 0)
  const average = people === 0 ? 1 : people / sumUnits(known.flatMap(({ classes }) => classes))
  const weighed = countries.map((country) => {
    const each =
      people > 0 && known.includes(country) ? POPULATIONS[country.country]! / sumUnits(country.classes) : average
    return each === 0 ? [] : country.classes.map((row) => ({ ...row, units: row.units * each }))
  })
  return { by: people === 0 ? 'networks' : 'population', countries: weighed, all: weighed.flat() }
}

/** The number of clients in all of these classes together. */
export function sumUnits(classes: readonly ClassCount[]): number {
  return classes.reduce((sum, { units }) => sum + units, 0)
}
