import { isExpired } from '../growing-set.ts'
import { compileGlob } from './glob.ts'
import type { Override, OverrideTarget } from './override.ts'

/**
 * Finds the override that applies to an endpoint (`service/site/target`) at this time. The narrowest one wins: endpoint before
 * pool, service and site. Among equally narrow ones the strongest wins: down before drain before up. A drain does not hide a
 * wider down, nor a partial drain a larger one. Creation times do not matter.
 */
export function rankOverrides(
  overrides: readonly Override[],
  timeMs: number,
): (endpointId: string) => Override | undefined {
  const ranked = overrides
    .filter((override) => !isExpired(override, timeMs))
    .sort(strongestFirst)
    .map((override) => ({ override, matches: compileTarget(override.target) }))
  return (endpointId) => {
    if (ranked.length === 0) return undefined
    const parts = splitEndpointId(endpointId)
    const narrowest = ranked.find(({ matches }) => matches(parts))?.override
    if (narrowest?.action !== 'drain') return narrowest
    const forced = ranked.find(({ override, matches }) => override.action !== 'drain' && matches(parts))?.override
    if (forced?.action === 'down') return forced
    if (narrowest.percent === undefined) return narrowest
    let largest = narrowest
    for (const { override, matches } of ranked) {
      if (override === forced) break
      if (percentOf(override) > percentOf(largest) && matches(parts)) largest = override
    }
    return largest
  }
}

/** Whether both are drains of one target, with different shares of the clients. */
export function differInShare(one: Override, other: Override): boolean {
  const areDrains = one.action === 'drain' && other.action === 'drain'
  return (
    areDrains && one.percent !== other.percent && printOverrideTarget(one.target) === printOverrideTarget(other.target)
  )
}

function percentOf({ percent = 100 }: Override): number {
  return percent
}

/** Finds all overrides that apply to an endpoint (`service/site/target`). */
export function matchOverrides(overrides: readonly Override[]): (endpointId: string) => readonly Override[] {
  const compiled = overrides.map((override) => ({ override, matches: compileTarget(override.target) }))
  return (endpointId) => {
    if (compiled.length === 0) return []
    const parts = splitEndpointId(endpointId)
    return compiled.flatMap(({ override, matches }) => (matches(parts) ? override : []))
  }
}

/** Whether an override applies to an endpoint, given as `service/site/target`. */
export function matchesOverride(target: OverrideTarget, endpointId: string): boolean {
  return compileTarget(target)(splitEndpointId(endpointId))
}

function compileTarget(target: OverrideTarget): (endpoint: EndpointParts) => boolean {
  const service = 'service' in target ? compileGlob(target.service) : isAny
  const site = 'site' in target ? compileGlob(target.site) : isAny
  const address = 'endpoint' in target ? compileGlob(target.endpoint) : isAny
  // The addresses of an alias are `NAME/ADDRESS`, and what applies to the alias applies to them.
  const isNamed = (text: string): boolean => address(text) || address(text.replace(/\/[^/]*$/, ''))
  return (endpoint) => service(endpoint.service) && site(endpoint.site) && isNamed(endpoint.endpoint)
}

function isAny(): boolean {
  return true
}

/** One warning per override that applies to no endpoint. This is harmless, but probably a mistake. */
export function warnUnmatched(overrides: readonly Override[], endpointIds: readonly string[]): readonly string[] {
  const endpoints = endpointIds.map(splitEndpointId)
  return overrides
    .filter((override) => !endpoints.some(compileTarget(override.target)))
    .map(
      (override) =>
        `override ${override.id} (${override.action} ${printOverrideTarget(override.target)}) matches no endpoint`,
    )
}

/** Prints a target in the form that readOverrideTarget reads: `site:fra`, `service:web`, `web/fra`, `web/fra/192.0.2.10`. */
export function printOverrideTarget(target: OverrideTarget): string {
  switch (target.kind) {
    case 'site':
      return `site:${target.site}`
    case 'service':
      return `service:${target.service}`
    case 'pool':
      return `${target.service}/${target.site}`
    case 'endpoint':
      return `${target.service}/${target.site}/${target.endpoint}`
  }
}

export interface EndpointParts {
  readonly service: string
  readonly site: string
  readonly endpoint: string
}

/** The parts of `service/site/target`; missing parts are empty. */
export function splitEndpointId(id: string): EndpointParts {
  const [service = '', site = '', ...endpoint] = id.split('/')
  return { service, site, endpoint: endpoint.join('/') }
}

function strongestFirst(a: Override, b: Override): number {
  const rank = WIDTH[a.target.kind] - WIDTH[b.target.kind] || WEAKNESS[a.action] - WEAKNESS[b.action]
  if (rank !== 0) return rank
  return a.id < b.id ? -1 : 1
}

const WIDTH: Readonly<Record<OverrideTarget['kind'], number>> = { endpoint: 0, pool: 1, service: 2, site: 3 }
const WEAKNESS: Readonly<Record<Override['action'], number>> = { down: 0, drain: 1, up: 2 }
