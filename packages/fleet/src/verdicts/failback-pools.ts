import { FAMILIES, kindsOf, leafPools } from '@windrose/guarantees'
import {
  cellResult,
  DISPUTED,
  decide,
  type Endpoint,
  type Family,
  type HealthTable,
  isAliveCell,
  isCandidate,
  isDeadCell,
  isKeptOutCell,
  type Pool,
  poolFailure,
  poolsAfter,
  presentState,
  type Service,
  Verdict,
} from '@windrose/steering'
import type { EndpointIndex } from './endpoint-index.ts'

export interface FailedPool {
  readonly service: string
  readonly site: string
  /** Some place sees one of its dead endpoints up. */
  readonly isDisputed: boolean
}

/** Follows the pools with `failback: manual`, by `service/site`. */
export class FailbackPools {
  /**
   * The pools that had no address of a family, and have not had enough up since, as `service/site family`. A source may list its first
   * endpoints before they are ready. Such a pool is down, but it has not failed, unless it loses all that were up. The value tells
   * whether any is up.
   */
  #starting: ReadonlyMap<string, boolean> = new Map()
  /** Until when a family of a pool was neither up nor failed, in epoch milliseconds. Infinity while that lasts. */
  #unknownUntil: ReadonlyMap<string, number> = new Map()
  /** The pools that have been below their `min_healthy` since the configuration began. They have lost no clients by that. */
  #alwaysSmall: ReadonlySet<string> | undefined
  readonly #isUnreliable: (endpoint: Endpoint) => boolean
  readonly #isInMaintenance: (endpoint: Endpoint) => boolean

  /** A pool that is avoided as unreliable counts as failed. */
  constructor(isUnreliable: (endpoint: Endpoint) => boolean, isInMaintenance: (endpoint: Endpoint) => boolean) {
    this.#isInMaintenance = isInMaintenance
    this.#isUnreliable = isUnreliable
  }

  /** Prepares for another configuration. */
  reset(): void {
    this.#alwaysSmall = undefined
  }

  /** Call it whenever verdicts, overrides or endpoints have changed. Returns the failed pools whose clients a later tier serves. */
  see(endpointIndex: EndpointIndex, timeMs: number): ReadonlyMap<string, FailedPool> {
    const alwaysSmall = new Set<string>()
    const { health } = endpointIndex.table
    const [starting, unknownUntil, failed] = [
      new Map<string, boolean>(),
      new Map<string, number>(),
      new Map<string, FailedPool>(),
    ]
    for (const service of servicesOf(endpointIndex)) {
      for (const [position, pool] of service.pools.entries()) {
        const name = `${service.name}/${pool.siteName}`
        const families = FAMILIES.map((family) => {
          const state = presentState({ service, family, view: 0, health }, position)
          const own = pool.endpoints.filter((endpoint) => isCandidate(endpoint, family))
          const key = `${name} ${family}`
          const hasUp = own.some(({ index }) => isAliveCell(health.cells[index]!))
          const isStarting = own.length === 0 || (state !== 'ok' && this.#isStillStarting(key, hasUp))
          if (isStarting) starting.set(key, hasUp)
          const hasFailed =
            poolFailure(pool, isStarting ? [] : [state]) !== undefined || own.slice(0, 1).some(this.#isUnreliable)
          return { family, state, isStarting, hasFailed }
        })

        const until = this.#unknownUntil.get(name)
        const open = families.filter(({ state }) => state === undefined)
        if (open.length === families.length || open.some(({ isStarting }) => !isStarting))
          unknownUntil.set(name, Number.POSITIVE_INFINITY)
        else if (until !== undefined) unknownUntil.set(name, Math.min(until, timeMs))

        const lost = families.filter(({ hasFailed }) => hasFailed)
        if (lost.length === 0) continue
        const isSmall =
          poolFailure(
            pool,
            lost.map(({ state }) => state),
          ) === 'small'
        if (isSmall && (this.#alwaysSmall?.has(name) ?? true)) alwaysSmall.add(name)
        else if (
          !this.#isExcused(pool, health) &&
          lost.some(({ family }) => isPassedOver(service, position, family, endpointIndex))
        )
          failed.set(name, { service: service.name, site: pool.siteName, isDisputed: hasDispute(pool, health) })
      }
    }
    this.#starting = starting
    this.#unknownUntil = unknownUntil
    this.#alwaysSmall = alwaysSmall
    return failed
  }

  #isExcused(pool: Pool, { cells }: HealthTable): boolean {
    const endpoints = pool.endpoints.filter(({ weight }) => weight > 0)
    if (endpoints.length > 0 && endpoints.every(({ index }) => isKeptOutCell(cells[index]!))) return true
    const down = endpoints.filter(({ index }) => isDeadCell(cells[index]!))
    return down.length > 0 && down.every(this.#isInMaintenance)
  }

  /** Whether this server lacked a verdict on a pool at some time since then, and so may have missed its fall. */
  wasUnknownSince(name: string, timeMs: number): boolean {
    return (this.#unknownUntil.get(name) ?? Number.NEGATIVE_INFINITY) > timeMs
  }

  /** A pool that has lost all the endpoints that were up has failed, even if it never had enough of them. */
  #isStillStarting(key: string, hasUp: boolean): boolean {
    const hadUp = this.#starting.get(key)
    return hadUp !== undefined && (hasUp || !hadUp)
  }
}

function servicesOf({ configuration }: EndpointIndex): readonly Service[] {
  // A service may have lost all its endpoints.
  const rules = configuration.joinRules ?? configuration.endpoints
  const indexes = new Set(rules.filter((one) => one.manualFailback).map(({ service }) => service))
  return [...indexes].map((index) => configuration.services[index]!)
}

/** Whether some clients that prefer the pool at `position` get endpoints of a later tier that are up. */
function isPassedOver(
  service: Service,
  position: number,
  family: Family,
  { maps, table: { health } }: EndpointIndex,
): boolean {
  return kindsOf(service, maps).some((kind) => {
    const client = { ...kind, view: 0, sites: [service.pools[position]!.site] }
    const later = leafPools({ ...service, pools: poolsAfter(service, client, position) })
    const rows = new Set(later.flatMap(({ endpoints }) => endpoints.map(({ index }) => index)))
    const answered = decide(service, family, client, health).variants.flatMap(({ endpoints }) => endpoints)
    return (
      answered.every(({ index }) => rows.has(index)) &&
      answered.some(({ index }) => cellResult(health.cells[index]!) === Verdict.up)
    )
  })
}

function hasDispute({ endpoints }: Pool, { cells }: HealthTable): boolean {
  return endpoints.some(({ index }) => cellResult(cells[index]!) === Verdict.down && (cells[index]! & DISPUTED) !== 0)
}
