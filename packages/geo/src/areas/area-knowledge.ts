import { basename } from 'node:path'
import type { Database } from '../mmdb/database.ts'
import { type DatabaseField, type Schema, STATES_COUNTRY } from '../mmdb/schema.ts'
import type { AreaMatcher } from './area-table.ts'

/** The problem with an area that can never have a client, because no database has the data for it. Undefined if one does. */
export function areaProblem(
  matcher: AreaMatcher,
  databases: readonly Database[],
): { readonly message: string; readonly hint: string } | undefined {
  const knows = (field: DatabaseField): boolean =>
    databases.some(({ schema }) => schema.fields[field].length > 0 && (field === 'asn' || schema.precision !== 'asn'))
  const refuse = (what: string, which: string) => ({
    message: `no geo database knows ${what}`,
    hint: `name ${which} in geo.databases`,
  })
  const refuseName = (what: string) => {
    const reduced = databases.find(({ schema }) => schema.hasCells)
    if (reduced === undefined) return refuse(what, 'a City database')
    if (knowsSubdivisions(reduced.schema, STATES_COUNTRY)) {
      return refuse(
        `${what}: the included one has only countries and the states of the US`,
        'a City database or a geofeed',
      )
    }
    return refuse(`${what}: ${basename(reduced.path)} has only countries`, 'a City database or a geofeed')
  }
  switch (matcher.kind) {
    case 'prefix':
      return undefined
    case 'asn':
      return knows('asn') ? undefined : refuse('AS numbers', 'an ASN database')
    case 'city':
      return knows('city') ? undefined : refuseName('cities')
    case 'subdivision':
      if (databases.some(({ schema }) => knowsSubdivisions(schema, matcher.country))) return undefined
      return refuseName(`subdivisions of ${matcher.country}`)
    case 'country':
      return knows('country') ? undefined : refuse('countries', 'a country or City database')
    case 'continent':
      return knows('country') || knows('continent') ? undefined : refuse('continents', 'a country or City database')
  }
}

function knowsSubdivisions({ fields, precision, hasCells }: Schema, country: string): boolean {
  return fields.subdivision.length > 0 && precision !== 'asn' && (!hasCells || country === STATES_COUNTRY)
}
