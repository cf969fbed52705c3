import type { Fleet } from '@windrose/fleet'
import { formatUse } from '@windrose/guarantees'
import { healthOf, isDrained, poolHealth } from '@windrose/steering'
import { formatList } from '@windrose/text'

/** Why a site cannot be spared now, in sentences: pools of other sites that are down or drained, and other sites that are full. */
export function findTroubles(
  { endpointIndex, capacity }: Pick<Fleet, 'endpointIndex' | 'capacity'>,
  site: string,
): readonly string[] {
  const { health } = endpointIndex.table
  const down: string[] = []
  const drained: string[] = []
  for (const service of endpointIndex.configuration.services) {
    const pools = poolHealth(service, health)
    for (const [position, { siteName, endpoints, nested }] of service.pools.entries()) {
      if (siteName === site || nested !== undefined) continue
      const cells = endpoints.flatMap(({ index, weight }) => (weight > 0 ? healthOf(health, index) : []))
      if (cells.length === 0) continue
      // A pool that is forced down is out of service, not troubled.
      const isDown = pools[position]!.state !== 'ok' || cells.every(({ state }) => state === 'down')
      if (isDown) down.push(`${service.name}/${siteName}`)
      else if (cells.every(isDrained)) drained.push(`${service.name}/${siteName}`)
    }
  }
  const full = capacity.sites(endpointIndex).filter((use) => use.site !== site && use.excess > 0)
  return [
    ...formatPools(down, 'down'),
    ...formatPools(drained, 'drained'),
    ...full.map(
      ({ site: name, load = 0, limit, unit }) => `${name} is over its limit: ${formatUse(load, limit, unit)}`,
    ),
  ]
}

function formatPools(pools: readonly string[], state: string): string[] {
  return pools.length === 0 ? [] : [`${formatList(pools, 5)} ${pools.length === 1 ? 'is' : 'are'} ${state}`]
}
