import type { RolloutBody, RolloutsBody } from '@windrose/api'
import type { SimulatedHistory } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { brokenBy } from '../../ruling.ts'
import { revisionOf } from '../../world/configuration.ts'
import { call, type Request, type Response } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { type Edition, type EditionChange, editionAt, settingsOf } from './editions.ts'

/** One run of `apply` or `rollback`, and what its operator has seen. */
export interface RolloutAttempt {
  /** Its rollout has this reason, by which judges know it also if no response arrives. */
  readonly reason: string
  /** Undefined for a rollback. */
  readonly edition: Edition | undefined
  readonly server: ServerMachine
  readonly sentAt: number
  /** What the server has listed just before. */
  readonly before: RolloutsBody
  response?: Response<RolloutBody>
  /** The rollout when it had ended and the servers had followed, or when the command had stopped waiting for that. */
  end?: { readonly rollout: RolloutBody; readonly at: number }
}

/** An own file that has held an edition. `to` is Infinity while it does. */
export interface Edit extends Edition {
  readonly server: ServerMachine
  readonly from: number
  to: number
}

/** The simulated operators, who do what the commands do. The methods add steps. */
export class Operators {
  readonly attempts: RolloutAttempt[] = []
  readonly edits: Edit[] = []
  readonly #history: SimulatedHistory
  #editions = 0

  constructor(history: SimulatedHistory) {
    this.#history = history
  }

  apply(atMs: number, at: string, change: EditionChange, isOwnFile = false): void {
    const edition = { number: ++this.#editions, change }
    const how = isOwnFile ? 'is written into the own file of' : 'is applied at'
    this.#step(
      atMs,
      `edition ${edition.number}, with ${change}, ${how} ${at}${isOwnFile ? ', and applied' : ''}`,
      (world) => {
        if (isOwnFile) this.#edit(world, world.server(at), edition)
        const files = revisionOf(world.layout, settingsOf(this.#history, edition))
        return this.#attempt(world, world.server(at), edition, { method: 'POST', path: 'rollouts', body: { files } })
      },
    )
  }

  rollBack(atMs: number, at: string): void {
    this.#step(atMs, `somebody rolls back at ${at}`, (world) =>
      this.#attempt(world, world.server(at), undefined, { method: 'POST', path: 'rollbacks' }),
    )
  }

  /** R8. The file is as before afterwards. */
  editAndReload(atMs: number, at: string): void {
    const edition: Edition = { number: ++this.#editions, change: 'only records' }
    this.#step(atMs, `edition ${edition.number} is written into the own file of ${at}, and reloaded`, async (world) => {
      const server = world.server(at)
      if (this.edits.some((edit) => edit.server === server && edit.to > world.timeline.now)) return
      const edit = this.#edit(world, server, edition)
      const { process } = server
      const served = editionAt(server)
      const response = await call(world, server, { method: 'POST', path: 'reload' })
      const isStill = server.process === process && served !== undefined && editionAt(server) === served
      if (response?.status === 200)
        world.rule(
          'R8',
          brokenBy(isStill && `${at} reports a reload of edition ${edition.number}, and answers with ${served}`),
        )
      if (edit.to <= world.timeline.now) return
      world.configure(this.#history.settings, [server])
      edit.to = world.timeline.now
    })
  }

  #step(atMs: number, text: string, run: (world: World) => unknown): void {
    this.#history.steps.push({ atMs, text, run })
  }

  #edit(world: World, server: ServerMachine, edition: Edition): Edit {
    const { now } = world.timeline
    for (const edit of this.edits) if (edit.server === server) edit.to = Math.min(edit.to, now)
    world.configure(settingsOf(this.#history, edition), [server])
    const edit = { ...edition, server, from: now, to: Number.POSITIVE_INFINITY }
    this.edits.push(edit)
    return edit
  }

  async #attempt(world: World, server: ServerMachine, edition: Edition | undefined, request: Request): Promise<void> {
    const { timeline } = world
    const list = async (): Promise<RolloutsBody | undefined> =>
      (await call<RolloutsBody>(world, server, { method: 'GET', path: 'rollouts' }))?.body
    const before = await list()
    if (before?.rollouts === undefined) return
    const attempt: RolloutAttempt = {
      reason: `attempt ${this.attempts.length + 1}`,
      edition,
      server,
      sentAt: timeline.now,
      before,
    }
    this.attempts.push(attempt)
    const seen = edition === undefined && { running: before.rollouts.find(isRunning)?.id ?? null }
    const body = { ...request.body, ...seen, parent: before.head, reason: attempt.reason }
    const response = await call<RolloutBody>(world, server, { ...request, body })
    if (response === undefined) return
    attempt.response = response
    for (let pollsLeft = SETTLING_POLLS; response.status < 300;) {
      await new Promise<void>((resolve) => timeline.after(POLL_MS, resolve))
      const fleet = await list()
      const rollout = fleet?.rollouts?.find(({ id }) => id === response.body.id)
      if (rollout === undefined) return
      if (isRunning(rollout) || (!fleet!.settled && --pollsLeft > 0)) continue
      attempt.end = { rollout, at: timeline.now }
      return
    }
  }
}

/** Whether a rollout has not ended yet. */
export function isRunning({ phase }: RolloutBody): boolean {
  return phase === 'first' || phase === 'rest'
}

const POLL_MS = 1000
const SETTLING_POLLS = 15
