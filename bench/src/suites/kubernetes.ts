import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { Resolver } from 'node:dns/promises'
import { once } from 'node:events'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { median } from '../measure/statistics.ts'
import {
  apiServerCommand,
  askCluster,
  type ClusterAccess,
  createPods,
  etcdCommand,
  setPodsReady,
  writeCredentials,
} from '../peers/kubernetes-programs.ts'
import { type Suite, takePort } from './bench.ts'

const SERVICES = 5000
const CHANGES = 20
const PATH = '/api/v1/namespaces/default/services'
const WINDROSE = fileURLToPath(new URL('../../../packages/cli/bin/windrose.js', import.meta.url))

/** Measures `windrose kubernetes` between a real API server and a name server: the delay of a change, and its memory. */
export const kubernetes: Suite = async ({ folder: outer, say }) => {
  const version = spawnSync('kube-apiserver', ['--version'], { encoding: 'utf8' }).stdout?.trim()
  if (!version) throw new Error('kube-apiserver is not on the PATH: bench/README.md shows how to install it with etcd')
  const folder = join(outer, 'kubernetes')
  mkdirSync(folder)
  const dns = takePort()
  const store = takePort()
  const api = takePort()
  const origin = takePort()
  const access = writeCredentials(folder, api)
  writeConfiguration(folder, dns, origin)
  const programs: ChildProcess[] = []
  const start = (...command: string[]): ChildProcess => {
    programs.push(spawn('setpriv', ['--pdeathsig', 'KILL', ...command], { cwd: folder, stdio: 'ignore' }))
    return programs.at(-1)!
  }
  const origins: Server[] = []
  const openOrigin = async (address: string): Promise<void> => {
    origins.push(createServer((_, response) => response.end()).listen(origin, address))
    await once(origins.at(-1)!, 'listening')
  }
  const resolver = new Resolver({ timeout: 1000, tries: 1 })
  resolver.setServers([`127.0.0.1:${dns}`])
  const untilAnswered = (name: string, address: string, everyMs: number): Promise<void> =>
    until(async () => (await resolver.resolve4(`${name}.bench.example`)).includes(address), everyMs)
  const rows: { services: number; times: number[]; losses: number[]; megabytes: number }[] = []
  try {
    start(...etcdCommand(`http://127.0.0.1:${store}`, `http://127.0.0.1:${store + 1}`))
    start(...apiServerCommand(api, `http://127.0.0.1:${store}`))
    // A healthy endpoint keeps the server from answering with one that has not passed its check.
    await openOrigin('127.0.0.1')
    start(process.execPath, WINDROSE, 'serve')
    await until(async () => (await fetch(`http://127.0.0.1:${dns + 1}/readyz`)).ok, 500)
    await until(() => askCluster(access, 'GET', '/readyz'), 500)
    await until(() => askCluster(access, 'GET', '/api/v1/namespaces/default'), 500)
    await createService(access, 'www', 'www', '127.0.1.1')
    await openOrigin('127.0.1.1')
    for (const services of [1, SERVICES]) {
      say(`${CHANGES} changes among ${services} Services`)
      let next = 1
      const createRest = async (): Promise<void> => {
        for (let i = next++; i < services; i = next++) await createService(access, `s${i}`, `s${i}.apps`, addressOf(i))
      }
      await Promise.all(Array.from({ length: 8 }, createRest))
      const options = [
        `--kubeconfig=${access.kubeconfig}`,
        `--api=http://127.0.0.1:${dns + 1}`,
        '--token-file=state/token',
      ]
      const controller = start(process.execPath, WINDROSE, 'kubernetes', '--site=fra', ...options)
      if (services === 1) await untilAnswered('www', '127.0.1.1', 200)
      else await untilAnswered(`s${services - 1}.apps`, addressOf(services - 1), 200)
      await pause(3000)
      const times: number[] = []
      const losses: number[] = []
      for (let i = 1; i <= CHANGES; i++) {
        const address = `127.0.${2 + rows.length}.${i}`
        await openOrigin(address)
        const startedAt = performance.now()
        await Promise.all([setAddress(access, 'www', address), untilAnswered('www', address, 5)])
        times.push(performance.now() - startedAt)
        await pause(500)
        const lostAt = performance.now()
        const isOut = async (): Promise<boolean> => !(await resolver.resolve4('www.bench.example')).includes(address)
        await Promise.all([setPodsReady(access, 'www', false), until(isOut, 5)])
        losses.push(performance.now() - lostAt)
        await Promise.all([setPodsReady(access, 'www', true), untilAnswered('www', address, 50)])
        await pause(500)
      }
      const peak = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${controller.pid}/status`, 'utf8'))![1]
      rows.push({ services, times, losses, megabytes: (Number(peak) * 1024) / 1e6 })
      controller.kill()
    }
  } finally {
    for (const origin of origins) origin.close().closeAllConnections()
    const running = programs.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null)
    await Promise.all(running.map((program) => program.kill('SIGKILL') && once(program, 'exit')))
  }
  const worst = Math.max(...rows.flatMap(({ times }) => times))
  return {
    title: 'The Kubernetes controller',
    text: `The load balancer of a Service gets a new address, ${CHANGES} times. The time runs from the start of that request to the API
server until the name server answers with the address, and includes the first HTTP probe. Then the Service loses its ready
pods, and the time runs until the address is out of the answers. Every Service has an EndpointSlice with three pods, and the
others have their own host names from a template, without checks. Memory is the controller's peak since its start. ${version} and etcd run on
the same cores.`,
    columns: ['Services', 'new address, median ms', 'worst', 'no ready pod, median ms', 'worst', 'peak MB'],
    rows: rows.map(({ services, times, losses, megabytes }) =>
      [services, median(times), Math.max(...times), median(losses), Math.max(...losses), megabytes].map((value) =>
        Math.round(value).toLocaleString('en'),
      ),
    ),
    goals: [
      { what: 'from a changed Service to the answer, worst', value: worst, max: 1000, unit: ' ms' },
      {
        what: 'from the last ready pod to the answer, worst',
        value: Math.max(...rows.flatMap(({ losses }) => losses)),
        max: 2000,
        unit: ' ms',
      },
      { what: 'memory of the controller with 5,000 Services', value: rows[1]!.megabytes, max: 250, unit: ' MB' },
    ],
  }
}

const addressOf = (i: number): string => `127.1.${i >> 8}.${i & 255}`

async function until(isDone: () => Promise<unknown>, everyMs: number): Promise<void> {
  for (const end = performance.now() + 300_000; !(await isDone().catch(() => false)); await pause(everyMs)) {
    if (performance.now() > end) throw new Error(`not within 5 minutes: ${isDone}`)
  }
}

async function createService(access: ClusterAccess, name: string, host: string, address: string): Promise<void> {
  const selector = { 'app.kubernetes.io/name': name }
  const ports = [80, 443].map((port) => ({ name: `p${port}`, port }))
  // The ranges of IPv4 and of node ports are too small for all Services.
  const spec = { type: 'LoadBalancer', ipFamilies: ['IPv6'], allocateLoadBalancerNodePorts: false, selector, ports }
  const annotations = {
    'windrose/hostname': `${host}.bench.example`,
    'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify({ metadata: { name }, spec }),
  }
  await askCluster(access, 'POST', PATH, { metadata: { name, labels: selector, annotations }, spec })
  await createPods(access, name)
  await setAddress(access, name, address)
}

function setAddress(access: ClusterAccess, name: string, ip: string): Promise<string> {
  return askCluster(access, 'PATCH', `${PATH}/${name}/status`, { status: { loadBalancer: { ingress: [{ ip }] } } })
}

function writeConfiguration(folder: string, port: number, origin: number): void {
  writeFileSync(
    join(folder, 'zone'),
    '$TTL 300\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n@ NS ns1\nns1 A 192.0.2.53\n',
  )
  writeFileSync(
    join(folder, 'windrose.yaml'),
    `
listen: 127.0.0.1:${port}
control: { listen: 127.0.0.1:${port + 1} }
server: { resolvers: ["127.0.0.1:${port}"] }
health: { control: [] }
state_dir: state
sites: { fra: { country: DE } }
checks: { http: { type: http, port: ${origin} } }
services:
  web: { policy: failover, checks: [http], answers: all, pools: { fra: [127.0.0.1] } }
  app: { policy: failover, pools: { fra: [] } }
zones:
  bench.example: { records: zone, steer: { www: web }, templates: { "*.apps": app } }
`,
  )
}
