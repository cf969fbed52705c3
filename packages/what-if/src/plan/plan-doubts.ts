import { isDeepStrictEqual } from 'node:util'
import type { PlanBody } from '@windrose/api'
import { aliasNames } from '@windrose/snapshot'
import type { Service } from '@windrose/steering'
import { formatFirst, formatWholePercent } from '@windrose/text'
import type { ComparedStates, PresentState } from '../compare-states.ts'
import type { Side } from '../side.ts'
import type { ServiceMovement } from './plan-moves.ts'
import type { SteeredPair } from './plan-names.ts'

/** A sentence for each reason why other clients may move than the plan shows. */
export function doubtMoves(
  { before, after }: ComparedStates,
  { added, measured }: PresentState,
  pairs: readonly SteeredPair[],
  moved: readonly ServiceMovement[],
  {
    checks,
    sources = [],
    loads,
    changed,
    settings,
  }: Pick<PlanBody, 'checks' | 'sources' | 'loads' | 'changed' | 'settings'>,
): readonly string[] {
  if (!changed) return []
  const about = (names: readonly string[], what: string): string[] =>
    names.length === 0 ? [] : [`${formatFirst([...new Set(names)], 5)}: ${what}`]
  const resolved = new Set(aliasesOf(before).map(({ key }) => key))
  const aliases = aliasesOf(after).flatMap(({ key, text }) => (resolved.has(key) ? [] : text))
  const relocated = pairs.flatMap(({ before: was, after: is }) =>
    was !== undefined && is !== undefined && !isDeepStrictEqual(subnetsRead(before, was), subnetsRead(after, is))
      ? is.name
      : [],
  )
  const limits = new Map(measured?.sites.map(({ site, limit }) => [site, limit]))
  const full = loads.flatMap(({ site, before: was, after: is, limit }) =>
    (is ?? 0) > (limit ?? Infinity) || (was ?? 0) >= HELD * (limits.get(site) ?? Infinity) ? site : [],
  )
  const unlisted = added === undefined ? [before, after].flatMap(servicesWithSources) : []
  const hasSameDatabases = isDeepStrictEqual(before.configuration.geo.databases, after.configuration.geo.databases)
  return [
    ...(hasSameDatabases && settings.some((text) => text.startsWith('geo.databases')) ? [SAME_DATABASES] : []),
    ...(checks.some(({ notRun }) => notRun > 0) ? [NOT_RUN] : []),
    ...(added !== undefined && sources.some(({ outcome }) => outcome !== 'read') ? [NOT_READ] : []),
    ...new Set(moved.slice(0, 5).flatMap(doubtEstimate)),
    ...about(unlisted, 'the endpoints of sources are left out: they need a running server'),
    ...about(aliases, 'new alias target, not resolved here'),
    ...about(relocated, '"ecs" changes, so clients far from their resolver may move'),
    ...about(full, 'full before or after the change; clients that spill over are not predicted'),
  ]
}

const NOT_RUN = 'where a check was not run, endpoints keep their health, and new ones count as up'
const SAME_DATABASES = 'geo.databases changes, but clients were placed with the present databases'
const NOT_READ = 'where a source was not read, it keeps its endpoints'

/** The share of its limit from which a site counts as spilling. Its load then stays near the limit, not exactly at it. */
const HELD = 0.9

function doubtEstimate({ body, queriesAtMost = 0 }: ServiceMovement): readonly string[] {
  if (queriesAtMost <= body.moved + 0.001) return []
  const how = 'shares are estimated from population'
  return [`${body.service}: ${how}; up to ${formatWholePercent(queriesAtMost)} of recent queries may move`]
}

function aliasesOf({ configuration, snapshot }: Side): ReturnType<typeof aliasNames> {
  return aliasNames(configuration, snapshot.zones)
}

function servicesWithSources({ configuration }: Side): readonly string[] {
  return configuration.declaredSources
    .values()
    .map(({ service }) => service)
    .toArray()
}

/** The resolvers whose client subnets locate the clients of a service. All other clients are located by their resolver. */
function subnetsRead({ snapshot: { settings } }: Side, { byResolver }: Service): unknown {
  return settings.clientSubnet && byResolver !== true && (settings.subnetResolvers ?? 'all')
}
