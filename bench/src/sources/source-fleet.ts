import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { Agent, request } from 'node:http'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { RedisProcess } from '../health/redis-process.ts'
import { numberedLabel } from '../load/query-set.ts'
import { type Peer, type RunningPeer, startPeer } from '../peers/peer.ts'
import { serveCommand, windrose, writeConfiguration } from '../peers/windrose.ts'
import { type Bench, takePort } from '../suites/bench.ts'
import { sitesOf, WORLD, ZONE } from '../world/world.ts'

export const SERVICES = 100
export const CHANGES_PER_SECOND = 100
/** A service that no load asks for, and its name. */
export const WATCHED = 'watched'
export const SITES: readonly string[] = sitesOf(WORLD).map(({ name }) => name)

/** Two servers that share a Redis. Sources have listed all their endpoints. */
export interface SourceFleet {
  /** The first one gets the calls. */
  readonly servers: readonly RunningPeer[]
  readonly redis: RedisProcess
  /** Replaces a list, `service/pools/site/sources/source`. */
  put(list: string, endpoints: readonly string[]): Promise<void>
  /** Makes changes at CHANGES_PER_SECOND, each of one endpoint. Returns the seconds that they took. */
  change(count: number): Promise<number>
  /** An address on loopback that was not used before. */
  newAddress(): string
}

/** Starts a fleet, runs `use` with it, and always stops it. */
export async function withSourceFleet<T>(
  bench: Bench,
  { endpoints, isChecked }: { readonly endpoints: number; readonly isChecked: boolean },
  use: (fleet: SourceFleet) => Promise<T>,
): Promise<T> {
  const redis = await RedisProcess.start()
  let probes = 0
  const origin = createServer((socket) => {
    probes++
    socket.on('error', () => undefined).end()
  })
  // Only the wildcard address takes connections to all of 127.0.0.0/8. This suite runs only in the benchmark's own network namespace.
  await once(origin.listen(0, '0.0.0.0'), 'listening')
  const servers: RunningPeer[] = []
  try {
    for (const core of [bench.serverCore, OTHER_CORE]) {
      const port = takePort()
      const peer = peerOf(redis.url, isChecked ? (origin.address() as AddressInfo).port : undefined)
      servers.push(
        await startPeer(peer, WORLD, { folder: join(bench.folder, `sources-${port}`), port, database: '' }, core),
      )
    }
    const fleet = openCalls(servers, redis)
    const each = endpoints / SERVICES
    for (const [i, site] of SITES.slice(0, each).entries()) {
      const length = Math.ceil((each - i) / SITES.length)
      const fill = (_: unknown, service: number): Promise<void> =>
        fleet.put(`s${service}/pools/${site}/sources/base`, Array.from({ length }, fleet.newAddress))
      await Promise.all(Array.from({ length: SERVICES }, fill))
    }
    const end = performance.now() + PROBED_MS
    while (isChecked && probes < servers.length * endpoints) {
      if (performance.now() > end) throw new Error(`only ${probes} first probes within ${PROBED_MS / 1000} s`)
      await pause(100)
    }
    await pause(SETTLE_MS)
    return await use(fleet)
  } finally {
    await Promise.all(servers.map((server) => server.stop()))
    origin.close()
    await redis.stop()
  }
}

/** Long enough for two beats, in which the servers pass on what they have received. */
export const SETTLE_MS = 4000
const PROBED_MS = 120_000
const OTHER_CORE = '1'
/** Calls at a time. */
const CALLS_MAX = 32

function openCalls(servers: readonly RunningPeer[], redis: RedisProcess): SourceFleet {
  const { folder, target } = servers[0]!
  const token = readFileSync(join(folder, 'state', 'token'), 'utf8').trim()
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
  const agent = new Agent({ keepAlive: true, maxSockets: CALLS_MAX })
  let addresses = 0
  let changes = 0
  const newAddress = (): string => `127.${1 + (++addresses >> 16)}.${(addresses >> 8) & 255}.${addresses & 255}`
  const put: SourceFleet['put'] = (list, endpoints) =>
    new Promise((resolve, reject) => {
      const url = `http://127.0.0.1:${target.port + 1}/api/v1/services/${list}`
      const call = request(url, { method: 'PUT', headers, agent }, (response) => {
        response.resume()
        if (response.statusCode === 200) resolve()
        else reject(new Error(`PUT ${list}: ${response.statusCode}`))
      })
      call.on('error', reject).end(JSON.stringify({ endpoints, force: true }))
    })
  const change = async (count: number): Promise<number> => {
    const start = performance.now()
    const calls: Promise<unknown>[] = []
    for (let i = 0; i < count; i++, changes++) {
      const waitMs = start + (i * 1000) / CHANGES_PER_SECOND - performance.now()
      if (waitMs > 0) await pause(waitMs)
      // Each service in turn gains an endpoint, then each loses it.
      const endpoints = Math.floor(changes / SERVICES) % 2 === 0 ? [newAddress()] : []
      calls.push(
        put(`s${changes % SERVICES}/pools/${SITES[0]}/sources/one`, endpoints).catch((error: unknown) => error),
      )
    }
    const failure = (await Promise.all(calls)).find((error) => error !== undefined)
    if (failure !== undefined) throw failure
    return (performance.now() - start) / 1000
  }
  return { servers, redis, put, change, newAddress }
}

function peerOf(store: string, checkedPort: number | undefined): Peer {
  const names = [...Array.from({ length: SERVICES }, (_, i) => `s${i}`), WATCHED]
  const checks = checkedPort === undefined ? '' : 'checks: [tcp], '
  const pools = SITES.map((site) => `${site}: []`).join(', ')
  const yaml = `
sites:
${sitesOf(WORLD)
  .map(({ name, at }) => `  ${name}: { at: [${at.join(', ')}] }`)
  .join('\n')}
${checkedPort === undefined ? '' : `checks: { tcp: { type: tcp, port: ${checkedPort}, interval: 10m, timeout: 10s } }`}
services:
${names.map((name) => `  ${name}: { policy: nearest, answers: 2, ${checks}pools: { ${pools} } }`).join('\n')}
zones:
  ${ZONE}:
    records: zone
    steer:
${names.map((name, i) => `      ${name === WATCHED ? name : numberedLabel('g#', i)}: ${name}`).join('\n')}
`
  return {
    ...windrose,
    // The pools are empty at first.
    isRight: () => true,
    prepare: (world, place) => {
      const health = `{ control: [], stores: ["${store}"], name: ns${place.port} }`
      writeConfiguration(yaml, ZONE_FILE, { world, place, health })
      return serveCommand(place)
    },
  }
}

const ZONE_FILE = '$TTL 300\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n@ NS ns1\nns1 A 192.0.2.53\n'
