import { join } from 'node:path'
import { brotliCompressSync, gunzipSync, gzipSync } from 'node:zlib'
import { createControlServer, followGrants, type Host, Lifecycle } from '@windrose/core'
import type { Fleet } from '@windrose/fleet'
import { compileFirst, startFeatures, withSavedState } from '@windrose/server'
import { type Compiler, compileRequest } from '@windrose/snapshot'
import { guardDisk, type Machine as Hardware, type Source } from '@windrose/system'
import type { WhatIfResult, WhatIfTask } from '@windrose/what-if'
import { runWhatIf } from '@windrose/what-if'
import type { FastifyInstance } from 'fastify'
import { SimulatedAnswering } from './answering.ts'
import { openDisk } from './disk.ts'
import { SimulatedMachine, STATE_DIR } from './machine.ts'
import { startSimulatedProber } from './prober.ts'
import type { SimulatedProcess } from './process.ts'
import { findBrokenRecord } from './record-invariants.ts'

/** What judges may know of the alarm's `ShareStep`. */
interface ShareStep {
  readonly elapsedMs: number
  readonly services: ReadonlyMap<string, { readonly share: number }>
}

/** Runs a real server with all its features. Others reach it only as users do: by DNS, and by the control API. */
export class ServerMachine extends SimulatedMachine {
  /** When a request to reload last arrived. */
  reloadAskedAt: number = Number.NEGATIVE_INFINITY
  /** When the latest process began to answer queries. Infinity while it starts. */
  readyAt: number = Number.POSITIVE_INFINITY
  /** They get the failed shares of each process, step by step. */
  readonly shareFollowers: ((step: ShareStep) => void)[] = []
  #ports:
    | { readonly process: SimulatedProcess; http?: FastifyInstance; dns?: SimulatedAnswering; fleet?: Fleet }
    | undefined

  /** Undefined while no process listens. */
  get http(): FastifyInstance | undefined {
    return this.#ports?.process.isAlive ? this.#ports.http : undefined
  }

  get dns(): SimulatedAnswering | undefined {
    return this.#ports?.process.isAlive ? this.#ports.dns : undefined
  }

  /** The first invariant that the record of an endpoint or a pool breaks. */
  findBrokenRecord(): string | undefined {
    const broken = this.#ports?.fleet && findBrokenRecord(this.#ports.fleet)
    return broken && `on ${this.member.name}, ${broken}`
  }

  override start(): void {
    this.readyAt = Number.POSITIVE_INFINITY
    super.start()
  }

  /** The steps of `startProcess`, without a takeover. */
  protected async boot(process: SimulatedProcess): Promise<void> {
    const { name, site: vantage } = this.member
    this.#ports = { process }
    const ports = this.#ports
    const host = this.#hostOf(process, async (options) => {
      ports.dns = new SimulatedAnswering(process, options)
      if (process === this.process) this.readyAt = this.world.timeline.now
      return ports.dns
    })
    const configFile = join(this.world.folderOf(this.member), 'windrose.yaml')
    const loading = { host, configFile, log: this.world.logOf(process) }
    const compiled = await withSavedState(await compileFirst(loading), loading)
    const lifecycle = new Lifecycle(process.clock, true)
    const { run, features } = startFeatures({ ...loading, lifecycle, self: { vantage, name }, compiled })
    ports.fleet = run.server.fleet
    const { shares } = features as { readonly shares: Source<ShareStep> }
    for (const follow of this.shareFollowers) shares.follow(() => follow(shares.current))
    const grants = followGrants(() => OWN_TOKEN, run.server)
    const rules = { grants, address: '127.0.0.1', isLocal: true, readers: [], now: process.clock.wallMs }
    const http = createControlServer(run.server, rules, CONNECTIONS)
    await this.world.timeline.hold(http.ready())
    ports.http = http
    const starting = run.answer().then((answering) => answering && lifecycle.run())
    this.shutDown = () => run.stop(0, starting)
    await starting
  }

  #hostOf(process: SimulatedProcess, startAnswering: Host['startAnswering']): Host {
    const { clock, chance } = process
    const hardware: Hardware = { clock, chance, disk: guardDisk(openDisk(this.files, process), clock, STATE_DIR) }
    const { outside, timeline } = this.world
    const inThread = async <T>(work: () => Promise<T>): Promise<T> => {
      const result = await timeline.hold(work())
      await clock.sleep(chance.between(50, THREAD_MS))
      return result
    }
    const compiler = {
      everything: (files) => inThread(() => compileRequest(hardware, { kind: 'everything', files })),
      zones: (files, geography) => inThread(() => compileRequest(hardware, { kind: 'zones', files, geography })),
      geography: (geo) => inThread(() => compileRequest(hardware, { kind: 'geography', geo })),
      hashes: (files, known) => inThread(() => compileRequest(hardware, { kind: 'hashes', files, known })),
    } as Compiler
    return {
      ...hardware,
      process: this.identify(process),
      openStores: () => this.connect(process),
      visitStore: () => () => undefined,
      dns: outside.dnsClientOf(process),
      receiveZone: async () => ({ kind: 'failed', reason: 'this world has no primaries' }),
      checkReceiver: async () => undefined,
      sendNotify: async () => undefined,
      startProber: (options) => startSimulatedProber(process, options),
      compiler,
      whatIf: {
        run: <Task extends WhatIfTask>(task: Task) => inThread(() => whatIf(task)),
      },
      sendHeartbeat: () => Promise.reject(new Error('the simulated world has no receiver of heartbeats')),
      compression: {
        gzip: async (content) => gzipSync(content),
        brotli: async (content) => brotliCompressSync(content),
        gunzip: async (gzipped, maxOutputLength) => gunzipSync(gzipped, { maxOutputLength }),
      },
      sendNotification: (_, body) => outside.receiveNotice(process, body),
      startAnswering,
    }
  }
}

async function whatIf<Task extends WhatIfTask>(task: Task): Promise<WhatIfResult<Task>> {
  const unprobed = 'trial' in task && { trial: { ...task.trial, whyNotRun: 'they would send real probes' } }
  return (await runWhatIf({ ...task, ...unprobed })) as WhatIfResult<Task>
}

/** The token in the state directory of each server, which allows everything. */
const OWN_TOKEN = 'the-own-token-of-a-server'
const CONNECTIONS = 1000
/** How long a thread may take to start and to do its task. */
const THREAD_MS = 600
