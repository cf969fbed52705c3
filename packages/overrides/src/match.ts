import { isExpired } from '@windrose/store'
import {
  compileGlob,
  type EndpointId,
  formatOverrideTarget,
  formatPoolId,
  isGlob,
  listedId,
  type OverrideTarget,
  parseEndpointId,
  parseEndpointLabel,
  percentOf,
} from '@windrose/text'
import { isDrainAfterFall } from './drain-after-fall.ts'
import type { Override, TeamOf } from './override.ts'
import { isOfPlatform } from './owner.ts'

/**
 * Finds the override that applies to an endpoint (`service/site/target`) at this time. The narrowest one wins: endpoint before
 * pool, service and site. Among equally narrow ones the strongest wins: down before drain before up. A drain does not hide a
 * wider down or the hold of manual failback, nor a partial drain a larger one. A team cannot force up what the platform keeps
 * out, and its drain does not hide an equally large one of the platform (T6). Creation times do not matter.
 */
export function rankOverrides(
  overrides: readonly Override[],
  timeMs: number,
  teamOf: TeamOf,
): (endpointId: string) => Override | undefined {
  const matching = matchOverrides(
    overrides.filter((override) => !isExpired(override, timeMs)).sort(strongestFirst),
    teamOf,
  )
  return (endpointId) => {
    const ranked = matching(endpointId)
    if (ranked.length < 2) return ranked[0]
    const { action = 'up' } = ranked.find(isOfPlatform) ?? {}
    return choose(
      action === 'up' ? ranked : ranked.filter((override) => override.action !== 'up' || isOfPlatform(override)),
    )
  }
}

function choose(ranked: readonly Override[]): Override | undefined {
  const narrowest = ranked[0]
  if (narrowest?.action !== 'drain') return narrowest
  const forced = ranked.find(({ action }) => action !== 'drain')
  if (forced?.action === 'down') return forced
  let largest = narrowest
  for (const override of ranked) {
    if (override === forced) break
    if (isDrainAfterFall(override)) return override
    const excess = percentOf(override) - percentOf(largest)
    if (excess > 0 || (excess === 0 && isOfPlatform(override) && !isOfPlatform(largest))) largest = override
  }
  return largest
}

/** Whether both are drains of one target, with different shares of the clients. */
export function differInShare(a: Override, b: Override): boolean {
  const areDrains = a.action === 'drain' && b.action === 'drain'
  return areDrains && a.percent !== b.percent && formatOverrideTarget(a.target) === formatOverrideTarget(b.target)
}

/**
 * Finds all overrides that apply to an endpoint (`service/site/target`), in their order. Alerts may drain thousands of endpoints,
 * so only patterns and teams are tried one by one.
 */
export function matchOverrides(
  overrides: readonly Override[],
  teamOf: TeamOf,
): (endpointId: string) => readonly Override[] {
  if (overrides.length === 0) return () => NONE
  const byTarget = new Map<string, number[]>()
  const patterns: { readonly position: number; readonly matches: (endpoint: EndpointId) => boolean }[] = []
  for (const [position, { target }] of overrides.entries()) {
    const text = formatOverrideTarget(target)
    if (isGlob(text) || target.kind === 'team') patterns.push({ position, matches: compileTarget(target, teamOf) })
    else byTarget.getOrInsert(text, []).push(position)
  }
  return (endpointId) => {
    const parts = parseEndpointId(endpointId)
    const targets = [`site:${parts.site}`, `service:${parts.service}`, formatPoolId(parts), endpointId]
    if (parseEndpointLabel(parts.endpoint).listed !== parts.endpoint) targets.push(listedId(endpointId))
    const positions: number[] = []
    for (const text of targets) for (const position of byTarget.get(text) ?? []) positions.push(position)
    for (const { position, matches } of patterns) if (matches(parts)) positions.push(position)
    return positions.length === 0 ? NONE : positions.sort((a, b) => a - b).map((position) => overrides[position]!)
  }
}

const NONE: readonly Override[] = []

/** Whether an override applies to an endpoint, given as `service/site/target`. */
export function matchesOverride(target: OverrideTarget, endpointId: string, teamOf: TeamOf): boolean {
  return compileTarget(target, teamOf)(parseEndpointId(endpointId))
}

/** Compiles a target into a function that tests endpoints. */
export function compileTarget(target: OverrideTarget, teamOf: TeamOf): (endpoint: EndpointId) => boolean {
  const service = 'service' in target ? compileGlob(target.service) : isAny
  const site = 'site' in target ? compileGlob(target.site) : isAny
  if (target.kind === 'team') return (endpoint) => site(endpoint.site) && teamOf(endpoint.service) === target.team
  const address = 'endpoint' in target ? compileGlob(target.endpoint) : isAny
  // What applies to an alias applies to its addresses.
  const isNamed = (label: string): boolean => {
    const { listed } = parseEndpointLabel(label)
    return address(label) || (listed !== label && address(listed))
  }
  return (endpoint) => service(endpoint.service) && site(endpoint.site) && isNamed(endpoint.endpoint)
}

function isAny(): boolean {
  return true
}

/** The overrides that apply to none of these endpoints. */
export function findUnmatched(
  overrides: readonly Override[],
  endpointIds: readonly string[],
  teamOf: TeamOf,
): readonly Override[] {
  // A day of deploys leaves a thousand overrides of a few targets.
  const byTarget = new Map(overrides.map((override) => [formatOverrideTarget(override.target), override]))
  const matched = new Set(endpointIds.flatMap(matchOverrides([...byTarget.values()], teamOf)))
  return overrides.filter(({ target }) => !matched.has(byTarget.get(formatOverrideTarget(target))!))
}

function strongestFirst(a: Override, b: Override): number {
  const rank = WIDTH[a.target.kind] - WIDTH[b.target.kind] || WEAKNESS[a.action] - WEAKNESS[b.action]
  if (rank !== 0) return rank
  return a.id < b.id ? -1 : 1
}

const WIDTH: Readonly<Record<OverrideTarget['kind'], number>> = { endpoint: 0, pool: 1, service: 2, team: 3, site: 4 }
const WEAKNESS: Readonly<Record<Override['action'], number>> = { down: 0, drain: 1, up: 2 }
