import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Logger, pino } from 'pino'
import { PromiseCoverage } from '../coverage.ts'
import { AgentMachine } from '../host/agent-machine.ts'
import type { Backup } from '../host/disk.ts'
import { type SimulatedMachine, STATE_DIR } from '../host/machine.ts'
import type { SimulatedProcess } from '../host/process.ts'
import { ServerMachine } from '../host/server-machine.ts'
import { SimulatedStore } from '../host/store.ts'
import { Timeline } from '../host/timeline.ts'
import type { FleetLayout, NetworkMember } from '../layout.ts'
import type { RandomStream } from '../random-stream.ts'
import type { Line, Ruling } from '../ruling.ts'
import { filesOf, type Settings } from './configuration.ts'
import type { Fault, FaultKind } from './faults.ts'
import { Network } from './network.ts'
import { Outside } from './outside.ts'

/** A promise that did not hold. `at` is on the timeline. */
export interface Breach {
  readonly at: number
  /** Such as `S1`. */
  readonly promise: string
  readonly text: string
}

/** All machines of a layout, and what faults do to them. */
export class World {
  readonly layout: FleetLayout
  readonly draw: RandomStream
  readonly timeline: Timeline = new Timeline()
  readonly network: Network
  readonly outside: Outside = new Outside(this.timeline)
  readonly servers: readonly ServerMachine[]
  /** The servers, then the agents. */
  readonly machines: readonly SimulatedMachine[]
  readonly stores: readonly SimulatedStore[]
  /** When a server last logged that an endpoint is up, by its id. */
  readonly calledUpAt: Map<string, number> = new Map()
  /** The ids of the endpoints that some server has logged as flapping. */
  readonly calledFlapping: Set<string> = new Set()
  /** When a server first logged that an endpoint is down, by its id. */
  readonly calledDown: Map<string, number> = new Map()
  /** When a server last logged that a source has added endpoints, by service. */
  readonly joinedAt: Map<string, number> = new Map()
  readonly breaches: Breach[] = []
  /** Gets what happens, for a person who replays a history. */
  readonly trace: ((text: string) => void) | undefined
  /** The compiler reads the real disk, so the folders of the configuration are there too. */
  readonly #folder = mkdtempSync(join(tmpdir(), 'windrose-simulator-'))
  readonly #backups = new Map<string, Backup>()
  readonly #dumps = new Map<string, () => void>()
  readonly #off = new Set<SimulatedMachine>()
  readonly #coverage: PromiseCoverage

  constructor(
    layout: FleetLayout,
    draw: RandomStream,
    trace?: (at: number, text: string) => void,
    coverage: PromiseCoverage = new PromiseCoverage(),
  ) {
    this.#coverage = coverage
    this.layout = layout
    this.draw = draw
    this.trace = trace && ((text) => trace(this.timeline.now, text))
    this.network = new Network(layout, this.timeline)
    this.stores = layout.stores.map((member) => new SimulatedStore(member, this.timeline))
    this.servers = layout.servers.map((member) => new ServerMachine(member, this))
    this.machines = [...this.servers, ...layout.agents.map((member) => new AgentMachine(member, this))]
  }

  server(name: string): ServerMachine {
    return this.servers.find((server) => server.name === name)!
  }

