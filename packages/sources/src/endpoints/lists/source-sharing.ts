import { type Fleet, LeveledMap } from '@windrose/fleet'
import { SILENCE_MS } from '@windrose/system'
import { leaseOf } from './leases.ts'
import { hasCurrentParts, LIST_PARTS, serverIdOf } from './peer-sync.ts'
import { DAY_MS, listKey, type SourceList } from './source-list.ts'
import type { SourceRegistry } from './source-registry.ts'
import { coversVersion, readWatermarks, type Watermarks } from './tombstone-watermarks.ts'

/**
 * Exchanges the lists of sources with other servers. Call it before the first beat.
 *
 * The server that takes a list writes it at once, and a renewal with its next beat. The others pass it on with their
 * next beat, so that it outlives that server. But they pass on renewals and short leases only when that server is lost: those are nearly all writes, and each server would read
 * each of them from all others.
 */
export function shareSources(
  registry: SourceRegistry,
  fleet: Pick<Fleet, 'parts' | 'peers' | 'clock'>,
  self: string,
): void {
  const { parts } = fleet
  const levels: LeveledMap<SourceList> = new LeveledMap((level, lists, isUrgent) =>
    shared[level]!.publish(lists, isUrgent),
  )
  const watermarks = parts.share('horizon', { read: readWatermarks })
  const shared = LIST_PARTS.map((name) =>
    parts.share(name, {
      read: (body): readonly unknown[] => (Array.isArray(body) ? body : []),
      onReceived: (lists, { key }) => registry.merge(lists, 'received', watermarks.of(key)),
      onRecalled: (lists) => {
        registry.merge(lists, 'received')
        // The first write follows, and replaces that part.
        levels.flush(false)
      },
    }),
  )
  /** The keys of the lists that only their writer shares, by writer. */
  const left = new Map<string, Set<string>>()
  let published: Watermarks | undefined

  function share(list: SourceList, replaced: SourceList | undefined): void {
    const key = listKey(list)
    if (replaced !== undefined) left.get(replaced.server)?.delete(key)
    if (list.server === self || !isLeftToServer(list, replaced)) levels.set(key, list)
    else left.getOrInsertComputed(list.server, () => new Set<string>()).add(key)
  }

  function passOn(keys: Set<string>, isDue: (list: SourceList) => boolean): void {
    for (const key of keys) {
      const list = registry.get(key)
      if (list !== undefined && !isDue(list)) continue
      keys.delete(key)
      if (list !== undefined) levels.set(key, list)
    }
  }

  for (const list of registry.lists) share(list, undefined)
  levels.flush(false)
  registry.followLists((changes, forgotten) => {
    for (const { list, replaced } of changes) if (list !== replaced) share(list, replaced)
    for (const key of forgotten) levels.forget(key)
    if (changes.some(({ list, replaced, cause }) => cause === 'taken' && !isRenewal(list, replaced))) levels.flush(true)
  })

  parts.onStep(() => {
    for (const { server, body: marks } of watermarks.all()) {
      if (!registry.watermarks.isBehind(marks) || !hasCurrentParts(server)) continue
      registry.catchUp(
        marks,
        shared.flatMap((part) => part.of(server.key) ?? []),
      )
    }
  })

  parts.beforeBeat(() => {
    const living = new Set(
      fleet.peers.flatMap((peer) => (peer.kind === 'server' && peer.isAlive ? serverIdOf(peer) : [])),
    )
    const { marks } = registry.watermarks
    for (const [server, keys] of left) {
      if (!living.has(server) && fleet.clock.now() > SILENCE_MS) passOn(keys, () => true)
      // Other servers treat a list as removed if this server's marks cover it and its parts lack it.
      else if (marks !== published) passOn(keys, (list) => coversVersion(marks, list))
      if (keys.size === 0) left.delete(server)
    }
    levels.flush(false)
    if (marks !== published && Object.keys(marks).length > 0) watermarks.publish(marks)
    published = marks
  })
}

function isLeftToServer(list: SourceList, replaced: SourceList | undefined): boolean {
  if (isShortLease(list)) return replaced === undefined || isShortLease(replaced)
  return isRenewal(list, replaced)
}

function isRenewal(list: SourceList, replaced: SourceList | undefined): boolean {
  const contentOf = (sourceList: SourceList): string =>
    JSON.stringify([
      sourceList.endpoints,
      sourceList.standby,
      sourceList.since,
      leaseOf(sourceList),
      sourceList.hasLapsed,
      sourceList.edits,
    ])
  return replaced !== undefined && contentOf(replaced) === contentOf(list)
}

function isShortLease(list: SourceList): boolean {
  return (leaseOf(list) ?? DAY_MS) < DAY_MS && !list.hasLapsed && list.endpoints.length > 0
}
