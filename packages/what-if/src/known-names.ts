import { type Configuration, teamsIn } from '@windrose/config'
import { type OverridableNames, readOverrideTarget } from '@windrose/overrides'
import type { Service } from '@windrose/steering'
import { formatPoolId, parseEndpointId } from '@windrose/text'

/** The names that targets can refer to. */
export interface TargetNames extends OverridableNames {
  /** Pools without endpoints at the moment, as `service/site`. */
  readonly emptyPools: readonly string[]
}

/** Like `readOverrideTarget`, which knows pools only by their endpoints, but also for pools that sources have yet to fill. */
export function readKnownTarget(text: string, known: TargetNames): ReturnType<typeof readOverrideTarget> {
  const { service, site, endpoint } = parseEndpointId(text)
  const pool = formatPoolId({ service, site })
  if (!known.emptyPools.includes(pool) || endpoint.includes('*')) return readOverrideTarget(text, known)
  if (text !== pool) return { problem: `pool "${pool}" has no endpoints now` }
  return { target: { kind: 'pool', service, site }, warning: `${text} matches no endpoint now` }
}

/** The names of a configuration that override targets can refer to. */
export function listTargetNames(configuration: Configuration): TargetNames {
  const { sites, services, endpoints, teams = [] } = configuration
  return {
    teams: teams.map(({ name }) => name),
    teamOf: teamsIn(configuration),
    sites: sites.map(({ name }) => name),
    services: services.map(({ name }) => name),
    endpoints: endpoints.map(({ endpoint }) => endpoint.id),
    emptyPools: services.flatMap(({ name, pools }) =>
      pools.flatMap(({ siteName, endpoints: own, nested }) =>
        own.length === 0 && nested === undefined ? `${name}/${siteName}` : [],
      ),
    ),
    nested: new Map(
      services.flatMap(({ name, pools }) =>
        pools.flatMap(({ siteName, nested }): [string, string][] =>
          nested === undefined ? [] : [[`${name}/${siteName}`, referenceTo(nested.service, services)]],
        ),
      ),
    ),
  }
}

/** The reference to a nested service: `web`, or `web/fra` if only this pool of it is nested. A pool that stands for itself has none. */
function referenceTo({ name, index, pools }: Service, services: readonly Service[]): string {
  const [first] = pools
  return first === undefined || pools.length === services[index]!.pools.length ? name : `${name}/${first.siteName}`
}
