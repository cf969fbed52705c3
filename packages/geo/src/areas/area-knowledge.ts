import type { Database } from '../mmdb/database.ts'
import { CELL_KM, type DatabaseField } from '../mmdb/schema.ts'
import type { AreaMatcher } from './area-table.ts'

/** The problem with an area that can never have a client, because no database has the data for it. Undefined if one does. */
export function areaProblem(
  { kind }: AreaMatcher,
  databases: readonly Database[],
): { readonly message: string; readonly hint: string } | undefined {
  const knows = (field: DatabaseField): boolean =>
    databases.some(({ schema }) => schema.fields[field].length > 0 && (field === 'asn' || schema.precision !== 'asn'))
  const refuse = (what: string, which: string) => ({
    message: `no geo database knows ${what}`,
    hint: `name ${which} in geo.databases`,
  })
  const refuseName = (what: string) =>
    databases.some(({ schema }) => schema.hasCells)
      ? refuse(
          `${what}: the included one has only countries and cells of ${CELL_KM} km`,
          'a City database or a geofeed',
        )
      : refuse(what, 'a City database')
  switch (kind) {
    case 'prefix':
      return undefined
    case 'asn':
      return knows('asn') ? undefined : refuse('AS numbers', 'an ASN database')
    case 'city':
      return knows('city') ? undefined : refuseName('cities')
    case 'subdivision':
      return knows('subdivision') ? undefined : refuseName('subdivisions')
    case 'country':
      return knows('country') ? undefined : refuse('countries', 'a country or City database')
    case 'continent':
      return knows('country') || knows('continent') ? undefined : refuse('continents', 'a country or City database')
  }
}
