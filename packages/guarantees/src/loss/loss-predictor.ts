import type { ClientMap, Endpoint, Family, HealthTable, Service } from '@windrose/steering'
import { someHealth } from '@windrose/steering'
import { spills } from '../pools.ts'
import type { Dependants, ReachedPool } from './dependants.ts'
import { type DependencyIndex, indexDependencies, type PredictedConfiguration } from './dependency-index.ts'
import { findOverloads, findPossibleOverload, type Overload } from './find-overloads.ts'
import { findUnnoticed, findUnserved, isForcedUp, type LossState, listReliedOn } from './find-unserved.ts'
import { type Flow, findSiteChoices, listFlows } from './flows.ts'
import { isLostIn, type Loss, NO_LOSS } from './loss.ts'
import { divideLoads, type MeasuredLoads, type PoolLoad } from './measured-load.ts'

/** What is true before a loss. */
export interface PredictedState {
  readonly health: HealthTable
  readonly maps: readonly ClientMap[]
  /** The measured load; absent without a running server. */
  readonly measured?: MeasuredLoads | undefined
}

/** What a loss does. */
export interface LossPrediction {
  readonly unserved: readonly UnservedClients[]
  /** Services that may still answer a lost endpoint, because it has no check. */
  readonly unnoticed: readonly { readonly service: Service; readonly endpoint: Endpoint }[]
  /** Further services that may fail: a `cname` or `alias` of theirs leads to an unserved one. */
  readonly following: readonly Service[]
  /** The sites that would be too full. Empty unless the loss puts more load over a limit than there is now. */
  readonly overloads: readonly Overload[]
  /** An overload that may happen. It is set only if none is certain. */
  readonly possibleOverload?: Overload | undefined
}

/** Clients that get no healthy address. */
export interface UnservedClients {
  readonly dependants: Dependants
  readonly family: Family
  /** The area of these clients; undefined if the whole service is affected. */
  readonly area: string | undefined
  /** A name for these clients, such as `web`, `web over IPv6` or `web in country:DE`. */
  readonly name: string
}

/**
 * Says who is left without a healthy address, and which sites get too full, for one configuration and state. `status`, previews,
 * drills and plans ask it. Proofs ask the same functions for the clients of one guarantee.
 */
export class LossPredictor {
  readonly index: DependencyIndex
  readonly #configuration: PredictedConfiguration
  readonly #state: PredictedState & LossState
  /** By site: the dependants that its failure can affect. */
  #exposed: readonly (readonly Dependants[])[] | undefined
  #loads: readonly PoolLoad[] | undefined
  #flows: readonly Flow[] | undefined

