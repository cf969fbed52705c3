import { Resolver } from 'node:dns/promises'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { fetchApi } from '../measure/fetch-api.ts'
import { median, ratios } from '../measure/statistics.ts'
import { threadTimes } from '../measure/threads.ts'
import type { Peer, RunningPeer } from '../peers/peer.ts'
import { serveCommand, windrose, writeConfiguration } from '../peers/windrose.ts'
import { sitesOf, WORLD, ZONE } from '../world/world.ts'
import { zoneFile } from '../world/zone-file.ts'
import { type Suite, withPeers } from './bench.ts'

const SERVICES = 1000
const SITES = sitesOf({ ...WORLD, sites: 6 })
const CALLS = 10
const SETTLE_MS = 15_000

/** Measures `status`, which predicts the loss of every site, against the version of `--against`. */
export const losses: Suite = (bench) => {
  const programs = [
    undefined,
    ...(bench.against === undefined ? [] : [join(bench.against, 'packages/cli/bin/windrose.js')]),
  ]
  const wanted = programs.map((program) => ({ peer: withManyServices(program), world: { ...WORLD, names: 0 } }))
  return withPeers(bench, wanted, async (servers) => {
    bench.say(`status with ${SERVICES} services`)
    await pause(SETTLE_MS / 2)
    for (const server of servers) await askAllNames(server)
    await pause(SETTLE_MS / 2)
    const costs = servers.map((): number[] => [])
    for (let round = 0; round < bench.rounds; round++) {
      for (const [i, server] of servers.entries()) costs[i]!.push(await measureStatus(server))
    }
    const [own, other] = costs
    const ratio = other && median(ratios(own!, other))
    return {
      title: 'Losses in status',
      text: `\`GET /api/v1/status\` of a server with ${SERVICES.toLocaleString('en')} services at ${SITES.length} sites that have a capacity. Each has
both families, a check and recent answers, and every fourth has a fence.
Processor time of the main thread for one call${other ? '; this version and that of `--against` take turns' : ''}.`,
      columns: ['ms', 'ms of the other version', 'times'],
      rows: [[median(own!).toFixed(1), other ? median(other).toFixed(1) : '', ratio?.toFixed(2) ?? '']],
      goals:
        ratio === undefined
          ? []
          : [{ what: 'status, against the other version', value: ratio, max: 1, unit: ' times' }],
    }
  })
}

/** So that every service has load. */
async function askAllNames({ target }: RunningPeer): Promise<void> {
  const resolver = new Resolver()
  resolver.setServers([`${target.address}:${target.port}`])
  for (let i = 0; i < SERVICES; i++) await resolver.resolve4(`s${i}.${ZONE}`)
}

async function measureStatus({ pid, target }: RunningPeer): Promise<number> {
  const before = threadTimes(pid).get(pid)!.ns
  for (let call = 0; call < CALLS; call++) {
    const response = await fetchApi(`http://${target.address}:${target.port + 1}/api/v1/status`)
    if (!response.ok) throw new Error(`status responds with ${response.status}`)
    await response.arrayBuffer()
  }
  return (threadTimes(pid).get(pid)!.ns - before) / 1e6 / CALLS
}

function withManyServices(program: string | undefined): Peer {
  const names = Array.from({ length: SERVICES }, (_, i) => `s${i}`)
  const fence = `{ geo: { areas: { "country:DE": { sites: [${SITES[0]!.name}, ${SITES[1]!.name}], fence: on }, default: [] } } }`
  const endpoint = (address: string): string => `{ address: "${address}", check_address: 127.0.0.1 }`
  const pools = SITES.map(
    ({ name }, i) => `${name}: [${endpoint(`192.0.2.${i + 1}`)}, ${endpoint(`2001:db8::${i + 1}`)}]`,
  )
  const service = (name: string, i: number): string => {
    return `  ${name}: { checks: [up], policy: [${i % 4 === 0 ? `${fence}, ` : ''}nearest], pools: { ${pools.join(', ')} } }`
  }
  const yaml = `
sites: { ${SITES.map(({ name, at }) => `${name}: { at: [${at}], capacity: 1000 }`).join(', ')} }
services:
${names.map(service).join('\n')}
zones:
  ${ZONE}:
    records: zone
    steer: { g000000: s0, ${names.map((name) => `${name}: ${name}`).join(', ')} }
`
  return {
    ...windrose,
    prepare: (world, place) => {
      const checks = `checks: { up: { type: tcp, port: ${place.port + 1} } }`
      writeConfiguration(checks + yaml, zoneFile(world), { world, place })
      const command = serveCommand(place)
      return program === undefined ? command : { ...command, args: command.args.with(0, program) }
    },
  }
}
