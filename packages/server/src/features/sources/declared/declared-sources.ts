import { type DeclaredSource, hasSameSettings, isUndeclared } from '@windrose/config'
import type { SourceList } from '../lists/source-list.ts'
import type { WithSources } from '../source-writer.ts'
import { fileReader } from './file-reader.ts'
import { Publisher, type PublisherParts, REMOVED } from './publisher.ts'
import type { SourceReader } from './reading.ts'
import { srvReader } from './srv-reader.ts'

type Parts = PublisherParts & Pick<WithSources, 'served' | 'stores' | 'now'>

interface Followed {
  /** The declaration as JSON. */
  readonly text: string
  readonly read: SourceReader
  readonly publisher: Publisher
  isBusy: boolean
}

/** Follows the files and SRV names that pools declare, and empties the lists of those that have left the configuration. */
export class DeclaredSources {
  readonly #server: Parts
  #followed = new Map<string, Followed>()
  #timer: NodeJS.Timeout | undefined
  #sweptAt = Number.NEGATIVE_INFINITY
  #quietUntil = performance.now() + STORES_MS

  constructor(server: Parts) {
    this.#server = server
    server.served.followFiles(() => this.#adopt())
    this.#adopt()
  }

  start(): void {
    this.#timer = setInterval(() => void this.poll(), POLL_MS).unref()
    void this.poll()
  }

  stop(): void {
    clearInterval(this.#timer)
    this.#timer = undefined
    this.#followed = new Map()
  }

  /** Reads what is due, and publishes what is new. A source that hangs does not hold up the others. */
  async poll(): Promise<void> {
    const idle = [...this.#followed].filter(([, { isBusy }]) => !isBusy)
    await Promise.all([this.#sweep(), ...idle.map(([key, followed]) => this.#pollOne(key, followed))])
  }

  async #pollOne(key: string, followed: Followed): Promise<void> {
    const { now } = this.#server
    followed.isBusy = true
    try {
      const reading = await followed.read(now())
      if (this.#followed.get(key) !== followed) return
      if (reading !== undefined) followed.publisher.take(reading, now())
      if (this.#knowsLists()) await followed.publisher.publish(now())
    } finally {
      followed.isBusy = false
    }
  }

  /** A server that has just started must not overwrite lists that it has not read yet, nor wait for lost stores for ever. */
  #knowsLists(): boolean {
    const { stores, fleet } = this.#server
    const time = performance.now()
    if (fleet.replicator.hasReadStores) this.#quietUntil = Math.min(this.#quietUntil, time + READING_MS)
    return stores.length === 0 || time >= this.#quietUntil
  }

  #adopt(): void {
    const { declaredSources, server } = this.#server.served.current.compiled.configuration
    const follow = (key: string, given: DeclaredSource): Followed => {
      const declared =
        given.kind === 'srv' && given.resolvers.length === 0 ? { ...given, resolvers: server.resolvers } : given
      const text = JSON.stringify(declared)
      const known = this.#followed.get(key)
      if (known?.text === text) return known
      const read =
        declared.kind === 'file'
          ? fileReader(declared.file, declared.labels)
          : srvReader(declared.name, declared.resolvers)
      return { text, read, publisher: new Publisher(this.#server, declared), isBusy: false }
    }
    this.#followed = new Map([...declaredSources].map(([key, declared]) => [key, follow(key, declared)]))
    this.#sweptAt = Number.NEGATIVE_INFINITY
    if (this.#timer !== undefined) void this.poll()
  }

  /** While servers reload one after the other, those that still have a source, or have it already, need its list. */
  async #sweep(): Promise<void> {
    const { served, fleet, sources, self, now } = this.#server
    const timeMs = now()
    if (!this.#knowsLists() || Math.abs(timeMs - this.#sweptAt) < SWEEP_MS) return
    this.#sweptAt = timeMs
    const { configuration } = served.current.compiled
    const { declaredSources } = configuration
    if (
      fleet.peers.some(
        ({ kind, isAlive, body }) => kind === 'server' && isAlive && !hasSameSettings(body, configuration),
      )
    )
      return
    // A server that is cut off does not know whether the writer of a list has the source.
    const isLeft = (list: SourceList): boolean =>
      list.author !== REMOVED &&
      isUndeclared(declaredSources, list) &&
      (list.server === `${self.vantage}/${self.name}` || (list.staleAt ?? 0) <= timeMs)
    const emptied = sources.registry.inForce
      .filter(isLeft)
      .map(({ service, site, source }) =>
        sources.replace({ source, site, lists: new Map([[service, []]]), author: REMOVED, isForced: true }),
      )
    await Promise.all(emptied)
  }
}

const POLL_MS = 250
const SWEEP_MS = 5000
const STORES_MS = 5000
/** The lists of a server are read a moment after its beat. */
const READING_MS = 1000
