import type { RolloutBody, RolloutsBody } from '@windrose/api'
import type { ServerMachine } from '../../host/server-machine.ts'
import { ask } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { listAtOnce } from '../rollouts/ledger.ts'
import { isRunning } from '../rollouts/operators.ts'
import { type Edition, editionAt, FIRST, type FileOwnerName, OWNERS } from './editions.ts'
import type { TeamAttempt } from './owners.ts'

/** The edition that a revision must have of one owner, and the one before it. */
export interface Holding {
  readonly edition: Edition
  /** Undefined before its first rollout. */
  readonly previous?: Edition
}

/** The edition that each owner has in one revision. */
export type Holdings = Readonly<Record<FileOwnerName, Holding>>

/** The rollouts and the answers that one server shows at one moment. */
export interface Shown {
  readonly server: ServerMachine
  readonly fleet: RolloutsBody
  /** By owner: the number in its record, and the addresses of its name. */
  readonly answers: readonly string[]
}

/** A rollout, its request, and when a server first listed it. */
export interface Listed {
  rollout: RolloutBody
  readonly attempt: TeamAttempt
  readonly listedAt: number
}

/** Every rollout that a server has listed. What a rollout stands for follows from its parent and its request alone. */
export class TeamLedger {
  readonly listed: Map<string, Listed> = new Map()
  /** Of the servers that answer now. */
  shown: readonly Shown[] = []
  readonly #attempts: readonly TeamAttempt[]
  readonly #done = new Set<string>()
  /** By server and rollout: when it first listed that as ended. */
  readonly #learntAt = new Map<string, number>()

  constructor(attempts: readonly TeamAttempt[]) {
    this.#attempts = attempts
  }

  async observe(world: World): Promise<void> {
    const shown: Shown[] = []
    for (const server of world.servers) {
      const answers = answersOf(world, server)
      // A server that has not heard its fleet still takes rollouts, and later requests build on them.
      const fleet = await listAtOnce(world, server)
      if (fleet === undefined) continue
      for (const rollout of fleet.rollouts) this.#note(world, server, rollout)
      if (answers && `${answersOf(world, server)}` === `${answers}`) shown.push({ server, fleet, answers })
    }
    this.shown = shown
  }

  #note({ timeline: { now } }: World, { name }: ServerMachine, rollout: RolloutBody): void {
    if (rollout.phase === 'done') this.#done.add(rollout.id)
    if (!isRunning(rollout) && !this.#learntAt.has(name + rollout.id)) this.#learntAt.set(name + rollout.id, now)
    const known = this.listed.get(rollout.id)
    const attempt = this.#attempts.find(({ reason }) => reason === rollout.reason)!
    if (known === undefined) this.listed.set(rollout.id, { rollout, attempt, listedAt: now })
    // A server that is behind does not take an end back.
    else if (!isRunning(rollout)) known.rollout = rollout
  }

  /** Whether some server has had it in force. */
  wasDone(id: string): boolean {
    return this.#done.has(id)
  }

  /** When a server first knew the end of a rollout; Infinity if it does not. */
  learntAt({ name }: ServerMachine, id: string): number {
    return this.#learntAt.get(name + id) ?? Number.POSITIVE_INFINITY
  }

  holdingsOf(id: string | null): Holdings {
    if (id === null) return Object.fromEntries(OWNERS.map((owner) => [owner, { edition: FIRST }])) as Holdings
    const { rollout, attempt } = this.listed.get(id)!
    return after(this.holdingsOf(rollout.parent), attempt)
  }

  /** A rollout and those that it builds on. */
  lineOf(id: string | null): readonly string[] {
    return id === null ? [] : [id, ...this.lineOf(this.listed.get(id)!.rollout.parent)]
  }
}

/** Returns the editions of all owners after an attempt. It changes the files of its owner, and of nobody else. */
export function after(before: Holdings, { owner, edition }: TeamAttempt): Holdings {
  const { edition: present, previous = present } = before[owner]
  return { ...before, [owner]: { edition: edition ?? previous, previous: present } }
}

/** Describes what a server answers for an owner. */
export function formatAnswers(owner: FileOwnerName, edition: number | undefined, addresses: readonly string[]): string {
  return `${owner} with edition ${edition} and ${addresses.join(' ') || 'no address'}`
}

/** Undefined if the server does not answer, or has not heard its fleet yet. */
function answersOf(world: World, server: ServerMachine): readonly string[] | undefined {
  const editions = OWNERS.map((owner) => editionAt(server, owner))
  if (editions.includes(undefined)) return undefined
  return OWNERS.map((owner, i) => formatAnswers(owner, editions[i], ask(world, server, owner)?.addresses ?? []))
}
