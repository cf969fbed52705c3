import type { SiteBody } from '@windrose/api'

/** Mostly from the palettes of Okabe and Ito and of Paul Tol, without orange and red, which mark problems. */
const COLOURS = [
  ...['#0072b2', '#cc79a7', '#009e73', '#6a5acd', '#56b4e9', '#ddcc77'],
  ...['#999933', '#aa4499', '#7fd1c0', '#8f5f14', '#b8a9f0', '#5b7f95'],
]

/**
 * The colour of each site. If there are more sites than colours, sites with the same colour are far apart, and their names
 * distinguish them.
 */
export function colourSites(sites: readonly SiteBody[]): ReadonlyMap<string, string> {
  const coloured: { readonly site: SiteBody; readonly colour: string }[] = []
  for (const site of sites) {
    const room = (colour: string): number =>
      Math.min(...coloured.flatMap((other) => (other.colour === colour ? distance(site, other.site) : [])))
    const colour = COLOURS.reduce((best, candidate) => (room(candidate) > room(best) ? candidate : best))
    coloured.push({ site, colour })
  }
  return new Map(coloured.map(({ site, colour }) => [site.name, colour]))
}

/** An approximate distance in degrees, only for comparisons. */
function distance(a: SiteBody, b: SiteBody): number {
  const east = Math.abs((a.longitude ?? 0) - (b.longitude ?? 0))
  return Math.hypot(Math.min(east, 360 - east), (a.latitude ?? 0) - (b.latitude ?? 0))
}
