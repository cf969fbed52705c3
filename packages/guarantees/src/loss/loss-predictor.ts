import type { Configuration } from '@windrose/config'
import { type CheckRule, evaluateRule, TargetState } from '@windrose/health'
import {
  type ClientMap,
  type Endpoint,
  type Family,
  type HealthTable,
  type Service,
  UNPLACED,
} from '@windrose/steering'
import { spills } from '../pools.ts'
import { type Dependants, groupByService, listDependants, type ReachedPool } from './dependants.ts'
import { choicesOf, type Flow, findOverloads, listFlows, listUsers, type Overload } from './find-overloads.ts'
import { findUnnoticed, findUnserved, type LossState } from './find-unserved.ts'
import { isTaken, type Loss, NO_LOSS } from './loss.ts'
import type { MeasuredLoads } from './measured-load.ts'

export type PredictedConfiguration = Pick<Configuration, 'services' | 'sites' | 'endpoints'> &
  Partial<Pick<Configuration, 'unsteered' | 'steeredTargets'>>

/** What is true before a loss. */
export interface PredictedState {
  readonly health: HealthTable
  readonly maps: readonly ClientMap[]
  /** Absent without a running server. */
  readonly measured?: MeasuredLoads | undefined
}

/** What a loss does. */
export interface LossPrediction {
  readonly unserved: readonly UnservedClients[]
  /** Services that may still answer a lost endpoint, because it has no check. */
  readonly unnoticed: readonly { readonly service: Service; readonly endpoint: Endpoint }[]
  /** Further services that may fail: a `cname` or `alias` of theirs leads to an unserved one. */
  readonly following: readonly Service[]
  /** Empty unless the loss puts more load over a limit than there is now. */
  readonly overloads: readonly Overload[]
}

/** Clients that get no healthy address. */
export interface UnservedClients {
  readonly dependants: Dependants
  readonly family: Family
  /** Undefined if it makes no difference. */
  readonly area: string | undefined
  /** `web`, `web over IPv6`, `web in country:DE`. */
  readonly name: string
}

/**
 * Says who is left without a healthy address, and which sites get too full, for one configuration and state. `status`, previews,
 * drills and plans ask it. Proofs ask the same functions for the clients of one guarantee.
 */
export class LossPredictor {
  /** Of all services that a name is steered to. */
  readonly dependants: readonly Dependants[]
  readonly #configuration: PredictedConfiguration
  readonly #state: PredictedState & LossState
  /** By the row of an endpoint that is a steered name: the name of its service. */
  readonly #leads = new Map<number, string | undefined>()
  #flows: readonly Flow[] | undefined
  #byName: ReadonlyMap<string, readonly Dependants[]> | undefined

  constructor(configuration: PredictedConfiguration, state: PredictedState) {
    const { services, endpoints, steeredTargets } = configuration
    for (const { endpoint } of steeredTargets?.size ? endpoints : []) {
      if (steeredTargets!.has(endpoint.label)) this.#leads.set(endpoint.index, steeredTargets!.get(endpoint.label))
    }
    const unsteered = new Set(configuration.unsteered)
    this.dependants = services.flatMap((service) =>
      unsteered.has(service.index) ? [] : listDependants(service, state.maps[service.clientMap]?.classes ?? EVERYBODY),
    )
    this.#configuration = configuration
    this.#state = { ...state, isChecked: (row) => noticesFailure(endpoints[row]!.rule) }
  }

