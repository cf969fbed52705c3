import type { Configuration } from '@windrose/config'
import { type CompileRefusal, ConfigurationRefused, type Geographies } from '@windrose/snapshot'
import { Census, type CountedFamilies } from './census.ts'
import { clientSpace } from './client-space.ts'

/** The census of the databases of a configuration. They are opened when it first counts, so use it within `orRefusal`. */
export function openCensus({ geo }: Configuration, geographies: Geographies, counted?: CountedFamilies): Census {
  return new Census(() => {
    const places = geographies.places(geo.databases, geo.mapSpecs)
    if ('refusal' in places) throw new ConfigurationRefused(places.problems, places.refusal)
    return clientSpace(places.map, undefined)
  }, counted)
}

/** Runs `compute`, and returns its result, or why a database cannot be used. */
export function orRefusal<Result>(compute: () => Result): Result | CompileRefusal {
  try {
    return compute()
  } catch (error) {
    if (error instanceof ConfigurationRefused) return { refusal: error.message, problems: error.problems }
    throw error
  }
}
