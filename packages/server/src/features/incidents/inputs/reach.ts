import type { EndpointIndex } from '@windrose/fleet'
import { FAMILIES, kindsOf } from '@windrose/guarantees'
import { decide, type HealthTable, type Service } from '@windrose/steering'

/**
 * The share of the kinds of client that can still get a site, from 0 to 1. Each kind is asked for
 * both families, as if the site were its nearest, which saves a decision for every order of the sites.
 */
export function reachOf(
  service: Service,
  site: number,
  { configuration, maps }: EndpointIndex,
  health: HealthTable,
): number {
  const answers = kindsOf(service, maps)
    .flatMap((kind) => FAMILIES.map((family) => decide(service, family, { ...kind, sites: [site] }, health)))
    .filter(({ variants }) => variants.length > 0)
  const naming = answers.filter(({ variants }) =>
    variants.some(({ endpoints }) => endpoints.some(({ index }) => configuration.endpoints[index]?.site === site)),
  )
  return naming.length / Math.max(1, answers.length)
}
