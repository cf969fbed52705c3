import type { OrphanBody } from '@windrose/api'
import { type Configuration, findOtherTeam, type Grant, teamsIn, templateOf } from '@windrose/config'
import { findUnmatched, type Override } from '@windrose/overrides'
import { type AddedEndpoint, findOpenPool, indexServices } from '@windrose/snapshot'
import type { Service } from '@windrose/steering'
import { formatFirst, formatOverrideTarget, isGlob, listedId, type OverrideTarget } from '@windrose/text'

/** What was set at run time, and refers to the configuration by name. It can be sent to another thread. */
export interface Referrers {
  /** The overrides that are in force or planned. */
  readonly overrides: readonly Override[]
  /** The lists that have endpoints. */
  readonly lists: readonly Pick<AddedEndpoint, 'service' | 'site' | 'source' | 'team'>[]
  readonly tokens: readonly Grant[]
  /** The endpoints of overrides that a configuration has had. Any other one may be about to register. */
  readonly configured: ReadonlySet<string>
}

/** An override, the lists of a pool, or one limit of a token. */
export interface Orphan extends OrphanBody {
  /** The message without the name of a token. */
  readonly publicMessage: string
}

/**
 * Finds the overrides, lists and tokens that refer to something which the configuration lacks, and no source can add. Patterns are skipped.
 */
export function findOrphans(configuration: Configuration, referrers: Referrers): readonly Orphan[] {
  const overrides = referrers.overrides.flatMap((override) => {
    const why = findLack(configuration, override.target, referrers.configured)
    return why === undefined ? [] : ofOverride(override, why)
  })
  const tokens = referrers.tokens.flatMap((token) => ofToken(configuration, token))
  return [...overrides, ...ofLists(configuration, referrers.lists), ...tokens]
}

/**
 * The orphans, plus overrides that match no endpoint now, such as unused patterns. Those do not count as problems in `status`, but a
 * change of the configuration warns of them. It reads all endpoints.
 */
export function findIneffective(configuration: Configuration, referrers: Referrers): readonly Orphan[] {
  const orphans = findOrphans(configuration, referrers)
  const named = new Set(orphans.flatMap(({ kind, name }) => (kind === 'override' ? name : [])))
  const rest = referrers.overrides.filter(({ id }) => !named.has(id))
  return [
    ...orphans,
    ...findUnmatched(rest, [...endpointIds(configuration)], teamsIn(configuration)).map((override) =>
      ofOverride(override),
    ),
  ]
}

/** The endpoint that a target names as a configuration would: an alias for one of its addresses. Undefined for a pattern. */
export function namedEndpoint(target: OverrideTarget): string | undefined {
  const text = formatOverrideTarget(target)
  return target.kind !== 'endpoint' || isGlob(text) ? undefined : listedId(text)
}

const IDS = new WeakMap<Configuration['endpoints'], ReadonlySet<string>>()

/** The ids of all endpoints. The set is made once for each configuration. */
export function endpointIds({ endpoints }: Configuration): ReadonlySet<string> {
  return IDS.getOrInsertComputed(endpoints, () => new Set(endpoints.map(({ endpoint }) => endpoint.id)))
}

function findLack(
  configuration: Configuration,
  target: OverrideTarget,
  configured: ReadonlySet<string>,
): string | undefined {
  if ('service' in target && lacks(configuration, 'service', target.service))
    return formatLack('service', target.service)
  if ('site' in target && lacks(configuration, 'site', target.site)) return formatLack('site', target.site)
  if (target.kind === 'team')
    return configuration.teams?.some(({ name }) => name === target.team)
      ? undefined
      : `there is no team "${target.team}"`
  if (target.kind === 'site' || isGlob(formatOverrideTarget(target))) return undefined
  const pools = serviceOf(configuration, target.service)!.pools.filter(({ nested }) => nested === undefined)
  if (pools.length === 0) return `${target.service} consists of other services`
  if (target.kind === 'service') return undefined
  if (!pools.some(({ siteName }) => siteName === target.site))
    return `${target.service} has no pool at "${target.site}"`
  const id = namedEndpoint(target)
  const hasLeft = id !== undefined && configured.has(id) && !endpointIds(configuration).has(id)
  return hasLeft ? 'the configuration no longer has it' : undefined
}

function ofOverride({ id, action, target }: Override, why?: string): Orphan {
  const message = `override ${id} (${action} ${formatOverrideTarget(target)}) matches no endpoint${why ? `: ${why}` : ''}`
  return { kind: 'override', name: id, message, publicMessage: message }
}

/** The orphans among the lists of sources. Each machine that registers has a list of its own, so those of one pool count as one. */
function ofLists(configuration: Configuration, lists: Referrers['lists']): readonly Orphan[] {
  const pools = new Map<string, { readonly lack: string | undefined; problem?: string; readonly sources: string[] }>()
  for (const { service, site, source, team } of lists) {
    // The servers empty the list of a file or an SRV name that is no longer declared.
    if (/^(file|srv):/.test(source)) continue
    const pool = pools.getOrInsertComputed(`${service}/${site}`, () => {
      const found = findOpenPool(configuration, service, site)
      const problem = 'problem' in found ? found.problem : undefined
      const isSiteGone = problem !== undefined && lacks(configuration, 'site', site)
      return { lack: isSiteGone ? formatLack('site', site) : problem, sources: [] }
    })
    const problem = pool.lack ?? findOtherTeam(configuration, service, team)
    if (problem === undefined) continue
    pool.problem ??= problem
    pool.sources.push(source)
  }
  return [...pools].flatMap(([name, { problem, sources }]): Orphan | [] => {
    if (problem === undefined) return []
    const whose = `${sources.length === 1 ? 'source' : 'sources'} ${formatFirst(sources.sort(), SHOWN_MAX)}`
    const message = `the endpoints of ${whose} in ${name} are ignored: ${problem}`
    return { kind: 'list', name, message, publicMessage: message }
  })
}

const SHOWN_MAX = 3

function ofToken(
  configuration: Configuration,
  { name, sites = [], services = [], check, team }: Grant,
): readonly Orphan[] {
  const limits = {
    site: sites,
    service: services,
    check: check === undefined ? [] : [check],
    team: team === undefined ? [] : [team],
  }
  return (['site', 'service', 'check', 'team'] as const).flatMap((kind) =>
    limits[kind]
      .filter((limit) => lacks(configuration, kind, limit))
      .map((limit): Orphan => {
        const rest = `is limited to the ${kind} "${limit}", which the configuration does not have`
        return { kind: 'token', name, message: `token "${name}" ${rest}`, publicMessage: `a token ${rest}` }
      }),
  )
}

type NameKind = 'site' | 'service' | 'check' | 'team'

function lacks(configuration: Configuration, kind: NameKind, name: string): boolean {
  if (isGlob(name)) return false
  if (kind === 'service') return serviceOf(configuration, name) === undefined
  return !configuration[`${kind}s`]?.some((entry) => entry.name === name)
}

function formatLack(kind: NameKind, name: string): string {
  return `there is no ${kind} "${name}"`
}

/** The service of a name. For a host that has not registered, it is the service of its template. */
function serviceOf({ services, templates }: Configuration, name: string): Service | undefined {
  return indexServices(services).get(name) ?? services[templateOf(templates, name)?.service ?? -1]
}
