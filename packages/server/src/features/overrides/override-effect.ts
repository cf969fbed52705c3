import type { PreviewBody } from '@windrose/api'
import type { Configuration } from '@windrose/config'
import { matchesOverride, type Override } from '@windrose/health'
import { cellVerdict, DRAINED, type Endpoint, listFences, type Service, Verdict } from '@windrose/steering'
import { maxOf } from '@windrose/system'

type Served = Pick<Configuration, 'services' | 'sites' | 'endpoints'>

/**
 * Computes the effect of overrides. `cells` are those of the health table without these overrides.
 *
 * Warns in two cases when endpoints are taken out: nothing else is up for an address family of a service, or of an area with a
 * fence, or the remaining sites have less capacity than those that leave. How much of the capacity is in use is unknown here.
 */
export function predictOverride(
  overrides: readonly Pick<Override, 'target' | 'action'>[],
  { services, sites, endpoints }: Served,
  cells: Uint32Array,
): PreviewBody {
  const matched = new Set<string>()
  const touched = new Set<number>()
  /** By service. */
  const serving = services.map((): ServingEndpoint[] => [])
  for (const { endpoint, service, site } of endpoints) {
    const leaves = overrides.some(({ target }) => matchesOverride(target, endpoint.id))
    if (leaves) {
      matched.add(endpoint.id)
      touched.add(service)
    }
    if (isServing(endpoint, cells[endpoint.index]!)) serving[service]!.push({ endpoint, site, leaves })
  }
  const affected = services.filter(({ index }) => touched.has(index))
  const isRemoving = overrides.some(({ action }) => action !== 'up')
  const risks = (isRemoving ? affected : []).map((service) => {
    const own = serving[service.index]!
    const lost = warnOfEmptyFamilies(service, own)
    if (lost.length > 0) return { name: service.name, isStranded: true, warnings: lost }
    const fenced = warnOfFences(service, own)
    const warnings = [...fenced, ...warnOfCapacity(service, own, sites)]
    return { name: service.name, isStranded: fenced.length > 0, warnings }
  })
  return {
    affected: { endpoints: [...matched], services: affected.map(({ name }) => name) },
    ttlSeconds: Math.max(0, maxOf(affected.map(({ ttl }) => ttl.max))),
    warnings: risks.flatMap(({ warnings }) => warnings),
    stranded: risks.flatMap(({ name, isStranded }) => (isStranded ? name : [])),
  }
}

interface ServingEndpoint {
  readonly endpoint: Endpoint
  readonly site: number
  readonly leaves: boolean
}

function isServing(endpoint: Endpoint, cell: number): boolean {
  return endpoint.weight > 0 && cellVerdict(cell) === Verdict.up && (cell & DRAINED) === 0
}

function warnOfEmptyFamilies(service: Service, serving: readonly ServingEndpoint[]): string[] {
  return FAMILIES.flatMap(({ family, name }) => {
    const own = serving.filter(({ endpoint }) => endpoint.kind === family || endpoint.kind === 'name')
    const leaves = own.some((one) => one.leaves)
    return leaves && own.every((one) => one.leaves) ? [`${service.name}: nothing else is up for ${name}`] : []
  })
}

/** Clients behind a fence never get other sites. A pool that stands for another service is not evaluated here. */
function warnOfFences(service: Service, serving: readonly ServingEndpoint[]): string[] {
  return listFences(service).flatMap(({ label, pools }) => {
    if (pools.some(({ nested }) => nested !== undefined)) return []
    const inside = new Set(pools.flatMap(({ endpoints }) => endpoints.map(({ index }) => index)))
    const own = serving.filter(({ endpoint }) => inside.has(endpoint.index))
    return warnOfEmptyFamilies(service, own).map((warning) => `${warning} in the area ${label}, which has a fence`)
  })
}

const FAMILIES = [
  { family: 'ipv4', name: 'IPv4' },
  { family: 'ipv6', name: 'IPv6' },
] as const

/** Distributes a site's capacity over its endpoints of the service by their weights. */
function warnOfCapacity(service: Service, serving: readonly ServingEndpoint[], sites: Served['sites']): string[] {
  const weights = new Map<number, { leaving: number; staying: number }>()
  for (const { site, endpoint, leaves } of serving) {
    const weight = weights.get(site) ?? { leaving: 0, staying: 0 }
    weight[leaves ? 'leaving' : 'staying'] += endpoint.weight
    weights.set(site, weight)
  }
  const units = new Set<string>()
  let leavingCapacity = 0
  let stayingCapacity = 0
  for (const [site, { leaving, staying }] of weights) {
    const capacity = sites[site]?.capacity
    // If a site has no capacity, or uses another unit, the sums mean nothing.
    if (capacity === undefined) return []
    units.add(capacity.unit)
    leavingCapacity += (capacity.value * leaving) / (leaving + staying)
    stayingCapacity += (capacity.value * staying) / (leaving + staying)
  }
  if (units.size > 1 || stayingCapacity >= leavingCapacity) return []
  const numbers = `${Math.round(stayingCapacity)}, less than the ${Math.round(leavingCapacity)} that leave`
  return [`${service.name}: the remaining sites have capacity ${numbers}`]
}