  /** Only clients that can get a lost endpoint are looked at. */
  predict(asked: Loss): LossPrediction {
    // A name that is steered itself is at no site.
    const loss = asked.how === 'failure' ? { ...asked, spared: new Set(this.#leads.keys()) } : asked
    const touched = this.#touchedBy(loss)
    const unserved = this.unserved(loss, touched)
    return {
      unserved,
      following: this.#findFollowing(unserved.map(({ dependants }) => dependants.service)),
      unnoticed: touched.flatMap((one) => {
        const endpoint = findUnnoticed(one, this.#state, loss)
        return endpoint === undefined ? [] : { service: one.service, endpoint }
      }),
      overloads: touched.length === 0 ? [] : this.#moreOverloads(loss),
    }
  }

  /** A service whose clients all go without is named once. */
  unserved(loss: Loss, among: readonly Dependants[] = this.dependants): readonly UnservedClients[] {
    const found = among.flatMap((dependants) => {
      const family = findUnserved(dependants, this.#state, loss)?.family
      return family === undefined ? [] : { dependants, family }
    })
    const hurt = new Set(
      found.flatMap(({ dependants, family }) => (family === dependants.families[0] ? dependants : [])),
    )
    const spared = new Set(
      found.length === 0 ? [] : this.dependants.flatMap((one) => (hurt.has(one) ? [] : one.service)),
    )
    const named = found.map(({ dependants, family }): UnservedClients => {
      const { service, families } = dependants
      const area = spared.has(service) ? dependants.area : undefined
      const name = `${service.name}${family === families[0] ? '' : ' over IPv6'}${area === undefined ? '' : ` in ${area}`}`
      return { dependants, family, area, name }
    })
    return named.filter(onceBy(({ name }) => name))
  }

  /** The services whose clients can get one of these endpoints. */
  servicesOf(rows: ReadonlySet<number>): readonly Service[] {
    return [...new Set(this.#touchedBy({ ...NO_LOSS, rows }).map(({ service }) => service))]
  }

  #findFollowing(unserved: readonly Service[]): readonly Service[] {
    const failing = new Set(unserved)
    for (const { name } of this.#leads.size === 0 ? [] : failing) {
      const rows = new Set([...this.#leads].flatMap(([row, target]) => (target === name ? row : [])))
      for (const service of this.servicesOf(rows)) failing.add(service)
    }
    return [...failing].slice(new Set(unserved).size)
  }

  #touchedBy(loss: Loss): readonly Dependants[] {
    if (loss.sites.length === 0 && !loss.rows?.size) return []
    const isTouched = ({ pool: { site, endpoints } }: ReachedPool): boolean =>
      (loss.rows !== undefined || loss.sites.includes(site)) &&
      endpoints.some(({ index, weight }) => weight > 0 && isTaken(loss, site, index))
    return this.dependants.filter(({ pools }) => pools.some(isTouched))
  }

  /** The sites to which all clients of a service that come to this site go on if it is full. */
  spillsTo(service: string, site: string): readonly string[] {
    const { sites } = this.#configuration
    this.#byName ??= groupByService(this.dependants)
    const [first = [], ...others] = (this.#byName.get(service) ?? [])
      .filter((one) => spills(one.service))
      .map((one) => choicesOf(one, this.#state.health, NO_LOSS)[0]!.map((index) => sites[index]!.name))
      .filter((open) => open.includes(site))
    return first.filter((other) => other !== site && others.every((open) => open.includes(other)))
  }

  /**
   * The measured answers by the service that clients ask for. Answers are counted at the pool that gives them, so those of a
   * service without a name are divided among the services that contain it.
   */
  get answers(): MeasuredLoads['answers'] {
    this.#byName ??= groupByService(this.dependants)
    const users = listUsers(this.dependants)
    return (this.#state.measured?.answers ?? []).flatMap((pool) => {
      const using = this.#byName!.has(pool.service)
        ? []
        : [...(users.get(`${pool.service} ${pool.site}`)?.dependants ?? [])]
      const names = [...new Set(using.map(({ service }) => service.name))]
      return names.length === 0
        ? pool
        : names.map((service) => ({ ...pool, service, answers: pool.answers / names.length }))
    })
  }

  /** The measured load, and where it can go. Empty if no site has a capacity. */
  get flows(): readonly Flow[] {
    this.#flows ??= this.#listFlows(NO_LOSS)
    return this.#flows
  }

  #listFlows(loss: Loss): readonly Flow[] {
    const { health, measured } = this.#state
    const { sites } = this.#configuration
    if (measured === undefined || sites.every(({ capacity }) => capacity === undefined)) return []
    return listFlows(this.dependants, sites, { health, measured }, loss)
  }

  #moreOverloads(loss: Loss): readonly Overload[] {
    const { sites } = this.#configuration
    const after = findOverloads(loss.rows === undefined ? this.flows : this.#listFlows(loss), sites, loss.sites)
    if (after.length === 0) return []
    const excessOf = (all: readonly Overload[]): number => all.reduce((sum, { load, limit }) => sum + load - limit, 0)
    return excessOf(after) > excessOf(findOverloads(this.flows, sites, [])) * (1 + ROUNDING) ? after : []
  }
}

const EVERYBODY = [UNPLACED]
const ROUNDING = 1e-9

/** Whether an endpoint with this rule is down when all its probes fail. */
export function noticesFailure(rule: CheckRule): boolean {
  return evaluateRule(rule, () => TargetState.down) === TargetState.down
}

function onceBy<T>(keyOf: (one: T) => string): (one: T) => boolean {
  const seen = new Set<string>()
  return (one) => !seen.has(keyOf(one)) && seen.add(keyOf(one)).size > 0
}
