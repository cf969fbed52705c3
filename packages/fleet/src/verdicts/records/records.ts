import { FAMILIES, serviceTree } from '@windrose/guarantees'
import { type EndpointMemory, isForgotten, NO_MEMORY } from '@windrose/health'
import type { Family, Service } from '@windrose/steering'
import type { LivedTime } from '@windrose/system'
import { formatPoolId, isPoolReference, poolOfId } from '@windrose/text'
import type { IndexedConfiguration } from '../../table/endpoint-index.ts'
import { createEndpointRecord, type EndpointRecord, type RememberedVerdicts } from './endpoint-record.ts'
import { findFormerIds } from './former-ids.ts'
import { type ClientMove, NO_MOVE } from './move.ts'
import { copyEpisode, createPoolRecord, familyKey, type PoolRecord } from './pool-record.ts'

type Configured = IndexedConfiguration['endpoints'][number]

/**
 * The records of all endpoints and pools. They are made, renamed and forgotten only here, and `saved-records.ts` saves them. A record
 * stays the same object for as long as its id is in the configuration.
 *
 *   an endpoint of a source comes, goes or is renamed   nothing is kept, because that address is most often another machine
 *   another endpoint's service or site is renamed       it keeps its record
 *   another endpoint is removed                         only its verdicts are kept, because it may come back
 *   a pool is renamed                                   it keeps its record
 *   an address moves to a pool that has no falls        it brings those of its former pool along
 *   a pool is removed                                   nothing is kept
 */
export class HealthRecords {
  /** The verdicts of endpoints that have left the configuration, by id. */
  readonly removed: Map<string, RememberedVerdicts> = new Map()
  readonly #endpoints = new Map<string, EndpointRecord>()
  #pools = new Map<string, PoolRecord>()
  readonly #rows: EndpointRecord[] = []
  #configuration: IndexedConfiguration
  #movesRevision = 0

  constructor(configuration: IndexedConfiguration) {
    this.#configuration = { ...configuration, endpoints: [] }
    this.reset(configuration)
  }

  /** The records of the endpoints, by row of the health table. */
  get rows(): readonly EndpointRecord[] {
    return this.#rows
  }

  /** The records of the pools, by `service/site`. */
  get pools(): ReadonlyMap<string, PoolRecord> {
    return this.#pools
  }

  /** The record of an endpoint of the present configuration. */
  of({ index }: { readonly index: number }): EndpointRecord {
    return this.#rows[index]!
  }

  find(id: string): EndpointRecord | undefined {
    return this.#endpoints.get(id)
  }

