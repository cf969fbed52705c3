import { clientClassesOf, leafPools, representativesAt } from '@windrose/guarantees'
import type { EndpointHealth } from '@windrose/steering'
import {
  type ClientClass,
  copyGlobalView,
  DOWN,
  decide,
  type Endpoint,
  type HealthTable,
  healthOf,
  isTakenOut,
  packHealth,
  type Service,
  setHealth,
  stateKey,
  UP,
} from '@windrose/steering'
import { Memo } from '@windrose/system'
import type { EndpointIndex } from '../../table/endpoint-index.ts'
import { endpointFamily } from '../../table/endpoint-index.ts'
import { type PoolEndpoints, poolFamilyKey, servicesOfPool } from './pool-grades.ts'

/** Asks steering where the clients of a pool go if some pools are in another state. */
export class SubstituteFinder {
  readonly #index: EndpointIndex
  /** A copy of the table, which serves all questions of one evaluation. */
  #health: HealthTable | undefined

  constructor(index: EndpointIndex) {
    this.#index = index
  }

  /** Whether no client would get a pool even if it worked, as with a standby. A full site may spill to any pool. */
  isIdle(pool: PoolEndpoints): boolean {
    if (servicesOfPool(this.#index, pool).some(({ capacity }) => capacity)) return false
    return !this.#ask(pool, [pool], UP).some((keys) => gets(keys, pool))
  }

  /** Whether some clients get the pool `taker`, while it works, only because the pool `left` is out. An idle pool gives and takes none. */
  hasTakenClients(taker: PoolEndpoints, left: PoolEndpoints): boolean {
    const isDrained = taker.every(({ index }) => isTakenOut(healthOf(this.#index.table.health, index)))
    const present = this.#ask(left, [taker], UP)
    const repaired = this.#ask(left, [taker, left], UP)
    return !isDrained && repaired.some((keys, i) => gets(keys, left) && gets(present[i]!, taker))
  }

  /** Whether the policy lets the clients of one pool be shared with another. */
  canShare(pool: PoolEndpoints, other: PoolEndpoints): boolean {
    return this.#ask(pool, [pool, other], { ...UP, isSharing: true }).some(
      (keys) => gets(keys, pool) && gets(keys, other),
    )
  }

  /** Those of the `others` that the clients of the first pool would get if all the `pools` were down. */
  findRefuges(pools: readonly PoolEndpoints[], others: readonly PoolEndpoints[]): readonly PoolEndpoints[] {
    const keys = new Set(this.#ask(pools[0]!, pools, DOWN).flatMap((some) => [...some]))
    return others.filter((pool) => !pools.includes(pool) && keys.delete(poolFamilyKey(pool[0]!)))
  }

  /** For some clients that are nearest to `home`: the keys of the pools that they get if the `changed` ones have this cell. */
  #ask(home: PoolEndpoints, changed: readonly PoolEndpoints[], cell: EndpointHealth): Answers {
    const { table, maps } = this.#index
    const question = `${stateKey(cell)} ${[home, ...changed].map(([first]) => poolFamilyKey(first!))}`
    return servicesOfPool(this.#index, home).flatMap((service) => {
      const cells = leafPools(service).map(({ endpoints }) =>
        endpoints.map(({ index }) => packHealth(healthOf(table.health, index))),
      )
      const known = ANSWERS.of(service, [maps, cells.join()], () => new Map())
      return known.getOrInsertComputed(question, () => this.#decide(service, home[0]!, changed.flat(), cell))
    })
  }

  #decide(service: Service, home: Endpoint, changed: PoolEndpoints, cell: EndpointHealth): Answers {
    const { table, configuration } = this.#index
    this.#health ??= copyGlobalView(table.health)
    const health = this.#health
    for (const { index } of changed) setHealth(health, index, cell)
    const answers = this.#classesAt(service, configuration.endpoints[home.index]!.site)
      .map((client) => decide(service, endpointFamily(home), client, health).variants)
      .map((variants) => new Set(variants.flatMap(({ endpoints }) => endpoints.map(poolFamilyKey))))
    for (const { index } of changed) setHealth(health, index, healthOf(table.health, index))
    return answers
  }

  /** Each kind of client counts, with the orders of sites that real ones near the site have. */
  #classesAt(service: Service, site: number): readonly ClientClass[] {
    const { maps } = this.#index
    const near = clientClassesOf(service, maps).filter(({ sites }) => sites[0] === site)
    const orders = [...new Map(near.map(({ sites }) => [sites[1], sites])).values()].slice(0, ORDERS_MAX)
    return representativesAt(service, maps, site).flatMap((kind) =>
      (orders.length === 0 ? [[site]] : orders).map((sites) => ({ ...kind, view: 0, sites })),
    )
  }
}

function gets(keys: ReadonlySet<string>, [first]: PoolEndpoints): boolean {
  return keys.has(poolFamilyKey(first!))
}

type Answers = readonly ReadonlySet<string>[]

/** A memo of the answers. Each evaluation asks the same questions, and the cells of a service seldom change. */
const ANSWERS = new Memo<Map<string, Answers>>()
/** The most orders of sites that are tried. A site seldom has more neighbours. */
const ORDERS_MAX = 6
