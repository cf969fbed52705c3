import type { Configuration } from '@windrose/config'
import { countVotes, isUpState, TargetState, type Vote } from '@windrose/health'
import { cellVerdict, DISPUTED, DRAINED, FORCED, listFences, type Service, Verdict } from '@windrose/steering'
import { printFirst } from '@windrose/text'
import type { Fleet } from '../fleet.ts'
import { stateOn } from '../verdicts/endpoint-index.ts'
import type { Peer } from '../verdicts/peers.ts'

/** What users would miss if a site were lost with everything in it. */
export interface SiteLoss {
  readonly site: string
  /** Sentences; empty if users would not notice the loss. */
  readonly missing: readonly string[]
  /** Why it is unknown whether users would notice the loss, and what to configure; absent if it can. */
  readonly unknown?: string
}

type Standing = Pick<Peer, 'vantage' | 'name'>

/** Finds what the present fleet can lose. A server stands at the site that has the name of its vantage, else outside all sites. */
export function predictLosses(fleet: Fleet, self: Standing): readonly SiteLoss[] {
  const { peers } = fleet
  const { configuration } = fleet.endpointIndex
  const servers: readonly Standing[] = [self, ...peers.filter(({ kind, isAlive }) => kind === 'server' && isAlive)]
  const siteNames = new Set(configuration.sites.map(({ name }) => name))
  // Without `health.vantage` the vantage is the server's name, which does not show where it stands.
  const unplaced = servers.filter(({ vantage, name }) => vantage === name && !siteNames.has(name))
  const placed = servers.filter((server) => !unplaced.includes(server))
  const groups = findHealthy(fleet)
  return configuration.sites.map(({ name }, site) => {
    const isServed = placed.some(({ vantage }) => vantage !== name)
    const missing = [
      ...findMissing(fleet, groups, site),
      ...(isServed || unplaced.length > 0 ? [] : ['no other site has a name server']),
    ]
    if (missing.length > 0) return { site: name, missing }
    if (fleet.prober.isCut) return { site: name, missing, unknown: 'this server is cut off: ask another one' }
    if (isServed) return { site: name, missing }
    const unknown =
      servers.length === 1
        ? 'there is no other name server'
        : `set health.vantage to the site of each name server; it is missing on ${printNames(unplaced)}`
    return { site: name, missing, unknown }
  })
}

/** Clients that depend on some endpoints: those of one address family of a service, or those behind one of its fences. */
interface Dependants {
  /** What sets these clients apart, to follow the name of the service: nothing, ` over IPv6`, ` in country:DE`. */
  readonly part: string
  /** The index of the service. */
  readonly service: number
  readonly endpoints: readonly number[]
}

/** A group of dependants, the sites of its endpoints, and those endpoints that are in service. */
interface Group {
  readonly name: string
  readonly sites: ReadonlySet<number>
  readonly endpoints: readonly number[]
  readonly healthy: readonly number[]
}

function findHealthy(fleet: Fleet): readonly Group[] {
  const { configuration } = fleet.endpointIndex
  return listDependants(configuration).map(({ service, part, endpoints }) => ({
    name: configuration.services[service]!.name + part,
    sites: new Set(endpoints.map((index) => configuration.endpoints[index]!.site)),
    endpoints,
    healthy: endpoints.filter((index) => isInService(fleet, index)),
  }))
}

function isInService({ endpointIndex }: Fleet, index: number): boolean {
  const cell = endpointIndex.table.health.cells[index]!
  return cellVerdict(cell) === Verdict.up && (cell & DRAINED) === 0
}

/** By its checks alone. */
function isDown({ endpointIndex }: Fleet, index: number): boolean {
  const cell = endpointIndex.table.health.cells[index]!
  return cellVerdict(cell) === Verdict.down && (cell & (DRAINED | FORCED)) === 0
}

/** Down by the votes, but some place sees it up. It is answered if its service has nothing better. */
function isDisputed(fleet: Fleet, index: number): boolean {
  return isDown(fleet, index) && (fleet.endpointIndex.table.health.cells[index]! & DISPUTED) !== 0
}

/** Says which clients would get no healthy endpoint without a site, and without its votes. */
function findMissing(fleet: Fleet, groups: readonly Group[], site: number): readonly string[] {
  const { configuration, endpoints } = fleet.endpointIndex
  const siteOf = (index: number): number => configuration.endpoints[index]!.site
  const left = fleet.voters().filter(({ vantage }) => vantage !== configuration.sites[site]!.name)
  const { lost, kept } = withVotesOf(fleet, left)
  const isLeft = (index: number): boolean => siteOf(index) !== site && !lost.has(index)
  const hurt = groups.filter(({ sites, healthy }) => (sites.has(site) || healthy.length > 0) && !healthy.some(isLeft))
  const isElsewhere = ({ healthy }: Group): boolean => healthy.some((one) => siteOf(one) !== site)
  const stuck = [...kept].filter((one) => siteOf(one) === site && isInService(fleet, one))
  return [
    ...describe(
      'no other site has healthy endpoints for',
      hurt.filter((one) => !isElsewhere(one)),
    ),
    ...describe('no other vantage confirms the remaining endpoints of', hurt.filter(isElsewhere)),
    ...describe(
      'no other vantage would notice the loss of',
      stuck.map((one) => ({ name: endpoints[one]!.id })),
    ),
  ]
}

