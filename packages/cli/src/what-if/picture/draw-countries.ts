import type { FamiliesBody, PopulationBody, RegionBody, SimulatedServiceBody } from '@windrose/api'
import { countryCoordinates, equalEarth, regionShapes, WORLD_SHAPES, WORLD_WIDTH } from '@windrose/geo'
import { formatAlignedPercent, formatLargeNumber } from '@windrose/text'
import { formatSiteLabel } from '../format-shares.ts'
import { escapeXml } from './captions.ts'
import type { SiteFills } from './site-fills.ts'

/** The state that a map shows; `only` if there is no change to compare. */
export type MapMoment = 'before' | 'after' | 'only'

/** The width of a map in units of the picture. */
export const MAP_WIDTH = 960

/** The shapes that all maps of a document share; they belong in <defs>. */
export function shapeDefinitions(): string {
  return Object.entries(WORLD_SHAPES)
    .map(
      ([code, path]) =>
        `<path id="land-${code}" d="${path}"/><clipPath id="in-${code}"><use href="#land-${code}"/></clipPath>`,
    )
    .join('')
}

/** Draws each country, or each of its regions, in the colour of the site that most of its clients go to. The tooltip has the numbers. */
export function drawCountries(service: SimulatedServiceBody, moment: MapMoment, fills: SiteFills): string {
  const known = new Map(service.countries.map((country) => [country.country, country]))
  const land = Object.keys(WORLD_SHAPES).map((code) => {
    const country = known.get(code)
    const shape = `href="#land-${code}"`
    if (country === undefined) return `<use class="land" ${shape}/>`
    const title = `<title>${describeCountry(code, country, moment)}</title>`
    if (country.regions.length === 0)
      return `<use ${attributesOf(country, moment, fills, LAND_SCALE)} ${shape}>${title}</use>`
    const regions = `<g clip-path="url(#in-${code})">${drawRegions(country.regions, moment, fills)}</g>`
    return `${regions}<use class="country" fill="none" pointer-events="all" ${shape}>${title}</use>`
  })
  return `<g transform="scale(${1 / LAND_SCALE})">${land.join('')}</g>${drawSmall(known, moment, fills).join('')}`
}

const LAND_SCALE = WORLD_WIDTH / MAP_WIDTH

function drawRegions(regions: readonly RegionBody[], moment: MapMoment, fills: SiteFills): string {
  const attributesOfRegion = ({ before, after }: RegionBody): string =>
    `class="region${moment === 'after' && before === after ? ' stays' : ''}" fill="${fills.fill(moment === 'after' ? after : before, LAND_SCALE)}"`
  return regionShapes(regions, attributesOfRegion, WORLD_WIDTH)
    .map(({ region, path }) => `<path ${attributesOfRegion(region)} d="${path}"/>`)
    .join('')
}

/** Countries that are too small for a shape are drawn as dots. */
function drawSmall(known: ReadonlyMap<string, FamiliesBody>, moment: MapMoment, fills: SiteFills): string[] {
  return [...known].flatMap(([code, country]) => {
    const point = code in WORLD_SHAPES ? undefined : countryCoordinates(code)
    if (point === undefined) return []
    const [x, y] = equalEarth(point.latitude, point.longitude, MAP_WIDTH)
    const at = `cx="${x.toFixed(1)}" cy="${y.toFixed(1)}" r="2.4"`
    return `<circle ${attributesOf(country, moment, fills, 1)} ${at}><title>${describeCountry(code, country, moment)}</title></circle>`
  })
}

/** Uses IPv4, which most clients have, and IPv6 only for a country without IPv4. */
function populationOf({ ipv4, ipv6 }: FamiliesBody): PopulationBody {
  return ipv4.units > 0 ? ipv4 : ipv6
}

function attributesOf(country: FamiliesBody, moment: MapMoment, fills: SiteFills, scale: number): string {
  const population = populationOf(country)
  const [first, second] = moment === 'after' ? population.after : population.before
  if (first === undefined) return 'class="land"'
  const both = first.share + (second?.share ?? 0)
  const isMixed = second !== undefined && second.share >= STRIPES_FROM
  const fill = isMixed
    ? fills.stripes([first.site, second.site], first.share / both, scale)
    : fills.fill(first.site, scale)
  // Countries without a change are faded, so that changes stand out.
  const stays = moment === 'after' && population.moved < STAYS_BELOW
  return `class="country${stays ? ' stays' : ''}" fill="${fill}"`
}

/** A second site with a smaller share of a country is not shown. */
const STRIPES_FROM = 0.2
const STAYS_BELOW = 0.005

function describeCountry(code: string, { ipv4, ipv6 }: FamiliesBody, moment: MapMoment): string {
  const lines = [
    { name: '/24s', population: ipv4 },
    { name: '/48s', population: ipv6 },
  ].flatMap(({ name, population }) => {
    if (population.units === 0) return []
    const before = describeShares(population.before)
    const after = moment === 'only' || population.moved === 0 ? '' : ` → ${describeShares(population.after)}`
    return `${formatLargeNumber(population.units)} ${name}: ${before}${after}`
  })
  return escapeXml([`${countryName(code)} (${code})`, ...lines].join('\n'))
}

function describeShares(shares: PopulationBody['before']): string {
  return shares.map(({ site, share }) => `${formatSiteLabel(site)} ${formatAlignedPercent(share)}`).join(', ')
}

const NAMES = new Intl.DisplayNames(['en'], { type: 'region' })

/** The English name of a country; its code if the code is unknown. */
export function countryName(code: string): string {
  try {
    return NAMES.of(code) ?? code
  } catch {
    return code
  }
}
