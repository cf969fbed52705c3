import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { type Peer, type RunningPeer, startPeer } from '../peers/peer.ts'
import { type Bench, takePort } from '../suites/bench.ts'
import { WORLD } from '../world/world.ts'
import { datagramsReceived, packetsReceived } from './counters.ts'
import { openVethPair, type VethPair } from './veth-pair.ts'

/** A server in its own network namespace. */
export interface PeerBehindVeth extends RunningPeer {
  readonly pair: VethPair
}

/**
 * Starts each server behind its own veth pair, runs `use` with them, and always stops them. Throws if a server that should answer
 * over AF_XDP has read queries from a socket: windrose falls back to sockets, and its figures would get the wrong name.
 */
export async function withPeersBehindVeth<T>(
  bench: Bench,
  peers: readonly Peer[],
  use: (servers: readonly PeerBehindVeth[]) => Promise<T>,
): Promise<T> {
  const pairs: VethPair[] = []
  const servers: PeerBehindVeth[] = []
  try {
    for (const peer of peers) {
      const pair = await openVethPair()
      pairs.push(pair)
      const port = takePort()
      const folder = join(bench.folder, `veth-${port}`)
      mkdirSync(folder)
      const place = { folder, port, database: bench.database, pair }
      servers.push({ ...(await startPeer(peer, WORLD, place, bench.serverCore)), pair })
    }
    const result = await use(servers)
    for (const server of servers) if (server.peer.usesXdp) checkXdp(server)
    return result
  } finally {
    for (const server of servers) await server.stop()
    for (const pair of pairs) pair.close()
  }
}

/** The first queries may arrive before the XDP program is attached. */
const OVER_SOCKETS_MAX = 0.001

function checkXdp({ peer, pid, pair, output }: PeerBehindVeth): void {
  const [overSockets, responses] = [datagramsReceived(pid), packetsReceived(pair.device)]
  if (overSockets <= responses * OVER_SOCKETS_MAX) return
  throw new Error(
    `${peer.name} did not answer over AF_XDP: its sockets received ${overSockets} queries, for ${responses} responses\n${output()}`,
  )
}
