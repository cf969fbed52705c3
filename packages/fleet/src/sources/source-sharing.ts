import type { PeerEntry, Replicator } from '@windrose/store'
import { Levels, levelNames } from '../entries/levels.ts'
import { PARTS } from '../entries/parts.ts'
import { onceEach } from '../once-each.ts'
import { listKey, type SourceList } from './source-list.ts'
import type { SourceRegistry } from './source-registry.ts'

const NAMES = levelNames('lists')

/**
 * Exchanges the lists of sources with other servers. Each server publishes all that it knows, so a list outlives the server that
 * took it. That server writes it at once, the others with their next beat.
 */
export class SourceSharing {
  readonly #registry: SourceRegistry
  readonly #levels: Levels<SourceList>
  readonly #isUnread = onceEach()

  constructor(registry: SourceRegistry, replicator: Pick<Replicator, 'publishPart'>) {
    this.#registry = registry
    this.#levels = new Levels((level, lists, isUrgent) => replicator.publishPart(NAMES[level]!, lists, isUrgent))
    for (const list of registry.lists) this.#levels.set(listKey(list), list)
    this.#levels.flush(false)
    registry.followLists((changes, forgotten) => {
      for (const { list, cause } of changes) if (cause !== 'expired') this.#levels.set(listKey(list), list)
      for (const key of forgotten) this.#levels.forget(key)
      if (changes.some(({ cause }) => cause === 'taken')) this.#levels.flush(true)
    })
  }

  /** Call it before every beat. */
  publish(): void {
    this.#levels.flush(false)
  }

  /** Takes the lists of another server. */
  receive({ parts }: PeerEntry, timeMs: number): void {
    for (const name of NAMES) {
      const part = parts.get(name)
      if (part !== undefined && this.#isUnread(part))
        this.#registry.merge(PARTS[name].read(part.body), 'received', timeMs)
    }
  }

  /** Takes a part that an earlier process of this server has left in a store. */
  recall(part: string, body: unknown, timeMs: number): void {
    const name = NAMES.find((one) => one === part)
    if (name === undefined) return
    this.#registry.merge(PARTS[name].read(body), 'received', timeMs)
    // The first write follows, and replaces that part.
    this.publish()
  }
}

/** Whether a server's release knows sources. */
export function knowsSources(server: PeerEntry): boolean {
  return server.parts.has(NAMES[0]!)
}
