import type { ProblemKind } from '@windrose/api'
import { lacksHost } from '@windrose/config'
import { type Dependants, leafPools, listUnserved, type UnservedGroup } from '@windrose/guarantees'
import type { EndpointHealth } from '@windrose/steering'
import {
  DOWN,
  decide,
  type Family,
  type HealthTable,
  healthOf,
  isCandidate,
  isDrained,
  isNeverUp,
  poolHealth,
  presentResult,
  type Service,
  UP,
  Verdict,
  withFullDrain,
} from '@windrose/steering'
import { formatFirst, formatPlainCount, parsePoolId } from '@windrose/text'
import type { EndpointIndex } from '../table/endpoint-index.ts'
import type { FoundProblem } from './problems.ts'

const KINDS = ['service_unhealthy', 'service_drained', 'pool_too_small'] as const
type Found = Readonly<Record<(typeof KINDS)[number], readonly FoundProblem[]>> & {
  readonly unserved: readonly UnservedSubject[]
}

interface Followed extends Found {
  /** When the first error of an unbroken run was due, in milliseconds of LivedClock. Infinity without an error. */
  readonly errorAt: number
}

/** The clients of one problem `service_unhealthy`, unless they are only those of some views. */
export interface UnservedSubject {
  readonly subject: string
  readonly groups: readonly UnservedGroup[]
}

const NOBODY: readonly UnservedSubject[] = []

/** Finds the clients without a healthy address, and pools that are too small. It reads only the services that have changed. */
export class ServiceProblems {
  #before: { readonly endpointIndex: EndpointIndex; readonly epochs: Int32Array; readonly isCut: boolean } | undefined
  /** By the index of a service that has any. */
  readonly #found = new Map<number, Followed>()
  readonly #idleHosts: () => ReadonlySet<string>

  /** A host that is being deleted, or is still starting, is expected to fail. */
  constructor(idleHosts: () => ReadonlySet<string> = () => new Set()) {
    this.#idleHosts = idleHosts
  }

