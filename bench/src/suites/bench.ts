import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import type { GeneratorProcess } from '../load/generator-process.ts'
import { type Peer, type RunningPeer, startPeer } from '../peers/peer.ts'
import type { Section } from '../report/section.ts'
import type { World } from '../world/world.ts'

/** The environment of a suite. */
export interface Bench {
  readonly generator: GeneratorProcess
  /** The core for servers; the generator has the other one. */
  readonly serverCore: string
  readonly folder: string
  /** The country database in the schema of the other servers. */
  readonly database: string
  /** First 32 bits of IPv6 blocks in the database. */
  readonly ipv6Blocks: readonly number[]
  readonly rounds: number
  /** Duration of one load, in milliseconds. */
  readonly sliceMs: number
  /** Duration of the soak test and of the failures of unreliable sites, in seconds. */
  readonly soakSeconds: number
  /** Number of reloads, and of changes of health, under load. */
  readonly changes: number
  /** The names of the shapes for the suite `commands`. Default: all. */
  readonly shapes?: readonly string[] | undefined
  /** A built checkout of another version to compare with. */
  readonly against?: string | undefined
  readonly say: (line: string) => void
}

/** A group of measurements that are compared with each other, all from one run. */
export type Suite = (bench: Bench) => Promise<Section>

let nextPort = 15_300

/** Ports that no other server of this run uses: one for DNS, and the next one for other purposes. */
export function takePort(): number {
  nextPort += 2
  return nextPort - 2
}

/** Starts servers, runs `use` with them, and always stops them. */
export async function withPeers<T>(
  bench: Bench,
  wanted: readonly { readonly peer: Peer; readonly world: World }[],
  use: (servers: RunningPeer[]) => Promise<T>,
): Promise<T> {
  const servers: RunningPeer[] = []
  try {
    for (const { peer, world } of wanted) {
      const port = takePort()
      const folder = join(bench.folder, `${peer.name}-${port}`)
      mkdirSync(folder, { recursive: true })
      servers.push(await startPeer(peer, world, { folder, port, database: bench.database }, bench.serverCore))
    }
    return await use(servers)
  } finally {
    for (const server of servers) await server.stop()
  }
}
