import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { watchSteal } from '../measure/machine-time.ts'
import { isAnswering, type Peer, type RunningPeer, startPeer } from '../peers/peer.ts'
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
    const checks = await Promise.all(servers.filter(({ peer }) => peer.usesXdp).map(watchXdp))
    const steal = watchSteal()
    const result = await use(servers)
    bench.say(`steal time during these turns: ${(steal() * 100).toFixed(0)} %`)
    for (const check of checks) check()
    return result
  } finally {
    for (const server of servers) await server.stop()
    for (const pair of pairs) pair.close()
  }
}

const XDP_START_MS = 30_000
const ASK_AGAIN_MS = 100
/** A socket may still hold some of the queries from the start. */
const OVER_SOCKETS_MAX = 0.001

/**
 * Waits for an answer that no socket has seen, because the sockets of windrose answer first. Returns a function that throws if they
 * have answered since.
 */
async function watchXdp({ peer, pid, pair, target, output }: PeerBehindVeth): Promise<() => void> {
  const failure = (why: string): Error => new Error(`${peer.name} did not answer over AF_XDP: ${why}\n${output()}`)
  const end = performance.now() + XDP_START_MS
  let before = datagramsReceived(pid)
  while (!(await isAnswering(target, () => true)) || datagramsReceived(pid) > before) {
    if (performance.now() > end) throw failure(`its sockets still answer after ${XDP_START_MS / 1000} s`)
    await pause(ASK_AGAIN_MS)
    before = datagramsReceived(pid)
  }
  return () => {
    const overSockets = datagramsReceived(pid) - before
    const responses = packetsReceived(pair.device)
    if (overSockets > responses * OVER_SOCKETS_MAX) {
      throw failure(`its sockets received ${overSockets} queries, for ${responses} responses`)
    }
  }
}
