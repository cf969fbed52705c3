import { openSavedValue, type SavedValue, type Server } from '@windrose/core'
import { type Name, readName } from '@windrose/dns'
import { CHAINS_FILE, readChains, serializeChains, type TrustChain } from '@windrose/dnssec'
import { entryKeysOf } from '@windrose/snapshot'
import { trustedUntil } from './check-ds.ts'

/** Remembers the DS records of each parent that name a served key, so that the next start keeps signing with that key. */
export class TrustChains {
  readonly #served: Server['served']
  readonly #file: SavedValue
  #known: ReadonlyMap<string, TrustChain>

  constructor(server: Server) {
    this.#served = server.served
    this.#file = openSavedValue(server, CHAINS_FILE, 'zones')
    this.#known = readChains(this.#file.loaded)
  }

  /** The DS records that were last seen, if this server has or had a key that they name. */
  lastDs(apex: string): TrustChain['ds'] | undefined {
    return this.#known.get(apex.toLowerCase())?.ds
  }

  /** Takes the DS records that a check has found, and the keys that are served now. It forgets all zones but `apexes`. */
  update(apexes: readonly string[], found?: ReadonlyMap<string, TrustChain['ds']>): void {
    const { configuration, zones, keys, kept } = this.#served.current.compiled
    const watched = new Set(apexes)
    const next = new Map<string, TrustChain>()
    for (const [i, { apex }] of configuration.zones.entries()) {
      const name = apex.toLowerCase()
      const before = this.#known.get(name)
      const ds = found?.get(apex) ?? before?.ds ?? []
      if (!watched.has(apex) || ds.length === 0) continue
      const wire = readName(apex) as Name
      const until = trustedUntil(ds, wire, entryKeysOf(zones, wire, keys?.signers[i]))
      // The key that this start has held or missed, the next one must hold or miss too.
      if (before !== undefined && kept.heldKeys?.has(name)) next.set(name, { ...before, ds })
      else if (until > 0) next.set(name, { ds, folder: keys!.folders[i]!, until })
    }
    this.#known = next
    this.#file.save(serializeChains(next))
  }
}