  /** The folder with the configuration of a machine. */
  folderOf({ name }: NetworkMember): string {
    return join(this.#folder, name)
  }

  /** Writes the configuration of some machines. They read it at their next start or reload. */
  configure(settings: Settings, machines: readonly SimulatedMachine[] = this.machines): void {
    for (const { member, files } of machines) {
      mkdirSync(this.folderOf(member), { recursive: true })
      for (const [name, text] of Object.entries(filesOf(member, this.layout, settings))) {
        writeFileSync(join(this.folderOf(member), name), text, { mode: 0o600 })
        files.write(join(this.folderOf(member), name), text)
      }
    }
  }

  /** Copies each state directory and each store, for the faults `restored` and `old`. */
  backUp(): void {
    for (const { name, files } of this.servers) this.#backups.set(name, files.copy(STATE_DIR))
    for (const store of this.stores) this.#dumps.set(store.member.name, store.dump())
  }

  /** Begins a fault, and returns the function that ends it. */
  begin(fault: Fault): () => void {
    const { kind, at } = fault
    const end = this.network.add(fault)
    const isHit = ({ member }: { member: NetworkMember }): boolean =>
      (kind === 'burn' ? member.site : member.name) === at
    const machines = this.machines.filter(isHit)
    const stores = this.stores.filter(isHit)
    for (const machine of SWITCH_OFF.includes(kind) ? machines : []) {
      this.#off.add(machine)
      if (kind === 'stopped') machine.stop()
      else if (kind === 'killed') this.#killSoon(machine)
      else machine.losePower()
    }
    if (kind === 'days') this.#expireEntries()
    for (const store of stores) {
      if (kind === 'frozen') store.freeze(true)
      if (kind === 'burn') store.empty()
      if (kind === 'emptied') this.#keepEmpty(store)
    }
    return () => {
      end()
      for (const store of stores) {
        if (kind === 'frozen') store.freeze(this.network.has(kind, at))
        if (kind === 'old') this.#dumps.get(at)?.()
      }
      for (const machine of kind === 'wiped' || kind === 'restored' ? machines : []) {
        machine.files.restore(STATE_DIR, (kind === 'restored' && this.#backups.get(at)) || new Map())
      }
      for (const machine of this.#off) if (!this.isOff(machine.member) && this.#off.delete(machine)) machine.start()
    }
  }

  /** Whether a fault keeps a machine from running. */
  isOff({ name, site }: NetworkMember): boolean {
    return SWITCH_OFF.some((kind) => this.network.has(kind, kind === 'burn' ? site : name))
  }

  /** Counts a judge's ruling on one sample. A broken promise ends the history. */
  rule(line: Line, ruling: Ruling): void {
    this.#coverage.count(line, ruling, this.network.faults.length > 0)
    if (typeof ruling === 'object') this.breaches.push({ at: this.timeline.now, promise: line, text: ruling.broken })
  }

  /** Ends the history for a bug that needs no judge, such as an uncaught error. */
  fail(text: string): void {
    this.breaches.push({ at: this.timeline.now, promise: 'no bug', text })
  }

  /** A server logs an exception only for a bug. */
  logOf(process: SimulatedProcess): Logger {
    const { name } = process.member
    const write = (line: string): void => {
      if (!process.isAlive || (this.trace === undefined && !OBSERVED.test(line))) return
      const { msg, err, event, endpoint, service, added } = JSON.parse(line) as {
        msg: string
        event?: string
        endpoint?: string
        service?: string
        added?: number
        err?: { code?: string; stack: string }
      }
      this.trace?.(`${name} logs ${event}: ${msg}`)
      if (event === 'endpoint_up') this.calledUpAt.set(endpoint!, this.timeline.now)
      if (event === 'endpoint_down' && !this.calledDown.has(endpoint!))
        this.calledDown.set(endpoint!, this.timeline.now)
      if (event === 'endpoint_flapping') this.calledFlapping.add(endpoint!)
      if (event === 'source_changed' && added! > 0) this.joinedAt.set(service!, this.timeline.now)
      if (err !== undefined && !DISK_ERRORS.includes(err.code)) this.fail(`${name} logs ${msg}: ${err.stack}`)
    }
    return pino({ base: null, timestamp: false }, { write })
  }

  close(): void {
    for (const { process } of this.machines) process?.kill()
    rmSync(this.#folder, { recursive: true, force: true })
  }

  /** Entries last a day, also in a dump. */
  #expireEntries(): void {
    for (const store of this.stores) {
      store.empty()
      this.#dumps.set(store.member.name, store.dump())
    }
  }

  #killSoon({ process }: SimulatedMachine): void {
    process?.kill(process.chance.between(0, KILL_STEPS))
    this.timeline.after(KILL_MS, () => process?.kill())
  }

  #keepEmpty(store: SimulatedStore): void {
    if (!this.network.has('emptied', store.member.name)) return
    store.empty()
    this.timeline.after(EMPTIED_MS, () => this.#keepEmpty(store))
  }
}

/** The disk is full, or hangs. */
const DISK_ERRORS: readonly unknown[] = ['ENOSPC', 'ETIMEDOUT']
const SWITCH_OFF: readonly FaultKind[] = ['burn', 'killed', 'stopped', 'wiped', 'restored']
/** A process dies after at most so many writes, or after this time. */
const KILL_STEPS = 8
const KILL_MS = 1000
const EMPTIED_MS = 1900
/** Only these lines of a log are parsed, unless a person reads the trace. */
const OBSERVED = /"err":|"endpoint_(up|down|flapping)"|"source_changed"/
