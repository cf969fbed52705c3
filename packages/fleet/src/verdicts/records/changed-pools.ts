import type { Endpoint, Service } from '@windrose/steering'
import { isPoolReference } from '@windrose/text'
import type { EndpointIndex, IndexedConfiguration } from '../../table/endpoint-index.ts'
import { lacksContact } from '../../votes/contact.ts'
import type { VerdictInputs } from '../write-table.ts'
import type { PoolRecord } from './pool-record.ts'
import { type HealthRecords, hasFalls } from './records.ts'
import { countFalls, type PoolSnapshot, updatePool } from './update-pool.ts'

type Configured = IndexedConfiguration['endpoints'][number]

/** The pools in which an endpoint has changed. There may be a hundred thousand pools, so a step reads only these. */
export class ChangedPools {
  readonly #records: HealthRecords
  /** Each maps a pool to one of its present or former endpoints. */
  readonly #changed = new Map<PoolRecord, Configured>()
  readonly #mayHaveTurned = new Map<PoolRecord, Configured>()
  #isFirst = true

  constructor(records: HealthRecords) {
    this.#records = records
  }

  /** Prepares for another configuration. */
  reset(): void {
    this.#isFirst = true
    this.#changed.clear()
    this.#mayHaveTurned.clear()
  }

  /** Call it for an endpoint that has changed, come or gone. */
  touch(pool: PoolRecord, configured: Configured): void {
    if (!this.#isFirst) this.#changed.set(pool, configured)
    this.watchFalls(pool, configured, false)
  }

  /** Call it for an endpoint with a new cell in any view. A pool does not begin to fall unless an endpoint `isDown`. */
  watchFalls(pool: PoolRecord, configured: Configured, isDown: boolean): void {
    if (isDown || hasFalls(pool)) this.#mayHaveTurned.set(pool, configured)
  }

  /** Updates their records from the table. Returns the endpoints of those that have fallen or recovered. */
  step(
    { configuration: { services }, table: { health } }: EndpointIndex,
    { contact, now }: VerdictInputs,
  ): readonly Endpoint[] {
    const { rows } = this.#records
    const sightOf = ({ site }: PoolRecord, service: Service): PoolSnapshot => {
      const position = service.pools.findIndex(({ siteName, nested }) => siteName === site && nested === undefined)
      return { service, position, health, rows, now }
    }
    for (const service of this.#isFirst ? services.filter(({ name }) => !isPoolReference(name)) : []) {
      for (const [position, { nested, siteName }] of service.pools.entries())
        if (nested === undefined)
          updatePool(this.#records.poolAt(service, siteName)!, { service, position, health, rows, now }, true)
    }
    this.#isFirst = false
    for (const [pool, { service }] of this.#changed) updatePool(pool, sightOf(pool, services[service]!), false)
    this.#changed.clear()
    // What a server sees while it is cut off is no fall.
    if (lacksContact(contact)) return []
    const turned = [...this.#mayHaveTurned].flatMap(([pool, { service, manualFailback }]) =>
      countFalls(pool, sightOf(pool, services[service]!), manualFailback === true),
    )
    this.#mayHaveTurned.clear()
    return turned
  }
}
