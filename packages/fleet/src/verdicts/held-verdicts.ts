import { type CheckRule, type EndpointMemory, isUnready, TargetState, unmarked } from '@windrose/health'
import type { EndpointIndex, IndexedEndpoint } from './endpoint-index.ts'

/** The endpoints whose checks a revision on trial has changed. They keep their verdicts, so a wrong check moves nobody. */
export class HeldVerdicts {
  /** Undefined outside a trial. */
  #ids: Set<string> | undefined

  get hasBegun(): boolean {
    return this.#ids !== undefined
  }

  begin(): void {
    this.#ids ??= new Set()
  }

  /** Call it for each new configuration. `former` has the earlier ids of renamed endpoints. */
  compare(
    { endpoints, configuration }: Pick<EndpointIndex, 'endpoints' | 'configuration'>,
    before: readonly IndexedEndpoint[],
    former: ReadonlyMap<string, string>,
    memoryOf: (id: string) => EndpointMemory,
  ): void {
    if (this.#ids === undefined) return
    const rules = new Map(before.map(({ id, rule }) => [id, unmarked(rule)]))
    const servicesOf = ({ index }: IndexedEndpoint): readonly number[] => configuration.endpoints[index]!.servedBy
    const isUp = ({ id }: IndexedEndpoint): boolean => memoryOf(former.get(id) ?? id).verdict === TargetState.up
    const served = new Set(endpoints.filter(isUp).flatMap(servicesOf))
    for (const endpoint of endpoints) {
      const earlier = rules.get(former.get(endpoint.id) ?? endpoint.id)
      if (earlier === undefined || JSON.stringify(earlier) === JSON.stringify(unmarked(endpoint.rule))) continue
      // A service with nothing up must not wait for a repaired check.
      if (servicesOf(endpoint).every((service) => served.has(service))) this.#ids.add(endpoint.id)
    }
  }

  /** The endpoint with a rule that always gives its verdict; undefined if it is not held. */
  find(endpoint: IndexedEndpoint, memoryOf: (id: string) => EndpointMemory): IndexedEndpoint | undefined {
    // What a source reports is not on trial.
    if (isUnready(endpoint.rule)) this.#ids?.delete(endpoint.id)
    const verdict = this.#ids?.has(endpoint.id) ? memoryOf(endpoint.id).verdict : TargetState.none
    return verdict === TargetState.none ? undefined : { ...endpoint, rule: verdict === TargetState.up ? UP : DOWN }
  }

  has(id: string): boolean {
    return this.#ids?.has(id) === true
  }

  /** Returns whether the endpoint was held. */
  endOne({ id }: IndexedEndpoint): boolean {
    return this.#ids?.delete(id) === true
  }

  /** Returns the endpoints that were held. */
  end(endpoints: readonly IndexedEndpoint[]): readonly IndexedEndpoint[] {
    const ids = this.#ids
    this.#ids = undefined
    return ids === undefined ? [] : endpoints.filter(({ id }) => ids.has(id))
  }
}

const UP: CheckRule = { kind: 'group', word: 'all', least: 0, of: [] }
const DOWN: CheckRule = { ...UP, failure: 'down before its checks changed' }
