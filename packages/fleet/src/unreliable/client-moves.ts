import { classesOf, kindsOf } from '@windrose/guarantees'
import {
  type ClientClass,
  decide,
  type HealthTable,
  healthCell,
  isKeptOutCell,
  type Service,
  SHARING,
  Verdict,
} from '@windrose/steering'
import type { EndpointIndex } from '../verdicts/endpoint-index.ts'
import { familyOf } from '../verdicts/records/endpoint-record.ts'
import { keyOf, type Members, servicesOf } from './pool-grades.ts'

/** Asks steering where the clients of a pool go if some pools are in another state. */
export class ClientMoves {
  readonly #index: EndpointIndex

  constructor(index: EndpointIndex) {
    this.#index = index
  }

  /** Whether some clients get the pool `taker`, while it works, only because the pool `left` is out. An idle pool gives and takes none. */
  hasTakenClients(taker: Members, left: Members): boolean {
    const isDrained = taker.every(({ index }) => isKeptOutCell(this.#index.table.health.cells[index]!))
    const [present, repaired] = [this.#tableWith([taker, WELL]), this.#tableWith([taker, WELL], [left, WELL])]
    return !isDrained && this.#clientsOf(left).some((ask) => gets(ask(repaired), left) && gets(ask(present), taker))
  }

  /** Whether the policy lets the clients of one pool be shared with another. */
  canShare(pool: Members, other: Members): boolean {
    const sharing = this.#tableWith([pool, WELL | SHARING], [other, WELL | SHARING])
    return this.#clientsOf(pool).some((ask) => [pool, other].every(gets.bind(undefined, ask(sharing))))
  }

  /** The keys of the pools that the clients of the first pool would get if all these were down. */
  findRefuges(pools: readonly Members[]): ReadonlySet<string> {
    const lost = this.#tableWith(...pools.map((one) => [one, healthCell(Verdict.down, 0, 0)] as const))
    return new Set(this.#clientsOf(pools[0]!).flatMap((ask) => [...ask(lost)]))
  }

  #tableWith(...changes: readonly (readonly [Members, cell: number])[]): HealthTable {
    const { health } = this.#index.table
    const cells = health.cells.slice(0, health.endpoints)
    for (const [members, cell] of changes) for (const { index } of members) cells[index] = cell
    return { ...health, cells }
  }

  /** Some clients that are nearest to a pool, each as a function that gives the keys of the pools that it gets. */
  #clientsOf(members: Members): readonly ((health: HealthTable) => ReadonlySet<string>)[] {
    const { site } = this.#index.configuration.endpoints[members[0]!.index]!
    return servicesOf(this.#index, members).flatMap((service) =>
      this.#classesAt(service, site).map((client) => (health: HealthTable) => {
        const { variants } = decide(service, familyOf(members[0]!), client, health)
        return new Set(variants.flatMap(({ endpoints }) => endpoints.map(keyOf)))
      }),
    )
  }

  /** Each kind of client counts, with the orders of sites that real ones near the site have. */
  #classesAt(service: Service, site: number): readonly ClientClass[] {
    const { maps } = this.#index
    const near = classesOf(service, maps).filter(({ sites }) => sites[0] === site)
    const orders = [...new Map(near.map(({ sites }) => [sites[1], sites])).values()].slice(0, ORDERS_MAX)
    return kindsOf(service, maps).flatMap((kind) =>
      (orders.length === 0 ? [[site]] : orders).map((sites) => ({ ...kind, view: 0, sites })),
    )
  }
}

function gets(keys: ReadonlySet<string>, [first]: Members): boolean {
  return keys.has(keyOf(first!))
}

const WELL = healthCell(Verdict.up, 0, 0)
/** A site seldom has more neighbours. */
const ORDERS_MAX = 6
