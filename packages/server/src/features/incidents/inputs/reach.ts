import type { EndpointIndex } from '@windrose/fleet'
import { classesOf, FAMILIES } from '@windrose/guarantees'
import { type ClientClass, decide, type HealthTable, type Service } from '@windrose/steering'

/**
 * The share of the kinds of client that can still get a site, from 0 to 1. A kind is a family, a view and a set of areas. Each is
 * asked as if the site were its nearest, which saves a decision for every order of the sites.
 */
export function reachOf(
  service: Service,
  site: number,
  { configuration, maps }: EndpointIndex,
  health: HealthTable,
): number {
  const answers = kindsOf(classesOf(service, maps))
    .flatMap((kind) => FAMILIES.map((family) => decide(service, family, { ...kind, sites: [site] }, health)))
    .filter(({ variants }) => variants.length > 0)
  const naming = answers.filter(({ variants }) =>
    variants.some(({ endpoints }) => endpoints.some(({ index }) => configuration.endpoints[index]?.site === site)),
  )
  return naming.length / Math.max(1, answers.length)
}

function kindsOf(classes: readonly ClientClass[]): readonly ClientClass[] {
  if (!KINDS.has(classes))
    KINDS.set(classes, [...new Map(classes.map((one) => [`${one.rule >= 0} ${one.view} ${one.areas}`, one])).values()])
  return KINDS.get(classes)!
}

const KINDS = new WeakMap<readonly ClientClass[], readonly ClientClass[]>()
