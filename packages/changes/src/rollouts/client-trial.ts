import type { EndpointIndex } from '@windrose/fleet'
import type { Service } from '@windrose/steering'
import {
  clientGroupKey,
  findLosers,
  findTotalLoss,
  formatClients,
  listClients,
  type ServedClientGroup,
} from './served-clients.ts'

/** The names that are steered now. `service` is an index. */
export type SteeredNames = () => Iterable<{ readonly name: string; readonly service: number }>

/** What a trial knows of an endpoint. It is `failing` if the revision may be the cause, and else `unusable`. */
export type TrialResult = 'healthy' | 'unprobed' | 'failing' | 'unusable'

/** Clients that have lost their last healthy address. `rows` are their failing endpoints. */
interface ClientLoss {
  readonly text: string
  readonly rows: readonly number[]
}

/** The clients that a revision has left without a healthy address so far. */
export interface TrialLosses {
  readonly losses: readonly ClientLoss[]
  readonly isWaiting: boolean
}

/** Finds the clients that a revision leaves without a healthy address. Make it just before the revision is served. */
export class ClientTrial {
  readonly #names: SteeredNames
  readonly #findLosers: typeof findLosers
  /** By name. The names of a service share one list. */
  readonly #before = new Map<string, readonly ServedClientGroup[]>()
  #pairs: { readonly of: unknown; readonly all: readonly ServicePair[] } | undefined
  #results: readonly TrialResult[] = []

  /** With `isByName`, only a name without any healthy address counts. */
  constructor(index: EndpointIndex, names: SteeredNames, isHealthy: (row: number) => boolean, isByName: boolean) {
    this.#names = names
    this.#findLosers = isByName ? findTotalLoss : findLosers
    const clients = index.configuration.services.map((service) => listClients(service, index, isHealthy))
    for (const { name, service } of names()) this.#before.set(name, clients[service] ?? [])
  }

  /** `results` are by row. It `isWaiting` if some clients depend on endpoints that have no result yet. */
  poll(index: EndpointIndex, results: readonly TrialResult[]): TrialLosses {
    const losses = new Map<string, ClientLoss>()
    let isWaiting = false
    const changed = index.configuration.endpoints.filter((_, row) => results[row] !== this.#results[row])
    const touched = new Set(changed.flatMap(({ servedBy }) => servedBy))
    this.#results = results
    for (const pair of this.#pairServices(index)) {
      const service = index.configuration.services[pair.service]!
      if (pair.sound === service && !touched.has(pair.service)) continue
      const clients = listClients(service, index, (row) => results[row] === 'healthy')
      const losers = this.#findLosers(pair.before, clients)
      pair.neverServed = losers.map(clientGroupKey).filter((key) => pair.neverServed?.includes(key) !== false)
      pair.sound = losers.length === 0 ? service : undefined
      if (losers.length === 0) continue
      const atBest = listClients(service, index, (row) => results[row] === 'healthy' || results[row] === 'unprobed')
      const hopeless = this.#findLosers(pair.before, atBest).map(clientGroupKey)
      for (const group of losers) {
        const rows = rowsOf(group).filter((row) => results[row] === 'failing')
        // If they were served under the revision and nothing fails, a source has taken their endpoints away.
        if (rows.length === 0 && !pair.neverServed.includes(clientGroupKey(group))) continue
        const text = `${pair.name} has no healthy endpoint left${formatClients(group, clients)}`
        if (hopeless.includes(clientGroupKey(group)))
          losses.set(text, { text, rows: rows.concat(losses.get(text)?.rows ?? []) })
        else isWaiting = true
      }
    }
    return { losses: [...losses.values()], isWaiting }
  }

  /** There may be a hundred thousand names, so they are read once for each configuration. */
  #pairServices({ configuration: { sites, services } }: EndpointIndex): readonly ServicePair[] {
    if (this.#pairs?.of !== sites) {
      const all: ServicePair[] = []
      const paired = new Map<number, Set<ServicePair['before']>>()
      for (const { name, service } of this.#names()) {
        const before = this.#before.get(name)
        const known = paired.get(service) ?? new Set<ServicePair['before']>()
        if (before === undefined || known.has(before)) continue
        paired.set(service, known.add(before))
        all.push({ name, service, before })
      }
      this.#pairs = { of: sites, all }
    }
    return this.#pairs.all.filter(({ service }) => service < services.length)
  }
}

/** A service of the revision, and the clients that some of its names had before. */
interface ServicePair {
  /** The first of these names. */
  readonly name: string
  readonly service: number
  readonly before: readonly ServedClientGroup[]
  /** The keys of the groups that have had no healthy address at any poll; undefined before the first. */
  neverServed?: readonly string[]
  /** The service as it was at the last poll, if no client had lost anything. It is read again only after a change. */
  sound?: Service | undefined
}

function rowsOf({ dependants, family }: ServedClientGroup): readonly number[] {
  return dependants.pools.flatMap((pool) => pool[family].map(({ index }) => index))
}
