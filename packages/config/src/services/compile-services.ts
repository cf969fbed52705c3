import { type Database, type LearntMap, type MapRule, type MapSpec, mapSpecKey } from '@windrose/geo'
import { allSteps, type Family, type Service } from '@windrose/steering'
import { isPoolReference } from '@windrose/text'
import { compileCheckRules } from '../checks/rules.ts'
import { type Compilation, reportAtKey, reportError, reportFinding } from '../compilation.ts'
import type { JoinRule } from '../configuration.ts'
import { compileMapSpec } from '../geo/compile-map-spec.ts'
import { type CompiledViews, compileViewSpec } from '../geo/compile-views.ts'
import type { ServiceSettings } from '../schema/service.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { entriesInOrder } from '../yaml/source-document.ts'
import type { NamedArea } from './compile-geo-step.ts'
import { type CompiledPolicy, compilePolicy, isDraw } from './compile-policy.ts'
import { compilePools, type DraftPool, type Inventory } from './compile-pools.ts'
import { type DraftService, findService } from './draft-service.ts'
import { groupSites } from './group-sites.ts'
import { nestServices, servicesWithin, withClientMap, withServedBy } from './nest-services.ts'
import { refuseUnanswerable } from './refuse-unanswerable.ts'

/** The services with the client maps that they need. */
interface CompiledServices {
  readonly services: readonly Service[]
  readonly joinRules: readonly JoinRule[]
  readonly mapSpecs: readonly MapSpec[]
  /** The areas that all policies name. */
  readonly namedAreas: readonly NamedArea[]
}

/** What services are compiled with. */
interface ServiceSources {
  readonly inventory: Inventory
  readonly rules: readonly MapRule[]
  readonly views: CompiledViews
  readonly learnt: LearntMap | undefined
  /** Undefined if the databases could not be opened. */
  readonly databases: readonly Database[] | undefined
  /** What the zones steer their names to: `web`, `web/fra`. */
  readonly listSteered: () => ReadonlySet<string>
}

/** The services in file order. Services that locate clients in the same way share one client map. */
export function compileServices(
  compilation: Compilation,
  { inventory, rules, views, learnt, databases, listSteered }: ServiceSources,
): CompiledServices {
  const { document, settings } = compilation
  const mapSpecs: MapSpec[] = []
  const mapIndexes = new Map<string, number>()
  const policies: CompiledPolicy[] = []
  const viewSpec = compileViewSpec(views)
  const viewRules = viewSpec === undefined ? [] : rules.map(({ at: _, ...rule }) => ({ ...rule, sites: [] }))
  const sources = { sites: inventory.sites, rules, viewRules, learnt, views: viewSpec }

  function clientMapOf(service: Service): number {
    const tree = servicesWithin(service).map(({ name, index, pools }) => ({ name, pools, policy: policies[index]! }))
    const spec = compileMapSpec(compilation, tree, sources)
    if (spec === undefined) return -1
    const key = mapSpecKey(spec, 0)
    const index = mapIndexes.getOrInsertComputed(key, () => mapSpecs.push(spec) - 1)
    return index
  }

  const drafts = entriesInOrder(document, ['services'], settings.services).map(
    ([name, service], index): DraftService => {
      const path = ['services', name]
      if (name === 'whoami') {
        const message = 'the name is taken by the built-in service'
        reportAtKey(compilation, { severity: 'error', path, message, hint: 'give yours another name' })
      }
      const pools = compilePools(compilation, { name, index, settings: service }, inventory)
      refuseWeightlessFamilies(compilation, [...path, 'pools'], pools)
      const policy = compilePolicy(compilation, {
        service: name,
        pools,
        sites: inventory.sites,
        policy: service.policy,
        databases,
      })
      policies.push(policy)
      const whenDown = service.on_all_down
      const isWord = whenDown === 'serve_all' || whenDown === 'nodata' || whenDown === 'servfail'
      const answers = countAnswers(compilation, name, service, policy)
      if (policy.manualFailback) markManualFailback(compilation, path, inventory, pools)
      return {
        name,
        index,
        pools,
        steps: policy.steps,
        answers,
        minAnswers: service.min_answers,
        missingFamily: service.missing_family,
        implied: {
          answers:
            service.answers === undefined &&
            service.min_answers === 1 &&
            !policy.steps.some(({ kind }) => kind === 'all') &&
            !allSteps(policy.steps).some(({ kind }) => isDraw(kind) && kind !== 'all'),
          missingFamily: service.missing_family === 'same_site',
        },
        panic: service.panic,
        ...(service.below_panic === 'move_all' && { movesAllBelowPanic: true }),
        onAllDown: isWord ? whenDown : 'serve_all',
        ...(isWord ? {} : { lastResort: whenDown }),
        ttl: compileTtl(compilation, name, service),
        ...(service.linger !== 'none' && { lingerMs: service.linger || LINGER_MS }),
        ...compileCapacity(compilation, name, service, inventory),
        clientMap: -1,
        ...(service.ecs ? {} : { byResolver: true }),
        tables: policy.areas.length,
      }
    },
  )
  for (const part of steeredParts(listSteered(), drafts)) {
    drafts.push(part)
    policies.push({ steps: [], bias: {}, manualFailback: false, areas: [], namedAreas: [] })
  }
  const nested = nestServices(compilation, drafts)
  refuseUnanswerable(compilation, nested, (service) => policies[service]!.namedAreas)
  return {
    services: nested.map((service) => withClientMap(service, clientMapOf(service))),
    joinRules: compileJoinRules(
      compilation,
      nested,
      inventory,
      policies.map(({ manualFailback }) => manualFailback),
    ),
    mapSpecs,
    namedAreas: policies.flatMap(({ namedAreas }) => namedAreas),
  }
}

