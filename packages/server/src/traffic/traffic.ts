import type { QuerySample } from '@windrose/answering'
import type { Served } from '@windrose/snapshot'
import { ClassCounts, fingerprint, type QueriesByClass, sumClasses } from './class-counts.ts'

interface Sources {
  readonly served: Served
  /** Epoch milliseconds. */
  readonly now: () => number
}

/** Time between two looks at the answering threads. */
export const TRAFFIC_LOOK_MS = 1000
const FADE_MS = 15_000

/** The statistics of queries. */
export class Traffic {
  readonly #sources: Sources
  readonly #classes = new ClassCounts()
  #fadedAt: number

  constructor(sources: Sources) {
    this.#sources = sources
    this.#fadedAt = sources.now()
  }

  /** Call it every TRAFFIC_LOOK_MS. */
  take(samples: readonly QuerySample[]): void {
    const now = this.#sources.now()
    if (now - this.#fadedAt >= FADE_MS) {
      this.#classes.fade(now - this.#fadedAt)
      this.#fadedAt = now
    }
    for (const { service, map, clientClass, weight } of samples) {
      if (service !== undefined) this.#classes.add(service, fingerprint(map), clientClass, weight)
    }
  }

  /** The queries of about the last hour, by the classes of the service's present client map. Undefined below QUERIES_MIN. */
  byClass(service: string): QueriesByClass | undefined {
    const { services, maps } = this.#sources.served.current.snapshot
    const found = services.find(({ name }) => name === service)
    return found && sumClasses(maps[found.clientMap], [[this.#classes.of(service), 1]])
  }
}
