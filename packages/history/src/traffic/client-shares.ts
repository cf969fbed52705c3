import type { ClientsBody, ClientsRequest } from '@windrose/api'
import { teamOfService } from '@windrose/config'
import type { Server } from '@windrose/core'
import { stateBeforeLoss } from '@windrose/fleet'
import { LossPredictor } from '@windrose/guarantees'
import type { Override } from '@windrose/overrides'
import type { Compiled } from '@windrose/snapshot'
import { isInForceAt } from '@windrose/store'
import { formatOverrideTarget, listCoveringTargets, percentInForce } from '@windrose/text'
import {
  type ClientsTask,
  type CountedClients,
  capturePresentState,
  loadsAfter,
  type RecentByService,
  type WhatIfResult,
} from '@windrose/what-if'
import type { TrafficMeter } from './traffic-meter.ts'

type Computed = WhatIfResult<ClientsTask>
type Answer = ClientsBody | Exclude<Computed, CountedClients>

interface Kept {
  readonly computed: Promise<Computed>
  /** When its recent queries were read, in epoch milliseconds; undefined if the service had too few. */
  readonly weighedAt: number | undefined
  readonly cancel: AbortController
  /** The callers that have asked for it, and have not left. */
  callers: number
}

interface ShareOptions {
  /** By default the server itself. */
  readonly caller?: string
  /** Callers share a computation. It stops when the last of them has left. */
  readonly signal?: AbortSignal
  /** Whether to predict the loads, which takes the moves of all services. By default only for a drain. */
  readonly withLoads?: boolean
}

/** For this long, a result that is weighted by queries is reused. */
const WEIGHTS_MS = 30_000

/**
 * The most results that are cached. A reader can ask for every service with every share of every drain, and each result takes up to a
 * megabyte.
 */
const KEPT_MAX = 128

/** Computes in another thread which clients each site gets. Each result is cached until something changes. */
export class ClientShares {
  readonly #server: Pick<Server, 'served' | 'fleet' | 'host'>
  readonly #traffic: Pick<TrafficMeter, 'byClass'>
  readonly #kept = new Map<string, Kept>()
  /** The numbers of clients in each district of a geography. */
  readonly #counted = new WeakMap<Compiled['geography'], CountedClients['counted']>()
  #mark = ''

  constructor(server: Pick<Server, 'served' | 'fleet' | 'host'>, traffic: Pick<TrafficMeter, 'byClass'>) {
    this.#server = server
    this.#traffic = traffic
  }

