import { classesOf, kindsOf, listDependants, takesLoad } from '@windrose/guarantees'
import {
  cellResult,
  decide,
  type Endpoint,
  type Family,
  type HealthTable,
  healthCell,
  isCandidate,
  isKeptOutCell,
  presentState,
  type Service,
  sumWeights,
  Verdict,
} from '@windrose/steering'
import type { EndpointIndex } from '../verdicts/endpoint-index.ts'
import { familyOf, poolOf } from '../verdicts/pool-history.ts'
import type { Grade, ScoreVotes } from './score-votes.ts'

/** The endpoints of one pool and family. There is at least one. */
export type Members = readonly Endpoint[]

/** `service/site family`. */
export function keyOf(endpoint: Endpoint): string {
  return `${poolOf(endpoint.id)} ${familyOf(endpoint)}`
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
    const names = new Set([...keys].map((key) => key.slice(0, key.indexOf('/'))))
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
    const up = members.filter((one) => cellResult(this.#cellOf(one)) === Verdict.up)
    const undrained = up.filter((one) => !isKeptOutCell(this.#cellOf(one)))
    return [undrained.filter(({ standby }) => standby !== true), undrained].find(({ length }) => length > 0) ?? up
  }

  /** One bad machine is not enough, even while its neighbours restart. Spare addresses are no neighbours. */
  hasBecomeUnreliable(members: Members, gradeOf: (endpoint: Endpoint) => Grade): boolean {
    const isBad = (one: Endpoint): boolean => gradeOf(one) === 'unreliable'
    const machines = members.filter((one) => one.standby !== true && cellResult(this.#cellOf(one)) !== Verdict.unknown)
    return isMost(this.serving(members), isBad) && members.filter(isBad).length >= Math.min(2, machines.length)
  }

  /** It is no recovery if some of the bad machines go down. */
  hasRecovered(members: Members, gradeOf: (endpoint: Endpoint) => Grade): boolean {
    const serving = this.serving(members)
    const isBad = (one: Endpoint): boolean => ['open', 'unreliable'].includes(gradeOf(one))
    if (!serving.some(isBad)) return serving.length > 0
    const fallen = members.filter((one) => cellResult(this.#cellOf(one)) === Verdict.down && isBad(one))
    return !isMost([...serving, ...fallen], isBad)
  }

  /** For each group of clients that may use a pool: the other pools that could take them. Only fences set groups apart. */
  alternatives(own: Members): readonly (readonly Members[])[] {
    const { maps } = this.#index
    const [family, key] = [familyOf(own[0]!), keyOf(own[0]!)]
    const isOwn = (members: Members): boolean => members.length > 0 && keyOf(members[0]!) === key
    return this.#servicesOf(own)
      .flatMap((service) => listDependants(service, classesOf(service, maps)))
      .map(({ pools }) => pools.filter(({ isLastResort }) => !isLastResort).map((pool) => pool[family]))
      .filter((pools) => pools.some(isOwn))
      .map((pools) => pools.filter((one) => !isOwn(one) && this.#takesClients(one, family)))
  }

  /** Whether some clients get the pool `taker` only because the pool `left` is avoided. An idle pool gives and takes none. */
  hasTakenClients(taker: Members, left: Members): boolean {
    const { configuration, maps, table } = this.#index
    const repaired = { ...table.health, cells: table.health.cells.slice() }
    for (const { index } of left) repaired.cells[index] = healthCell(Verdict.up, 0, 0)
    const sites = [left, taker].map(([first]) => configuration.endpoints[first!.index]!.site)
    return this.#servicesOf(left).some((service) =>
      kindsOf(service, maps).some((kind) => {
        const gets = ([first]: Members, health: HealthTable): boolean =>
          decide(service, familyOf(first!), { ...kind, view: 0, sites }, health).variants.some(({ endpoints }) =>
            endpoints.some((one) => keyOf(one) === keyOf(first!)),
          )
        return gets(left, repaired) && gets(taker, table.health)
      }),
    )
  }

  /** Half is enough, or one bad machine in a pair would keep the clients of all other pools from moving. */
  isClean(members: Members): boolean {
    return !isMost(this.serving(members), ({ index }) => this.#votes.gradeOf(index) !== 'clean')
  }

  /** The steered services that answer with a pool. */
  #servicesOf([first]: Members): readonly Service[] {
    const { endpoints, services, unsteered = [] } = this.#index.configuration
    return endpoints[first!.index]!.servedBy.flatMap((index) => (unsteered.includes(index) ? [] : services[index]!))
  }

  #takesClients(members: Members, family: Family): boolean {
    if (!members.some((one) => takesLoad(this.#cellOf(one)))) return false
    const { configuration, table } = this.#index
    const configured = configuration.endpoints[members[0]!.index]!
    const service = configuration.services[configured.service]!
    const position = service.pools.findIndex(({ site, nested }) => site === configured.site && nested === undefined)
    return (presentState({ service, family, view: 0, health: table.health }, position) ?? 'ok') === 'ok'
  }

  #cellOf({ index }: Endpoint): number {
    return this.#index.table.health.cells[index]!
  }
}

function isMost(endpoints: Members, holds: (endpoint: Endpoint) => boolean): boolean {
  return 2 * sumWeights(endpoints.filter(holds)) > sumWeights(endpoints)
}
