import type { SimulatedServiceBody, SimulationBody } from '@windrose/api'
import type { LossPredictor, MeasuredLoads } from '@windrose/guarantees'
import { predictLoads, serviceLoadShares } from '../predict-loads.ts'

/** Where the clients of a service are before a change, and which of them move. */
export interface MovedService {
  readonly service: string
  readonly weighted: Pick<SimulatedServiceBody['weighted'], 'before' | 'moves'>
}

/** The load of each site before and after a change; empty without a running server. `after` says where clients can spill after it. */
export function loadsAfter(
  measured: MeasuredLoads | undefined,
  services: readonly MovedService[],
  after: Pick<LossPredictor, 'answers' | 'spillsTo'>,
): SimulationBody['loads'] {
  if (measured === undefined) return []
  const sites = measured.sites.map(({ site, load = null, ...rest }) => ({ ...rest, name: site, load }))
  const partOf = serviceLoadShares(after.answers, services.length)
  const moving = services.map(({ service, weighted }) => ({
    ...weighted,
    partOf: (site: string) => partOf(service, site),
    spillsTo: (site: string) => after.spillsTo(service, site),
  }))
  const loads = predictLoads(
    sites.map(({ name, load, unit, limit }) => ({ name, limit, load: { value: load, unit } })),
    moving,
  )
  return sites.map(({ name, load, unit, limit }) => ({
    site: name,
    unit,
    before: load,
    after: loads.get(name) ?? null,
    limit,
  }))
}
