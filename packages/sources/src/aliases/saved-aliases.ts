import type { ServerBase } from '@windrose/core'
import { formatAddress, readAddress } from '@windrose/ip'
import type { AliasResolver, SavedAliases } from '@windrose/snapshot'
import type { Log, StateFile } from '@windrose/system'

interface StoredAlias {
  readonly key: string
  readonly addresses: readonly string[]
  readonly ttl: number
  readonly resolvedAt: number
}

/** The addresses of aliases from before a restart, and their file. */
export interface RestoredAliases {
  readonly file: StateFile
  readonly addresses: SavedAliases
}

/** The addresses that aliases had when the last process ended. */
export function restoreAliases({ stateFile, log }: Pick<ServerBase, 'stateFile' | 'log'>): RestoredAliases {
  const file = stateFile('aliases.json')
  const stored = (file.load(log, { event: 'aliases_unreadable' })?.['aliases'] ?? []) as readonly StoredAlias[]
  const entries = stored.map(({ key, addresses, ttl, resolvedAt }) => {
    const octets = addresses.flatMap((text) => readAddress(text) ?? [])
    const ofLength = (length: number): readonly Uint8Array[] => octets.filter((address) => address.length === length)
    return [key, { ipv4: ofLength(4), ipv6: ofLength(16), ttl, resolvedAt }] as const
  })
  return { file, addresses: new Map(entries) }
}

/** Saves the addresses at each change, so that they outlive kill -9 too. */
export function saveAliases(resolver: AliasResolver, file: StateFile, log: Log): void {
  let last: Promise<void> | undefined
  resolver.follow(() => {
    // Taken now: a resolver that has stopped has no states.
    const { states } = resolver
    const written = file.save(() => ({ aliases: states.flatMap(toStored) }))
    if (written === last) return
    last = written
    written.catch((error: Error) => {
      log.warn({ event: 'aliases_not_saved', file: file.path }, `addresses of aliases not saved: ${error.message}`)
    })
  })
}

function toStored({ key, addresses: known, resolvedAt }: AliasResolver['states'][number]): StoredAlias[] {
  if (known === undefined) return []
  const addresses = [...known.ipv4, ...known.ipv6].map((address) => formatAddress(address))
  return [{ key, addresses, ttl: known.ttl, resolvedAt }]
}
