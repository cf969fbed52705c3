import type { RolloutBody, RolloutsBody } from '@windrose/api'
import type { ServerMachine } from '../../host/server-machine.ts'
import { LOSE_DISK } from '../../world/faults.ts'
import { ask, read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { BOOT_MS, type Edition, type EditionChange, editionAt, fedAddress } from './editions.ts'
import { isRunning, type Operators, type RolloutAttempt } from './operators.ts'

/** The edition and the rollouts that one server shows at one moment. */
export interface ShownRollouts {
  readonly server: ServerMachine
  readonly edition: number
  readonly fleet: RolloutsBody
}

/** Every rollout that a server has listed, and the edition that it stands for by what its operator asked. */
export class AttemptLedger {
  readonly #operators: Operators
  readonly #rollouts = new Map<string, RolloutBody>()
  /** When some server first listed each rollout as done. */
  readonly doneAt: Map<string, number> = new Map()
  /** How many servers can have agreed to each rollout that is done. */
  readonly hearers: Map<string, number> = new Map()
  /** The own editions that each server may answer with while no revision is in force. */
  readonly #own = new Map<ServerMachine, Set<number>>()
  /** `SERVER EDITION`: it has answered with this edition as a revision. */
  readonly #tried = new Set<string>()
  /** When each process first answered `fed` with its first machine. */
  readonly #fedAt = new Map<ServerMachine['process'], number>()
  /** Of the servers that answer now. */
  shown: readonly ShownRollouts[] = []

  constructor(operators: Operators) {
    this.#operators = operators
  }

  async observe(world: World): Promise<void> {
    for (const server of world.servers.filter(({ process }) => !this.#fedAt.has(process))) {
      if (ask(world, server, 'fed')?.addresses.includes(fedAddress(world.layout, 0)))
        this.#fedAt.set(server.process, world.timeline.now)
    }
    if (this.#operators.attempts.length + this.#operators.edits.length === 0) return
    const shown: ShownRollouts[] = []
    for (const server of world.servers) {
      const edition = editionAt(server)
      this.#noteOwn(world, server, edition)
      const fleet = edition === undefined ? undefined : await listAtOnce(world, server)
      if (fleet === undefined || editionAt(server) !== edition) continue
      shown.push({ server, edition: edition!, fleet })
      for (const rollout of fleet.rollouts) {
        // A server that is behind does not take an end back.
        if (!isRunning(rollout) || !this.#rollouts.has(rollout.id)) this.#rollouts.set(rollout.id, rollout)
        if (rollout.phase !== 'done' || this.doneAt.has(rollout.id)) continue
        this.doneAt.set(rollout.id, world.timeline.now)
        this.hearers.set(rollout.id, rollout.servers.filter(({ state }) => state !== 'lost').length)
      }
    }
    this.shown = shown
  }

  /** Whether the first machine of `fed` had reached a server, and had been probed there, by a time. */
  wasFed({ process }: ServerMachine, at: number): boolean {
    return (this.#fedAt.get(process) ?? at) + BOOT_MS + PROBED_MS < at
  }

  /** The rollout that an attempt has begun, also if its operator got no response. */
  rolloutOf({ reason }: RolloutAttempt): RolloutBody | undefined {
    return this.#rollouts.values().find((rollout) => rollout.reason === reason)
  }

  attemptOf(id: string): RolloutAttempt {
    return this.#operators.attempts.find(({ reason }) => reason === this.#rollouts.get(id)!.reason)!
  }

  /** Undefined for the own files. A rollback stands for what was before the head that it found. */
  editionOf(id: string | null): Edition | undefined {
    if (id === null) return undefined
    const { edition, before } = this.attemptOf(id)
    return edition ?? this.editionOf(before.rollouts.find((rollout) => rollout.id === before.head)!.parent)
  }

  /** Whether a server answers with what a rollout stands for. */
  serves({ server, edition }: ShownRollouts, id: string | null): boolean {
    const wanted = this.editionOf(id)
    return wanted === undefined ? this.#own.get(server)!.has(edition) : wanted.number === edition
  }

  /** Whether some server may have read this edition from its own file. */
  mayOwn(edition: number): boolean {
    return this.#own.values().some((own) => own.has(edition))
  }

  /** Whether some server may have read another change than these from its own file; by default other checks or pools. */
  mayOwnAnother(than: readonly EditionChange[] = ['only records']): boolean {
    return this.#operators.edits.some(({ number, change }) => !than.includes(change) && this.mayOwn(number))
  }

  /** A rollout and those that it builds on. */
  lineOf(id: string | null): readonly string[] {
    return id === null ? [] : [id, ...this.lineOf(this.attemptOf(id).before.head)]
  }

  /** Notes the edits that a server may have read from its own file (ER9). */
  #noteOwn({ network }: World, server: ServerMachine, edition: number | undefined): void {
    const own = this.#own.getOrInsertComputed(server, () => new Set([0]))
    const hasLostDisk = network.episodes.some(
      ({ fault: { kind, at } }) => at === server.name && LOSE_DISK.includes(kind),
    )
    const { startedAt = 0 } = server.process ?? {}
    for (const { number, from, to, ...edit } of this.#operators.edits) {
      if (edit.server !== server) continue
      const mayHaveRead =
        startedAt + STARTING_MS > from && startedAt < to && !this.#tried.has(`${server.name} ${number}`)
      const isReloaded = server.reloadAskedAt >= from && server.reloadAskedAt <= to
      if (isReloaded || hasLostDisk || mayHaveRead) own.add(number)
    }
    if (edition !== undefined && !own.has(edition)) this.#tried.add(`${server.name} ${edition}`)
  }
}

/** Reads a server's list of rollouts. Undefined while the route waits for the disk: no time passes while judges look. */
export async function listAtOnce(world: World, server: ServerMachine): Promise<RolloutsBody | undefined> {
  let body: RolloutsBody | undefined
  void read(world, server, 'GET /api/v1/rollouts').then((response) => {
    body = response?.body
  })
  for (let turn = 0; turn < TURNS && body === undefined; turn++) await world.timeline.settle()
  return body
}

const PROBED_MS = 4000
const TURNS = 10
/** A process has read its files by then. */
const STARTING_MS = 15_000
