import type { Pool, Service } from '@windrose/steering'
import { isPoolReference, serviceOfId } from '@windrose/text'
import { type Compilation, isLeftOut, reportError, reportMistake } from '../compilation.ts'
import type { ConfiguredEndpoint } from '../configuration.ts'
import { withTablesFrom } from '../geo/compile-map-spec.ts'
import { didYouMean } from '../problems/did-you-mean.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import type { DraftPool } from './compile-pools.ts'
import { type DraftService, explainNoService, findService } from './draft-service.ts'
import { withImpliedSettings } from './implied-settings.ts'

/**
 * Puts services into the pools that refer to them. A nested service is a copy: it uses the client class of the outermost service,
 * which has the area tables of all of them, in the order of `servicesWithin`.
 *
 * Refused: unknown services, circular references, and too many copies. Twenty services that each contain the next one twice would
 * make a million.
 */
export function nestServices(compilation: Compilation, drafts: readonly DraftService[]): Service[] {
  const byName = new Map(drafts.map((draft) => [draft.name, draft]))
  const nest = (draft: DraftService, chain: readonly string[], numbering: Numbering): Service => {
    const { tables, lastResort, ...rest } = draft
    const steps = withTablesFrom(draft.steps, numbering.next)
    numbering.next += tables
    const pools = withLastResort(draft).flatMap(({ standsFor, ...pool }): Pool[] => {
      if (standsFor === undefined) return [pool]
      const { service, weight } = standsFor
      const end = pool.isLastResort ? ['on_all_down'] : ['pools', pool.siteName, 'service']
      const path = ['services', draft.name, ...end]
      const child = findService(byName, service)
      if (child === undefined) {
        if (chain.length === 1 && !isLeftOut(compilation, 'services', serviceOfId(service))) {
          const words = pool.isLastResort ? didYouMean(service, ['serve_all', 'nodata', 'servfail']) : undefined
          const { message, hint } = explainNoService(drafts, service)
          reportError(compilation, path, message, words ?? hint)
        }
        return []
      }
      if (chain.length === 1 && !pool.isLastResort)
        refusePoolCircle(compilation, byName, path, `${chain[0]}/${pool.siteName}`)
      if (chain.includes(service)) {
        const circle = [...chain.slice(chain.indexOf(service)), service].join(' -> ')
        // Reported only if the chain closes at its first service: otherwise every service that leads into the circle would
        // report it.
        if (chain[0] === service)
          reportError(compilation, path, `circular reference: ${circle}`, 'a service cannot contain itself')
        return []
      }
      if (++numbering.nested > NESTED_MAX) {
        const message = `more than ${NESTED_MAX} services within one`
        if (numbering.nested === NESTED_MAX + 1) reportError(compilation, path, message, 'nest fewer of them')
        return []
      }
      return [{ ...pool, nested: { service: nest(child, [...chain, service], numbering), weight } }]
    })
    return withImpliedSettings({ ...rest, steps, pools })
  }
  // A service for a single pool is named after its reference: `web/fra`.
  return drafts.map((draft) => nest(draft, [isPoolReference(draft.name) ? '' : draft.name], { next: 0, nested: 0 }))
}

/** Refuses references to single pools that lead from the pool `start` back to it. It then has no endpoints. */
function refusePoolCircle(
  compilation: Compilation,
  byName: ReadonlyMap<string, DraftService>,
  path: DocumentPath,
  start: string,
): void {
  const seen = new Set<string>()
  let next: string | undefined = start
  while (next !== undefined && isPoolReference(next) && !seen.has(next) && seen.size <= NESTED_MAX) {
    seen.add(next)
    next = findService(byName, next)?.pools[0]?.standsFor?.service
  }
  if (next !== start) return
  const message = `circular reference: ${[...seen, start].join(' -> ')}; this pool is never answered`
  reportMistake(compilation, { path, message, hint: 'give it endpoints, name another pool, or remove it' })
}

/** Counters of one outermost service: the number of its next area table, and how many services are nested in it so far. */
interface Numbering {
  next: number
  nested: number
}

const NESTED_MAX = 1000

function withLastResort({ pools, lastResort }: DraftService): readonly DraftPool[] {
  if (lastResort === undefined) return pools
  const standsFor = { service: lastResort, weight: 0 }
  return [...pools, { site: -1, siteName: lastResort, endpoints: [], isLastResort: true, standsFor }]
}

/** Sets the client map of the service and of all services nested in it. */
export function withClientMap(service: Service, clientMap: number): Service {
  const pools = service.pools.map((pool): Pool => {
    if (pool.nested === undefined) return pool
    return { ...pool, nested: { ...pool.nested, service: withClientMap(pool.nested.service, clientMap) } }
  })
  return { ...service, pools, clientMap }
}

/**
 * The service and all services nested in it, each as often as it occurs. With `isWell` only the ones that answer while everything
 * is up.
 */
export function servicesWithin(service: Service, isWell = false): readonly Service[] {
  const found: Service[] = []
  const add = (current: Service): void => {
    found.push(current)
    for (const { nested, isLastResort } of current.pools) {
      if (nested !== undefined && !(isWell && isLastResort)) add(nested.service)
    }
  }
  add(service)
  return found
}

/** Adds to each endpoint the services whose answers depend on it. */
export function withServedBy<T extends Pick<ConfiguredEndpoint, 'service' | 'servedBy' | 'lastResortOf'>>(
  endpoints: readonly T[],
  services: readonly Service[],
): readonly T[] {
  const servedBy = services.map(({ index }) => new Set([index]))
  const needed = services.map(({ index }) => new Set([index]))
  for (const service of services) {
    for (const { index } of servicesWithin(service)) servedBy[index]?.add(service.index)
    for (const { index } of servicesWithin(service, true)) needed[index]?.add(service.index)
  }
  return endpoints.map((endpoint) => {
    const all = [...(servedBy[endpoint.service] ?? [])]
    const lastResortOf = all.filter((service) => needed[endpoint.service]?.has(service) === false)
    return { ...endpoint, servedBy: all, ...(lastResortOf.length === 0 ? {} : { lastResortOf }) }
  })
}
