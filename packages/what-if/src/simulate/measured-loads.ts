import type { SimulatedServiceBody, SimulationBody } from '@windrose/api'
import { foreseeLoads } from '@windrose/api'
import type { CountedAnswers, SiteUse } from '@windrose/fleet'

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
  const moving = services.map(({ service, weighted }) => ({
    ...weighted,
    partOf: partsOf(measured.answers, service, services),
  }))
  const after = foreseeLoads(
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
  service: string,
  simulated: readonly MovedService[],
): (site: string) => number {
  const names = new Set(simulated.map((one) => one.service))
  return (site) => {
    const here = answers.filter((pool) => pool.site === site && names.has(pool.service))
    const all = here.reduce((sum, pool) => sum + pool.answers, 0)
    const own = here.reduce((sum, pool) => sum + (pool.service === service ? pool.answers : 0), 0)
    return all === 0 ? 1 / names.size : own / all
  }
}
