import { drainAfterFall, type GrowingSet, type Override } from '@windrose/health'
import { DRAINED, failedPools } from '@windrose/steering'
import type { Log } from './log.ts'
import type { Watched } from './watched.ts'

export interface PoolName {
  readonly service: string
  readonly site: string
}

/** Drains pools with manual failback that fail, until an operator clears the drain. */
export class ManualFailback {
  readonly #log: Log
  #failed: ReadonlySet<string> | undefined

  constructor(log: Log) {
    this.#log = log
  }

  /** After a new configuration: a pool that is down in it has not fallen just now. */
  reset(): void {
    this.#failed = undefined
  }

  /** Returns the drains for pools that have fallen since the last step. */
  step(watched: Watched, overrides: GrowingSet<Override>, isCut: boolean, timeMs: number): readonly Override[] {
    const failed = findFailedPools(watched)
    const fallen = [...failed].filter(([name]) => this.#failed?.has(name) === false)
    this.#failed = new Set(failed.keys())
    if (isCut) return []
    return fallen.flatMap(([name, pool]) => {
      const drain = drainAfterFall(pool, overrides, timeMs)
      if (drain === undefined) return []
      this.#log.warn({ event: 'failback_waits', pool: name }, `pool ${name} drained: ${drain.reason}`)
      return [drain]
    })
  }
}

/**
 * Finds the pools with `failback: manual` that have failed, by `service/site`. Drains are ignored: a pool that is still down when
 * its drain is cleared has not failed again.
 */
function findFailedPools({ configuration, table }: Watched): ReadonlyMap<string, PoolName> {
  const services = new Set(configuration.endpoints.flatMap((one) => (one.manualFailback ? [one.service] : [])))
  if (services.size === 0) return new Map()
  const health = { ...table.health, cells: table.health.cells.map((cell) => cell & ~DRAINED) }
  return new Map(
    [...services].flatMap((index) => {
      const service = configuration.services[index]!
      return [...failedPools(service, health)].map((position): [string, PoolName] => {
        const site = service.pools[position]!.siteName
        return [`${service.name}/${site}`, { service: service.name, site }]
      })
    }),
  )
}
