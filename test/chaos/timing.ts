import { readFileSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import { quantile } from '../../bench/src/measure/statistics.ts'
import type { Goal, Section } from '../../bench/src/report/section.ts'
import { Origin } from '../support/origins.ts'
import { UdpClient } from '../support/udp-client.ts'
import { loopbackNetwork, PORTS } from './network.ts'
import { CHECK, World, ZONE } from './world.ts'

const ASK_MS = 5
/** Few endpoints, because this process also answers their probes. */
const DRAINED = 10
/** The goal is for the 99th percentile, so a few hundred drains are needed. */
const DRAINS_OF_EACH = 20
const FAILURES_AT_ONCE = 5
const PATIENCE_MS = 60_000
/** Three servers that start on one machine are busy for some seconds. */
const SETTLE_MS = 15_000

/** Measures how soon all name servers change their answer when an endpoint is drained, and when one refuses connections. */
export async function timing(times: number, slot: number, folder: string): Promise<Section> {
  const drains = await inFleet(DRAINED, slot, `${folder}-drains`, timeDrains)
  const failures = await inFleet(times, slot, `${folder}-failures`, timeFailures)
  return sectionOf(drains, failures)
}

interface Fleet {
  readonly world: World
  readonly origins: readonly Origin[]
  /** Resolves when every server answers with this endpoint, or when none does. */
  readonly everywhere: (endpoint: number, isAnswered: boolean) => Promise<void>
}

/** Starts three servers, with one service for each of `endpoints` endpoints, and measures something with them. */
async function inFleet(
  endpoints: number,
  slot: number,
  folder: string,
  run: (fleet: Fleet) => Promise<readonly number[]>,
): Promise<readonly number[]> {
  const fragile = Array.from({ length: endpoints }, (_, i) => `127.78.0.${i + 1}`)
  const origins = fragile.map((address) => Origin.http(address, PORTS.origin))
  for (const origin of origins) await origin.open()
  const world = new World({ sites: 3, stores: 2, agents: false }, loopbackNetwork(slot), folder, fragile)
  const servers = world.sites.map((site) => new UdpClient(world.network.address(site), PORTS.dns))
  const everywhere = async (i: number, isAnswered: boolean): Promise<void> => {
    const question = { name: `f${i}.${ZONE}` }
    const until = performance.now() + PATIENCE_MS
    await Promise.all(
      servers.map(async (server) => {
        while (((await server.ask(question, 200))?.addresses === fragile[i]) !== isAnswered) {
          if (performance.now() > until) throw new Error(`${question.name} does not change at every server`)
          await pause(ASK_MS)
        }
      }),
    )
  }
  try {
    for (const site of world.sites) world.start(site)
    for (const i of fragile.keys()) await everywhere(i, true)
    await pause(SETTLE_MS)
    return await run({ world, origins, everywhere })
  } finally {
    for (const server of servers) server.close()
    await world.close()
    for (const origin of origins) await origin.close()
    world.saveOutput()
  }
}

/** Milliseconds. */
async function timeDrains({ world, everywhere }: Fleet): Promise<readonly number[]> {
  // The first request makes the client process load its code, which is not the servers' time.
  for (const site of world.sites) await fetch(`http://${world.network.inside(site)}:${PORTS.control}/livez`)
  const drains: number[] = []
  for (let drain = 0; drain < DRAINED * DRAINS_OF_EACH; drain++) {
    const i = drain % DRAINED
    // Frequent changes are delayed a little by the servers, so wait between them.
    await pause(100 + Math.random() * 200)
    const site = drain % world.sites.length
    const start = performance.now()
    const body = { target: `f${i}/ams`, action: 'drain', reason: 'chaos', author: 'chaos' }
    const changed = everywhere(i, false).then(() => drains.push(performance.now() - start))
    const [made] = await Promise.all([callServer(world, site, 'POST', '', body), changed])
    const { override } = made as { readonly override: { readonly id: string } }
    await callServer(world, site, 'DELETE', `/${override.id}`)
    await everywhere(i, true)
  }
  return drains
}

/** Seconds. */
async function timeFailures({ origins, everywhere }: Fleet): Promise<readonly number[]> {
  const failures: number[] = []
  let next = 0
  const fail = async (): Promise<void> => {
    for (let i = next++; i < origins.length; i = next++) {
      await pause(Math.random() * CHECK.intervalS * 1000)
      const start = performance.now()
      await origins[i]!.close()
      await everywhere(i, false)
      failures.push((performance.now() - start) / 1000)
    }
  }
  await Promise.all(Array.from({ length: FAILURES_AT_ONCE }, fail))
  return failures
}

async function callServer(world: World, site: number, method: string, path: string, body?: object): Promise<unknown> {
  const authorization = `Bearer ${readFileSync(`${world.stateOf(site, 'server')}/token`, 'utf8').trim()}`
  const url = `http://${world.network.inside(site)}:${PORTS.control}/api/v1/overrides${path}`
  const headers = { authorization, ...(body && { 'content-type': 'application/json' }) }
  const response = await fetch(url, { method, headers, ...(body && { body: JSON.stringify(body) }) })
  if (!response.ok) throw new Error(`${method} ${url}: ${response.status} ${await response.text()}`)
  return response.json()
}

function sectionOf(drains: readonly number[], failures: readonly number[]): Section {
  const figures = [
    { what: 'a drain, to the changed answer on every server', values: drains, max: 50, unit: ' ms' },
    {
      what: 'an endpoint that refuses connections, to the changed answer on every server',
      values: failures,
      max: CHECK.intervalS * CHECK.fall + 0.2,
      unit: ' s',
    },
  ].map((figure) => ({ ...figure, sorted: figure.values.toSorted((a, b) => a - b) }))
  return {
    title: 'How soon every server answers otherwise',
    text: '3 sites with a name server each, 2 stores, on one machine.',
    columns: ['what', 'times', 'median', 'p99', 'longest'],
    rows: figures.map(({ what, sorted, unit }) => [
      what,
      `${sorted.length}`,
      ...[quantile(sorted, 0.5), quantile(sorted, 0.99), sorted.at(-1)!].map((value) => `${value.toFixed(2)}${unit}`),
    ]),
    goals: figures.map(({ what, sorted, max, unit }): Goal => ({ what, value: quantile(sorted, 0.99), max, unit })),
  }
}
