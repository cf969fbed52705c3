import { join } from 'node:path'
import { numberedLabel } from '../load/query-set.ts'
import { TTL_S, ZONE } from '../world/world.ts'
import { zoneFile } from '../world/zone-file.ts'
import type { Peer } from './peer.ts'
import { COMMAND, windrose, writeConfiguration } from './windrose.ts'

/** A way to answer from one pool. */
export interface PoolPolicy {
  readonly title: string
  /** The first label of its name, with `#` for the number 0. */
  readonly owner: string
  readonly settings: string
  /** Addresses in an answer; left out for as many as fit. */
  readonly records?: number
}

export const POOL_POLICIES: readonly PoolPolicy[] = [
  { title: 'weighted', owner: 'g#', settings: 'policy: weighted', records: 1 },
  { title: 'weighted, 4 answers', owner: 'f#', settings: 'policy: weighted, answers: 4', records: 4 },
  { title: 'failover, as many as fit', owner: 'm#', settings: 'policy: failover' },
  { title: 'consistent', owner: 'k#', settings: 'policy: consistent', records: 1 },
]

/** The weight of the endpoint with this number, which is also the last 16 bits of its address. */
export function weightOf(endpoint: number): number {
  return 1 + (endpoint % 10)
}

/** windrose with a pool of this size under each of the policies. `command` is that of another version. */
export function windroseWithPool(size: number, command: string = COMMAND): Peer {
  const pool = Array.from({ length: size }, (_, i) => ({ address: `198.18.${i >> 8}.${i & 255}`, weight: weightOf(i) }))
  const yaml = `
sites: { fra: { country: DE } }
services:
${POOL_POLICIES.map(({ settings }, i) => `  s${i}: { ${settings}, ttl: ${TTL_S}s, pools: { fra: ${JSON.stringify(pool)} } }`).join('\n')}
zones:
  ${ZONE}:
    records: zone
    steer: { ${POOL_POLICIES.map(({ owner }, i) => `${numberedLabel(owner, 0)}: s${i}`).join(', ')} }
`
  return {
    name: windrose.name,
    answers: windrose.answers,
    prepare: (world, place) => {
      writeConfiguration(yaml, zoneFile({ ...world, names: 0 }), { world, place })
      return { program: process.execPath, args: [command, 'serve', '-c', join(place.folder, 'windrose.yaml')] }
    },
  }
}
