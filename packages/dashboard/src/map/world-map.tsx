import type { ClientsBody, RegionBody, SiteBody } from '@windrose/api'
import { countryCoordinates, equalEarth, regionShapes, WORLD_SHAPES, WORLD_WIDTH } from '@windrose/geo'
import { isSiteDown, nameCountry } from '@windrose/messages'
import { formatPercent } from '@windrose/text'
import type { ComponentChildren, JSX } from 'preact'
import { useId, useMemo } from 'preact/hooks'
import { worstFirst } from '../common/first-rows.tsx'
import { movedCountries } from './countries.ts'
import { explainGrey } from './map-colours.ts'
import { findCrowd, type LabelSide, type MapSpot, placeLabels } from './place-labels.ts'

interface WorldMapProps {
  readonly sites: readonly SiteBody[]
  readonly colours: ReadonlyMap<string, string>
  readonly clients: ClientsBody | undefined
  /** Which of the two states in `clients` to draw. */
  readonly moment: 'before' | 'after'
  /** The site whose clients are highlighted; by default those of all sites. */
  readonly only?: string | undefined
  /** The sites that are down for the service. Clients that still get one of them are hatched. */
  readonly dead?: readonly string[]
  /** Clients that stay are pale even if none move. */
  readonly showsMoves?: boolean
}

/** A part of the map, in units of the map. */
interface Frame {
  readonly left: number
  readonly top: number
  readonly width: number
  readonly height: number
}

/** The width of the map, in its own units. */
export const WORLD_MAP_WIDTH = 960
/** The approximate width of the map on the page, as in the style sheet. */
const pixels = (): number => (matchMedia('(max-width: 700px)').matches ? 366 : 760)
/** Nobody lives north of 84 degrees or south of 57 degrees. */
const TOP: number = equalEarth(84, 0, WORLD_MAP_WIDTH)[1]
const WORLD: Frame = { left: 0, top: TOP, width: WORLD_MAP_WIDTH, height: equalEarth(-57, 0, WORLD_MAP_WIDTH)[1] - TOP }
/** The greatest distance between sites that are shown in one enlarged map. */
const REACH = 90

/**
 * Draws each country, or each of its regions, in the colour of the site that most of its clients get. The table next to it has the numbers. If some names
 * have no room, that area is shown a second time, enlarged.
 */
export function WorldMap(props: WorldMapProps): JSX.Element {
  const spots = props.sites.flatMap(spotOf)
  const crowd = findCrowd(spots, WORLD_MAP_WIDTH / pixels(), REACH)
  const whyGrey = props.clients && explainGrey(props.clients, props.moment)
  return (
    <>
      <MapPicture {...props} frame={WORLD} spots={spots} />
      {whyGrey && <p>{whyGrey}</p>}
      {crowd && (
        <>
          <h3>Close-up</h3>
          <MapPicture {...props} frame={frameAround(crowd)} spots={spots} />
        </>
      )}
    </>
  )
}

/** The frame has room for names, and the proportions of the page. */
function frameAround({ left, right, top, bottom }: NonNullable<ReturnType<typeof findCrowd>>): Frame {
  const width = Math.max(right - left + 40, 1.8 * (bottom - top + 24))
  const height = width / 1.8
  return { left: (left + right - width) / 2, top: (top + bottom - height) / 2, width, height }
}

interface SpotOfSite extends MapSpot {
  readonly site: SiteBody
}

/** The place of a site on the map; an empty list if it has no coordinates. */
export function spotOf(site: SiteBody): SpotOfSite | readonly [] {
  const { name, latitude, longitude } = site
  if (latitude === null || longitude === null) return []
  const [x, y] = equalEarth(latitude, longitude, WORLD_MAP_WIDTH)
  const { total, drained } = site.endpoints
  const state = isSiteDown(site) ? ' down' : total > 0 && drained === total ? ' drained' : ''
  return { site, name: `${name}${state}`, x, y, isUrgent: state !== '' }
}

interface MapPictureProps extends WorldMapProps {
  readonly frame: Frame
  readonly spots: readonly SpotOfSite[]
}

