import type { LearntMap, MapRule, MapSpec, PlacedSite, ViewSpec } from '@windrose/geo'
import { allSteps, type Pool, type Step } from '@windrose/steering'
import { type Compilation, reportOnce } from '../compilation.ts'
import type { Site } from '../configuration.ts'
import type { CompiledPolicy } from '../services/compile-policy.ts'

/** One service of a tree: the outermost one, which names are steered to, or a nested one. */
interface MappedService {
  readonly name: string
  readonly pools: readonly Pick<Pool, 'site' | 'isLastResort'>[]
  readonly policy: Pick<CompiledPolicy, 'steps' | 'bias' | 'distances' | 'areas'>
}

/** What all client maps are made from. */
interface MapSources {
  readonly sites: readonly Site[]
  readonly rules: readonly MapRule[]
  /** The rules without their sites: if only the view matters, sites would split classes for nothing. */
  readonly viewRules: readonly MapRule[]
  readonly learnt: LearntMap | undefined
  /** Undefined if all clients have the global view. */
  readonly views: ViewSpec | undefined
}

/**
 * The client map of a tree of services, given outermost first: the class of a client holds everything that any of them needs.
 * Area tables are numbered in the order of the services. Undefined if no service depends on the client.
 */
export function compileMapSpec(
  compilation: Compilation,
  services: readonly MappedService[],
  { sites, rules, viewRules, views, learnt }: MapSources,
): MapSpec | undefined {
  const areas = services.flatMap(({ policy }) => policy.areas)
  const choosing = services.filter(
    ({ pools, policy }) =>
      pools.filter(({ isLastResort }) => !isLastResort).length >= 2 && allSteps(policy.steps).some(isByDistance),
  )
  if (choosing.length === 0 && areas.length === 0 && views === undefined) return undefined
  for (const { pools } of choosing) refuseUnplacedSites(compilation, sites, pools)
  const bias = mergeBias(compilation, choosing)
  const groups = choosing.map((service) => placedSites(service, sites, bias))
  const asksForSites = choosing.length > 0 || areas.length > 0
  return {
    sites: distinctSites(groups.flat()),
    preferred: choosing.length > 0 ? compilation.settings.geo.preferred_sites : 0,
    ...(isAlongCables(compilation, choosing) ? { isAlongCables: true } : {}),
    ...(learnt === undefined || choosing.length === 0 ? {} : { learnt }),
    ...(groups.length < 2 ? {} : { groups: groups.map((group) => group.map(({ index }) => index)) }),
    rules: asksForSites ? rules : viewRules,
    ...(views === undefined ? {} : { views }),
    ...(areas.length === 0 ? {} : { areas }),
  }
}

/** The steps, with their area tables renumbered to start at `first`. */
export function withTablesFrom(steps: readonly Step[], first: number): readonly Step[] {
  return steps.map((step) => {
    if (step.kind !== 'geo') return step
    const areas = step.areas.map((area) =>
      area.steps === undefined ? area : { ...area, steps: withTablesFrom(area.steps, first) },
    )
    return { ...step, table: first + step.table, areas }
  })
}

/** A client has one order of sites for the whole tree. */
function isAlongCables(compilation: Compilation, services: readonly MappedService[]): boolean {
  const named = new Set(services.flatMap(({ policy }) => policy.distances ?? []))
  if (named.size > 1) {
    const message = 'has both "distance: cables" and "distance: great_circle", in its steps or nested services'
    reportOnce(compilation, { severity: 'error', path: ['services', services[0]!.name], message, hint: 'choose one' })
  }
  const [distance = compilation.settings.geo.distance] = named
  return distance !== 'great_circle'
}

function isByDistance({ kind }: Step): boolean {
  return kind === 'nearest' || kind === 'latency'
}

function placedSites(
  { pools }: MappedService,
  sites: readonly Site[],
  bias: ReadonlyMap<string, { readonly value: number }>,
): PlacedSite[] {
  const indexes = [...new Set(pools.map(({ site }) => site))].filter((index) => index !== -1).sort((a, b) => a - b)
  return indexes.flatMap((index) => {
    const { name, latitude, longitude } = sites[index]!
    if (latitude === undefined || longitude === undefined) return []
    return [{ index, latitude, longitude, bias: bias.get(name)?.value ?? 0 }]
  })
}

function distinctSites(sites: readonly PlacedSite[]): PlacedSite[] {
  const byIndex = new Map(sites.map((site) => [site.index, site]))
  return [...byIndex.values()].sort((a, b) => a.index - b.index)
}

/** The bias of each site, by name. A client has one order of sites for the whole tree. */
function mergeBias(
  compilation: Compilation,
  services: readonly MappedService[],
): ReadonlyMap<string, { readonly value: number; readonly service: string }> {
  const merged = new Map<string, { value: number; service: string }>()
  for (const { name: service, policy } of services) {
    for (const [site, value] of Object.entries(policy.bias)) {
      const other = merged.get(site)
      if (other === undefined) merged.set(site, { value, service })
      else if (other.value !== value) {
        const message = `"${site}" has a bias of ${value} here and of ${other.value} in "${other.service}", and one contains the other`
        const hint = 'nested services need the same bias for a site'
        reportOnce(compilation, { severity: 'error', path: ['services', service], message, hint })
      }
    }
  }
  return merged
}

/** Reported once for each site, however many services need its location. */
function refuseUnplacedSites(compilation: Compilation, sites: readonly Site[], pools: MappedService['pools']): void {
  for (const { site } of pools) {
    const { name, latitude, country } = sites[site] ?? { name: '', latitude: 0 }
    if (latitude !== undefined || country !== undefined) continue
    const message = 'needs a location, because "nearest" may choose it'
    const hint = 'at: [LATITUDE, LONGITUDE], or country: CODE for the middle of a country'
    reportOnce(compilation, { severity: 'error', path: ['sites', name], message, hint })
  }
}
