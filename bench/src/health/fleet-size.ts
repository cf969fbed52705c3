import { type ChildProcess, fork, spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { packDetails, packStates, type TargetDetail, TargetState } from '@windrose/health'
import { openRedis, PARTS, Replicator } from '@windrose/store'
import { BEAT_MS, type EntryWriter, realMachine, writerKey } from '@windrose/system'
import { median } from '../measure/statistics.ts'
import { mainThreadMs } from '../measure/threads.ts'
import { COMMAND, commandIn } from '../peers/windrose.ts'
import type { Section } from '../report/section.ts'
import type { Bench } from '../suites/bench.ts'
import { freePort, RedisProcess } from './redis-process.ts'

const NAMESPACE = 'bench'
const TARGETS = 10_000
const POOL = 10
const AGENTS = 50
const VANTAGES = 10
const STORES = 3
const READINGS = 7
const SETTLE_S = 30
const MEASURE_S = 30

/** Measures the memory that a large fleet needs in its stores, and the work of an idle server and agent. */
export async function fleetSize({ say, against }: Bench): Promise<Section> {
  say(`a server with ${TARGETS.toLocaleString('en')} endpoints, ${AGENTS} agents, ${STORES} stores`)
  const own = await withFleet(COMMAND, async (running) => {
    const server = await measureServer(running)
    say(`${MEASURE_S} quiet seconds of an agent`)
    return { ...server, commands: await measureQuietAgent(running) }
  })
  const goals = [
    { what: 'memory of one store', value: own.megabytes, max: 20, unit: ' MB' },
    { what: 'first full reading of three stores', value: median(own.readings), max: 0.4, unit: ' s' },
    { what: 'commands of a quiet agent at each store, a second', value: own.commands, max: 2, unit: '' },
  ]
  const rows = goals.map(({ what, value, unit }) => [what, `${value.toFixed(2)}${unit}`])
  const addRows = (title: string, { quiet, failing }: ServerFigures): unknown =>
    rows.push(
      [`CPU of ${title}, all endpoints pass`, `${quiet.toFixed(2)} %`],
      [`CPU of ${title}, each endpoint fails at one agent`, `${failing.toFixed(2)} %`],
    )
  addRows("the server's main thread", own)
  if (against !== undefined) {
    say('a server of the other version')
    addRows("the other version's main thread", await withFleet(commandIn(against), measureServer))
  }
  return {
    title: 'A large fleet',
    text: `${TARGETS.toLocaleString('en')} endpoints with a check each, ${AGENTS} agents at ${VANTAGES} vantages, ${STORES} stores. The first reading lasts from a new
connection to each store until all entries have been read, with all reasons and latencies.
At first all endpoints pass. Then each agent calls another fiftieth of them down. No verdict changes, but the server then estimates a
failed share for every endpoint. Memory and readings are of that state.`,
    columns: ['figure', 'value'],
    rows,
    goals,
  }
}

interface RunningFleet {
  /** The id of the server's process. */
  readonly server: number
  readonly fleet: BenchFleet
  readonly stores: readonly RedisProcess[]
  readonly storeMegabytes: () => Promise<number>
  readonly startAgent: () => void
}

interface ServerFigures {
  /** The percent of a core that the main thread uses, without and with failures. */
  readonly quiet: number
  readonly failing: number
  /** The memory that the fleet takes in one store. */
  readonly megabytes: number
  /** The seconds of some first readings. */
  readonly readings: readonly number[]
}

async function measureServer({ server, fleet, storeMegabytes }: RunningFleet): Promise<ServerFigures> {
  const measure = async (): Promise<number> => {
    await pause(SETTLE_S * 1000)
    const before = mainThreadMs(server)
    await pause(MEASURE_S * 1000)
    return (mainThreadMs(server) - before) / MEASURE_S / 10
  }
  const quiet = await measure()
  fleet.report(failsAtOneAgent)
  const failing = await measure()
  const megabytes = await storeMegabytes()
  const readings: number[] = []
  for (let i = 0; i < READINGS; i++) readings.push(await fleet.readAll(`reader-${i}`))
  return { quiet, failing, megabytes, readings }
}

/** Commands a second at the busiest store. It ends the server and all other agents. */
async function measureQuietAgent({ server, fleet, stores, startAgent }: RunningFleet): Promise<number> {
  await fleet.stop()
  startAgent()
  await pause(SETTLE_S * 1000)
  process.kill(server, 'SIGKILL')
  const counts = (): Promise<number[]> => Promise.all(stores.map((store) => store.info('total_commands_processed')))
  const counted = await counts()
  await pause(MEASURE_S * 1000)
  // Do not count the INFO command itself.
  return Math.max(...(await counts()).map((count, i) => (count - counted[i]! - 1) / MEASURE_S))
}

/** Starts stores, a server and agents, runs `use`, and always stops them. */
async function withFleet<T>(command: string, use: (running: RunningFleet) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-bench-fleet-'))
  const stores = await Promise.all(Array.from({ length: STORES }, () => RedisProcess.start()))
  const children: ChildProcess[] = []
  const run = (...args: string[]): number => {
    const child = spawn(process.execPath, [command, ...args], { stdio: 'ignore' })
    children.push(child)
    return child.pid!
  }
  const fleet = new BenchFleet(stores.map(({ url }) => url))
  try {
    const empty = await stores[0]!.info('used_memory')
    const dns = await freePort()
    const control = await freePort()
    const origin = await freePort()
    children.push(fork(fileURLToPath(new URL('./origin-process.js', import.meta.url)), ['tcp', `${origin}`]))
    writeFiles(folder, { dns, control, origin }, stores)
    const server = run('serve', '-c', join(folder, 'windrose.yaml'))
    await fleet.speak(await fleet.checkList())
    const storeMegabytes = async (): Promise<number> => ((await stores[0]!.info('used_memory')) - empty) / 2 ** 20
    const startAgent = (): void => {
      const names = ['--vantage', 'quiet', '--name', 'quiet', '--namespace', NAMESPACE]
      const local = ['--no-control', '--resolver', `127.0.0.1:${dns}`]
      run('agent', ...names, ...local, '--state-dir', folder, ...stores.flatMap(({ url }) => ['--store', url]))
    }
    return await use({ server, fleet, stores, storeMegabytes, startAgent })
  } finally {
    await fleet.stop()
    for (const child of children) child.kill('SIGKILL')
    for (const store of stores) await store.stop()
    rmSync(folder, { recursive: true, force: true })
  }
}

/** Many agents in this process that repeat the same report at every beat. */
class BenchFleet {
  readonly #urls: readonly string[]
  readonly #exchanges: Replicator[] = []
  readonly #timers: NodeJS.Timeout[] = []
  #list = ''

  constructor(urls: readonly string[]) {
    this.#urls = urls
  }

  /** The hash of the server's target list. */
  async checkList(): Promise<string> {
    const replicator = this.#join({ kind: 'server', vantage: 'bench', name: 'watcher' })
    for (;;) {
      await replicator.beat()
      const checks = [...replicator.received.values()][0]?.parts.get('checks')?.body as
        | { readonly list: string }
        | undefined
      if (checks !== undefined) {
        await replicator.stop()
        return checks.list
      }
      await pause(100)
    }
  }

  async speak(list: string): Promise<void> {
    for (let i = 0; i < AGENTS; i++) {
      const agent = this.#join({ kind: 'agent', vantage: `vantage-${i % VANTAGES}`, name: `agent-${i}` })
      this.#exchanges.push(agent)
    }
    this.#list = list
    this.report(() => false)
    for (const agent of this.#exchanges) {
      await agent.beat()
      this.#timers.push(setInterval(() => void agent.beat(), BEAT_MS))
    }
  }

  /** From their next beats on, the agents report these targets as down. */
  report(isDown: (agent: number, target: number) => boolean): void {
    for (const [i, agent] of this.#exchanges.entries()) {
      const downs = Array.from({ length: TARGETS }, (_, target) => isDown(i, target))
      const states = Uint8Array.from(downs, (down) => (down ? TargetState.down : TargetState.up))
      agent.publish({ cut: false, words: { [this.#list]: packStates(states) }, version: '0.1.0' })
      agent.publishPart('detail', { [this.#list]: packDetails(detailsOf(i, downs)) })
    }
  }

  /** Seconds until a new server has read everything. */
  async readAll(name: string): Promise<number> {
    const start = performance.now()
    const reader = this.#join({ kind: 'server', vantage: 'bench', name })
    const isWhole = (): boolean =>
      reader.received
        .values()
        .filter(({ kind, parts }) => kind === 'agent' && parts.has('detail'))
        .toArray().length === AGENTS
    while (!isWhole()) {
      await reader.beat()
      await pause(1)
    }
    const seconds = (performance.now() - start) / 1000
    await reader.stop()
    return seconds
  }

  async stop(): Promise<void> {
    for (const timer of this.#timers.splice(0)) clearInterval(timer)
    await Promise.all(this.#exchanges.splice(0).map((replicator) => replicator.stop()))
  }

  #join(self: EntryWriter): Replicator {
    return new Replicator({
      parts: PARTS,
      self,
      namespace: NAMESPACE,
      stores: this.#urls.map((url) => openRedis(realMachine, { url }, { namespace: NAMESPACE, name: writerKey(self) })),
      clock: realMachine.clock,
      startedAt: performance.timeOrigin + performance.now(),
      onReceived: () => undefined,
      onProblem: ({ message }) => console.error(message),
    })
  }
}

/** Every agent reports a fiftieth of the targets as down, each a different fiftieth. */
const failsAtOneAgent = (agent: number, target: number): boolean => (target + agent) % 50 === 0

const FAILURES = ['status 503', 'connection refused', 'no answer within 2000 ms', 'certificate expired']

function detailsOf(agent: number, downs: readonly boolean[]): TargetDetail[] {
  return downs.map((isDown, i) => ({
    isUp: !isDown,
    reason: isDown ? FAILURES[i % FAILURES.length]! : 'status 200',
    latencyMs: 1 + ((i * 7 + agent) % 200),
  }))
}

function writeFiles(
  folder: string,
  port: { readonly dns: number; readonly control: number; readonly origin: number },
  stores: readonly RedisProcess[],
): void {
  const address = (i: number): string => `127.20.${i >> 8}.${i & 255}`
  const services = Array.from({ length: TARGETS / POOL }, (_, service) => {
    const endpoints = Array.from({ length: POOL }, (_, i) => address(service * POOL + i))
    return `  s${service}: { policy: failover, checks: [tcp], pools: { here: [${endpoints}] } }`
  })
  const steered = services.map((_, i) => `s${i}: s${i}`)
  writeFileSync(
    join(folder, 'windrose.yaml'),
    `listen: ["127.0.0.1:${port.dns}"]
control: { listen: "127.0.0.1:${port.control}" }
state_dir: state
sites: { here: { country: DE } }
checks:
  tcp: { type: tcp, port: ${port.origin}, interval: 10s }
server: { resolvers: ["127.0.0.1:${port.dns}"] }
health: { control: [], stores: [${stores.map(({ url }) => url)}], namespace: ${NAMESPACE}, vantage: server, name: server }
services:
${services.join('\n')}
zones:
  bench.example: { records: zone, steer: { ${steered} } }
`,
  )
  writeFileSync(join(folder, 'zone'), '@ 30 SOA ns1 host 1 7200 900 604800 30\n@ 30 NS ns1.invalid.\n')
}
