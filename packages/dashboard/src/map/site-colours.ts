import type { SiteBody } from '@windrose/api'

/** The colours of Okabe and Ito without vermilion, which marks problems, and two more for many sites. */
const COLOURS = ['#0072b2', '#e69f00', '#009e73', '#cc79a7', '#56b4e9', '#f0e442', '#8f5f14', '#6a5acd'] as const

/**
 * The colour of each site. If there are more sites than colours, sites with the same colour are far apart, and their names
 * distinguish them.
 */
export function colourSites(sites: readonly SiteBody[]): ReadonlyMap<string, string> {
  const coloured: { readonly site: SiteBody; readonly colour: string }[] = []
  for (const site of sites) {
    const room = (colour: string): number =>
      Math.min(...coloured.flatMap((other) => (other.colour === colour ? distance(site, other.site) : [])))
    const colour = COLOURS.reduce((best, one) => (room(one) > room(best) ? one : best))
    coloured.push({ site, colour })
  }
  return new Map(coloured.map(({ site, colour }) => [site.name, colour]))
}

/** An approximate distance in degrees, only for comparisons. */
function distance(a: SiteBody, b: SiteBody): number {
  const east = Math.abs((a.longitude ?? 0) - (b.longitude ?? 0))
  return Math.hypot(Math.min(east, 360 - east), (a.latitude ?? 0) - (b.latitude ?? 0))
}
