import type { PopulationBody, RegionBody } from '@windrose/api'
import type { CountedRegion } from './count-clients.ts'
import type { ServiceMoves } from './service-moves.ts'
import type { SiteNumbers } from './site-numbers.ts'

/**
 * The regions of a country, each with the site that most of its networks get. Empty if all regions get the same site, before and
 * after the change. `whole` has the sites of the whole country.
 */
export function mapRegions(
  listRegions: () => readonly CountedRegion[],
  whole: Pick<PopulationBody, 'before' | 'after'>,
  moves: ServiceMoves,
  sites: SiteNumbers,
): readonly RegionBody[] {
  if (whole.before.length < 2 && whole.after.length < 2) return []
  const mapped = listRegions().map(({ latitude, longitude, classes }) => {
    const sums = moves.sum(classes)
    const largest = (when: 'before' | 'after'): string | null =>
      sites.name([...sums.bySite(when)].sort(([a, unitsOfA], [b, unitsOfB]) => unitsOfB - unitsOfA || a - b)[0]![0])
    return { latitude, longitude, before: largest('before'), after: largest('after') }
  })
  return mapped.some(({ before, after }) => before !== mapped[0]!.before || after !== mapped[0]!.after) ? mapped : []
}
