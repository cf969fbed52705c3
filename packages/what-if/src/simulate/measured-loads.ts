import type { SimulatedServiceBody, SimulationBody } from '@windrose/api'
import type { CountedAnswers, SiteUse } from '@windrose/fleet'
import { predictLoads } from '../predict-loads.ts'

/** The load of a running server. */
export interface MeasuredLoads {
  readonly sites: readonly Pick<SiteUse, 'site' | 'load' | 'unit' | 'limit'>[]
  /** The answers of each service that led to a site. */
  readonly answers: CountedAnswers['pools']
}

/** Where the clients of a service are before a change, and which of them move. */
export interface MovedService {
  readonly service: string
  readonly weighted: Pick<SimulatedServiceBody['weighted'], 'before' | 'moves'>
}

/** The load of each site before and after a change; empty without a running server. */
export function loadsAfter(
  measured: MeasuredLoads | undefined,
  services: readonly MovedService[],
): SimulationBody['loads'] {
  if (measured === undefined) return []
  const sites = measured.sites.map(({ site, load = null, ...rest }) => ({ ...rest, name: site, load }))
  const partOf = partsOf(measured.answers, services)
  const moving = services.map(({ service, weighted }) => ({
    ...weighted,
    partOf: (site: string) => partOf(service, site),
  }))
  const after = predictLoads(
    sites.map(({ name, load, unit }) => ({ name, load: { value: load, unit } })),
    moving,
  )
  return sites.map(({ name, load, unit, limit }) => ({
    site: name,
    unit,
    before: load,
    after: after.get(name) ?? null,
    limit,
  }))
}

/** The part of each site's answers that come from a service, among those that are simulated. */
function partsOf(
  answers: MeasuredLoads['answers'],
  simulated: readonly MovedService[],
): (service: string, site: string) => number {
  const names = new Set(simulated.map((one) => one.service))
  const sums = new Map<string, number>()
  for (const { service, site, answers: count } of answers) {
    if (!names.has(service)) continue
    for (const key of [site, `${service} ${site}`]) sums.set(key, (sums.get(key) ?? 0) + count)
  }
  return (service, site) => {
    const all = sums.get(site) ?? 0
    return all === 0 ? 1 / names.size : (sums.get(`${service} ${site}`) ?? 0) / all
  }
}
