import { asnOfGroup } from '../learnt/learnt-map.ts'
import type { MapSpec } from '../map-spec.ts'
import { type AreaMatcher, foldPlaceName } from './area-table.ts'

/** The areas that some maps name. Only these fields are read from the databases, and places differ only in these. */
export interface NamedAreas {
  /** Whether any area needs the country, city or another part of a place. */
  readonly regions: boolean
  /** Whether any continent is named. */
  readonly continents: boolean
  /** Folded names by country. */
  readonly cities: ReadonlyMap<string, ReadonlySet<string>>
  readonly subdivisions: ReadonlyMap<string, ReadonlySet<string>>
  /** The AS numbers, each listed once. */
  readonly asns: readonly number[]
}

/** Everything that the areas and the learnt groups of the maps name. */
export function namedAreas(specs: readonly Pick<MapSpec, 'areas' | 'learnt'>[]): NamedAreas {
  const named = areasNamedBy(specs.flatMap(({ areas = [] }) => areas.flat()).map(({ of }) => of))
  // All maps of a configuration have the same learnt map, or none.
  const groups = specs.find(({ learnt }) => learnt !== undefined)?.learnt?.groups.keys() ?? []
  return { ...named, asns: [...new Set([...named.asns, ...[...groups].flatMap((group) => asnOfGroup(group) ?? [])])] }
}

/** Everything that the matchers name. */
export function areasNamedBy(matchers: readonly AreaMatcher[]): NamedAreas {
  const ofKind = <K extends AreaMatcher['kind']>(kind: K) =>
    matchers.filter((matcher): matcher is Extract<AreaMatcher, { kind: K }> => matcher.kind === kind)
  return {
    regions: matchers.some(({ kind }) => kind !== 'prefix' && kind !== 'asn'),
    continents: ofKind('continent').length > 0,
    cities: byCountry(ofKind('city')),
    subdivisions: byCountry(ofKind('subdivision')),
    asns: [...new Set(ofKind('asn').map(({ asn }) => asn))],
  }
}

/** The empty set of names, for maps without areas. */
export const NO_AREAS: NamedAreas = namedAreas([])

function byCountry(matchers: readonly { country: string; name: string }[]): ReadonlyMap<string, ReadonlySet<string>> {
  const names = new Map<string, Set<string>>()
  for (const { country, name } of matchers) {
    const known = names.get(country)
    if (known === undefined) names.set(country, new Set([foldPlaceName(name)]))
    else known.add(foldPlaceName(name))
  }
  return names
}
