import { setTimeout as pause } from 'node:timers/promises'
import { fetchApi } from '../measure/fetch-api.ts'
import { longestWait } from '../measure/longest-wait.ts'
import { median } from '../measure/statistics.ts'
import { mainThreadMs } from '../measure/threads.ts'
import type { Peer } from '../peers/peer.ts'
import { serveCommand, windrose, writeConfiguration } from '../peers/windrose.ts'
import type { Goal } from '../report/section.ts'
import { WORLD, ZONE } from '../world/world.ts'
import { zoneFile } from '../world/zone-file.ts'
import { type Suite, withPeers } from './bench.ts'

const SERVICES = 2000
/** Endpoints of each service at each of two sites. */
const POOL = 25
const ENDPOINTS = SERVICES * 2 * POOL
const PATHS = ['/metrics', '/api/v1/status']
const CALLS = 20
const PAUSE_MS = 200
const SETTLE_MS = 5000

/** A server with 100,000 endpoints. */
const large: Peer = {
  ...windrose,
  prepare: (world, place) => {
    const numbers = Array.from({ length: SERVICES }, (_, i) => i)
    const pool = (i: number, net: number): string =>
      Array.from({ length: POOL }, (_, host) => `${net}.${i >> 8}.${i & 255}.${host + 1}`).join(', ')
    const yaml = `
sites: { fra: { country: DE }, iad: { country: US } }
services:
${numbers.map((i) => `  s${i}: { policy: nearest, pools: { fra: [${pool(i, 10)}], iad: [${pool(i, 11)}] } }`).join('\n')}
zones:
  ${ZONE}:
    records: zone
    steer: { g000000: s0 }
`
    writeConfiguration(yaml, zoneFile(world), { world, place })
    return serveCommand(place)
  },
}

/** Measures what metrics and status cost the main thread, which also exchanges health and publishes snapshots. */
export const scrape: Suite = (bench) =>
  withPeers(bench, [{ peer: large, world: { ...WORLD, names: 1 } }], async ([server]) => {
    const { pid, target } = server!
    const get = async (path: string): Promise<number> => {
      const response = await fetchApi(`http://${target.address}:${target.port + 1}${path}`)
      if (!response.ok) throw new Error(`${path} has status ${response.status}`)
      return (await response.arrayBuffer()).byteLength
    }
    await pause(SETTLE_MS)
    const rows: string[][] = []
    const goals: Goal[] = []
    for (const path of PATHS) {
      bench.say(`${path} with ${ENDPOINTS} endpoints`)
      const costs: number[] = []
      const waits: number[] = []
      let octets = 0
      for (let i = 0; i < CALLS; i++) {
        const before = mainThreadMs(pid)
        octets = await get(path)
        costs.push(mainThreadMs(pid) - before)
        await pause(PAUSE_MS)
        waits.push(await longestWait(get(path), () => get('/livez')))
        await pause(PAUSE_MS)
      }
      const cost = median(costs)
      const figures = [cost, Math.max(...costs), median(waits), Math.max(...waits)].map((ms) => ms.toFixed(0))
      rows.push([path, (octets / 1e6).toFixed(1), ...figures])
      goals.push({ what: `CPU of the main thread for ${path}`, value: cost, max: 50, unit: ' ms' })
    }
    return {
      title: 'Metrics and status of many endpoints',
      text: `${ENDPOINTS.toLocaleString('en')} endpoints in ${SERVICES.toLocaleString('en')} services, ${CALLS} calls each: CPU time of the main thread for a call, and the longest
that a request for \`/livez\` waited during another call. All endpoints are up, so each has a series in /metrics.`,
      columns: ['path', 'MB', 'CPU ms', 'most CPU ms', 'wait ms', 'longest wait ms'],
      rows,
      goals,
    }
  })
