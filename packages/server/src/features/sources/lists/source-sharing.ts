import type { Sharing } from '@windrose/fleet'
import { Levels, levelNames } from '@windrose/fleet'
import type { PeerEntry } from '@windrose/store'
import { listKey, type SourceList } from './source-list.ts'
import type { SourceRegistry } from './source-registry.ts'

const NAMES = levelNames('lists')

/**
 * Exchanges the lists of sources with other servers. Each server publishes all that it knows, so a list outlives the server that
 * took it. That server writes it at once, the others with their next beat. Call it before the first beat. `timeMs` gives epoch
 * milliseconds.
 */
export function shareSources(registry: SourceRegistry, parts: Sharing, timeMs: () => number): void {
  const levels: Levels<SourceList> = new Levels((level, lists, isUrgent) => shared[level]!.publish(lists, isUrgent))
  const merge = (lists: readonly unknown[]): void => void registry.merge(lists, 'received', timeMs())
  const shared = NAMES.map((name) =>
    parts.share(name, {
      read: (body) => (Array.isArray(body) ? body : []),
      onReceived: merge,
      onRecalled: (lists) => {
        merge(lists)
        // The first write follows, and replaces that part.
        levels.flush(false)
      },
    }),
  )
  for (const list of registry.lists) levels.set(listKey(list), list)
  levels.flush(false)
  registry.followLists((changes, forgotten) => {
    for (const { list, cause } of changes) if (cause !== 'expired') levels.set(listKey(list), list)
    for (const key of forgotten) levels.forget(key)
    if (changes.some(({ cause }) => cause === 'taken')) levels.flush(true)
  })
  parts.beforeBeat(() => levels.flush(false))
}

/** Whether a server's release knows sources. */
export function knowsSources(server: PeerEntry): boolean {
  return server.parts.has(NAMES[0]!)
}
