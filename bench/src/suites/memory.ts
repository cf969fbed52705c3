import { once } from 'node:events'
import { createServer } from 'node:http'
import { setTimeout as pause } from 'node:timers/promises'
import { takeSample } from '../measure/sample.ts'
import { residentMegabytes } from '../measure/threads.ts'
import { gdnsd } from '../peers/gdnsd.ts'
import type { Peer } from '../peers/peer.ts'
import { otherVersions, serveCommand, windrose, writeConfiguration } from '../peers/windrose.ts'
import { type Site, sitesOf, TTL_S, WORLD, type World, ZONE } from '../world/world.ts'
import { labelsOf, zoneFile } from '../world/zone-file.ts'
import { type Bench, type Suite, takePort, withPeers } from './bench.ts'
import { closedLoop } from './closed-loop.ts'
import { STEERED } from './workloads.ts'

const MAPS = 10
const SMALL: World = { ...WORLD, names: 5 }
const MANY_MAPS: World = { ...WORLD, names: MAPS, sites: MAPS, udpThreads: 2 }
const SETTLE_MS = 5000
const LOAD_MS = 2000

/** The sites of the small configuration, with endpoints that can be probed. */
const LOCAL_SITES: readonly Site[] = sitesOf(SMALL).map((site, i) => ({
  ...site,
  addresses: [`127.0.${i + 1}.1`, `127.0.${i + 1}.2`],
}))

/** Measures the memory of a small configuration, beside that of gdnsd, and of one with ten client maps. */
export const memory: Suite = async (bench) => {
  const originPort = takePort()
  const small = await measure(bench, nearest(LOCAL_SITES, [LOCAL_SITES]), SMALL)
  const checking = nearest(LOCAL_SITES, [LOCAL_SITES], originPort)
  const measureChecking = (peer: Peer): Promise<Megabytes> => withOrigins(originPort, () => measure(bench, peer, SMALL))
  const checked = await measureChecking(checking)
  const before = await Promise.all(otherVersions(bench, checking).map(measureChecking))
  const other = await measure(bench, gdnsd, SMALL)
  // Each service lacks a different site, so each needs its own client map.
  const sites = sitesOf(MANY_MAPS)
  const allButOne = sites.map((left) => sites.filter((site) => site !== left))
  const maps = await measure(bench, nearest(sites, allButOne), MANY_MAPS)
  const row = (name: string, { started, loaded, peak }: Megabytes): string[] => [
    name,
    ...[started, loaded, peak].map((megabytes) => megabytes.toFixed(0)),
  ]
  return {
    title: 'Memory',
    text: `Resident MB, ${SETTLE_MS / 1000} s after the first answer, and as long after ${LOAD_MS / 1000} s of steered queries at full speed. A small
configuration has ${SMALL.sites} sites, one service with the included map, a few names and one UDP thread. gdnsd has the same map.`,
    columns: ['server', 'after the start', 'after queries', 'peak'],
    rows: [
      row('windrose, small', small),
      row('windrose, small, with an http check', checked),
      ...before.map((earlier) => row('the other version, the same', earlier)),
      row('gdnsd, small', other),
      row(`windrose, ${MAPS} client maps of ${MAPS - 1} sites, two UDP threads`, maps),
    ],
    goals: [
      ...before.map(({ peak }) => ({
        what: 'peak memory, small configuration with a check / the other version',
        value: checked.peak / peak,
        max: 0.85,
        unit: '',
      })),
      { what: 'resident memory, ten client maps, two workers', value: maps.loaded, max: 260, unit: ' MB' },
    ],
  }
}

interface Megabytes {
  readonly started: number
  readonly loaded: number
  readonly peak: number
}

function measure(bench: Bench, peer: Peer, world: World): Promise<Megabytes> {
  return withPeers(bench, [{ peer, world }], async ([server]) => {
    bench.say(`memory of ${peer.name}`)
    await pause(SETTLE_MS)
    const started = residentMegabytes(server!.pid).now
    const load = { ...closedLoop(bench, STEERED, world), sockets: 64, durationMs: LOAD_MS, seed: 1 }
    await takeSample(bench.generator, server!, load)
    await pause(SETTLE_MS)
    const { now, peak } = residentMegabytes(server!.pid)
    return { started, loaded: now, peak }
  })
}

/** windrose with a nearest service for each list of sites. With `originPort`, it probes the endpoints there. */
function nearest(sites: readonly Site[], services: readonly (readonly Site[])[], originPort?: number): Peer {
  const formatService = (pools: readonly Site[], i: number): string => `  near${i}:
    policy: nearest
    answers: 2
    ttl: ${TTL_S}s
    checks: [${originPort === undefined ? '' : 'web'}]
    pools:
${pools.map(({ name, addresses }) => `      ${name}: ${JSON.stringify(addresses)}`).join('\n')}`
  return {
    ...windrose,
    prepare: (world, place) => {
      const steer = labelsOf(world, 'g#').map((owner, i) => `${owner}: near${i % services.length}`)
      const yaml = `
sites:
${sites.map(({ name, at }) => `  ${name}: { at: [${at.join(', ')}] }`).join('\n')}
checks: { ${originPort === undefined ? '' : `web: { type: http, port: ${originPort} }`} }
services:
${services.map(formatService).join('\n')}
zones:
  ${ZONE}: { records: zone, steer: { ${steer.join(', ')} } }
`
      writeConfiguration(yaml, zoneFile(world), { world, place })
      return serveCommand(place)
    },
  }
}

/** Runs `use` while all endpoints of LOCAL_SITES answer HTTP. */
async function withOrigins<T>(port: number, use: () => Promise<T>): Promise<T> {
  const origins = LOCAL_SITES.flatMap(({ addresses }) => addresses).map((address) =>
    createServer((_, response) => response.end()).listen(port, address),
  )
  try {
    await Promise.all(origins.map((origin) => once(origin, 'listening')))
    return await use()
  } finally {
    for (const origin of origins) origin.close()
  }
}