/** Browsers keep an address for a minute, and Java for half of one, whatever its TTL is. */
const LINGER_MS = 70_000

/** Services for names that are steered to a single site of a service: `web/fra`. */
function steeredParts(steered: ReadonlySet<string>, drafts: readonly DraftService[]): DraftService[] {
  const byName = new Map(drafts.map((draft) => [draft.name, draft]))
  const names = [...steered].filter((name) => isPoolReference(name) && findService(byName, name))
  return names.map((name, i) => {
    const found = findService(byName, name)!
    const [{ site, siteName }] = found.pools as [DraftPool]
    const pool = { site, siteName, endpoints: [], standsFor: { service: name, weight: 1 } }
    const { capacity: _, ...settings } = found
    return { ...settings, name, index: drafts.length + i, pools: [pool], steps: [], tables: 0 }
  })
}

/** Most endpoints in one answer; Infinity for all of them. */
function countAnswers(
  compilation: Compilation,
  name: string,
  { answers, min_answers }: ServiceSettings,
  { steps }: CompiledPolicy,
): number {
  const path = ['services', name, 'answers']
  const ends = allSteps(steps).map(({ kind }) => kind)
  if (ends.includes('all') && answers !== undefined && answers !== 'all') {
    reportError(compilation, path, '"all" answers every endpoint', 'remove one of the two')
  }
  const isSpread = ends.some((kind) => kind === 'weighted' || kind === 'consistent' || kind === 'round_robin')
  const count = answers ?? (isSpread ? min_answers : 'all')
  if (count === 'all') return Number.POSITIVE_INFINITY
  if (min_answers > count) {
    const minPath = ['services', name, 'min_answers']
    reportError(compilation, minPath, `min_answers (${min_answers}) is above answers (${count})`, 'raise answers')
  }
  return count
}

/** Clients go on to the next site if any site of the service has a capacity. */
function compileCapacity(
  compilation: Compilation,
  name: string,
  { capacity, pools }: ServiceSettings,
  { sites }: Inventory,
): Pick<Service, 'capacity'> {
  if (capacity === false) return {}
  const isLimited = sites.some((site) => pools[site.name] !== undefined && site.capacity !== undefined)
  if (isLimited) return { capacity: true }
  if (capacity === true) {
    const hint = 'give one of its sites a capacity'
    reportError(compilation, ['services', name, 'capacity'], 'no site of the service has a capacity', hint)
  }
  return {}
}

function markManualFailback(
  compilation: Compilation,
  path: readonly string[],
  { endpoints }: Inventory,
  pools: readonly DraftPool[],
): void {
  for (const { siteName } of pools.filter((pool) => pool.standsFor !== undefined && !pool.isLastResort)) {
    const message = `"failback: manual" cannot hold the pool ${siteName}, because it is another service`
    const hint = 'write its endpoints here, or give that service "failback: manual" too'
    reportFinding(compilation, { severity: 'warning', path: [...path, 'pools', siteName], message, hint })
  }
  for (const { index } of pools.flatMap((pool) => pool.endpoints)) {
    endpoints[index] = { ...endpoints[index]!, manualFailback: true }
  }
}

/** The shortest TTL is half of the longest, unless it is given. */
function compileTtl(compilation: Compilation, name: string, { ttl }: ServiceSettings): Service['ttl'] {
  const min = ttl.min ?? Math.max(1, Math.floor(ttl.max / 2))
  if (min > ttl.max) {
    const path = ['services', name, 'ttl', 'min']
    reportError(compilation, path, `min (${min}s) is above max (${ttl.max}s)`, 'max is 30s where it is not given')
  }
  return { max: ttl.max, min }
}

function refuseWeightlessFamilies(compilation: Compilation, path: DocumentPath, pools: readonly DraftPool[]): void {
  const endpoints = pools.flatMap((pool) => pool.endpoints)
  if (endpoints.length === 0) return
  const refuse = (which: string): void => {
    const message = `every ${which} has weight 0: none would ever be served`
    reportAtKey(compilation, { severity: 'error', path, message, hint: 'give one of them a weight, or remove them' })
  }
  if (endpoints.every(({ weight }) => weight === 0)) {
    refuse('endpoint')
    return
  }
  for (const family of ['ipv4', 'ipv6'] satisfies Family[]) {
    const serving = endpoints.filter(({ kind }) => kind === family || kind === 'name')
    if (serving.length > 0 && serving.every(({ weight }) => weight === 0)) {
      refuse(family === 'ipv4' ? 'IPv4 endpoint' : 'IPv6 endpoint')
    }
  }
}

/** For each service, what an endpoint gets that a source adds to it. `manualFailback` is by service. */
function compileJoinRules(
  { settings }: Compilation,
  services: readonly Service[],
  { sites }: Inventory,
  manualFailback: readonly boolean[],
): readonly JoinRule[] {
  /** Thousands of services have the same checks. */
  const shared = new Map<string, Pick<JoinRule, 'rule' | 'groups'>>()
  const rules = services.map(({ name, index }): JoinRule => {
    const { checks = [], distinct_by } = settings.services[name] ?? {}
    const key = JSON.stringify([checks, distinct_by])
    if (!shared.has(key)) {
      const rule = compileCheckRules(checks, (check) => ({
        kind: 'check',
        check,
        target: '',
        critical: false,
        observe: false,
      }))
      const groupOf = groupSites(distinct_by, sites)
      shared.set(key, { rule, groups: sites.map((_, site) => groupOf(site)) })
    }
    return {
      ...shared.get(key)!,
      service: index,
      servedBy: [index],
      ...(manualFailback[index] ? { manualFailback: true } : {}),
    }
  })
  return withServedBy(rules, services)
}
