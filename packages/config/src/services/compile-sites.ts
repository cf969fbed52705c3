import { countryCoordinates, countryHint } from '@windrose/geo'
import { type Compilation, reportError } from '../compilation.ts'
import type { Site } from '../configuration.ts'
import { readPrefixAt } from '../geo/read-prefixes.ts'
import { entriesInOrder } from '../yaml/source-document.ts'
import { compileCapacity } from './compile-capacity.ts'

/** The sites in file order. Without coordinates, a site is placed in the middle of its country. */
export function compileSites(compilation: Compilation): Site[] {
  const { document, settings } = compilation
  return entriesInOrder(document, ['sites'], settings.sites).map(([name, site]) => {
    const ofCountry = site.country === undefined ? undefined : countryCoordinates(site.country)
    if (site.country !== undefined && ofCountry === undefined) {
      reportError(
        compilation,
        ['sites', name, 'country'],
        `"${site.country}" is not a country`,
        countryHint(site.country),
      )
    }
    const { client_subnet: subnet } = site
    const clientSubnet =
      subnet === undefined ? undefined : readPrefixAt(compilation, ['sites', name, 'client_subnet'], subnet)
    const at = site.at === undefined ? ofCountry : { latitude: site.at[0], longitude: site.at[1] }
    return {
      name,
      ...(site.title === undefined ? {} : { title: site.title }),
      ...at,
      ...(site.country === undefined ? {} : { country: site.country }),
      ...(site.capacity === undefined ? {} : { capacity: compileCapacity(compilation, name, site.capacity) }),
      riskGroups: site.risk_groups,
      ...(clientSubnet === undefined ? {} : { clientSubnet }),
    }
  })
}
