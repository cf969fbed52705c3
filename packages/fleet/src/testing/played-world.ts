import {
  decide,
  type HealthTable,
  plainHealth,
  type Service,
  setHealth,
  Verdict,
  WHOLE_SHARE,
} from '@windrose/steering'
import type { SiteFlow } from '../replication/entries/server-body.ts'
import type { CapacityState } from '../verdicts/capacity/step-capacity.ts'

/** Clients that are steered alike, and their demand for one service. */
export interface PlayedClients {
  readonly service: number
  /** All sites, nearest first. */
  readonly order: readonly number[]
}

/** The share of each site in the answers to some clients. `from` is the site that they prefer, if it sent them away. */
type Split = readonly { readonly site: number; readonly from: number | undefined; readonly share: number }[]

/**
 * Simulates sites with services and their users. Decisions come from the real code; users follow them with a delay of one TTL.
 */
export class PlayedWorld {
  readonly siteCount: number
  readonly clients: readonly PlayedClients[]
  readonly isUp: boolean[]
  /** The share of users at each site, by clients. Users ask again when their TTL has expired, one cohort after another. */
  readonly #cohorts: Float64Array[]
  #asked = 0
  readonly #services: readonly Service[]
  readonly #health: HealthTable
  #splits = new Map<string, Split>()
  #known = ''

  constructor(
    siteCount: number,
    services: readonly { readonly capacity: boolean }[],
    clients: readonly PlayedClients[],
  ) {
    this.siteCount = siteCount
    this.clients = clients
    this.isUp = Array<boolean>(siteCount).fill(true)
    this.#cohorts = Array.from({ length: TTL_S / STEP_S }, () => {
      const users = new Float64Array(clients.length * siteCount)
      clients.forEach(({ order }, i) => {
        users[i * siteCount + order[0]!] = 1
      })
      return users
    })
    this.#services = services.map(({ capacity }, index) => serviceOf(index, siteCount, capacity))
    const endpoints = services.length * siteCount
    this.#health = {
      cells: new Uint32Array(endpoints),
      endpoints,
      changesAt: new Float64Array(endpoints).fill(Number.POSITIVE_INFINITY),
      roundTrips: new Uint32Array(endpoints),
      vantages: [],
    }
  }

  /** Answers the demand (queries a second, by clients) for STEP_S seconds, and returns the flow of each site. */
  answer(state: CapacityState, demand: Float64Array): SiteFlow[] {
    const flows = Array.from({ length: this.siteCount }, () => ({ fixed: 0, own: 0, taken: 0, gone: 0 }))
    const users = this.#cohorts[this.#asked++ % this.#cohorts.length]!.fill(0)
    this.clients.forEach((client, i) => {
      for (const { site, from, share } of this.#splitOf(client, state)) {
        users[i * this.siteCount + site]! += share
        const answers = demand[i]! * share
        if (this.#services[client.service]!.capacity !== true) flows[site]!.fixed += answers
        else if (from === undefined) flows[site]!.own += answers
        else {
          flows[site]!.taken += answers
          flows[from]!.gone += answers
        }
      }
    })
    return flows
  }

  /** The load that users cause, by site. */
  loads(demand: Float64Array): Float64Array {
    const loads = new Float64Array(this.siteCount)
    for (const users of this.#cohorts) {
      for (let cell = 0; cell < users.length; cell++) {
        const load = (users[cell]! * demand[Math.floor(cell / this.siteCount)]!) / this.#cohorts.length
        loads[cell % this.siteCount]! += load
      }
    }
    return loads
  }

  #splitOf({ service, order }: PlayedClients, state: CapacityState): Split {
    const situation = `${this.isUp.join()} ${Object.values(state.sites)
      .map(({ keeps, takes }) => `${keeps} ${takes}`)
      .join()}`
    if (situation !== this.#known) {
      this.#known = situation
      this.#splits = new Map()
      this.#health.cells.forEach((_, i) => {
        const verdict = this.isUp[i % this.siteCount]! ? Verdict.up : Verdict.down
        setHealth(this.#health, i, plainHealth(verdict))
      })
    }
    const key = `${service} ${order.join()}`
    const known = this.#splits.get(key)
    if (known !== undefined) return known
    const part = (share: 'keeps' | 'takes') =>
      Uint16Array.from(
        { length: this.siteCount },
        (_, site) => (state.sites[siteName(site)]?.[share] ?? 1) * WHOLE_SHARE,
      )
    const shares = { keeps: part('keeps'), takes: part('takes') }
    const client = { rule: -1, view: 0, sites: order, areas: [] }
    const { variants } = decide(this.#services[service]!, 'ipv4', client, this.#health, shares)
    const split = variants.map(({ endpoints, from, share }) => ({
      site: endpoints[0]!.index % this.siteCount,
      from,
      share,
    }))
    this.#splits.set(key, split)
    return split
  }
}

/** How often shares are computed, and how long resolvers keep an answer. */
export const STEP_S = 5
const TTL_S = 30

export function siteName(site: number): string {
  return `s${site}`
}

function serviceOf(index: number, sites: number, capacity: boolean): Service {
  return {
    name: `service-${index}`,
    index,
    pools: Array.from({ length: sites }, (_, site) => ({
      site,
      siteName: siteName(site),
      endpoints: [
        {
          index: index * sites + site,
          id: `service-${index}/${siteName(site)}/one`,
          kind: 'ipv4' as const,
          target: Uint8Array.of(192, 0, index, site),
          label: `192.0.${index}.${site}`,
          weight: 1,
        },
      ],
    })),
    steps: [{ kind: 'nearest' }],
    answers: 1,
    minAnswers: 1,
    missingFamily: 'next_site',
    panic: 0.5,
    onAllDown: 'serve_all',
    ttl: { max: 30, min: 15 },
    capacity,
    clientMap: 0,
  }
}
