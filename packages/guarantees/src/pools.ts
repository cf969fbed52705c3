import type { Configuration } from '@windrose/config'
import type { Endpoint, Pool, Service } from '@windrose/steering'
import { formatPoolId, serviceOfId } from '@windrose/text'

/** The service and all services that are nested in it. */
export function serviceTree(service: Service): readonly Service[] {
  return [service, ...service.pools.flatMap(({ nested }) => (nested === undefined ? [] : serviceTree(nested.service)))]
}

/** The pools of a tree that have endpoints, or wait for some. */
export function leafPools(service: Service): readonly Pool[] {
  return serviceTree(service).flatMap(({ pools }) => pools.filter(({ nested }) => nested === undefined))
}

/** Whether all its clients leave a full site for any other that they can get. Nested services spill only in part. */
export function spills({ capacity, pools }: Service): boolean {
  return capacity === true && pools.every(({ nested, isLastResort }) => nested === undefined || isLastResort)
}

/** Whether the file shows that sources add endpoints to a pool. */
export function isFed({ declaredSources, updates }: Configuration, service: Service, pool: Pool): boolean {
  if (pool.nested !== undefined) return false
  if (pool.endpoints.length === 0 || updates.some(({ site }) => site === pool.siteName)) return true
  const ids = fed.getOrInsertComputed(declaredSources, () => new Set(declaredSources.values().map(formatPoolId)))
  // `web/fra` has a pool of `web`.
  return ids.has(formatPoolId({ service: serviceOfId(service.name), site: pool.siteName }))
}

const fed = new WeakMap<Configuration['declaredSources'], ReadonlySet<string>>()

/** The service as it will be when sources have brought their pools up to `minHealthy`. A site fails as a whole, so that key can go. */
export function withReachedMinimums(service: Service, configuration: Configuration): Service {
  if (leafPools(service).every(({ minHealthy }) => minHealthy === undefined)) return service
  const pools = service.pools.map((pool): Pool => {
    const { minHealthy: _, ...rest } = pool
    const { nested, endpoints } = pool
    if (nested !== undefined)
      return { ...pool, nested: { ...nested, service: withReachedMinimums(nested.service, configuration) } }
    return isFed(configuration, service, pool) || endpoints.some(({ isAlias }) => isAlias) ? rest : pool
  })
  return { ...service, pools }
}

/**
 * The service as it will be when sources have filled its empty pools: each gets one endpoint of every family that the service has,
 * or of IPv4. They take the rows of the health table from `firstRow` on.
 */
export function withFilledPools(service: Service, firstRow: number): Service {
  const leaves = leafPools(service)
  if (leaves.every(({ endpoints }) => endpoints.length > 0)) return service
  const present = new Set(leaves.flatMap(({ endpoints }) => endpoints.map(({ kind }) => kind)))
  const kinds = (['ipv4', 'ipv6'] as const).filter((kind) => present.has(kind) || present.has('name'))
  let row = firstRow
  const invent = (kind: Endpoint['kind']): Endpoint => {
    const index = row++
    const target = new Uint8Array(Uint32Array.of(0xffffffff, index).buffer)
    return { index, id: `source/${index}`, kind, target, label: `source ${index - firstRow}`, weight: 1 }
  }
  const fill = (member: Service): Service => ({
    ...member,
    pools: member.pools.map((pool): Pool => {
      if (pool.nested !== undefined) return { ...pool, nested: { ...pool.nested, service: fill(pool.nested.service) } }
      if (pool.endpoints.length > 0) return pool
      return { ...pool, endpoints: kinds.length === 0 ? [invent('ipv4')] : kinds.map(invent) }
    }),
  })
  return fill(service)
}

/**
 * A key that is equal for services that send the same clients to the same sites, so that a thousand alike take one proof. Where ties
 * between endpoints can matter, the name is part of it, because it breaks them.
 */
export function serviceShapeKey(service: Service, stateOf: (row: number) => number): string {
  const { name, index: _, pools, ...settings } = service
  const endpoints = pools.flatMap((pool) => pool.endpoints)
  const hasTies =
    service.minAnswers > 1 ||
    endpoints.length > UNSAMPLED_MAX ||
    endpoints.some(({ weight }) => weight !== endpoints[0]!.weight) ||
    new Set(endpoints.map(({ label }) => label)).size < endpoints.length ||
    pools.some(({ nested }) => nested !== undefined)
  if (hasTies) return name
  const shapes = pools.map(({ site, allWhileAnyUp, minHealthy, endpoints: own }) => [
    site,
    allWhileAnyUp,
    minHealthy,
    own.map(({ index, kind, weight, standby, group, resolved }) => [
      stateOf(index),
      kind,
      weight,
      standby,
      group,
      resolved,
    ]),
  ])
  return JSON.stringify([settings, shapes])
}

/** The most endpoints of equal weight that are all sure to be in some answer. */
const UNSAMPLED_MAX = 64
