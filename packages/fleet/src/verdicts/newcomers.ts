import { type EndpointMemory, returnedAt, TargetState } from '@windrose/health'
import type { Endpoint } from '@windrose/steering'
import { rampLengthMs } from './endpoint-cell.ts'
import type { EndpointIndex } from './endpoint-index.ts'

/** By endpoint id: the number of warm endpoints that its pool had when it came; 0 if no client waits for it. */
export type SavedNewcomers = Readonly<Record<string, number>>

/**
 * The endpoints that sources have added and that are not warm yet. `health.ramp` runs for each from its first "up".
 *
 * Clients that wait for a newcomer go to the warm endpoints of its pool. So it has no ramp if there were none, and its ramp ends when
 * fewer than half of them are left: then it replaces them.
 */
export class Newcomers {
  readonly #warmBefore: Map<string, number>

  constructor(saved: SavedNewcomers) {
    this.#warmBefore = new Map(Object.entries(saved))
  }

  get saved(): SavedNewcomers {
    return Object.fromEntries(this.#warmBefore)
  }

  isRamping(id: string): boolean {
    return (this.#warmBefore.get(id) ?? 0) > 0
  }

  /** Forgets the endpoints whose ramp is over. Those that have fallen since have the ramp of a recovery. */
  forgetWarm(rampMs: number, memoryOf: (id: string) => EndpointMemory, now: number): void {
    for (const id of this.#warmBefore.keys()) {
      const memory = memoryOf(id)
      const isOver = memory.verdict === TargetState.up && now - memory.turnedAt >= rampLengthMs(rampMs)
      if (isOver || rampMs === 0 || Number.isFinite(returnedAt(memory))) this.#warmBefore.delete(id)
    }
  }

  /** After a start or a reload, which warm up nothing. */
  forgetGone({ endpoints }: EndpointIndex): void {
    if (this.#warmBefore.size === 0) return
    const ids = new Set(endpoints.map(({ id }) => id))
    for (const id of this.#warmBefore.keys()) if (!ids.has(id)) this.#warmBefore.delete(id)
  }

  /** Follows a change of the endpoints in `rows`. Returns the rows whose ramp has ended by it. */
  follow({ configuration }: EndpointIndex, before: EndpointIndex, rows: readonly number[]): readonly number[] {
    if (configuration.health.rampMs === 0) return []
    const were = rows.flatMap((row) => before.configuration.endpoints[row] ?? [])
    const are = rows.flatMap((row) => configuration.endpoints[row] ?? [])
    const gone = new Set(were.map(({ endpoint }) => endpoint.id))
    const came = new Set<string>()
    for (const { endpoint, isNew } of are) if (!gone.delete(endpoint.id) && isNew) came.add(endpoint.id)
    const warmGone = new Map<string, number>()
    for (const { endpoint, service, site } of were) {
      if (!gone.has(endpoint.id) || this.#warmBefore.delete(endpoint.id) || !isServing(endpoint)) continue
      warmGone.set(`${service} ${site}`, (warmGone.get(`${service} ${site}`) ?? 0) + 1)
    }
    for (const id of came) this.#warmBefore.set(id, 0)
    const ended: number[] = []
    for (const service of new Set([...were, ...are].map((one) => one.service))) {
      for (const pool of configuration.services[service]!.pools) {
        const serving = pool.endpoints.filter(isServing)
        const warm = serving.filter(({ id }) => !this.#warmBefore.has(id)).length
        for (const { id, index } of serving) {
          if (came.has(id)) this.#warmBefore.set(id, warm + (warmGone.get(`${service} ${pool.site}`) ?? 0))
          if (2 * warm >= (this.#warmBefore.get(id) ?? 0)) continue
          this.#warmBefore.set(id, 0)
          ended.push(index)
        }
      }
    }
    return ended
  }
}

function isServing({ weight, standby }: Endpoint): boolean {
  return weight > 0 && standby !== true
}
