import { join } from 'node:path'
import type { SourceMoment } from '../../evidence/connectivity.ts'
import type { SimulatedHistory } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import type { RandomStream } from '../../random-stream.ts'
import type { Exception } from '../../ruling.ts'
import type { World } from '../../world/world.ts'
import { addJudge } from './judge.ts'
import {
  addPool,
  type Claim,
  drawList,
  drawPoolOptions,
  drawTimes,
  formatList,
  GRACE_MS,
  type PoolOptions,
  type SourcedPool,
} from './pool.ts'
import { hasJustFoundStore, type Reading, Readings, votersOf } from './readings.ts'

/** A file of endpoints, which some tool writes on all servers. */
export class EndpointFile {
  readonly pool: SourcedPool
  readonly #history: SimulatedHistory
  readonly #readings = new Readings()
  readonly #contents = new Map<ServerMachine, Reading>()
  /** The servers that have seen the last change while they ran, and remember it. */
  readonly #witnesses = new Set<ServerMachine>()
  /** The addresses that each process has had to list at the last moment. */
  readonly #listed = new Map<ServerMachine['process'], Set<string>>()
  /** What a server has when it is installed again, until the next change. Default: the present file. */
  #image: Reading
  /** The processes of each server since it was last installed with the image. */
  readonly #installed = new Map<ServerMachine, Set<ServerMachine['process']>>()
  #changedAt = 0

  constructor(history: SimulatedHistory, options: PoolOptions, count: number) {
    this.pool = addPool(history, 'file', options, (name) => ({ file: `${name}.json` }))
    this.#history = history
    history.preparations.push((world) => this.#deploy(world, this.pool.living.slice(0, count)))
    addJudge(history, this.pool, () => ({
      observe: (moment) => this.#observe(moment),
      claim: (moment, server, address) => this.#claim(moment, server, address),
      savesUntil: (_, listedAt) => listedAt + GRACE_MS,
      failure: (moment, server) => this.#readings.failure(moment, server),
    }))
  }

  /** Undefined writes a file with a mistake. */
  change(atMs: number, addresses: Reading): void {
    const text = `the file of ${this.pool.name} ${addresses === undefined ? 'gets a mistake' : `lists ${formatList(addresses)}`}`
    this.#history.steps.push({ atMs, text, run: (world) => this.#deploy(world, addresses) })
  }

  installWith(addresses: readonly string[]): void {
    this.#history.steps.push({
      atMs: 0,
      text: `on a server that is installed again, the file of ${this.pool.name} lists ${formatList(addresses)}`,
      run: () => {
        this.#image = addresses
      },
    })
  }

  #deploy(world: World, addresses: Reading): void {
    const isChange = (server: ServerMachine): boolean => this.#contents.get(server)?.join() !== addresses?.join()
    for (const server of world.servers.filter(isChange)) {
      this.#write(world, server, addresses)
      if (server.http !== undefined || world.timeline.now === 0) this.#witnesses.add(server)
      else this.#witnesses.delete(server)
    }
    this.#changedAt = world.timeline.now
  }

  #write(world: World, server: ServerMachine, addresses: Reading): void {
    const text =
      addresses === undefined
        ? '[{"targets": ]\n'
        : `${JSON.stringify(addresses.length === 0 ? [] : [{ targets: addresses }])}\n`
    server.files.write(join(world.folderOf(server.member), `${this.pool.name}.json`), text)
    this.#contents.set(server, addresses)
  }

  #observe(moment: SourceMoment): void {
    const { world, hearing, now } = moment
    for (const server of world.servers) {
      if (this.#image !== undefined && world.network.has('wiped', server.name)) {
        this.#write(world, server, this.#image)
        this.#installed.set(server, new Set())
      }
      if (server.process?.isRunning) this.#installed.get(server)?.add(server.process)
      if (this.#hasRestartedAlone(moment, server)) this.#witnesses.clear()
      const hasMissed =
        now > READ_MS && now - this.#changedAt < READ_MS && this.#changedAt > 0 && !server.process?.isRunning
      if (hasMissed || hearing.forgetful.includes(server)) this.#witnesses.delete(server)
      this.#readings.note(moment, server, this.#contents.get(server))
    }
  }

  /** ES13: such a server cannot tell the file of its image from one that was changed while it was down, so the image may win. */
  #hasRestartedAlone({ world, hearing, now }: SourceMoment, server: ServerMachine): boolean {
    if ((this.#installed.get(server)?.size ?? 0) < 2 || this.#contents.get(server) !== this.#image) return false
    const comparedAt = server.process!.startedAt + COMPARE_MS
    const others = world.servers.filter((other) => this.#contents.get(other) !== this.#image)
    return (
      server.process!.isAlive &&
      now >= comparedAt &&
      others.every((other) => hearing.possibleAt(server, other) < comparedAt)
    )
  }

  /**
   * ES13: the last change that a running server saw counts, and the first reading of a new server does not replace what another living
   * server still reads. A file that cannot be read keeps its last list.
   */
  #claim(moment: SourceMoment, server: ServerMachine, address: string): Claim | Exception {
    const { sure, possible } = votersOf(moment, server)
    const recent = (other: ServerMachine): readonly Reading[] => this.#readings.recent(other)
    // A server that may still have the reading of its image has not surely seen the last change.
    const hasSeen = (other: ServerMachine): boolean =>
      this.#witnesses.has(other) && !recent(other).includes(this.#image)
    const witnesses = sure.filter((other) => this.#installed.size === 0 || hasSeen(other))
    const isRead = witnesses.some((other) => recent(other).every((reading) => reading?.includes(address)))
    const listed = this.#listed.getOrInsertComputed(server.process, () => new Set())
    const isDenied = possible.some((other) => recent(other).some((reading) => reading?.includes(address) === false))
    if (isRead || (listed.has(address) && !isDenied)) {
      listed.add(address)
      return 'listed'
    }
    listed.delete(address)
    if (hasJustFoundStore(moment, server)) return 'ES14'
    const isWanted = (reading: Reading): boolean => reading === undefined || reading.includes(address)
    if (witnesses.some((other) => recent(other).every((reading) => reading?.length && !isWanted(reading))))
      return 'dropped'
    return witnesses.length > 0 && !possible.some((other) => recent(other).some(isWanted)) ? 'dropped' : 'ES13'
  }
}

/** A running server has read a changed file, and saved that. */
const READ_MS = 2000
/** A server that has started waits this long for the stores. Then it uses its file without comparing it. */
const COMPARE_MS = 5000

/** Adds a pool whose endpoints come from a file, with its changes and its judge. */
export function drawFile(history: SimulatedHistory, draw: RandomStream): void {
  const count = draw.between(2, 4)
  const file = new EndpointFile(history, drawPoolOptions(history, draw), count)
  let addresses: readonly string[] = file.pool.living.slice(0, count)
  if (draw.chance(0.8)) file.installWith(draw.pick([[], [], addresses, file.pool.living.slice(-2)]))
  for (const atMs of drawTimes(history, draw, draw.between(0, 3))) {
    const isBroken = draw.chance(0.2)
    if (!isBroken) addresses = drawList(file.pool, addresses, draw)
    file.change(atMs, isBroken ? undefined : addresses)
  }
}
