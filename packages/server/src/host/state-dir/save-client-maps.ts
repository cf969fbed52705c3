import { join } from 'node:path'
import type { Server } from '@windrose/core'
import { composeSavedMaps, type Geography, mapFolder, SAVED_MAPS_OCTETS_MAX, type SavedMaps } from '@windrose/snapshot'

/** A key is a SHA-256 in base64url. The folder may be a link or a mount point, so other names belong to the operator. */
const MAP_OR_DRAFT = /^[\w-]{43}($|\.new-)/

/**
 * Saves the served client maps for the next start, and removes all others. It writes only while this process answers and owns the
 * state directory. The maps of the `own` file stay too, because each start compiles that file before a saved revision.
 */
export function saveClientMaps(
  { host: { disk }, lifecycle, served, stateDir, log }: Server,
  own: Geography,
  build: string,
  octetsMax: number = SAVED_MAPS_OCTETS_MAX,
): void {
  const { path } = mapFolder(stateDir, build)
  const { stopping } = lifecycle
  const ownMaps = served.configured.configuration.takesRevisions ? mapsOf(own) : new Map<string, SavedMaps>()
  const ownKeys = [...ownMaps.keys()]
  /** The files that this process has read or written. Any other may be damaged. */
  let intact = new Set(served.configured.geography.restored)
  let savedKeys: string | undefined

  async function save(): Promise<void> {
    const maps = new Map([...mapsOf(served.configured.geography), ...ownMaps])
    // Maps that are not served must not stay in memory.
    ownMaps.clear()
    const keys = new Set([...maps.keys(), ...ownKeys])
    if (stopping.aborted || [...keys].join() === savedKeys) return
    savedKeys = undefined
    await disk.makePrivateFolder(path)
    const names = (await disk.list(path)).filter((name) => MAP_OR_DRAFT.test(name))
    intact = new Set(names.filter((name) => intact.has(name) && keys.has(name)))
    let room = octetsMax
    for (const name of names) {
      stopping.throwIfAborted()
      if (intact.has(name)) room -= (await disk.stat(join(path, name))).size
      else await disk.remove(join(path, name))
    }
    for (const [key, map] of maps) {
      if (intact.has(key)) continue
      const { octets, write } = composeSavedMaps(map, build, key)
      if (octets > room) continue
      await disk.replace(join(path, key), write, 0o600, stopping)
      intact.add(key)
      room -= octets
    }
    savedKeys = [...keys].join()
  }

  let last = Promise.resolve()
  const saveInTurn = (): void => {
    last = last.then(save).catch(({ message }: Error) => {
      if (stopping.aborted) return
      log.warn(
        { component: 'geo', event: 'client_maps_not_saved', file: path },
        `client maps not saved, so the next start compiles them again: ${message}`,
      )
    })
  }
  lifecycle.onRunning(() => {
    served.followFiles(saveInTurn)
    saveInTurn()
  })
  lifecycle.onStop(() => last)
}

function mapsOf(geography: Geography): Map<string, SavedMaps> {
  return new Map(geography.key === undefined ? [] : [[geography.key, geography]])
}
