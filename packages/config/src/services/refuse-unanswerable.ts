import type { GeoArea, Pool, Service, Step } from '@windrose/steering'
import { type Compilation, reportAtKey } from '../compilation.ts'
import type { NamedArea } from './compile-geo-step.ts'

/**
 * Refuses services that could never answer some clients, whatever is up: services whose endpoints and nested services all have
 * weight 0, and areas whose fences leave nothing that can be served.
 */
export function refuseUnanswerable(
  compilation: Compilation,
  services: readonly Service[],
  namedAreas: (service: number) => readonly NamedArea[],
): void {
  for (const service of services) {
    const path = ['services', service.name]
    const servable = service.pools.flatMap((pool, position) => (isWeightless(pool) ? [] : [position]))
    // For services that have only endpoints, their weights are checked elsewhere.
    const isOfServices = service.pools.some(({ nested }) => nested !== undefined)
    if (servable.length === 0) {
      if (!isOfServices) continue
      const message = 'every endpoint and every service in it has weight 0: none would ever be served'
      reportAtKey(compilation, {
        severity: 'error',
        path: [...path, 'pools'],
        message,
        hint: 'give one of them a weight',
      })
      continue
    }
    for (const areas of emptyFences(service.steps, new Set(servable))) {
      const labels = areas.map(({ label }) => label)
      const written = namedAreas(service.index).findLast(({ heads }) => heads === areas.at(-1))
      const within = labels.length === 1 ? '' : `, in it ${labels.slice(1).join(', in it ')}`
      const message = `clients of the area ${labels[0]}${within} could never be answered: nothing inside the fence is ever served`
      const hint = 'list another site, give its endpoints a weight, or remove the fence'
      reportAtKey(compilation, { severity: 'error', path: written?.path ?? [...path, 'policy'], message, hint })
    }
  }
}

/** Whether everything in a pool has weight 0. Pools without content do not count: something in them may have been refused. */
function isWeightless({ endpoints, nested }: Pool): boolean {
  if (nested === undefined) return endpoints.length > 0 && endpoints.every(({ weight }) => weight === 0)
  const { pools } = nested.service
  return nested.weight === 0 || (pools.length > 0 && pools.every(isWeightless))
}

/** The areas whose fences, together with those of the steps before, leave no pool that can be served. */
function emptyFences([step, ...following]: readonly Step[], pools: ReadonlySet<number>): GeoArea[][] {
  if (step === undefined) return []
  if (step.kind !== 'geo') return emptyFences(following, pools)
  return step.areas.flatMap((area) => {
    const listed = area.tiers.flat()
    // A fence without sites is refused when the step is compiled.
    if (area.fence && listed.length === 0) return []
    const left = area.fence ? new Set(listed.filter((pool) => pools.has(pool))) : pools
    if (left.size === 0) return [[area]]
    return emptyFences(area.steps ?? following, left).map((areas) => [area, ...areas])
  })
}