  /** The global verdict, also of a removed endpoint. */
  memoryOf(id: string): EndpointMemory {
    return (this.#endpoints.get(id) ?? this.removed.get(id))?.memory ?? NO_MEMORY
  }

  /** The record of a service's pool at a site; undefined for a pool that stands for another service. */
  poolAt(service: Service, site: string): PoolRecord | undefined {
    return this.#pools.get(poolName(service, site))
  }

  /** The pools of a service, and those of its nested services. */
  poolsOf(service: Service): readonly PoolRecord[] {
    return serviceTree(service).flatMap((nested) => ownSites(nested).flatMap((site) => this.poolAt(nested, site) ?? []))
  }

  /** The last move of a place, which is the id of an endpoint or a `familyKey`. Undefined if there is no such place. */
  moveOf(place: string): ClientMove | undefined {
    const [name, family] = splitFamilyKey(place)
    return (this.find(place) ?? (family && this.#pools.get(name)?.[family]))?.move
  }

  /** Stores the move of a place. Does nothing if there is no such place. */
  setMove(place: string, move: ClientMove): void {
    const [name, family] = splitFamilyKey(place)
    const machine = this.find(place)
    const pool = this.#pools.get(name)
    if (machine !== undefined) machine.move = move
    else if (pool !== undefined && family !== undefined) pool[family] = { ...pool[family], move }
    this.#movesRevision++
  }

  /** All places whose clients have ever moved. */
  *moves(): Generator<readonly [string, ClientMove]> {
    for (const { id, move } of this.#rows) if (move !== NO_MOVE) yield [id, move]
    for (const pool of this.#pools.values())
      for (const family of FAMILIES)
        if (pool[family].move !== NO_MOVE) yield [familyKey(pool, family), pool[family].move]
  }

  /** A counter that grows when `moves` change. */
  get movesRevision(): number {
    return this.#movesRevision
  }

  /** Switches to another configuration. Returns the former ids of renamed endpoints. */
  reset(configuration: IndexedConfiguration): ReadonlyMap<string, string> {
    const before = this.#configuration
    if (configuration === before) return NOT_RENAMED
    const idsIn = ({ endpoints }: IndexedConfiguration): string[] => endpoints.map(({ endpoint }) => endpoint.id)
    const former = findFormerIds(idsIn(configuration), idsIn(before))
    const pools = new Map<string, PoolRecord>()
    for (const service of configuration.services) {
      for (const site of ownSites(service)) {
        const name = poolName(service, site)
        pools.set(name, this.#pools.get(name) ?? createPoolRecord(name, site))
      }
    }
    const known = this.#pools
    this.#pools = pools
    for (const [id, formerId] of former) {
      const pool = pools.get(poolOfId(id))!
      const from = this.find(formerId)!.pool
      if (!hasFalls(pool)) inherit(pool, from, !known.has(pool.name) && !pools.has(from.name))
    }
    this.#replace(configuration, before.endpoints, configuration.endpoints, former)
    return former
  }

  /** Switches to other endpoints of the same configuration in some rows. */
  follow(configuration: IndexedConfiguration, rows: readonly number[]): void {
    const at = ({ endpoints }: IndexedConfiguration): Configured[] => rows.flatMap((row) => endpoints[row] ?? [])
    this.#replace(configuration, at(this.#configuration), at(configuration), NOT_RENAMED)
  }

  /** Forgets the falls of a pool if they no longer make a difference. */
  forgetOldFalls(pool: PoolRecord, now: LivedTime): void {
    if (!hasFalls(pool)) return
    const memories = FAMILIES.flatMap((family) => [...(pool[family].falls?.values() ?? [])])
    if (!memories.every((memory) => isForgotten(memory, now, this.#configuration.health.rampMs))) return
    for (const family of FAMILIES) pool[family] = { ...pool[family], falls: undefined }
  }

  #replace(
    configuration: IndexedConfiguration,
    were: readonly Configured[],
    are: readonly Configured[],
    former: ReadonlyMap<string, string>,
  ): void {
    this.#configuration = configuration
    this.#rows.length = configuration.endpoints.length
    for (const configured of are)
      this.#rows[configured.endpoint.index] =
        this.find(configured.endpoint.id) ?? this.#add(configured, this.find(former.get(configured.endpoint.id) ?? ''))
    const staying = new Set(are.map(({ endpoint }) => endpoint.id))
    for (const configured of were) if (!staying.has(configured.endpoint.id)) this.#remove(configured)
    // In some networks, addresses change every minute.
    if (this.removed.size > this.#rows.length + REMOVED_MAX) this.removed.clear()
  }

  #add({ endpoint, service, site }: Configured, former?: EndpointRecord): EndpointRecord {
    const { services, sites } = this.#configuration
    const { id, source } = endpoint
    const pool = this.poolAt(services[service]!, sites[site]!.name)!
    const recall = (): EndpointRecord =>
      former ? { ...former, id, pool } : createEndpointRecord(endpoint, pool, this.removed.get(id))
    const record = source === undefined ? recall() : createEndpointRecord(endpoint, pool)
    this.removed.delete(id)
    this.#endpoints.set(id, record)
    return record
  }

  #remove({ endpoint: { id, source } }: Configured): void {
    const { memory, views, move, pool, family } = this.find(id)!
    if (move !== NO_MOVE || (pool[family].move !== NO_MOVE && !this.#pools.has(pool.name))) this.#movesRevision++
    if (source === undefined) this.removed.set(id, { memory, views })
    this.#endpoints.delete(id)
  }
}

/** Whether a pool has failed lately, in any family or view. */
export function hasFalls({ ipv4, ipv6 }: PoolRecord): boolean {
  return (ipv4.falls ?? ipv6.falls) !== undefined
}

function splitFamilyKey(key: string): readonly [pool: string, family: Family | undefined] {
  const [pool, family] = key.split(' ')
  return [pool!, FAMILIES.find((known) => known === family)]
}

/** The service `web/fra` stands for a pool of `web` that another service uses. */
function poolName({ name }: Service, site: string): string {
  return isPoolReference(name) ? name : formatPoolId({ service: name, site })
}

function ownSites({ pools }: Service): readonly string[] {
  return pools.flatMap(({ nested, siteName }) => (nested === undefined ? siteName : []))
}

/** A pool may be split into several, so each gets an episode of its own. */
function inherit(pool: PoolRecord, former: PoolRecord, isRenamed: boolean): void {
  for (const family of FAMILIES) {
    const { falls, episode } = former[family]
    pool[family] = isRenamed
      ? { ...former[family], episode: episode && copyEpisode(episode, episode.memory) }
      : { ...pool[family], falls }
  }
}

const NOT_RENAMED: ReadonlyMap<string, string> = new Map()
const REMOVED_MAX = 1000
