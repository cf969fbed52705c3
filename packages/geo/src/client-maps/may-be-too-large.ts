import type { MapSpec } from '../map-spec.ts'
import { isDefaultDatabase } from '../mmdb/default-database.ts'
import { TABLE_ENTRIES_MAX } from './districts.ts'

/** An upper bound for the districts of any map. Even a City database has fewer places. */
const DISTRICTS_MAX = 2 ** 21
/**
 * An upper bound for the districts of a map of the included database. The included database has fewer places, and each is at most one
 * district unless a layer divides it.
 */
export const INCLUDED_DISTRICTS_MAX: number = 2 ** 15

/**
 * Whether the class tables of these specs might exceed their limit. False means that `compileClientMaps` surely has room. It opens no
 * database.
 */
export function mayBeTooLarge(databases: readonly string[], specs: readonly MapSpec[]): boolean {
  const hasLayer = ({ rules, learnt, areas = [] }: MapSpec): boolean =>
    rules.length > 0 || learnt !== undefined || areas.flat().some(({ of }) => of.kind === 'prefix')
  const isPlain = databases.every(isDefaultDatabase) && !specs.some(hasLayer)
  return specs.length * (isPlain ? INCLUDED_DISTRICTS_MAX : DISTRICTS_MAX) > TABLE_ENTRIES_MAX
}
