import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import type { Host, ServedLoader, Server } from '@windrose/core'
import { Lifecycle } from '@windrose/core'
import { realDnsClient } from '@windrose/dns-client'
import type { FleetProber, SavedFleet } from '@windrose/fleet'
import type { ProbeTarget, TargetDetail, TargetList } from '@windrose/health'
import type { Snapshot } from '@windrose/nameserver'
import { type Compiler, compileRequest } from '@windrose/snapshot'
import { onceReader } from '@windrose/sources'
import { Verdict } from '@windrose/steering'
import { BEAT_MS, type Clock, realClock, realMachine, SILENCE_MS } from '@windrose/system'
import { runWhatIf } from '@windrose/what-if/run-what-if'
import type { WhatIfResult, WhatIfRunner, WhatIfTask } from '@windrose/what-if/what-if-task'
import { pino } from 'pino'
import { MemoryStore, type SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { startFeatures } from '../features.ts'
import { KERNEL_METRICS } from '../host/metrics/kernel-metrics.ts'
import { PROCESS_METRICS } from '../host/metrics/process-metrics.ts'
import { realCompression } from '../host/real-host.ts'
import { checkReceiver } from '../host/receivers/receiver-files.ts'
import { sendHeartbeat, sendNotification } from '../host/receivers/send-notification.ts'

/**
 * A server with all its features and real files, but without threads and sockets. It also has the fields of its loader, and what
 * its features returned. `lifecycle.run()` starts what waits for the first answers.
 */
export interface ServerFixture extends Server, ServedLoader {
  readonly directory: string
  readonly configFile: string
  readonly published: Snapshot[]
  readonly lines: Record<string, unknown>[]
  /** Replaces windrose.yaml; the next reload uses it. */
  writeConfig(text: string): void
  /** Sets the check result of an address from now on. With `unknown`, it fails and has never passed. */
  report(address: string, verdict: Verdict): Promise<void>
  close(): Promise<void>
}

interface FixtureOptions {
  /** Servers with the same memory share a store; without one a server has no store. */
  readonly memory?: SharedMemory
  readonly name?: string
  /** With a TestClock, periodic work runs as the test lets time pass. By default time is real, and no periodic work runs. */
  readonly clock?: Clock
  /** The configuration may have mistakes, as a stored revision may. */
  readonly isStored?: boolean
  /** Other parts of the host. */
  readonly host?: Partial<Host>
}

/** Answers in the thread of the test. A reload then really probes its changed checks. */
export const probingWhatIf: WhatIfRunner = {
  run: async <Task extends WhatIfTask>(task: Task) =>
    (await runWhatIf(task, onceReader(realMachine.disk, realDnsClient))) as WhatIfResult<Task>,
}

/** The same, but a reload probes nothing: most fixtures have addresses outside the machine. */
const inlineWhatIf: WhatIfRunner = {
  run: (task) => probingWhatIf.run({ ...task, ...(task.kind === 'checks' && { doubted: [] }) }),
}

/** Compiles in the thread of the test. */
export const inlineCompiler = {
  everything: (files) => compileRequest(realMachine, { kind: 'everything', files }),
  zones: (files, geography) => compileRequest(realMachine, { kind: 'zones', files, geography }),
  geography: (geo) => compileRequest(realMachine, { kind: 'geography', geo }),
  hashes: (files, known) => compileRequest(realMachine, { kind: 'hashes', files, known }),
} as Compiler

export const ZONE = `
$TTL 300
@ IN SOA ns1 hostmaster 1 3600 900 604800 30
  IN NS ns1
ns1 IN A 192.0.2.53
static IN TXT "text"
`

/** Tests and `npm run reference` both run in the root of the repository. */
const FEW_PLACES = JSON.stringify(resolve('geo-data/test.mmdb'))

/** Adds a check that no service lists. That is an error unless `plain` says that it needs none. */
export function withUnlistedCheck(config: string, check: string): string {
  return config.replace('checks:\n', `$&  ${check}\n`).replace('  plain:\n', '$&    checks: []\n')
}

/** Two sites, and a third one without capacity. `web` has checks, `plain` has none. */
export const CONFIG = `
listen: 127.0.0.1:5300
state_dir: state
sites:
  fra: { at: [50.11, 8.68], country: DE, capacity: 4000 }
  iad: { at: [38.95, -77.45], country: US, capacity: 3000 }
  sin: { at: [1.35, 103.99], country: SG, title: Singapore }
checks:
  tcp: { type: tcp, port: 80, interval: 5s, timeout: 2s }
services:
  web:
    policy: [{ failover: [fra, iad] }]
    checks: [tcp]
    pools:
      fra: [192.0.2.1, "2001:db8::1"]
      iad: [192.0.2.2]
  plain:
    policy: [{ failover: [fra, sin] }]
    ttl: 60s
    pools:
      fra: [192.0.2.3]
      sin: [192.0.2.4]
geo: { databases: [${FEW_PLACES}] }
zones:
  gslb.example.com:
    records: gslb.zone
    steer: { "@": web, www: web, plain: plain }
`

/** A prober whose results the test sets. */
class ScriptedProber {
  /** The results by address. */
  readonly seen = new Map<string, Verdict>()
  #addresses: ReadonlyMap<string, string> = new Map()
  readonly isCut = false

  get revision(): number {
    return this.seen.size
  }
  takeTurn(): void {}
  takeDoubts(): readonly string[] {
    return []
  }
  hearDoubts(): void {}
  setTargets(targets: readonly ProbeTarget[]): void {
    this.#addresses = new Map(targets.map(({ id, address }) => [id, address]))
  }
  /** The numbers for up and down are the same in Verdict and Word. */
  states({ ids }: TargetList): Uint8Array {
    return Uint8Array.from(ids, (id) => this.seen.get(this.#addresses.get(id) ?? '') ?? 0)
  }
  detail(id: string): TargetDetail | undefined {
    const verdict = this.seen.get(this.#addresses.get(id) ?? '')
    return verdict === undefined
      ? undefined
      : { isUp: verdict === Verdict.up, reason: 'as told', ...(verdict === Verdict.unknown && { hasFailed: true }) }
  }
  unreliable(): readonly string[] {
    return []
  }
  memory(): ReturnType<FleetProber['memory']> {
    return { seenUp: [], control: [], list: '', words: '' }
  }
  stats(): ReturnType<FleetProber['stats']> {
    const results = { success: 0, failure: 0, inconclusive: 0 }
    const skipped = { still_running: 0, too_many_running: 0, max_concurrent: 0, max_rate: 0 }
    return { isCut: false, targets: this.#addresses.size, running: 0, results, skipped, checks: [], durations: [] }
  }
  async stop(): Promise<void> {}
}

export async function openFixture(config: string = CONFIG, options: FixtureOptions = {}): Promise<ServerFixture> {
  const { memory, name = 'ns1', clock = { ...realClock, every: () => () => undefined } } = options
  const directory = mkdtempSync(join(tmpdir(), 'windrose-server-'))
  const configFile = join(directory, 'windrose.yaml')
  writeFileSync(configFile, config)
  writeFileSync(join(directory, 'gslb.zone'), ZONE)
  const compiled = await inlineCompiler.everything({ file: configFile, toleratesMistakes: options.isStored })
  if ('refusal' in compiled) throw new Error(`${compiled.refusal}: ${JSON.stringify(compiled.problems)}`)
  mkdirSync(compiled.configuration.stateDir, { recursive: true })
  const lines: Record<string, unknown>[] = []
  const log = pino({}, { write: (line: string) => void lines.push(JSON.parse(line)) })
  const prober = new ScriptedProber()
  let uptimeMs = 0
  const host: Host = {
    ...realMachine,
    clock: { ...clock, monotonicMs: () => uptimeMs + clock.monotonicMs() },
    process: { version: '1.2.3', commit: 'unknown', pid: process.pid, startedAt: clock.wallMs() },
    openStores: () => (memory === undefined ? [] : [new MemoryStore(memory, 'store')]),
    startProber: () => prober,
    visitStore: () => () => undefined,
    // Only resolvers that the test has started and named are asked.
    dns: { ...realDnsClient, systemResolvers: () => [] },
    receiveZone: async () => ({ kind: 'failed', reason: 'this server has no sockets' }),
    sendNotify: async () => 'this server has no sockets',
    compiler: inlineCompiler,
    whatIf: inlineWhatIf,
    startAnswering: () => Promise.reject(new Error('this server has no sockets')),
    compression: realCompression,
    sendNotification: (target, body, signal) => sendNotification(target, body, undefined, signal),
    sendHeartbeat,
    checkReceiver: (target) => checkReceiver(target, realMachine.disk),
    ...options.host,
  }
  const lifecycle = new Lifecycle(host.clock, true)
  const self = { vantage: name === 'ns1' ? 'fra' : 'iad', name }
  const { run, features } = startFeatures({ host, lifecycle, log, self, compiled, configFile })
  const { server } = run
  server.readiness.done('answering')
  const { served, fleet } = server
  const loopLag = { maxSeconds: () => 0.25, stop: () => undefined }
  server.metrics.add([...PROCESS_METRICS, ...KERNEL_METRICS], { startedAt: 1_700_000_000_000, loopLag })
  // The process has run long enough to have heard all others.
  for (; uptimeMs <= SILENCE_MS; uptimeMs += BEAT_MS) fleet.clock.now()
  const published: Snapshot[] = []
  served.follow(() => published.push(served.current.snapshot))
  return {
    ...server,
    ...server.loader,
    ...features,
    directory,
    configFile,
    published,
    lines,
    writeConfig: (text) => writeFileSync(configFile, text),
    report: async (address, verdict) => {
      prober.seen.set(address, verdict)
      fleet.step()
    },
    close: async () => {
      await lifecycle.stop()
      rmSync(directory, { recursive: true, force: true })
    },
  }
}

/** Another process with the files and the host of a fixture. With `inherited`, it is about to take over. */
export function startAgain({ host, log, self, served, configFile }: ServerFixture, inherited?: SavedFleet): Server {
  const lifecycle = new Lifecycle(host.clock, inherited === undefined)
  return startFeatures({ host, lifecycle, log, self, compiled: served.current.compiled, configFile, inherited }).run
    .server
}

/** The metrics that a server has. */
export async function listMetrics() {
  const server = await openFixture()
  const metrics = server.metrics.collect()
  await server.close()
  return metrics
}
