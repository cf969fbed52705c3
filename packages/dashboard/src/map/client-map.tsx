import type { ExplainedDecisionBody, PlaceBody, SiteBody } from '@windrose/api'
import { equalEarth } from '@windrose/geo'
import { decidedSiteState, decidedSites } from '@windrose/messages'
import type { JSX } from 'preact'
import { PlainLand, SiteSpot, spotOf, WORLD_MAP_WIDTH } from './world-map.tsx'

interface ClientMapProps {
  /** The location of the client in the databases, with coordinates. */
  readonly place: PlaceBody
  readonly sites: readonly SiteBody[]
  /** The decision for the client, perhaps of an earlier time: the sites are shown as they were then. */
  readonly decided: ExplainedDecisionBody
  readonly colours: ReadonlyMap<string, string>
}

/** A map with a client, its possible sites, and the sites that it gets. */
export function ClientWorldMap({ place, sites, decided, colours }: ClientMapProps): JSX.Element {
  const answered = decidedSites(decided)
  const [x, y] = equalEarth(place.latitude ?? 0, place.longitude ?? 0, WORLD_MAP_WIDTH)
  const spots = sites.flatMap((site) => {
    const spot = spotOf(site)
    const state = decidedSiteState(decided, site.name)
    return 'name' in spot ? { site, state, spot: { ...spot, name: `${site.name} ${state}`.trim() } } : []
  })
  const xs = [x, ...spots.map(({ spot }) => spot.x)]
  const ys = [y, ...spots.map(({ spot }) => spot.y)]
  const middle = (of: readonly number[]): number => (Math.min(...of) + Math.max(...of)) / 2
  const span = (of: readonly number[]): number => Math.max(...of) - Math.min(...of)
  const width = Math.min(WORLD_MAP_WIDTH, Math.max(200, span(xs) + 120, 2.4 * (span(ys) + 60)))
  const left = Math.min(WORLD_MAP_WIDTH - width, Math.max(0, middle(xs) - width / 2))
  return (
    <svg
      class="map"
      style={{ '--w': String(width) }}
      viewBox={`${left} ${middle(ys) - width / 4.8} ${width} ${width / 2.4}`}
      role="img"
      aria-label={`Map: the client gets ${answered.join(', ')}`}
    >
      <PlainLand />
      {spots.map(({ site, spot }) => (
        <path
          key={site.name}
          class={answered.includes(site.name) ? 'route' : 'route not'}
          d={`M${x} ${y}Q${(x + spot.x) / 2} ${(y + spot.y) / 2 - Math.abs(x - spot.x) / 6} ${spot.x} ${spot.y}`}
        />
      ))}
      {spots.map(({ site, state, spot }) => (
        <SiteSpot key={site.name} spot={spot} colour={colours.get(site.name)} isLost={state === 'down'} side="right" />
      ))}
      <rect class="client" x={x} y={y} />
    </svg>
  )
}
