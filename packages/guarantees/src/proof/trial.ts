import type { Site } from '@windrose/config'
import {
  type ClientClass,
  type Decision,
  decide,
  type Family,
  type HealthTable,
  healthOf,
  isSameState,
  type Service,
  type SiteShares,
  setHealth,
  WHOLE_SHARE,
} from '@windrose/steering'
import { cellAfter, NO_LOSS } from '../loss/loss.ts'
import { leafPools, serviceTree } from '../pools.ts'

/** Thrown when a proof has used up its steps. */
export class TooLarge extends Error {}

/** What all trials of a proof share. */
export interface ProofContext {
  readonly sites: readonly Site[]
  /** The health before any loss. One view is enough: whatever a client's view shows is one of the states that are tried. */
  readonly health: HealthTable
  /** The number of steps that the proof has left. */
  steps: number
}

/** Sites that are full, and the part of their clients that they keep and take. */
export interface Fullness {
  readonly sites: readonly number[]
  readonly part: number
}

/** What a class gets for one family. Sites are indexes. */
export interface TrialAnswer {
  readonly family: Family
  readonly decision: Decision
  /** The sites of all addresses in all answers. */
  readonly sites: readonly number[]
  /** The sites whose loss can change the answers: the above, and those that serve but are too small to be drawn. */
  readonly consulted: readonly number[]
}

/** Asks `decide()` what one service answers while some sites are down or full. */
export class ServiceTrial {
  readonly service: Service
  /** The sites that have a pool. */
  readonly sites: readonly number[]
  /** The sites from which clients may spill. */
  readonly limited: readonly number[]
  readonly ground: ProofContext
  /** The state before any loss. */
  readonly health: HealthTable
  readonly #families: readonly Family[]
  /**
   * Whether every site counts as consulted. With `same_site`, any site can decide whether a pool that has lost only its IPv6 is avoided.
   */
  readonly #consultsAll: boolean
  readonly #siteOf = new Map<number, number>()
  readonly #rowsAt = new Map<number, number[]>()

  constructor(service: Service, ground: ProofContext) {
    const pools = leafPools(service)
    for (const { site, endpoints } of pools) {
      this.#rowsAt.set(site, [...new Set([...(this.#rowsAt.get(site) ?? []), ...endpoints.map(({ index }) => index)])])
      for (const { index } of endpoints) this.#siteOf.set(index, site)
    }
    const kinds = new Set(pools.flatMap(({ endpoints }) => endpoints.map(({ kind }) => kind)))
    const spilling = serviceTree(service).flatMap((member) =>
      member.capacity === true ? member.pools.map(({ site }) => site) : [],
    )
    const { health } = ground
    this.service = service
    this.ground = ground
    this.sites = [...this.#rowsAt.keys()].sort((a, b) => a - b)
    this.limited = [...new Set(spilling)].filter((site) => ground.sites[site]?.capacity !== undefined)
    this.#families = (['ipv4', 'ipv6'] as const).filter((family) => kinds.has(family) || kinds.has('name'))
    const isUneven =
      pools.some(({ minHealthy }) => minHealthy !== undefined) ||
      this.#rowsAt
        .values()
        .some((rows) => rows.some((row) => !isSameState(healthOf(health, row), healthOf(health, rows[0]!))))
    this.#consultsAll = serviceTree(service).some(
      ({ missingFamily, pools: own }) =>
        missingFamily === 'same_site' && (isUneven || own.some(({ nested, isLastResort }) => nested && !isLastResort)),
    )
    this.health = health
  }

  /** One answer for each family that the service has. Overrides outlast a loss, as they do on a server. */
  ask(client: ClientClass, down: readonly number[], full?: Fullness): readonly TrialAnswer[] {
    const { health } = this
    const rows = down.flatMap((site) => this.#rowsAt.get(site) ?? [])
    this.spend(this.#families.length)
    const before = rows.map((row) => healthOf(health, row))
    for (const row of rows) setHealth(health, row, cellAfter(NO_LOSS, healthOf(health, row)))
    const shares = full && this.#sharesOf(full)
    const answers = this.#families.map((family) =>
      this.#read(family, decide(this.service, family, client, this.health, shares)),
    )
    for (const [i, row] of rows.entries()) setHealth(health, row, before[i]!)
    return answers
  }

  /** The site of the endpoint in this row. */
  siteOf(row: number): number {
    return this.#siteOf.get(row)!
  }

  /** Uses up steps of the proof. Throws TooLarge if none are left. */
  spend(steps: number): void {
    this.ground.steps -= steps
    if (this.ground.steps < 0) throw new TooLarge()
  }

  #sharesOf({ sites, part }: Fullness): SiteShares {
    const keeps = new Uint16Array(this.ground.sites.length).fill(WHOLE_SHARE)
    for (const site of sites) keeps[site] = part * WHOLE_SHARE
    return { keeps, takes: keeps }
  }

  #read(family: Family, decision: Decision): TrialAnswer {
    const sites: number[] = []
    for (const { endpoints } of decision.variants) {
      for (const { index } of endpoints) {
        const site = this.siteOf(index)
        if (!sites.includes(site)) sites.push(site)
      }
    }
    if (this.#consultsAll) return { family, decision, sites, consulted: this.sites }
    const isSampled = decision.pick === 'client' || decision.variants.length >= SAMPLED_FROM
    const hidden = isSampled ? decision.leftOut.filter(({ stage }) => stage === 'order' || stage === 'answers') : []
    const consulted = [...sites, ...hidden.map(({ endpoint }) => this.siteOf(endpoint.index))]
    return { family, decision, sites, consulted }
  }
}

/** The number of variants from which a decision may be a sample. One with fewer has left none out. */
const SAMPLED_FROM = 16
