import { type RolloutLedger, runningRollout } from './ledger.ts'
import type { RolloutOwner } from './owners.ts'

/** The platform or a team, while it waits at some server to begin a rollout. */
export interface Waiter {
  /** Left out for the platform. */
  readonly team?: RolloutOwner
  /** Whether its last request here came to no rollout. Otherwise a team could keep the first place by sending invalid files. */
  readonly isLast?: boolean | undefined
}

/** What the order is computed from. */
export interface TurnView {
  readonly ledger: RolloutLedger
  readonly self: string
  /** The other living servers. */
  readonly peers: readonly { readonly server: string; readonly waiting: readonly Waiter[] }[]
  /** Milliseconds of a clock that only counts while this process runs. */
  readonly now: number
}

/**
 * Decides which owner begins the next rollout: the platform, then the team whose last rollout is the oldest. All servers compute the
 * same order from what they publish, so they seldom begin at once. That is no lock: the ledger decides if they do.
 */
export class RolloutTurns {
  #waiting: readonly Waiter[] = []
  readonly #refusedAt = new Map<RolloutOwner, number>()
  #free: { readonly ledger: RolloutLedger; readonly since: number } | undefined

  /** The owners that wait here. It is the same list until it changes. */
  get waiting(): readonly Waiter[] {
    return this.#waiting
  }

  /** Puts a request into the queue. Undefined if too many requests of this owner wait already. */
  join(team: RolloutOwner, now: number): Waiter | undefined {
    if (this.#waiting.filter((waiter) => waiter.team === team).length >= WAITING_MAX) return undefined
    for (const [owner, at] of this.#refusedAt) if (now - at > PENALTY_MS) this.#refusedAt.delete(owner)
    const waiter = { team, ...(team !== undefined && this.#refusedAt.has(team) && { isLast: true }) }
    this.#waiting = [...this.#waiting, waiter]
    return waiter
  }

  leave(waiter: Waiter, hasBegun: boolean, now: number): void {
    this.#waiting = this.#waiting.filter((other) => other !== waiter)
    if (hasBegun) this.#refusedAt.delete(waiter.team)
    else this.#refusedAt.set(waiter.team, now)
  }

  /** Whether no rollout runs, and nobody goes before this waiter. */
  isDue(waiter: Waiter, { ledger, self, peers, now }: TurnView): boolean {
    if (runningRollout(ledger) !== undefined) return false
    if (this.#free?.ledger !== ledger) this.#free = { ledger, since: now }
    const compare = orderIn(ledger)
    if (this.#waiting.toSorted(compare)[0] !== waiter) return false
    const isBehind = peers.some(({ server, waiting }) =>
      waiting.some((other) => (compare(other, waiter) || (server < self ? -1 : 1)) < 0),
    )
    // A server that is alive, but hangs, must not hold the others for ever.
    if (!isBehind) this.#free = { ledger, since: now }
    return !isBehind || now - this.#free.since >= PATIENCE_MS
  }
}

function orderIn(ledger: RolloutLedger): (a: Waiter, b: Waiter) => number {
  // The newest comes first in a ledger. A rollout that lost at once was no turn.
  const ageOf = ({ team }: Waiter): number => {
    const position = ledger.findIndex((rollout) => rollout.team === team && rollout.dropped?.lostTo === undefined)
    return position < 0 ? ledger.length : position
  }
  const classOf = ({ team, isLast }: Waiter): number => (team === undefined ? 0 : isLast ? 2 : 1)
  const nameOf = ({ team = '' }: Waiter): string => team
  return (a, b) =>
    classOf(a) - classOf(b) || ageOf(b) - ageOf(a) || (nameOf(a) < nameOf(b) ? -1 : Number(nameOf(a) > nameOf(b)))
}

/** The most requests of one owner that wait at one server. */
export const WAITING_MAX = 8
const PENALTY_MS = 30_000
/** For how long an owner waits for those before it. That is longer than the compilation of a large configuration. */
const PATIENCE_MS = 30_000
