import { type Configuration, templateOf } from '@windrose/config'
import type { Pool, Service } from '@windrose/steering'

/** A pool that sources may add endpoints to. */
export interface OpenPool {
  readonly service: Service
  readonly pool: Pool
  /** Whether these are of a template, because the host has no service of its own yet. */
  readonly isOfTemplate: boolean
}

/** The pool of a service, or of a host name that a template allows; or why there is none. */
export function findOpenPool(
  { services, templates }: Pick<Configuration, 'services' | 'templates'>,
  name: string,
  site: string,
): OpenPool | { readonly problem: string } {
  const own = indexServices(services).get(name)
  const service = own ?? services[templateOf(templates, name)?.service ?? -1]
  if (service === undefined) return { problem: `there is no service "${name}"` }
  const pool = service.pools.find(({ siteName, isLastResort }) => siteName === site && !isLastResort)
  if (pool === undefined) {
    const written = services[templateOf(templates, name)?.service ?? -1]?.name
    const pools = written === undefined ? 'its pools' : `the pools of ${written}`
    return { problem: `${name} has no pool at "${site}": add "${site}: []" to ${pools}` }
  }
  const isOfNames = pool.endpoints.some(({ kind, isAlias }) => kind === 'name' && isAlias !== true)
  return pool.nested !== undefined || isOfNames
    ? { problem: `${name}/${site} is not a pool of addresses` }
    : { service, pool, isOfTemplate: own === undefined }
}

const indexes = new WeakMap<readonly Service[], ReadonlyMap<string, Service>>()

/** The services by name. */
export function indexServices(services: readonly Service[]): ReadonlyMap<string, Service> {
  const index = indexes.getOrInsertComputed(services, () => new Map(services.map((service) => [service.name, service])))
  return index
}
