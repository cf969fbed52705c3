import { openStateFile } from '@windrose/migrations'
import type { Disk } from '@windrose/system'
import type { TrustChain } from './hold-keys.ts'

/** The file in which a server keeps the chain of trust of each signed zone, for its next start. It has no keys. */
export const CHAINS_FILE = 'chains.json'

/** Reads the saved chains for a start, which has no server yet. A damaged file counts as missing. */
export function loadChains(disk: Disk, stateDir: string): ReadonlyMap<string, TrustChain> {
  const read = openStateFile(disk, stateDir, CHAINS_FILE).read()
  return readChains(read !== undefined && 'content' in read ? read.content['zones'] : undefined)
}

/** Reads the field `zones` of that file, which is by apex in lower case. It skips what it does not understand. */
export function readChains(zones: unknown): ReadonlyMap<string, TrustChain> {
  return new Map(
    Object.entries(zones ?? {}).flatMap(([apex, saved]): [string, TrustChain][] => {
      const { ds, folder, until = Number.POSITIVE_INFINITY } = (saved ?? {}) as Record<string, unknown>
      if (!Array.isArray(ds) || typeof folder !== 'string' || typeof until !== 'number') return []
      const records = ds.flatMap((hex) => (typeof hex === 'string' ? Buffer.from(hex, 'hex') : []))
      return [[apex, { ds: records, folder, until }]]
    }),
  )
}

/** Converts chains to the field `zones` of their file. */
export function serializeChains(chains: ReadonlyMap<string, TrustChain>): object {
  return Object.fromEntries(
    chains
      .entries()
      .map(([apex, { ds, folder, until }]) => [
        apex,
        { ds: ds.map((record) => record.toHex()), folder, ...(Number.isFinite(until) && { until }) },
      ]),
  )
}
