import type { ClientsBody, ClientsRequest } from '@windrose/api'
import type { Fleet } from '@windrose/fleet'
import type { Generation, Served } from '@windrose/snapshot'
import {
  type ClientsTask,
  type CountedClients,
  loadsAfter,
  presentState,
  type WhatIfResult,
  type WhatIfRunner,
} from '@windrose/what-if'
import { recentQueries } from './recent-queries.ts'
import type { Traffic } from './traffic-meter.ts'

type Computed = WhatIfResult<ClientsTask>
type Answer = ClientsBody | Exclude<Computed, CountedClients>

interface Sources {
  readonly served: Served
  readonly fleet: Fleet
  readonly whatIf: WhatIfRunner
  readonly traffic: Pick<Traffic, 'byClass'>
  /** Epoch milliseconds. */
  readonly now: () => number
}

interface Kept {
  readonly computed: Promise<Computed>
  /** When its recent queries were read, in epoch milliseconds; undefined if the service had too few. */
  readonly weighedAt: number | undefined
}

/** For this long, a result that is weighted by queries is reused. */
const WEIGHTS_MS = 30_000

/** A reader can ask for every service with every share of every drain, and each result takes up to a megabyte. */
const KEPT_MAX = 128

/** Computes in another thread which clients each site gets. Each result is cached until something changes. */
export class ClientShares {
  readonly #sources: Sources
  readonly #kept = new Map<string, Kept>()
  /** The numbers of clients by geography, then by client map and family. */
  readonly #counted = new WeakMap<Generation['compiled']['geography'], Map<string, CountedClients['counted']>>()
  #mark = ''

  constructor(sources: Sources) {
    this.#sources = sources
  }

  /** A key that changes when clients may get other sites. */
  get #present(): string {
    const { served, fleet } = this.#sources
    const { compiled, table } = served.current
    return [compiled.configuration.revision, ...fleet.overrides.inForce.map(({ id }) => id), ...table.epochs].join()
  }

  /** The loads after a drain take the moves of all services. Without `withLoads` they are left out. */
  async of(asked: ClientsRequest, caller?: string, withLoads: boolean = asked.drain !== undefined): Promise<Answer> {
    const result = await this.#recall(asked, caller, withLoads)
    if (!('counted' in result)) return result
    const { capacity, endpointIndex } = this.#sources.fleet
    // Clients move in the same way until a state changes, but the load changes all the time.
    const measured = { sites: capacity.sites(endpointIndex), answers: capacity.answers }
    return { ...result.body, loads: withLoads ? loadsAfter(measured, result.moved) : [] }
  }

  async #recall(asked: ClientsRequest, caller: string | undefined, withLoads: boolean): Promise<Computed> {
    const mark = this.#present
    if (mark !== this.#mark) this.#kept.clear()
    this.#mark = mark
    const key = JSON.stringify([asked, withLoads])
    const known = this.#kept.get(key)
    const { traffic, now } = this.#sources
    const weighedAt = traffic.byClass(asked.service) && now()
    const isFresh =
      weighedAt === undefined ? known?.weighedAt === undefined : weighedAt - (known?.weighedAt ?? 0) < WEIGHTS_MS
    if (known !== undefined && isFresh) return known.computed
    const computed = this.#compute(asked, caller, withLoads)
    this.#kept.delete(key)
    if (this.#kept.size >= KEPT_MAX) this.#kept.delete(this.#kept.keys().next().value!)
    this.#kept.set(key, { computed, weighedAt })
    const forget = (): boolean => this.#kept.get(key)?.computed === computed && this.#kept.delete(key)
    computed.then((result) => 'counted' in result || forget(), forget)
    return computed
  }

  async #compute(asked: ClientsRequest, caller: string | undefined, withLoads: boolean): Promise<Computed> {
    const { served, fleet, whatIf, traffic, now } = this.#sources
    const { configuration, geography } = served.current.compiled
    const counts = this.#counted.get(geography) ?? new Map<string, CountedClients['counted']>()
    this.#counted.set(geography, counts)
    const service = configuration.services.find(({ name }) => name === asked.service)
    const key = `${service?.clientMap} ${asked.type}`
    // A drain moves the load of all services, if it is measured.
    const isWhole = withLoads && fleet.capacity.sites(fleet.endpointIndex).length > 0
    const recent = recentQueries(traffic, isWhole ? configuration.services : [{ name: asked.service }])
    const { measured, ...state } = presentState(served.current, fleet, now(), isWhole ? undefined : asked.service)
    const present = { ...state, ...(isWhole && measured && { measured }), recent }
    const result = await whatIf.run({ kind: 'clients', present, asked, counted: counts.get(key) }, caller)
    if ('counted' in result) counts.set(key, result.counted)
    return result
  }
}

export function isComputed(result: Answer): result is ClientsBody {
  return 'moves' in result
}
