import type { Configuration } from '@windrose/config'
import type { OverridableNames } from '@windrose/health'
import type { Service } from '@windrose/steering'

/** The names of a configuration that override targets can refer to. */
export function knownNames({ sites, services, endpoints }: Configuration): OverridableNames {
  return {
    sites: sites.map(({ name }) => name),
    services: services.map(({ name }) => name),
    endpoints: endpoints.map(({ endpoint }) => endpoint.id),
    nested: new Map(
      services.flatMap(({ name, pools }) =>
        pools.flatMap(({ siteName, nested }): [string, string][] =>
          nested === undefined ? [] : [[`${name}/${siteName}`, referenceTo(nested.service, services)]],
        ),
      ),
    ),
  }
}

/** `web`, or `web/fra` if only this pool of the service is nested. */
function referenceTo({ name, index, pools }: Service, services: readonly Service[]): string {
  return pools.length === services[index]!.pools.length ? name : `${name}/${pools[0]!.siteName}`
}
