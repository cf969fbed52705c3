import { FAMILIES, representativesAt } from '@windrose/guarantees'
import { decide, healthOf, isHealthy, type Service } from '@windrose/steering'
import type { DrainedTarget } from './drained-target.ts'

/** Names the services whose answers have a healthy endpoint of the target, and the nested services that own these endpoints. */
export function findServing({ index, rows, services, nearbyOf }: DrainedTarget): readonly string[] {
  const { configuration, maps, table } = index
  const works = (row: number): boolean => rows.has(row) && isHealthy(healthOf(table.health, row))
  const answeredBy = (service: Service): readonly number[] => {
    const working = nearbyOf.get(service.index)!.filter(works)
    const sites = new Set(working.map((row) => configuration.endpoints[row]!.site))
    // Each kind of client is asked as if the target were its nearest site, which saves a decision for every order of the sites.
    return [...sites]
      .flatMap((site) => representativesAt(service, maps, site))
      .flatMap((client) => FAMILIES.map((family) => decide(service, family, client, table.health, table.shares)))
      .flatMap(({ variants }) => variants.flatMap((variant) => variant.endpoints.map((endpoint) => endpoint.index)))
      .filter(works)
  }
  const serving = services.flatMap((service) =>
    answeredBy(service).flatMap((row) => [service.index, configuration.endpoints[row]!.service]),
  )
  return [...new Set(serving)].map((service) => configuration.services[service]!.name)
}
