import { FAMILIES } from '@windrose/guarantees'
import {
  cellResult,
  DISPUTED,
  type HealthTable,
  isCandidate,
  type Pool,
  poolFailure,
  presentState,
  type Service,
  Verdict,
} from '@windrose/steering'
import type { EndpointIndex } from './endpoint-index.ts'

export interface FailedPool {
  /** False if it is only below its `min_healthy`. */
  readonly isDown: boolean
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

  /**
   * Call it whenever verdicts or endpoints have changed. Returns the pools that have failed. A drain of a whole pool is ignored: a
   * pool that is still down when its drain is cleared has not failed again.
   */
  see(endpointIndex: EndpointIndex, timeMs: number): ReadonlyMap<string, FailedPool> {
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
          const hasUp = own.some(({ index }) => cellResult(health.cells[index]!) === Verdict.up)
          const isStarting = own.length === 0 || (state !== 'ok' && this.#isStillStarting(key, hasUp))
          if (isStarting) starting.set(key, hasUp)
          return { state, isStarting }
        })

        const until = this.#unknownUntil.get(name)
        const open = families.filter(({ state }) => state === undefined)
        if (open.length === families.length || open.some(({ isStarting }) => !isStarting))
          unknownUntil.set(name, Number.POSITIVE_INFINITY)
        else if (until !== undefined) unknownUntil.set(name, Math.min(until, timeMs))

        const failure = poolFailure(
          pool,
          families.map(({ state, isStarting }) => (isStarting ? undefined : state)),
        )
        if (failure === undefined) continue
        const isDisputed = hasDispute(pool, health)
        failed.set(name, { service: service.name, site: pool.siteName, isDisputed, isDown: failure === 'down' })
      }
    }
    this.#starting = starting
    this.#unknownUntil = unknownUntil
    return failed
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

function hasDispute({ endpoints }: Pool, { cells }: HealthTable): boolean {
  return endpoints.some(({ index }) => cellResult(cells[index]!) === Verdict.down && (cells[index]! & DISPUTED) !== 0)
}
