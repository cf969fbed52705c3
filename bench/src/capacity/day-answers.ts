import type { CapacityState, SiteFlow } from '@windrose/fleet'
import {
  createHealthTable,
  createSiteShares,
  DOWN,
  decide,
  type HealthTable,
  type Service,
  setHealth,
  UP,
  WHOLE_SHARE,
} from '@windrose/steering'
import { INTERVAL_S } from './day-demand.ts'
import type { DayWorld } from './day-world.ts'

/** The answers of name servers to each country during a day, and the users who follow them. Decisions come from the real code. */
export class DayAnswers {
  readonly #world: DayWorld
  readonly #service: Service
  readonly #health: HealthTable
  /** The users who queried in each of the last steps: the share of each area (row) at each site (column). */
  readonly #asked: Float64Array[] = []
  #situation = ''
  #shares: Float64Array = new Float64Array(0)
  #from: Int8Array = new Int8Array(0)

  constructor(world: DayWorld) {
    this.#world = world
    const sites = world.sites.length
    this.#service = serviceAt(world.sites.map(({ name }) => name))
    this.#health = createHealthTable(sites)
  }

  /** Computes the share of answers by country and site, and the resulting flow of each site. `down` is a site, or -1. */
  answer(
    demand: Float64Array,
    down: number,
    state: CapacityState,
  ): { readonly shares: Float64Array; readonly flows: readonly SiteFlow[] } {
    this.#decide(down, state)
    const width = this.#world.sites.length
    const flows = this.#world.sites.map(() => ({ fixed: 0, own: 0, taken: 0, gone: 0 }))
    for (let cell = 0; cell < this.#shares.length; cell++) {
      const answers = demand[Math.floor(cell / width)]! * this.#shares[cell]!
      const from = this.#from[cell]!
      if (from < 0) flows[cell % width]!.own += answers
      else {
        flows[cell % width]!.taken += answers
        flows[from]!.gone += answers
      }
    }
    this.#asked.push(this.#shares)
    if (this.#asked.length > TTL_S / INTERVAL_S) this.#asked.shift()
    return { shares: this.#shares, flows }
  }

  /** The load that users cause at each site, in queries a second. */
  loads(demand: Float64Array): Float64Array {
    const width = this.#world.sites.length
    const loads = new Float64Array(width)
    for (const shares of this.#asked) {
      for (let cell = 0; cell < shares.length; cell++) {
        loads[cell % width]! += (shares[cell]! * demand[Math.floor(cell / width)]!) / this.#asked.length
      }
    }
    return loads
  }

  #decide(down: number, state: CapacityState): void {
    const { sites, order } = this.#world
    const situation = JSON.stringify([down, Object.values(state.sites).map(({ keeps, takes }) => [keeps, takes])])
    if (situation === this.#situation) return
    this.#situation = situation
    const shares = createSiteShares(sites.length)
    sites.forEach(({ name }, site) => {
      setHealth(this.#health, site, site === down ? DOWN : UP)
      shares.keeps[site] = Math.round((state.sites[name]?.keeps ?? 1) * WHOLE_SHARE)
      shares.takes[site] = Math.round((state.sites[name]?.takes ?? 1) * WHOLE_SHARE)
    })
    this.#shares = new Float64Array(order.length * sites.length)
    this.#from = new Int8Array(this.#shares.length).fill(-1)
    const known = new Map<string, number>()
    order.forEach((list, area) => {
      const row = area * sites.length
      const same = known.get(list.join())
      if (same !== undefined) {
        this.#shares.copyWithin(row, same, same + sites.length)
        this.#from.copyWithin(row, same, same + sites.length)
        return
      }
      known.set(list.join(), row)
      const client = { rule: -1, view: 0, sites: list, areas: [] }
      for (const { endpoints, share, from = -1 } of decide(this.#service, 'ipv4', client, this.#health, shares)
        .variants) {
        this.#shares[row + endpoints[0]!.index]! += share
        this.#from[row + endpoints[0]!.index] = from
      }
    })
  }
}

const TTL_S = 30

function serviceAt(sites: readonly string[]): Service {
  return {
    name: 'web',
    index: 0,
    pools: sites.map((siteName, site) => {
      const target = Uint8Array.of(192, 0, 2, site)
      const endpoint = { index: site, id: `web/${siteName}`, kind: 'ipv4' as const, target, label: siteName, weight: 1 }
      return { site, siteName, endpoints: [endpoint] }
    }),
    steps: [{ kind: 'nearest' }],
    answers: 1,
    minAnswers: 1,
    missingFamily: 'next_site',
    panic: 0.5,
    onAllDown: 'serve_all',
    ttl: { max: TTL_S, min: TTL_S / 2 },
    capacity: true,
    clientMap: 0,
  }
}
