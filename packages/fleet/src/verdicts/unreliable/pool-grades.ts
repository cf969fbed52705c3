import { classesOf, listDependants } from '@windrose/guarantees'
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
  presentState,
  type Service,
  sumWeights,
  takesLoad,
} from '@windrose/steering'
import { poolOfId, serviceOfId } from '@windrose/text'
import { type EndpointIndex, familyOf } from '../../table/endpoint-index.ts'
import type { Grade, ScoreVotes } from '../../votes/samples/score-votes.ts'

/** The endpoints of one pool and family. There is at least one. */
export type Members = readonly Endpoint[]

/** The key of an endpoint's pool and family: `service/site family`. */
export function keyOf(endpoint: Endpoint): string {
  return `${poolOfId(endpoint.id)} ${familyOf(endpoint)}`
}

/** The steered services that answer with a pool. */
export function servicesOf({ configuration }: EndpointIndex, [first]: Members): readonly Service[] {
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
  find(keys: ReadonlySet<string>): ReadonlyMap<string, Members> {
    if (keys.size === 0) return new Map()
    const names = new Set(keys.values().map(serviceOfId))
    const found = new Map<string, Endpoint[]>()
    for (const { pools } of this.#index.configuration.services.filter(({ name }) => names.has(name))) {
      for (const endpoint of pools.flatMap(({ endpoints }) => endpoints)) {
        const key = keyOf(endpoint)
        if (!keys.has(key) || !isCandidate(endpoint, familyOf(endpoint))) continue
        if (found.get(key)?.push(endpoint) === undefined) found.set(key, [endpoint])
      }
    }
    return found
  }

  /** The endpoints that get the clients of a pool, if it has any. */
  serving(members: Members): Members {
    const up = members.filter((one) => this.#cellOf(one).state === 'up')
    const undrained = up.filter((one) => !isTakenOut(this.#cellOf(one)))
    return [undrained.filter(({ standby }) => standby !== true), undrained].find(({ length }) => length > 0) ?? up
  }

  /** Whether the rest of their pool can serve without these endpoints. */
  canSpare(spared: Members): boolean {
    const { question, position } = this.#locate(spared)
    return !spared.some((one) => this.#cellOf(one).isForced) && canSpare(question, position, spared)
  }

  /** Whether most of the endpoints that a pool hands out are unreliable. */
  hasBecomeUnreliable(answered: Members, gradeOf: (endpoint: Endpoint) => Grade): boolean {
    return isMost(answered, (one) => gradeOf(one) === 'unreliable')
  }

  /** Whether a pool of several machines has at most one bad one. Spare addresses are no machines. */
  hasOneBadMachine(members: Members, gradeOf: (endpoint: Endpoint) => Grade): boolean {
    const machines = members.filter((one) => one.standby !== true && this.#cellOf(one).state !== 'unknown')
    return machines.length > 1 && members.filter((one) => gradeOf(one) === 'unreliable').length < 2
  }

  hasKeptOut(members: Members): boolean {
    return members.some((one) => isTakenOut(this.#cellOf(one)))
  }

  isKeptOut(members: Members): boolean {
    return members.every((one) => isTakenOut(this.#cellOf(one)))
  }

  isHeld(members: Members): boolean {
    return members.some((one) => isOnHold(this.#cellOf(one)))
  }

  /** Whether an override forces an unreliable endpoint up. If so, ejecting others would overload it. */
  isPinned(serving: Members): boolean {
    return !this.isClean(serving.filter((one) => this.#cellOf(one).isForced && isHealthy(this.#cellOf(one))))
  }

  /** Whether no machine of a pool is bad any more. It is no recovery if some of the bad machines go down. */
  hasRecovered(members: Members, answered: Members, gradeOf: (endpoint: Endpoint) => Grade): boolean {
    const isBad = (one: Endpoint): boolean => ['open', 'unreliable'].includes(gradeOf(one))
    if (!answered.some(isBad)) return answered.length > 0
    const fallen = members.filter((one) => this.#cellOf(one).state === 'down' && isBad(one))
    return !isMost([...answered, ...fallen], isBad)
  }

  /** The other pools of the same service and family. */
  siblings(own: Members): readonly Members[] {
    const { service, family } = this.#locate(own).question
    const pools = service.pools.map(({ endpoints }) => endpoints.filter((one) => isCandidate(one, family)))
    return pools.filter(([first]) => first !== undefined && keyOf(first) !== keyOf(own[0]!))
  }

  /** For each group of clients that may use a pool: the other pools that could take them. Only fences set groups apart. */
  alternatives(own: Members): readonly (readonly Members[])[] {
    const { maps } = this.#index
    const family = familyOf(own[0]!)
    const key = keyOf(own[0]!)
    const isOwn = (members: Members): boolean => members.length > 0 && keyOf(members[0]!) === key
    return servicesOf(this.#index, own)
      .flatMap((service) => listDependants(service, classesOf(service, maps)))
      .map(({ pools }) => pools.filter(({ isLastResort }) => !isLastResort).map((pool) => pool[family]))
      .filter((pools) => pools.some(isOwn))
      .map((pools) => pools.filter((one) => !isOwn(one) && one.length > 0 && this.takesClients(one)))
  }

  /**
   * Whether at least half of the serving weight is clean. With more, one bad machine in a pair would keep the clients of all other pools
   * from moving.
   */
  isClean(serving: Members): boolean {
    return !isMost(serving, ({ index }) => this.#votes.gradeOf(index) !== 'clean')
  }

  /** Whether enough of a pool is up and undrained, even if it is avoided. */
  isUp(members: Members): boolean {
    return this.#stateOf(members) === 'ok' && members.some((one) => isHealthy(this.#cellOf(one)))
  }

  /** Whether a pool has failed, or an operator keeps it out. */
  isLost(members: Members): boolean {
    return (this.#stateOf(members) ?? 'ok') !== 'ok' || this.isKeptOut(members)
  }

  takesClients(members: Members): boolean {
    const hasRoom = (one: Endpoint): boolean => takesLoad(this.#cellOf(one)) && !isShedding(this.#cellOf(one))
    return members.some(hasRoom) && (this.#stateOf(members) ?? 'ok') === 'ok'
  }

  /** For how long resolvers may keep the pool's addresses. */
  ttlMs(members: Members): number {
    return this.#locate(members).question.service.ttl.max * 1000
  }

  #stateOf(members: Members): ReturnType<typeof presentState> {
    const { question, position } = this.#locate(members)
    return presentState(question, position)
  }

  #locate([first]: Members): { readonly question: Parameters<typeof presentState>[0]; readonly position: number } {
    const { configuration, table } = this.#index
    const configured = configuration.endpoints[first!.index]!
    const service = configuration.services[configured.service]!
    const position = service.pools.findIndex(({ site, nested }) => site === configured.site && nested === undefined)
    return { question: { service, family: familyOf(first!), view: 0, health: table.health }, position }
  }

  #cellOf({ index }: Endpoint): EndpointHealth {
    return healthOf(this.#index.table.health, index)
  }
}

/** Whether the endpoints for which a test holds have more than half of the weight. */
export function isMost(endpoints: Members, holds: (endpoint: Endpoint) => boolean): boolean {
  return 2 * sumWeights(endpoints.filter(holds)) > sumWeights(endpoints)
}
