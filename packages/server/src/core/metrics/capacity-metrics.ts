import type { SiteUse } from '@windrose/fleet'
import type { Server } from '../server.ts'
import type { Metric } from './metric.ts'

/** Metrics of sites with a capacity. */
export const CAPACITY_METRICS: readonly Metric<Server>[] = [
  perSite('windrose_site_load', 'Load of a site in the unit of its capacity.', ({ load }) => load),
  perSite('windrose_site_capacity', 'Load at which a site is full.', ({ capacity }) => capacity),
  perSite('windrose_site_excess', 'Load of a site above its limit.', ({ excess }) => excess),
  perSite(
    'windrose_site_kept_ratio',
    'Fraction of its own clients that a site keeps; below 1 while it sheds load.',
    ({ keeps }) => keeps,
  ),
]

function perSite(name: string, help: string, pick: (use: SiteUse) => number | undefined): Metric<Server> {
  return {
    name,
    type: 'gauge',
    help,
    collect: ({ fleet }) =>
      fleet.capacity.sites(fleet.endpointIndex).flatMap((use) => {
        const value = pick(use)
        return value === undefined ? [] : [{ labels: { site: use.site, unit: use.unit }, value }]
      }),
  }
}