  constructor(configuration: PredictedConfiguration, state: PredictedState) {
    this.index = indexDependencies(configuration, state.maps)
    this.#configuration = configuration
    this.#state = {
      ...state,
      isUnforced: !someHealth(state.health, isForcedUp),
      isChecked: (row) => !this.index.unchecked.rows.has(row),
    }
  }

  /** Predicts a loss. It looks only at clients that can get a lost endpoint. */
  predict(asked: Loss): LossPrediction {
    const { siteless } = this.index
    const loss = asked.how === 'failure' && siteless.size > 0 ? { ...asked, spared: siteless } : asked
    const touched = this.#touchedBy(loss)
    const unserved = this.unserved(loss, this.#exposedTo(loss) ?? touched)
    return {
      unserved,
      following: this.index.leads.size === 0 ? [] : this.#findFollowing(loss, touched, unserved),
      unnoticed: touched
        .filter((dependants) => this.index.unchecked.users.has(dependants))
        .flatMap((dependants) => {
          const endpoint = findUnnoticed(dependants, this.#state, loss)
          return endpoint ? { service: dependants.service, endpoint } : []
        }),
      ...(touched.length === 0 ? { overloads: [] } : this.#findOverloads(loss)),
    }
  }

  /** The clients that a loss leaves without a healthy address. A service whose clients all lack one is named once. */
  unserved(loss: Loss, among: readonly Dependants[] = this.index.all): readonly UnservedClients[] {
    const found: Pick<UnservedClients, 'dependants' | 'family'>[] = []
    for (const dependants of among) {
      const family = findUnserved(dependants, this.#state, loss)?.family
      if (family !== undefined) found.push({ dependants, family })
    }
    const hurt = new Set(
      found.flatMap(({ dependants, family }) => (family === dependants.families[0] ? dependants : [])),
    )
    const named = found.map(({ dependants, family }): UnservedClients => {
      const { service, families } = dependants
      const area = this.index.byService.get(service.name)!.every((other) => hurt.has(other))
        ? undefined
        : dependants.area
      const name = `${service.name}${family === families[0] ? '' : ' over IPv6'}${area === undefined ? '' : ` in ${area}`}`
      return { dependants, family, area, name }
    })
    return named.filter(onceBy(({ name }) => name))
  }

  /** The services whose clients can get one of these endpoints. */
  servicesOf(rows: ReadonlySet<number>): readonly Service[] {
    return [...new Set(this.#touchedBy({ ...NO_LOSS, rows }).map(({ service }) => service))]
  }

  /**
   * The dependants that the failure of a single site can affect. Callers ask for the failure of each site in turn, and nearly all clients
   * rely on one site only. Undefined for other losses.
   */
  #exposedTo({ how, sites, rows }: Loss): readonly Dependants[] | undefined {
    if (how !== 'failure' || sites.length !== 1 || rows !== undefined) return undefined
    if (this.#exposed === undefined) {
      const exposed = this.index.bySite.map((): Dependants[] => [])
      for (const dependants of this.index.all) {
        for (const site of listReliedOn(dependants, this.#state, NO_LOSS)) exposed[site]!.push(dependants)
      }
      this.#exposed = exposed
    }
    return this.#exposed[sites[0]!]
  }

  #findFollowing(loss: Loss, touched: readonly Dependants[], unserved: readonly UnservedClients[]): readonly Service[] {
    const { leads, byService } = this.index
    const serviceOf = ({ dependants }: UnservedClients): Service => dependants.service
    const followersOf = ({ name }: Service): readonly Service[] =>
      this.servicesOf(new Set([...leads].flatMap(([row, target]) => (target === name ? row : []))))
    const named = new Set(unserved.map(serviceOf))
    // The loss may also move clients to a name whose service fails already.
    const targets = [...new Set(leads.values())].flatMap((name) => byService.get(name ?? '') ?? [])
    const moving = new Set(touched.map(({ service }) => service))
    const arriving = this.unserved(loss, targets).map(serviceOf).flatMap(followersOf)
    const failing = new Set([...named, ...arriving.filter((service) => moving.has(service))])
    for (const service of failing) for (const follower of followersOf(service)) failing.add(follower)
    return [...failing].filter((service) => !named.has(service))
  }

  #touchedBy(loss: Loss): readonly Dependants[] {
    const { all, bySite } = this.index
    if (loss.sites.length === 0 && !loss.rows?.size) return []
    if (loss.sites.length === 1 && loss.rows === undefined) return bySite[loss.sites[0]!] ?? []
    const isTouched = ({ pool: { site, endpoints } }: ReachedPool): boolean =>
      (loss.rows !== undefined || loss.sites.includes(site)) &&
      endpoints.some(({ index, weight }) => weight > 0 && isLostIn(loss, site, index))
    return all.filter(({ pools }) => pools.some(isTouched))
  }

  /** The sites to which all clients of a service that come to this site go on if it is full. */
  spillsTo(service: string, site: string): readonly string[] {
    const { sites } = this.#configuration
    const [first = [], ...others] = (this.index.byService.get(service) ?? [])
      .filter((dependants) => spills(dependants.service) && !dependants.mixesSites)
      .map((dependants) =>
        findSiteChoices(dependants, this.#state.health, NO_LOSS)[0]!.map((index) => sites[index]!.name),
      )
      .filter((open) => open.includes(site))
    return first.filter((other) => other !== site && others.every((open) => open.includes(other)))
  }

  /**
   * The measured answers by the service that clients ask for. Answers are counted at the pool that gives them, so those of a
   * service without a name are divided among the services that contain it.
   */
  get answers(): MeasuredLoads['answers'] {
    const { byService, pools } = this.index
    return (this.#state.measured?.answers ?? []).flatMap((pool) => {
      const using = byService.has(pool.service) ? [] : (pools.get(pool.service)?.get(pool.site)?.users ?? [])
      const names = [...new Set(using.map(({ service }) => service.name))]
      return names.length === 0
        ? pool
        : names.map((service) => ({ ...pool, service, answers: pool.answers / names.length }))
    })
  }

  /** The measured load of each pool. Empty if no site has a capacity. */
  get loads(): readonly PoolLoad[] {
    const { measured } = this.#state
    const isLimited = this.#configuration.sites.some(({ capacity }) => capacity !== undefined)
    this.#loads ??= measured !== undefined && isLimited ? divideLoads(measured, this.index) : []
    return this.#loads
  }

  /** The measured load, grouped by where it can go. */
  get flows(): readonly Flow[] {
    this.#flows ??= listFlows(this.index, this.loads, this.#state.health, NO_LOSS)
    return this.#flows
  }

  /** The overloads of a loss if each site may be filled to its whole capacity, beyond its `max_utilization`. */
  exceedCapacity(loss: Loss): Pick<LossPrediction, 'overloads' | 'possibleOverload'> {
    const sites = this.#configuration.sites.map((site) =>
      site.capacity === undefined ? site : { ...site, capacity: { ...site.capacity, maxUtilization: 1 } },
    )
    return this.#findOverloads(loss, sites)
  }

  #findOverloads(
    loss: Loss,
    sites: PredictedConfiguration['sites'] = this.#configuration.sites,
  ): Pick<LossPrediction, 'overloads' | 'possibleOverload'> {
    const { rows, partial } = loss
    const flowsOf = (lost: ReadonlySet<number>, part: number): readonly Flow[] => {
      const all = part === 0 ? [] : listFlows(this.index, this.loads, this.#state.health, { ...loss, rows: lost })
      return all.map((flow) => ({ ...flow, load: flow.load * part }))
    }
    const { rows: spared = new Set<number>(), share = 1 } = partial ?? {}
    const flows = rows ? [...flowsOf(rows, share), ...flowsOf(rows.difference(spared), 1 - share)] : this.flows
    const excessOf = (all: readonly Overload[]): number => all.reduce((sum, { load, limit }) => sum + load - limit, 0)
    const overloads = findOverloads(flows, sites, loss.sites)
    if (overloads.length === 0) return { overloads, possibleOverload: findPossibleOverload(flows, sites, loss.sites) }
    const isWorse = excessOf(overloads) > excessOf(findOverloads(this.flows, sites, [])) * (1 + ROUNDING)
    return { overloads: isWorse ? overloads : [] }
  }
}

const ROUNDING = 1e-9

function onceBy<T>(identify: (element: T) => string): (element: T) => boolean {
  const seen = new Set<string>()
  return (element) => !seen.has(identify(element)) && seen.add(identify(element)).size > 0
}
