import { clientClassesOf, listDependants } from '@windrose/guarantees'
import type { EndpointHealth } from '@windrose/steering'
import {
  canSpare,
  type Endpoint,
  healthOf,
  isCandidate,
  isHealthy,
  isOnHold,
  isShedding,
  isTakenOut,
  presentPoolState,
  type Service,
  sumWeights,
  takesLoad,
} from '@windrose/steering'
import { poolOfId, serviceOfId } from '@windrose/text'
import { type EndpointIndex, endpointFamily } from '../../table/endpoint-index.ts'
import type { Grade, ScoreVotes } from '../../votes/samples/score-votes.ts'

/** The endpoints of one pool and family. There is at least one. */
export type PoolEndpoints = readonly Endpoint[]

/** The key of an endpoint's pool and family: `service/site family`. */
export function poolFamilyKey(endpoint: Endpoint): string {
  return `${poolOfId(endpoint.id)} ${endpointFamily(endpoint)}`
}

/** The steered services that answer with a pool. */
export function servicesOfPool({ configuration }: EndpointIndex, [first]: PoolEndpoints): readonly Service[] {
  const { endpoints, services, unsteered = [] } = configuration
  return endpoints[first!.index]!.servedBy.flatMap((index) => (unsteered.includes(index) ? [] : services[index]!))
}

/** Reads pools from the health table and the scores of one moment. */
export class PoolGrades {
  readonly #index: EndpointIndex
  readonly #votes: ScoreVotes

  constructor(index: EndpointIndex, votes: ScoreVotes) {
    this.#index = index
    this.#votes = votes
  }

  /** The pools that have these keys. */
  find(keys: ReadonlySet<string>): ReadonlyMap<string, PoolEndpoints> {
    if (keys.size === 0) return new Map()
    const names = new Set(keys.values().map(serviceOfId))
    const found = new Map<string, Endpoint[]>()
    for (const { pools } of this.#index.configuration.services.filter(({ name }) => names.has(name))) {
      for (const endpoint of pools.flatMap(({ endpoints }) => endpoints)) {
        const key = poolFamilyKey(endpoint)
        if (!keys.has(key) || !isCandidate(endpoint, endpointFamily(endpoint))) continue
        if (found.get(key)?.push(endpoint) === undefined) found.set(key, [endpoint])
      }
    }
    return found
  }

