import { defaultDatabase, locate, openDatabase } from '@windrose/geo'
import { readAddress } from '@windrose/ip'
import type { Draft } from '../draft.ts'
import type { ImportOptions } from '../import-options.ts'

/** The site at the location of an address; undefined if no database has it. */
export type SiteOf = (address: string) => string | undefined

/** Makes a function that finds the site of an address. The database is opened at the first call. */
export function createSiteOf(draft: Draft, { databases = [] }: ImportOptions): SiteOf {
  let database: ReturnType<typeof openDatabase> | undefined
  return (text) => {
    database ??= openDatabase(databases[0] ?? defaultDatabase())
    const address = readAddress(text)
    const place = 'problem' in database || address === undefined ? undefined : locate([database], address)[0]?.place
    if (place?.country === undefined) return undefined
    const { coordinates, from, country } = place
    const isExact = coordinates !== undefined && from === 'record'
    return draft.site(
      country.toLowerCase(),
      isExact ? [coordinates.latitude, coordinates.longitude] : undefined,
      country,
    )
  }
}
