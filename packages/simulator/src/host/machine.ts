import type { Logger } from 'pino'
import type { FleetLayout, NetworkMember } from '../layout.ts'
import type { RandomStream } from '../random-stream.ts'
import type { Network } from '../world/network.ts'
import type { Outside } from '../world/outside.ts'
import { SimulatedFiles } from './disk.ts'
import { SimulatedProcess } from './process.ts'
import { type SimulatedStore, StoreConnection } from './store.ts'
import type { Timeline } from './timeline.ts'

/** What a machine needs of its world. */
interface Surroundings {
  readonly layout: FleetLayout
  readonly draw: RandomStream
  readonly timeline: Timeline
  readonly network: Network
  readonly outside: Outside
  readonly stores: readonly SimulatedStore[]
  folderOf(member: NetworkMember): string
  logOf(process: SimulatedProcess): Logger
}

/** The machine of a server or an agent. Its files outlast its processes. */
export abstract class SimulatedMachine {
  readonly member: NetworkMember
  readonly files: SimulatedFiles
  protected readonly world: Surroundings
  /** The latest process, which may be dead. */
  process: SimulatedProcess | undefined
  /** Ends the latest process in good order, once it has started. */
  protected shutDown: (() => Promise<void>) | undefined
  readonly #draw: RandomStream
  #starts = 0

  constructor(member: NetworkMember, world: Surroundings) {
    this.member = member
    this.world = world
    this.files = new SimulatedFiles(() => world.network.wallMs(member))
    this.#draw = world.draw.fork(member.name)
  }

  get name(): string {
    return this.member.name
  }

  /** Starts a new process. One that is still there is killed. */
  start(): void {
    const { timeline, network } = this.world
    this.process?.kill()
    this.shutDown = undefined
    const process = new SimulatedProcess(this.member, timeline, network, this.#draw.fork(`start ${++this.#starts}`))
    this.process = process
    process.clock.after(process.chance.between(1, LOADING_MS), () => this.boot(process))
  }

  /** SIGTERM. */
  stop(): void {
    const { process, shutDown } = this
    if (shutDown === undefined) process?.kill()
    else process!.clock.after(0, () => shutDown().then(() => process!.kill()))
    this.shutDown = undefined
  }

  losePower(): void {
    this.process?.kill()
    this.files.losePower(this.#draw.fraction())
  }

  protected abstract boot(process: SimulatedProcess): unknown

  protected connect(process: SimulatedProcess): readonly StoreConnection[] {
    return this.world.stores.map((store) => new StoreConnection(store, process, this.world.timeline))
  }

  protected identify({ clock, chance }: SimulatedProcess): {
    version: string
    commit: string
    pid: number
    startedAt: number
  } {
    return { version: '0.0.0', commit: 'simulated', pid: this.#starts, startedAt: clock.wallMs() + chance.fraction() }
  }
}

/** How long Node may take to load the program. */
const LOADING_MS = 1000
/** The state directory of each simulated machine. */
export const STATE_DIR = '/var/lib/windrose'