  /** Looks again at the services that have changed. Call it after the epochs have moved. Returns whether `all` may have changed. */
  update(endpointIndex: EndpointIndex, isCut: boolean, now: number): boolean {
    const { configuration, table, maps } = endpointIndex
    const known = this.#before
    const isSameTable = known?.endpointIndex.table.epochs === table.epochs && known.endpointIndex.maps === maps
    const isSame = isSameTable && known.isCut === isCut
    const were = isSame ? known.endpointIndex.configuration.services : []
    const changed = configuration.services.filter(
      (service, i) => were[i] !== service || known!.epochs[i] !== table.epochs[i],
    )
    if (isSame && changed.length === 0) return false
    this.#before = { endpointIndex, epochs: table.epochs.slice(), isCut }
    const erring = [...this.#found].filter(([, { errorAt }]) => errorAt <= now)
    const hadError = new Set(erring.map(([index]) => known!.endpointIndex.configuration.services[index]?.name))
    if (!isSameTable) this.#found.clear()
    // A template is meant to be empty.
    const templates = new Set(configuration.templates?.map(({ service }) => service))
    for (const service of changed.filter(({ index }) => !templates.has(index))) {
      // An address that has never passed may fail only because of the cut. So it begins no error then, and ends none.
      const doubtsAbsent = isCut && !hadError.has(service.name)
      const found = continueErrors(
        this.#found.get(service.index),
        findProblems(service, endpointIndex, doubtsAbsent),
        now,
      )
      if (KINDS.some((kind) => found[kind].length > 0)) this.#found.set(service.index, found)
      else this.#found.delete(service.index)
    }
    return true
  }

  /** The clients of a service that have no healthy address. It is the same list until the service changes. */
  unservedOf(index: number): readonly UnservedSubject[] {
    return this.#found.get(index)?.unserved ?? NOBODY
  }

  get all(): ReadonlyMap<ProblemKind, readonly FoundProblem[]> {
    const isWanted = ({ about }: FoundProblem): boolean =>
      !about.services?.some((service) => this.#idleHosts().has(service))
    const all = [...this.#found.values()]
    return new Map(KINDS.map((kind) => [kind, all.flatMap((found) => found[kind]).filter(isWanted)]))
  }
}

/** If only some clients of an unhealthy service recover, the error about the others follows without a gap. */
function continueErrors(before: Followed | undefined, found: Found, now: number): Followed {
  const errors = found.service_unhealthy
  const earlier = before === undefined || errors.length === 0 ? Number.POSITIVE_INFINITY : before.errorAt
  if (earlier <= now)
    return { ...found, errorAt: earlier, service_unhealthy: errors.map((problem) => ({ ...problem, afterMs: 0 })) }
  return { ...found, errorAt: errors.reduce((first, { afterMs = 0 }) => Math.min(first, now + afterMs), earlier) }
}

/**
 * Finds the problems of one service. An endpoint without a vote is not reported here: it is new, or `endpoints_unconfirmed` names it. The
 * service of `on_all_down` is no help, since it answers only during an outage. One that has just become passive stands for its successor,
 * which is not seen yet.
 */
function findProblems(service: Service, endpointIndex: EndpointIndex, doubtsAbsent: boolean): Found {
  const { health } = endpointIndex.table
  const { maps } = endpointIndex
  const isUnvoted = (cell: EndpointHealth): boolean => cell.state === 'unknown' && (doubtsAbsent || !isNeverUp(cell))
  const listWith = (countsDrains: boolean): readonly UnservedGroup[] =>
    listUnserved(service, {
      health,
      maps,
      familiesOf: neededBy,
      assume: (cell, _, { isLastResort }) => {
        const isUp =
          !isLastResort && (cell.state === 'up' || isUnvoted(cell) || (cell.state === 'passive' && cell.isSteppingDown))
        const assumed = isUp ? UP : DOWN
        return countsDrains && isDrained(cell) ? withFullDrain(assumed) : assumed
      },
    }).filter((group, _, all) => !usesIpv4(group, all, health))
  const unserved = listWith(true)
  const dead = unserved.length === 0 ? [] : listWith(false)
  const drained = unserved.filter(
    (group) => !dead.some(({ dependants, family }) => group.dependants === dependants && group.family === family),
  )
  const unhealthy = describe(dead, health, 'error', 'no healthy endpoints')
  const cause = dead.length === 0 ? '' : findLikelyCause(service, endpointIndex)
  return {
    unserved: unhealthy.subjects,
    service_unhealthy: unhealthy.problems.map((problem) => ({ ...problem, message: problem.message + cause })),
    service_drained: describe(drained, health, 'warn', 'only drained endpoints').problems,
    pool_too_small: findSmallPools(service, health),
  }
}

/**
 * A hint for the message of a service that has never passed its check. Web servers that respond, and of which none has ever passed,
 * probably do not know the name that the check asks for.
 */
function findLikelyCause(service: Service, { endpoints, targets, table: { health } }: EndpointIndex): string {
  const rows = leafPools(service).flatMap((pool) => pool.endpoints.map(({ index }) => index))
  const responding = rows.filter((row) => {
    const cell = healthOf(health, row)
    return cell.state === 'unknown' && (cell.failsWith === 'error' || cell.failsWith === 'life')
  })
  const hasPassed = (row: number): boolean =>
    endpoints[row]!.counting.length > 0 && healthOf(health, row).state !== 'unknown'
  if (responding.length === 0 || rows.some(hasPassed)) return ''
  const check = responding.flatMap((row) => endpoints[row]!.counting.map((i) => targets[i]!.check)).find(lacksHost)
  if (check === undefined) return ''
  return `; endpoints respond but have never passed, probably because check ${check.name} has no "host": set it to the name that users ask for`
}

/** With `missing_family: same_site`, clients at a site without IPv6 use its IPv4. Predictions call them served, too. */
function usesIpv4(
  { dependants, family, clients }: UnservedGroup,
  all: readonly UnservedGroup[],
  health: HealthTable,
): boolean {
  const { service, families } = dependants
  if (family !== families[1] || service.missingFamily !== 'same_site') return false
  if (all.some((other) => other.dependants === dependants && other.family !== family)) return false
  return clients.every((client) => decide(service, family, client, health).variants.length === 0)
}

/**
 * The address families that some clients need. Clients without IPv6 have no alternative, so a fence must keep IPv4 if the service has it
 * anywhere.
 */
function neededBy({ service, families, area }: Dependants): readonly Family[] {
  if (area === undefined || families.includes('ipv4')) return families
  const hasIpv4 = leafPools(service).some(({ endpoints }) =>
    endpoints.some((endpoint) => isCandidate(endpoint, 'ipv4')),
  )
  return hasIpv4 ? ['ipv4', ...families] : families
}

/** One problem for each set of clients: `web`, `web in country:DE`, `web over IPv6`. */
function describe(
  groups: readonly UnservedGroup[],
  health: HealthTable,
  level: FoundProblem['level'],
  has: string,
): { readonly problems: readonly FoundProblem[]; readonly subjects: readonly UnservedSubject[] } {
  const everybody = { ipv4: findEverybody(groups, 'ipv4'), ipv6: findEverybody(groups, 'ipv6') }
  const problems = new Map<string, FoundProblem>()
  const subjects = new Map<string, UnservedSubject>()
  for (const group of groups.filter((candidate) => (everybody[candidate.family] ?? candidate) === candidate)) {
    const { dependants, family } = group
    const { service, pools } = dependants
    const area = everybody[family] === undefined ? dependants.area : undefined
    const own = groups.filter((other) => other.dependants === dependants)
    const over = own.length < neededBy(dependants).length ? ` over ${family === 'ipv4' ? 'IPv4' : 'IPv6'}` : ''
    const subject = `${service.name}${over}${area === undefined ? '' : ` in ${area}`}${formatViews(group, health)}`
    const sites = [...new Set(pools.map(({ pool }) => pool.siteName))].join(', ')
    const effect = area === undefined ? `, ${formatAnswered(own, health)}` : `: its fence allows only ${sites}`
    const results = pools.flatMap((pool) => pool[family].map(({ index }) => presentResult(healthOf(health, index))))
    const isNew = level === 'error' && results.length > 0 && results.every((result) => result === Verdict.unknown)
    const hasPassive = pools.some((pool) =>
      pool[family].some(({ index }) => healthOf(health, index).state === 'passive'),
    )
    const lack = level === 'error' && hasPassive ? 'passive endpoints, but no active one' : has
    const message = `service ${subject} has ${lack}${effect}`
    const part = subject === service.name ? {} : { service: service.name }
    problems.set(subject, {
      level,
      subject,
      ...part,
      about: { services: [service.name] },
      message,
      afterMs: isNew ? FIRST_VERDICTS_MS : 0,
    })
    if (group.clients.length < dependants.clients.length) continue
    const covered = everybody[family] === undefined ? [group] : groups.filter((other) => other.family === family)
    subjects.set(subject, { subject, groups: [...(subjects.get(subject)?.groups ?? []), ...covered] })
  }
  return { problems: [...problems.values()], subjects: [...subjects.values()] }
}

/** If no client at all has an address of a family, one group speaks for the service. Clients without a fence come first. */
function findEverybody(groups: readonly UnservedGroup[], family: Family): UnservedGroup | undefined {
  const whole = groups.filter(
    (group) => group.family === family && group.clients.length === group.dependants.clients.length,
  )
  const [first] = whole
  if (first?.dependants.area === undefined) return first
  const dead = new Set(whole.flatMap(({ dependants }) => dependants.pools.map(({ pool }) => pool)))
  return leafPools(first.dependants.service).every((pool) => dead.has(pool)) ? first : undefined
}

/** Formats the views whose clients have no address. Empty unless the clients of other views have an address. */
function formatViews({ dependants, clients }: UnservedGroup, { vantages }: HealthTable): string {
  if (clients.length === dependants.clients.length) return ''
  const views = [...new Set(clients.map(({ view }) => vantages[view - 1] ?? 'most places'))]
  return ` as seen from ${formatFirst(views.sort(), 5)}`
}

/**
 * Formats what the unserved clients get. A decision for each class of clients would take too long, so only a service that tells no clients
 * apart names its sites.
 */
function formatAnswered(groups: readonly UnservedGroup[], health: HealthTable): string {
  const { service, pools, clients: all } = groups[0]!.dependants
  const answers = groups.flatMap(({ family, clients }) => decide(service, family, clients[0]!, health).variants)
  const answered = answers.flatMap(({ endpoints }) => endpoints)
  if (answered.length === 0) return 'returning no addresses'
  const spare = new Set(pools.flatMap(({ isLastResort, pool }) => (isLastResort ? pool.endpoints : [])))
  if (answered.every((endpoint) => spare.has(endpoint))) return 'answering with the service of on_all_down'
  if (pools.length > 1 && all.some(({ sites, areas }) => sites.length + areas.length > 0)) return 'answering anyway'
  return `answering ${[...new Set(answered.map(({ id }) => parsePoolId(id).site))].join(', ')} anyway`
}

function findSmallPools(service: Service, health: HealthTable): readonly FoundProblem[] {
  if (service.pools.every(({ minHealthy }) => minHealthy === undefined)) return []
  return poolHealth(service, health).flatMap(({ shortage }, position): FoundProblem | [] => {
    if (shortage === undefined) return []
    const { healthy, family } = shortage
    const { siteName, minHealthy } = service.pools[position]!
    const subject = `${service.name}/${siteName}`
    const has = formatPlainCount(healthy, family === 'ipv6' ? 'healthy IPv6 endpoint' : 'healthy endpoint')
    const message = `pool ${subject} has ${has} and needs ${minHealthy} (min_healthy): it is skipped while another pool has enough`
    return {
      level: 'warn',
      subject,
      service: service.name,
      about: { services: [service.name] },
      message,
      afterMs: FIRST_VERDICTS_MS,
    }
  })
}

/**
 * The wait before a new service is reported as unhealthy. Endpoints that start together get their first verdicts one after the other, and
 * may fail their first probe.
 */
const FIRST_VERDICTS_MS = 5000
