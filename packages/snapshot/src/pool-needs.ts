import { type Configuration, servicesWithin } from '@windrose/config'
import type { Fleet } from '@windrose/fleet'
import { listUnserved } from '@windrose/guarantees'
import { type Family, FORCED_DOWN, type Service, withoutFullDrain } from '@windrose/steering'
import type { PoolId } from '@windrose/text'
import { indexServices } from './open-pool.ts'

/** An endpoint that its source or its name no longer has, and that may be kept as a last resort. */
export interface SpareEndpoint extends PoolId {
  readonly family: Family
  /** A drained spare is no better than another drained endpoint, so those then count as healthy. */
  readonly isDrained: boolean
}

type IsHeld = (endpoint: Configuration['endpoints'][number]) => boolean

/**
 * Tells the last resorts of leases and aliases whether they are needed. It looks only at the services that use the pool in question,
 * and remembers its results: make a new one when verdicts or endpoints may have changed.
 */
export class PoolNeeds {
  readonly #index: Fleet['endpointIndex']
  readonly #isHeld: IsHeld
  /** The pools that unserved clients may use, as `SERVICE_INDEX/SITE`, by the service that they ask for and the question. */
  readonly #wanted = new Map<string, ReadonlySet<string>>()

  /** `isHeld` picks the endpoints of the table that are spares themselves. */
  constructor(index: Fleet['endpointIndex'], isHeld: IsHeld) {
    this.#index = index
    this.#isHeld = isHeld
  }

  /** Whether a client that may use the pool of a spare has no healthy address of its family, apart from spares. */
  needs({ service, site, family, isDrained }: SpareEndpoint): boolean {
    const { services, joinRules } = this.#index.configuration
    const owner = indexServices(services).get(service)?.index
    // The host of a template has a service only while it has endpoints.
    if (owner === undefined) return true
    return joinRules[owner]!.servedBy.some((user) => {
      const key = `${user} ${family} ${isDrained}`
      return this.#wanted
        .getOrInsertComputed(key, () => this.#findWanted(services[user]!, family, isDrained))
        .has(`${owner}/${site}`)
    })
  }

  #findWanted(service: Service, family: Family, ignoresDrains: boolean): ReadonlySet<string> {
    const { table, maps, configuration } = this.#index
    const unserved = listUnserved(service, {
      health: table.health,
      maps,
      familiesOf: () => [family],
      assume: (cell, row, { isLastResort }) => {
        const configured = configuration.endpoints[row]!
        // The service of `on_all_down` is worse than a spare. A resolved alias counts only through its addresses.
        if (isLastResort || configured.endpoint.resolved !== undefined || this.#isHeld(configured)) return FORCED_DOWN
        return ignoresDrains ? withoutFullDrain(cell) : cell
      },
    })
    const reached = new Set(unserved.flatMap(({ dependants }) => dependants.pools.map(({ pool }) => pool)))
    return new Set(
      servicesWithin(service, true).flatMap(({ index, pools }) =>
        pools.flatMap((pool) => (reached.has(pool) ? `${index}/${pool.siteName}` : [])),
      ),
    )
  }
}

/**
 * For how long an endpoint that nobody renews may fail before it goes. It outlasts a short failure, because nothing would bring it back.
 */
export const FAILING_MS = 300_000
