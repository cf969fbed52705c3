import { type ClientMap, SPECIAL_CLASS } from '@windrose/steering'
import { CLASSES, type ClassCount, type ClientCount, type CountedRegion } from './count-clients.ts'

/** The number of clients by the classes of a service. */
export interface CountByClass extends Omit<ClientCount, 'regions'> {
  /** The clients of a country by cell. Each call sums them again. */
  readonly regionsOf: (country: number) => readonly CountedRegion[]
}

/** Turns a count by district into one by the classes of two client maps. It takes no walk over the addresses. */
export function countClasses(
  { countries, regions, named, networks }: ClientCount,
  before: ClientMap | undefined,
  after: ClientMap | undefined,
): CountByClass {
  const sum = (rows: readonly ClassCount[]): ClassCount[] => {
    const sums = new Map<number, { before: number; after: number; units: number }>()
    for (const row of rows) {
      const classBefore = classIn(before, row.before)
      const other = classIn(after, row.after)
      const known = sums.get(classBefore * CLASSES + other)
      if (known === undefined)
        sums.set(classBefore * CLASSES + other, { before: classBefore, after: other, units: row.units })
      else known.units += row.units
    }
    return [...sums.values()]
  }
  return {
    countries: countries.map(sum),
    named: sum(named).filter((row) => row.before !== 0 || row.after !== 0),
    // Only the services that are shown in detail need these two, and regions only for countries with several sites.
    regionsOf: (country) => regions[country]!.map((cell) => ({ ...cell, classes: sum(cell.classes) })),
    get networks() {
      const classes = networks.classes.map((pair) => ({
        before: classIn(before, pair.before),
        after: classIn(after, pair.after),
      }))
      return { ...networks, classes }
    },
  }
}

/**
 * The class of a district in a client map. A client in special-purpose space is located by its resolver, whose location is unknown here
 * too.
 */
function classIn(map: ClientMap | undefined, district: number): number {
  const number = map?.classOf[district] ?? 0
  return number === SPECIAL_CLASS ? 0 : number
}
