import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { RedisProcess } from '../health/redis-process.ts'
import { controlCall } from '../measure/control-call.ts'
import { type Bench, takePort } from '../suites/bench.ts'
import { WORLD } from '../world/world.ts'
import { type Peer, type RunningPeer, startPeer } from './peer.ts'
import { COMMAND, serveCommand, windrose, writeConfiguration } from './windrose.ts'

const SETTLED_MAX_MS = 180_000

/** The platform's files, as a rollout takes them. */
export type PlatformFiles = { readonly 'windrose.yaml': string; readonly zone: string }

interface WantedFleet {
  readonly size: number
  /** The files that the servers start with. */
  readonly filesOf: (originPort: number) => PlatformFiles
  /** The `windrose` of another version. */
  readonly command?: string
}

export interface RunningFleet {
  readonly servers: readonly RunningPeer[]
  /** This port accepts connections at every loopback address. */
  readonly originPort: number
}

/** Starts servers that take rollouts, with a Redis and an origin to probe. Runs `use` with them, and always stops them. */
export async function withFleet<T>(
  bench: Bench,
  { size, filesOf, command = COMMAND }: WantedFleet,
  use: (fleet: RunningFleet) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(bench.folder, 'fleet-'))
  const keys = join(folder, 'keys')
  const names = Array.from({ length: size }, (_, i) => `ns${i + 1}`)
  const members = names.map((name) => `${name}/${name}`)
  execFileSync(process.execPath, [command, 'keys', 'fleet', ...members, '--dir', keys], { stdio: 'pipe' })
  const redis = await RedisProcess.start()
  const origin = createServer((socket) => socket.on('error', () => undefined).end())
  await once(origin.listen(0, '0.0.0.0'), 'listening')
  const originPort = (origin.address() as AddressInfo).port
  const files = filesOf(originPort)
  const servers: RunningPeer[] = []
  try {
    for (const name of names) {
      const signed = `keys: ${keys}/fleet.yaml, signing_key: ${keys}/server-${name}-${name}.pem`
      const health = `{ control: [], stores: ["${redis.url}"], name: ${name}, ${signed} }`
      const peer: Peer = {
        ...windrose,
        isRight: () => true,
        prepare: (world, place) => {
          writeConfiguration(`revisions: on\n${files['windrose.yaml']}`, files.zone, { world, place, health })
          return serveCommand(place, command)
        },
      }
      servers.push(await startPeer(peer, WORLD, { folder: join(folder, name), port: takePort(), database: '' }, '0,1'))
    }
    await untilSettled(servers, null)
    return await use({ servers, originPort })
  } finally {
    await Promise.all(servers.map((server) => server.stop()))
    origin.close()
    await redis.stop()
  }
}

interface Listed {
  readonly head: string | null
  readonly settled: boolean
  readonly servers: readonly unknown[]
}

/** Waits until all servers know each other, and serve this head. */
export async function untilSettled(servers: readonly RunningPeer[], id: string | null): Promise<void> {
  const end = performance.now() + SETTLED_MAX_MS
  for (const server of servers) {
    for (;;) {
      const listed = (await controlCall(server, 'GET', '/rollouts')) as Listed
      if (listed.head === id && listed.settled && listed.servers.length === servers.length) break
      if (performance.now() > end)
        throw new Error(`rollout ${id} is not done: ${JSON.stringify(listed).slice(0, 2000)}`)
      await pause(50)
    }
  }
}
