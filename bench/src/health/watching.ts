import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { fetchApi } from '../measure/fetch-api.ts'
import { median } from '../measure/statistics.ts'
import { threadTimes } from '../measure/threads.ts'
import { COMMAND, commandIn } from '../peers/windrose.ts'
import type { Section } from '../report/section.ts'
import type { Bench } from '../suites/bench.ts'
import { freePort } from './redis-process.ts'

const SERVICES = 1000
const SITES = ['fra', 'iad', 'sin', 'syd']
const POOL = 25
const CALLS = 9
const ENDPOINTS = (SERVICES * SITES.length * POOL).toLocaleString('en')
const STATUS = '/api/v1/status'
const CALLED = ['/metrics', '/metrics?endpoints=off', STATUS, `${STATUS}?service=s7`, `${STATUS}?verdict=down`]

interface CallCost {
  readonly path: string
  readonly ms: number
  readonly first: number
  readonly bytes: number
}

/** Measures the cost of monitoring a server with very many endpoints: CPU time of the thread that also shares health. */
export async function watching({ say, against }: Bench): Promise<Section> {
  say(`a server with ${ENDPOINTS} endpoints`)
  const rows = await measureCalls(COMMAND, CALLED)
  const goals = rows.map(({ path, ms }) => ({ what: `main thread for ${path}`, value: ms, max: 50, unit: ' ms' }))
  if (against !== undefined) {
    say('the same with the other version')
    const at = CALLED.indexOf(STATUS)
    const other = (await measureCalls(commandIn(against), CALLED.slice(0, at + 1)))[at]!
    rows.push({ ...other, path: `${STATUS} of the other version` })
    const what = `main thread for ${STATUS}, against the other version`
    goals.push({ what, value: rows[at]!.ms / other.ms, max: 0.1, unit: ' times' })
  }
  return {
    title: 'Watching very many endpoints',
    text: `CPU of the main thread for a call, with ${ENDPOINTS} endpoints in ${SERVICES.toLocaleString('en')} services: the median of ${CALLS}, and the first. No endpoint
passes its check here, and an endpoint that is unknown has no series of its own in /metrics. For /metrics with a series for each
endpoint, see [above](#metrics-and-status-of-many-endpoints).`,
    columns: ['call', 'ms', 'the first', 'MB'],
    rows: rows.map(({ path, ms, first, bytes }) => [path, ms.toFixed(0), first.toFixed(0), (bytes / 1e6).toFixed(1)]),
    goals,
  }
}

async function measureCalls(command: string, paths: readonly string[]): Promise<CallCost[]> {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-bench-watching-'))
  const dns = await freePort()
  const control = await freePort()
  writeFiles(folder, { dns, control })
  const server = spawn(process.execPath, [command, 'serve', '-c', join(folder, 'windrose.yaml')], { stdio: 'ignore' })
  const cpuMs = (): number => threadTimes(server.pid!).get(server.pid!)!.ns / 1e6
  const ask = async (path: string): Promise<number> =>
    (await (await fetchApi(`http://127.0.0.1:${control}${path}`)).arrayBuffer()).byteLength
  try {
    while (!(await ask('/livez').catch(() => 0))) await pause(200)
    await pause(5000)
    const rows: CallCost[] = []
    for (const path of paths) {
      const costs: number[] = []
      let bytes = 0
      for (let i = 0; i < CALLS; i++) {
        const before = cpuMs()
        bytes = await ask(path)
        costs.push(cpuMs() - before)
      }
      rows.push({ path, ms: median(costs), first: costs[0]!, bytes })
    }
    return rows
  } finally {
    server.kill('SIGKILL')
    rmSync(folder, { recursive: true, force: true })
  }
}

function writeFiles(folder: string, port: { readonly dns: number; readonly control: number }): void {
  const addresses = (pool: number): string =>
    Array.from({ length: POOL }, (_, i) => pool * POOL + i)
      .map((n) => `127.${n >> 16}.${(n >> 8) & 255}.${n & 255}`)
      .join(', ')
  const services = Array.from({ length: SERVICES }, (_, service) => {
    const pools = SITES.map((site, i) => `${site}: [${addresses(service * SITES.length + i)}]`)
    return `  s${service}: { policy: nearest, checks: [tcp], pools: { ${pools.join(', ')} } }`
  })
  writeFileSync(
    join(folder, 'windrose.yaml'),
    `listen: ["127.0.0.1:${port.dns}"]
control: { listen: "127.0.0.1:${port.control}" }
state_dir: state
health: { control: [] }
server: { resolvers: ["127.0.0.1:${port.dns}"] }
sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG }, syd: { country: AU } }
checks: { tcp: { type: tcp, port: 9, interval: 1h } }
services:
${services.join('\n')}
zones:
  bench.example: { records: zone, steer: { ${services.map((_, i) => `s${i}: s${i}`).join(', ')} } }
`,
  )
  writeFileSync(join(folder, 'zone'), '@ 30 SOA ns1 host 1 7200 900 604800 30\n@ 30 NS ns1.invalid.\n')
}