/** What users would miss without any store. Each server then has only its own checks. */
export function predictLossOfStores(fleet: Fleet): readonly string[] {
  const { targets, list } = fleet.endpointIndex
  if (targets.length > 0 && !fleet.prober.states(list).some(isUpState))
    return ['this server sees no endpoint up with its own checks']
  const groups = findHealthy(fleet).flatMap((group) => {
    const healthy = group.healthy.length > 0 ? group.healthy : group.endpoints.filter((one) => isDisputed(fleet, one))
    return healthy.length === 0 ? [] : { ...group, healthy }
  })
  const agents = new Set<string | undefined>(fleet.peers.flatMap(({ kind, key }) => (kind === 'agent' ? key : [])))
  return fleet.voters().flatMap((voter) => {
    if (agents.has(voter.key)) return []
    const { lost } = withVotesOf(fleet, [voter])
    const who = voter.key === undefined ? 'this server' : `${voter.vantage}/${voter.name}`
    // Such as one that only its own site reaches.
    const isRevived = (index: number): boolean =>
      isDown(fleet, index) && isUpState(stateOn(fleet.endpointIndex.endpoints[index]!, voter.states))
    return [
      ...describe(
        `the checks of ${who} confirm no healthy endpoint of`,
        groups.filter(({ healthy }) => healthy.every((one) => lost.has(one))),
      ),
      ...describe(
        `the checks of ${who} would bring back an endpoint that is down, for`,
        groups.filter(({ endpoints }) => endpoints.some(isRevived)),
      ),
    ]
  })
}

function describe(text: string, some: readonly { readonly name: string }[]): readonly string[] {
  return some.length === 0 ? [] : [`${text} ${printNames(some)}`]
}

/** Lists the groups of clients that can be left without an endpoint. */
export function listDependants(configuration: Pick<Configuration, 'services' | 'endpoints'>): readonly Dependants[] {
  const members = configuration.services.map((): number[] => [])
  for (const { endpoint, servedBy, lastResortOf } of configuration.endpoints) {
    if (endpoint.weight === 0) continue
    for (const service of servedBy) if (!lastResortOf?.includes(service)) members[service]!.push(endpoint.index)
  }
  const kindOf = (index: number): string => configuration.endpoints[index]!.endpoint.kind
  return configuration.services.flatMap((service): Dependants[] => {
    const all = members[service.index]!
    const [ipv4 = [], ipv6 = []] = ['ipv6', 'ipv4'].map((other) => all.filter((index) => kindOf(index) !== other))
    // With one site for both families, clients of a site without IPv6 use IPv4.
    const needsIpv6 =
      ipv4.length > 0 && service.missingFamily !== 'same_site' && all.some((one) => kindOf(one) === 'ipv6')
    return [
      { part: '', service: service.index, endpoints: ipv4.length > 0 ? ipv4 : ipv6 },
      ...(needsIpv6 ? [{ part: ' over IPv6', service: service.index, endpoints: ipv6 }] : []),
      ...behindFences(service),
    ]
  })
}

function behindFences(service: Service): readonly Dependants[] {
  const endpointsOf = (pools: Service['pools']): number[] =>
    pools.flatMap(({ endpoints, nested }) =>
      nested === undefined
        ? endpoints.filter(({ weight }) => weight > 0).map(({ index }) => index)
        : endpointsOf(nested.service.pools),
    )
  return listFences(service).map(({ label, pools }) => ({
    part: ` in ${label}`,
    service: service.index,
    endpoints: endpointsOf(pools),
  }))
}

/** Counts the votes that would be `left`. `lost` endpoints would no longer be confirmed; `kept` ones would keep their last verdict. */
function withVotesOf(fleet: Fleet, left: readonly Vote[]): Readonly<Record<'lost' | 'kept', ReadonlySet<number>>> {
  const { endpointsOf, targets, table } = fleet.endpointIndex
  const [lost, kept] = [new Set<number>(), new Set<number>()]
  // Without any voter there is no name server either.
  if (left.length === 0) return { lost, kept }
  const { global } = countVotes(left, new Uint8Array(targets.length))
  const states = global.map((state, i) => (targets[i]!.check.type === 'push' ? TargetState.up : state))
  for (const [i, state] of states.entries()) {
    if (isUpState(state)) continue
    const isKept = state === TargetState.none && targets[i]!.check.withoutData === 'keep'
    for (const endpoint of endpointsOf[i]!) {
      const { index } = endpoint
      if (isUpState(stateOn(endpoint, states)) || (table.health.cells[index]! & FORCED) !== 0) continue
      if (isKept) kept.add(index)
      else lost.add(index)
    }
  }
  return { lost, kept }
}

function printNames(all: readonly { readonly name: string }[]): string {
  const names = all.map(({ name }) => name)
  return printFirst(names, NAMED)
}

const NAMED = 5
