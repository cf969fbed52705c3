import type { IncidentBody, StatusBody } from '@windrose/api'
import { isSiteLostIn, presentExtent, titlesOf } from '@windrose/messages'

/** A button below an incident. */
interface DrainOffer {
  readonly target: string
  readonly title: string
  /** The service whose health checks show the failure. */
  readonly service: string | undefined
}

/**
 * Offers to drain a whole site only if it is down for all services; otherwise the pools that have failed, the worst first. No offer
 * covers a pool for which the server knows an obstacle, such as one that carries the clients of a failed site.
 */
export function offerDrains(
  incident: IncidentBody,
  status: Pick<StatusBody, 'sites' | 'causes' | 'overrides' | 'drainObstacles'>,
  mayOverride: (target: string) => boolean = () => true,
): readonly DrainOffer[] {
  const { site } = incident
  // After a partial drain, the rest can still be drained.
  const overridden = new Set(status.overrides.flatMap(({ target, share }) => (share === undefined ? target : [])))
  if (overridden.has(`site:${site}`)) return []
  const title = titlesOf(status.sites)(site)
  const { down, partial, flapping = [] } = presentExtent(incident)
  const spared = new Set(status.drainObstacles?.flatMap((obstacle) => (obstacle.site === site ? obstacle.service : [])))
  const services = [...down, ...partial, ...flapping].filter((service) => !spared.has(service))
  if (isSiteLostIn(incident, status) && mayOverride(`site:${site}`)) {
    if (spared.size > 0) return []
    return [{ target: `site:${site}`, title: `Drain all services at ${title}`, service: services[0] }]
  }
  return services
    .map((service) => ({ target: `${service}/${site}`, title: `Drain ${service} at ${title}`, service }))
    .filter(({ target }) => !overridden.has(target) && mayOverride(target))
    .slice(0, OFFERS)
}

/** The next one appears when one of these is drained. */
const OFFERS = 3