  /** A key that changes when clients may get other sites. */
  get #present(): string {
    const { served, fleet } = this.#server
    const { compiled, table } = served.current
    const { inForce, planned } = fleet.overrides
    return [
      compiled.configuration.revision,
      ...[...inForce, { id: '' }, ...planned].map(({ id }) => id),
      ...table.epochs,
    ].join()
  }

  async of(asked: ClientsRequest, options: ShareOptions = {}): Promise<Answer> {
    const covering = this.#server.fleet.overrides.inForce.filter(this.#covers(asked))
    const isInForce = asked.from === undefined && percentInForce(covering) === askedPercent(asked)
    // The load of a drain in force has moved already.
    const { caller, signal, withLoads = asked.drain !== undefined && !isInForce } = options
    const kept = this.#findOrBegin(asked, caller, withLoads)
    const leave = (): void => {
      if (--kept.callers === 0) kept.cancel.abort()
    }
    kept.callers++
    if (signal?.aborted) leave()
    signal?.addEventListener('abort', leave)
    const result = await kept.computed.finally(() => signal?.removeEventListener('abort', leave))
    if (!('counted' in result)) return result
    if (!withLoads) return { ...result.body, ...(isInForce && { isInForce }), loads: [] }
    // Clients move in the same way until a state changes, but the load changes all the time.
    const { configuration, geography } = this.#server.served.current.compiled
    const state = stateBeforeLoss(this.#server.fleet, geography.maps)
    return { ...result.body, loads: loadsAfter(state.measured, result.moved, new LossPredictor(configuration, state)) }
  }

  /** Whether an override applies to all that the drain which is asked about would take. */
  #covers({ drain = '', service, only }: ClientsRequest): (override: Override) => boolean {
    const [site = ''] = drain.split('=')
    const team = teamOfService(this.#server.served.current.compiled.configuration, service)?.name
    const targets = only ? listCoveringTargets(site, service, team) : listCoveringTargets(site)
    return ({ target }) => targets.includes(formatOverrideTarget(target))
  }

  #findOrBegin(asked: ClientsRequest, caller: string | undefined, withLoads: boolean): Kept {
    const mark = this.#present
    if (mark !== this.#mark) this.#kept.clear()
    this.#mark = mark
    const key = JSON.stringify([asked, withLoads])
    const known = this.#kept.get(key)
    const weighedAt = this.#traffic.byClass(asked.service) && this.#server.host.clock.wallMs()
    const isFresh =
      weighedAt === undefined ? known?.weighedAt === undefined : weighedAt - (known?.weighedAt ?? 0) < WEIGHTS_MS
    if (known !== undefined && isFresh && !known.cancel.signal.aborted) return known
    const cancel = new AbortController()
    const computed = this.#compute(asked, caller, withLoads, cancel.signal)
    const kept = { computed, weighedAt, cancel, callers: 0 }
    this.#kept.delete(key)
    if (this.#kept.size >= KEPT_MAX) this.#kept.delete(this.#kept.keys().next().value!)
    this.#kept.set(key, kept)
    const forget = (): boolean => this.#kept.get(key) === kept && this.#kept.delete(key)
    computed.then((result) => 'counted' in result || forget(), forget)
    return kept
  }

  async #compute(
    asked: ClientsRequest,
    caller: string | undefined,
    withLoads: boolean,
    signal: AbortSignal,
  ): Promise<Computed> {
    const { served, fleet, host } = this.#server
    const { configuration, geography } = served.current.compiled
    // A drain moves the load of all services, if it is measured.
    const isWhole = asked.services === 'all' || (withLoads && fleet.capacity.sites(fleet.endpointIndex).length > 0)
    const recent = recentQueries(this.#traffic, isWhole ? configuration.services : [{ name: asked.service }])
    const { measured, ...state } = capturePresentState(
      served.current,
      fleet,
      host.clock.wallMs(),
      isWhole ? undefined : asked.service,
    )
    const { inForce, planned } = fleet.overrides
    const { from } = asked
    const all =
      from === undefined ? inForce : [...inForce, ...planned].filter((override) => isInForceAt(override, from))
    const covers = this.#covers(asked)
    // The state before the drain lacks those that already have its effect.
    const overrides = all.filter((override) => !covers(override) || percentInForce([override]) !== askedPercent(asked))
    const present = { ...state, overrides, ...(isWhole && measured && { measured }), recent }
    const result = await host.whatIf.run(
      { kind: 'clients', present, asked, counted: this.#counted.get(geography) },
      caller,
      signal,
    )
    if ('counted' in result) this.#counted.set(geography, result.counted)
    return result
  }
}

function askedPercent({ drain = '' }: ClientsRequest): number {
  return Number.parseInt(drain.split('=')[1] ?? '100', 10)
}

/** Whether a result has the clients, and is no refusal. */
export function isComputed(result: Answer): result is ClientsBody {
  return 'moves' in result
}

/** The recent queries of those services that have enough of them to weigh clients by. */
export function recentQueries(
  traffic: Pick<TrafficMeter, 'byClass'>,
  services: readonly { readonly name: string }[],
): RecentByService {
  return new Map(
    services.flatMap(({ name }) => {
      const recent = traffic.byClass(name)
      return recent === undefined ? [] : [[name, recent.counts] as const]
    }),
  )
}

/** The services, those with most endpoints first: the first one is usually what users come for. */
export function servicesBySize({
  configuration,
}: Pick<Compiled, 'configuration'>): Compiled['configuration']['services'] {
  const sizes = configuration.services.map(() => 0)
  for (const { service } of configuration.endpoints) sizes[service]!++
  return [...configuration.services].sort((a, b) => sizes[b.index]! - sizes[a.index]! || a.index - b.index)
}
