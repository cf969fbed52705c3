import { formatName } from '@windrose/dns'
import type { Configuration } from '../configuration.ts'

/** The names of all configured zones in lower case, also of those that await their first transfer. */
export function zoneNamesOf({ zones = [], transfers = [] }: Partial<Configuration>): ReadonlySet<string> {
  const names = zones.map(({ apex }) => apex).concat(transfers.map(({ apex }) => formatName(apex)))
  return new Set(names.map((name) => name.toLowerCase()))
}