function MapPicture({ colours, clients, moment, only, dead, showsMoves, frame, spots }: MapPictureProps): JSX.Element {
  const hatching = useId()
  const hasMoved = showsMoves || movedCountries(clients).length > 0
  const styleOfPart = (part: Pick<RegionBody, 'before' | 'after'>): { class: string; fill?: string } => {
    const site = part[moment]
    if (site === null) return { class: 'none' }
    const stays = hasMoved && part.before === part.after
    const isOff = only !== undefined && only !== site
    if (dead?.includes(site)) return { class: `dead ${isOff ? 'off' : ''}`, fill: `url(#${hatching})` }
    return { class: `${stays ? 'stays' : ''} ${isOff ? 'off' : ''}`, fill: colours.get(site) ?? '' }
  }
  const styleOf = (code: string): ReturnType<typeof styleOfPart> => {
    const country = clients?.countries[code]
    return styleOfPart({ before: country?.before[0]?.site ?? null, after: country?.after[0]?.site ?? null })
  }
  const small = Object.keys(clients?.countries ?? {}).filter((code) => !(code in WORLD_SHAPES))
  const { left, top, width, height } = frame
  const inside = spots.filter(({ x, y }) => x > left && x < left + width && y > top && y < top + height)
  const stripe = (6 * (width / pixels()) * WORLD_WIDTH) / WORLD_MAP_WIDTH
  const sides = placeLabels(inside, width / pixels())
  return (
    <svg
      class="map"
      style={{ '--w': String(width) }}
      viewBox={`${left} ${top} ${width} ${height}`}
      role="img"
      aria-label={describe(clients, moment)}
    >
      <pattern id={hatching} width={stripe} height={stripe} patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect width={stripe} height={stripe} />
        <rect width={stripe / 3} height={stripe} />
      </pattern>
      <path class="sea" d={OUTLINE} />
      <g transform={`scale(${WORLD_MAP_WIDTH / WORLD_WIDTH})`}>
        {Object.entries(WORLD_SHAPES).map(([code, path]) => {
          const regions = clients?.countries[code]?.regions ?? []
          const title = <title>{describeCountry(code, clients)}</title>
          return regions.length > 0 ? (
            <DividedCountry key={code} outline={path} regions={regions} styleOf={styleOfPart}>
              {title}
            </DividedCountry>
          ) : (
            <path key={code} d={path} {...styleOf(code)}>
              {title}
            </path>
          )
        })}
      </g>
      {small.map((code) => {
        const point = countryCoordinates(code)
        if (point === undefined) return undefined
        const [cx, cy] = equalEarth(point.latitude, point.longitude, WORLD_MAP_WIDTH)
        const { class: className, ...fill } = styleOf(code)
        return (
          <circle key={code} class={`tiny ${className}`} cx={cx} cy={cy} {...fill}>
            <title>{describeCountry(code, clients)}</title>
          </circle>
        )
      })}
      {/* What is drawn last is on top. */}
      {worstFirst(inside, ({ isUrgent }) => !isUrgent).map((spot) => (
        <SiteSpot
          key={spot.name}
          spot={spot}
          colour={colours.get(spot.site.name)}
          isLost={isSiteDown(spot.site)}
          side={sides.get(spot.name)}
        />
      ))}
    </svg>
  )
}

/** The countries without colours, for other maps. */
export function PlainLand(): JSX.Element {
  return (
    <>
      <path class="sea" d={OUTLINE} />
      <g transform={`scale(${WORLD_MAP_WIDTH / WORLD_WIDTH})`}>
        <path class="none" d={Object.values(WORLD_SHAPES).join('')} />
      </g>
    </>
  )
}

interface SiteSpotProps {
  readonly spot: MapSpot
  readonly colour: string | undefined
  readonly isLost: boolean
  /** The side of the name; without one the name appears as a tooltip, and in the table. */
  readonly side: LabelSide | undefined
}

/** A site with its name; a site that is down is a cross. */
export function SiteSpot({ spot: { name, x, y }, colour, isLost, side }: SiteSpotProps): JSX.Element {
  return (
    <g transform={`translate(${x} ${y})`} class={isLost ? 'site down' : 'site'}>
      <title>{name}</title>
      {isLost ? <path d="M-5 -5L5 5M5 -5L-5 5" /> : <circle fill={colour} />}
      {(side !== undefined || isLost) && (
        <text class={side ?? 'right'} dy=".35em">
          {name}
        </text>
      )}
    </g>
  )
}

/** The edge of the map: along 180 degrees east and back along 180 degrees west. */
const OUTLINE: string = (() => {
  const latitudes = Array.from({ length: 48 }, (_, i) => -57 + i * 3)
  const east = latitudes.map((latitude) => equalEarth(latitude, 180, WORLD_MAP_WIDTH))
  const west = latitudes.map((latitude) => equalEarth(latitude, -180, WORLD_MAP_WIDTH)).reverse()
  return `M${[...east, ...west].map(([x, y]) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}Z`
})()

function describeCountry(code: string, clients: ClientsBody | undefined): string {
  const name = nameCountry(code)
  const country = clients?.countries[code]
  if (country === undefined) return name
  const list = (shares: ClientsBody['before']): string =>
    shares
      .map(({ site, share }) => `${site ?? 'no address'}${share === 1 ? '' : ` ${formatPercent(share)}`}`)
      .join(', ')
  const before = list(country.before)
  const after = list(country.after)
  const unit = country.before.length > 1 || country.after.length > 1 ? ' (of its networks)' : ''
  return `${name}: ${before === after ? after : `${before} → ${after}`}${unit}`
}

function describe(clients: ClientsBody | undefined, moment: 'before' | 'after'): string {
  const shares = clients?.weighted[moment].map(
    ({ site, share }) => `${formatPercent(share)} to ${site ?? 'no address'}`,
  )
  return `World map: where the clients of each country are sent${shares === undefined ? '' : `, ${shares.join(', ')}`}`
}

interface DividedCountryProps {
  /** The SVG path of the country. */
  readonly outline: string
  readonly regions: readonly RegionBody[]
  readonly styleOf: (region: RegionBody) => { readonly class: string; readonly fill?: string }
  /** The tooltip. */
  readonly children: ComponentChildren
}

/** A country whose regions get different sites. */
function DividedCountry({ outline, regions, styleOf, children }: DividedCountryProps): JSX.Element {
  const id = useId()
  const shapes = useMemo(
    () => regionShapes(regions, ({ before, after }) => `${before} ${after}`, WORLD_WIDTH),
    [regions],
  )
  return (
    <>
      <clipPath id={id}>
        <path d={outline} />
      </clipPath>
      <g class="regions" clip-path={`url(#${id})`}>
        {shapes.map(({ region, path }) => (
          <path key={`${region.before} ${region.after}`} d={path} {...styleOf(region)} />
        ))}
      </g>
      <path d={outline} fill="transparent">
        {children}
      </path>
    </>
  )
}