  /** The endpoints that get the clients of a pool, if it has any. */
  serving(members: PoolEndpoints): PoolEndpoints {
    const up = members.filter((endpoint) => this.#cellOf(endpoint).state === 'up')
    const undrained = up.filter((endpoint) => !isTakenOut(this.#cellOf(endpoint)))
    return [undrained.filter(({ standby }) => standby !== true), undrained].find(({ length }) => length > 0) ?? up
  }

  /** Whether the rest of their pool can serve without these endpoints. */
  canSpare(spared: PoolEndpoints): boolean {
    const { question, position } = this.#locate(spared)
    return !spared.some((endpoint) => this.#cellOf(endpoint).isForced) && canSpare(question, position, spared)
  }

  /** Whether most of the endpoints that a pool hands out are unreliable. */
  hasBecomeUnreliable(answered: PoolEndpoints, gradeOf: (endpoint: Endpoint) => Grade): boolean {
    return isMostWeight(answered, (endpoint) => gradeOf(endpoint) === 'unreliable')
  }

  /** Whether a pool of several machines has at most one bad one. Spare addresses are no machines. */
  hasOneBadMachine(members: PoolEndpoints, gradeOf: (endpoint: Endpoint) => Grade): boolean {
    const machines = members.filter(
      (endpoint) => endpoint.standby !== true && this.#cellOf(endpoint).state !== 'unknown',
    )
    return machines.length > 1 && members.filter((endpoint) => gradeOf(endpoint) === 'unreliable').length < 2
  }

  hasKeptOut(members: PoolEndpoints): boolean {
    return members.some((endpoint) => isTakenOut(this.#cellOf(endpoint)))
  }

  isKeptOut(members: PoolEndpoints): boolean {
    return members.every((endpoint) => isTakenOut(this.#cellOf(endpoint)))
  }

  isHeld(members: PoolEndpoints): boolean {
    return members.some((endpoint) => isOnHold(this.#cellOf(endpoint)))
  }

  /** Whether an override forces an unreliable endpoint up. If so, ejecting others would overload it. */
  isPinned(serving: PoolEndpoints): boolean {
    return !this.isClean(
      serving.filter((endpoint) => this.#cellOf(endpoint).isForced && isHealthy(this.#cellOf(endpoint))),
    )
  }

  /** Whether no machine of a pool is bad any more. It is no recovery if some of the bad machines go down. */
  hasRecovered(members: PoolEndpoints, answered: PoolEndpoints, gradeOf: (endpoint: Endpoint) => Grade): boolean {
    const isBad = (endpoint: Endpoint): boolean => ['open', 'unreliable'].includes(gradeOf(endpoint))
    if (!answered.some(isBad)) return answered.length > 0
    const fallen = members.filter((endpoint) => this.#cellOf(endpoint).state === 'down' && isBad(endpoint))
    return !isMostWeight([...answered, ...fallen], isBad)
  }

  /** The other pools of the same service and family. */
  siblings(own: PoolEndpoints): readonly PoolEndpoints[] {
    const { service, family } = this.#locate(own).question
    const pools = service.pools.map(({ endpoints }) => endpoints.filter((endpoint) => isCandidate(endpoint, family)))
    return pools.filter(([first]) => first !== undefined && poolFamilyKey(first) !== poolFamilyKey(own[0]!))
  }

  /** For each group of clients that may use a pool: the other pools that could take them. Only fences set groups apart. */
  alternatives(own: PoolEndpoints): readonly (readonly PoolEndpoints[])[] {
    const { maps } = this.#index
    const family = endpointFamily(own[0]!)
    const key = poolFamilyKey(own[0]!)
    const isOwn = (members: PoolEndpoints): boolean => members.length > 0 && poolFamilyKey(members[0]!) === key
    return servicesOfPool(this.#index, own)
      .flatMap((service) => listDependants(service, clientClassesOf(service, maps)))
      .map(({ pools }) => pools.filter(({ isLastResort }) => !isLastResort).map((pool) => pool[family]))
      .filter((pools) => pools.some(isOwn))
      .map((pools) => pools.filter((pool) => !isOwn(pool) && pool.length > 0 && this.takesClients(pool)))
  }

  /**
   * Whether at least half of the serving weight is clean. With more, one bad machine in a pair would keep the clients of all other pools
   * from moving.
   */
  isClean(serving: PoolEndpoints): boolean {
    return !isMostWeight(serving, ({ index }) => this.#votes.gradeOf(index) !== 'clean')
  }

  /** Whether enough of a pool is up and undrained, even if it is avoided. */
  isUp(members: PoolEndpoints): boolean {
    return this.#stateOf(members) === 'ok' && members.some((endpoint) => isHealthy(this.#cellOf(endpoint)))
  }

  /** Whether a pool has failed, or an operator keeps it out. */
  isLost(members: PoolEndpoints): boolean {
    return (this.#stateOf(members) ?? 'ok') !== 'ok' || this.isKeptOut(members)
  }

  takesClients(members: PoolEndpoints): boolean {
    const hasRoom = (endpoint: Endpoint): boolean =>
      takesLoad(this.#cellOf(endpoint)) && !isShedding(this.#cellOf(endpoint))
    return members.some(hasRoom) && (this.#stateOf(members) ?? 'ok') === 'ok'
  }

  /** For how long resolvers may keep the pool's addresses. */
  ttlMs(members: PoolEndpoints): number {
    return this.#locate(members).question.service.ttl.max * 1000
  }

  #stateOf(members: PoolEndpoints): ReturnType<typeof presentPoolState> {
    const { question, position } = this.#locate(members)
    return presentPoolState(question, position)
  }

  #locate([first]: PoolEndpoints): {
    readonly question: Parameters<typeof presentPoolState>[0]
    readonly position: number
  } {
    const { configuration, table } = this.#index
    const configured = configuration.endpoints[first!.index]!
    const service = configuration.services[configured.service]!
    const position = service.pools.findIndex(({ site, nested }) => site === configured.site && nested === undefined)
    return { question: { service, family: endpointFamily(first!), view: 0, health: table.health }, position }
  }

  #cellOf({ index }: Endpoint): EndpointHealth {
    return healthOf(this.#index.table.health, index)
  }
}

/** Whether the endpoints for which a test holds have more than half of the weight. */
export function isMostWeight(endpoints: PoolEndpoints, holds: (endpoint: Endpoint) => boolean): boolean {
  return 2 * sumWeights(endpoints.filter(holds)) > sumWeights(endpoints)
}
