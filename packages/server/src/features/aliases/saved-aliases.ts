import { join } from 'node:path'
import { printAddress, readAddress } from '@windrose/ip'
import type { AliasResolver, SavedAliases } from '@windrose/snapshot'
import type { Log } from '@windrose/system'
import { readCheckedFile, writeCheckedFile } from '../../state/checked-file.ts'

interface StoredAlias {
  readonly key: string
  readonly addresses: readonly string[]
  readonly ttl: number
  readonly resolvedAt: number
}

/** The addresses that aliases had when the last process ended. */
export function readSavedAliases(stateDir: string, log: Log): SavedAliases {
  const file = join(stateDir, ALIASES_FILE)
  const read = readCheckedFile(file, FORMAT)
  if (read === undefined) return new Map()
  if ('problem' in read) {
    const message = `state file ${file} ignored: ${read.problem}; aliases have no addresses until a resolver answers`
    log.warn({ event: 'aliases_unreadable', file }, message)
    return new Map()
  }
  return new Map(
    (read.content['aliases'] as readonly StoredAlias[]).map(({ key, addresses, ttl, resolvedAt }) => {
      const octets = addresses.flatMap((text) => readAddress(text) ?? [])
      const ofLength = (length: number): readonly Uint8Array[] => octets.filter((one) => one.length === length)
      return [key, { ipv4: ofLength(4), ipv6: ofLength(16), ttl, resolvedAt }]
    }),
  )
}

/** Saves the addresses at each change, so that they outlive kill -9 too. Returns a function that waits for the last write. */
export function saveAliases(resolver: AliasResolver, stateDir: string, log: Log): () => Promise<void> {
  const file = join(stateDir, ALIASES_FILE)
  let written = Promise.resolve()
  /** The latest states, while they wait for their write. */
  let queued: AliasResolver['states'] | undefined
  const write = async (): Promise<void> => {
    const states = queued!
    queued = undefined
    const aliases = states.flatMap(({ key, addresses: known, resolvedAt }): StoredAlias[] => {
      if (known === undefined) return []
      const addresses = [...known.ipv4, ...known.ipv6].map((address) => printAddress(address))
      return [{ key, addresses, ttl: known.ttl, resolvedAt }]
    })
    await writeCheckedFile(file, FORMAT, { aliases }).catch((error: Error) => {
      log.warn({ event: 'aliases_not_saved', file }, `addresses of aliases not saved: ${error.message}`)
    })
  }
  resolver.follow(() => {
    if (queued === undefined) written = written.then(write)
    queued = resolver.states
  })
  return () => written
}

const ALIASES_FILE = 'aliases.json'
const FORMAT = 1
