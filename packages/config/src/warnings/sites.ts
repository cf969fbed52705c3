import { CELL_KM, type Coordinates, countryAt, countryCoordinates, type Database, greatCircleKm } from '@windrose/geo'
import { type Compilation, reportAtKey, reportFinding, reportMistake } from '../compilation.ts'
import type { Site } from '../configuration.ts'
import { kmBetween } from '../services/find-neighbours.ts'
import { areNeighbours, findIdlePools, type SitesInUse } from './idle-sites.ts'

/** Warns of two sites in one country if the geo data cannot tell which of them is nearer to a client. Returns the names of the sites with a finding. */
export function warnOfNearSites(
  compilation: Compilation,
  inUse: SitesInUse,
  databases: readonly Database[],
): ReadonlySet<string> {
  const { sites } = inUse
  const unplaced = sites.filter(({ name, airport }) => (compilation.settings.sites[name]?.at ?? airport) === undefined)
  const warned = refuseUnplacedRivals(compilation, inUse, unplaced)
  // A geofeed places few clients.
  const placing = databases.filter(
    ({ schema, feedProblems }) => schema.precision === 'city' && feedProblems === undefined,
  )
  const warn = (site: Site, other: Site, message: string, hint: string): void => {
    if (warned.has(site.name) || areNeighbours(inUse, site, other)) return
    warned.add(site.name)
    reportAtKey(compilation, { severity: 'warning', path: ['sites', site.name], message, hint })
  }
  if (placing.length === 0) {
    // All clients of a country are at one point, so one of its sites is never the nearest.
    for (const [site, first, country] of sharingCountries(sites, countryOf)) {
      const message = `is in ${country} like "${first.name}", and the geo data has only countries: it cannot tell which of the two is nearer`
      warn(site, first, message, `name a City database in geo.databases, or ${OTHER_POLICY}`)
    }
    return warned
  }
  for (const [site, first, country] of sharingCountries(unplaced, ({ country }) => country)) {
    const message = `is in ${country} like "${first.name}", and neither has coordinates: both are at the same point`
    warn(site, first, message, GIVE_COORDINATES)
  }
  if (!placing.every(({ schema }) => schema.hasCells)) return warned
  const placed = sites.filter((site) => !unplaced.includes(site))
  for (const [i, site] of placed.entries()) {
    const near = placed.slice(0, i).find((other) => sharesCell(site, other))
    if (near === undefined) continue
    const message = `is ${Math.round(kmBetween(site, near))} km from "${near.name}", and the geo data has cells of ${CELL_KM} km: it cannot tell which of the two is nearer`
    warn(site, near, message, `name a City database in geo.databases, or ${OTHER_POLICY}`)
  }
  return warned
}

const OTHER_POLICY = 'give "nearest" a tolerance that covers both, or let failover choose between the two'
const GIVE_COORDINATES = `give each "at: [latitude, longitude]", or ${OTHER_POLICY}`

/**
 * Reports the mistake that `nearest` must choose between two sites in the middle of one country: the second would get nobody. It stands at
 * the pool, because a team's service must not refuse the platform's files. Returns the names of the second sites.
 */
function refuseUnplacedRivals(compilation: Compilation, inUse: SitesInUse, unplaced: readonly Site[]): Set<string> {
  const refused = new Set<string>()
  for (const { service, site, first } of findIdlePools(inUse, unplaced)) {
    if (refused.has(site.name)) continue
    refused.add(site.name)
    const path = ['services', service.name, 'pools', site.name]
    const message = `"${site.name}" is nobody's nearest site: it is in ${site.country} like "${first.name}", and neither has coordinates`
    reportMistake(compilation, { path, at: { path, part: 'key' }, message, hint: GIVE_COORDINATES })
  }
  return refused
}

/** Each site that has the country of an earlier one, with that site and the country. */
function* sharingCountries(
  sites: readonly Site[],
  countryOfSite: (site: Site) => string | undefined,
): Generator<readonly [site: Site, first: Site, country: string]> {
  const firsts = new Map<string, Site>()
  for (const site of sites) {
    const country = countryOfSite(site)
    if (country === undefined) continue
    const first = firsts.get(country)
    if (first === undefined) firsts.set(country, site)
    else yield [site, first, country]
  }
}

/** Cells end at borders. Sites at the very same point get the warning of an idle site. */
function sharesCell(site: Site, other: Site): boolean {
  const km = kmBetween(site, other)
  return km > 0 && km < CELL_KM / 2 && countryOf(site) === countryOf(other)
}

function countryOf({ country, latitude, longitude }: Site): string | undefined {
  return country ?? (latitude === undefined || longitude === undefined ? undefined : countryAt({ latitude, longitude }))
}

/** Warns of coordinates that are far from the site's country: the longitude came first, or a minus was lost. */
export function warnOfMisplacedSites(compilation: Compilation): void {
  for (const [name, { at, country }] of Object.entries(compilation.settings.sites)) {
    const middle = country === undefined ? undefined : countryCoordinates(country)
    if (at === undefined || middle === undefined) continue
    const kmOf = (point: readonly number[]): number => greatCircleKm(pointOf(point), middle)
    const km = kmOf(at)
    const [meant] = slipsOf(at).sort((a, b) => kmOf(a) - kmOf(b))
    const isSlip = km > NEAR_KM && kmOf(meant!) < km / 2
    // The cities are loaded only now. They know the far parts of large countries.
    if ((!isSlip && km < FAR_KM) || countryAt(pointOf(at)) === country) continue
    const hint = isSlip
      ? `did you mean [${meant!.join(', ')}]? Latitude comes first; south and west are negative`
      : 'correct "at" or "country"'
    const message = `[${at.join(', ')}] is ${Math.round(km)} km from the middle of ${country}`
    reportFinding(compilation, { severity: 'warning', path: ['sites', name, 'at'], message, hint })
  }
}

const NEAR_KM = 1000
const FAR_KM = 5000

function slipsOf([a, b]: readonly [number, number]): number[][] {
  const signs = [
    [a, -b],
    [-a, b],
    [-a, -b],
  ]
  return Math.abs(b) > 90 ? signs : [[b, a], ...signs]
}

function pointOf([latitude, longitude]: readonly number[]): Coordinates {
  return { latitude: latitude!, longitude: longitude! }
}
