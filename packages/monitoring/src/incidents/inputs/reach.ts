import type { EndpointIndex } from '@windrose/fleet'
import { FAMILIES, representativesAt } from '@windrose/guarantees'
import { decide, type HealthTable, type Service, type Variant } from '@windrose/steering'

/**
 * The share of the kinds of client that can still get a site, from 0 to 1. Each kind is asked for
 * both families, as if the site were its nearest, which saves a decision for every order of the sites.
 *
 * With `countsShares`, a kind counts only with the share of its answers that name the site: a pool below `panic` keeps some clients.
 */
export function reachOf(
  service: Service,
  site: number,
  { configuration, maps }: EndpointIndex,
  health: HealthTable,
  countsShares = false,
): number {
  const answers = representativesAt(service, maps, site)
    .flatMap((kind) => FAMILIES.map((family) => decide(service, family, kind, health)))
    .filter(({ variants }) => variants.length > 0)
  const names = ({ endpoints }: Variant): boolean =>
    endpoints.some(({ index }) => configuration.endpoints[index]?.site === site)
  const reach = answers
    .filter(({ variants }) => variants.some(names))
    .map(({ variants }) =>
      countsShares ? variants.reduce((left, variant) => (names(variant) ? left : left - variant.share), 1) : 1,
    )
  return reach.reduce((sum, share) => sum + share, 0) / Math.max(1, answers.length)
}
