import type { RolloutBody, RolloutsBody } from '@windrose/api'
import type { SimulatedHistory } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { brokenBy } from '../../ruling.ts'
import { call, type Request, type Response } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import {
  type Edition,
  FIRST,
  type FileOwnerName,
  PLATFORM,
  platformFiles,
  type Team,
  type TeamChange,
  teamFiles,
} from './editions.ts'

/** One run of `apply` or `rollback`, and what its owner has seen. */
export interface TeamAttempt {
  /** Its rollouts have this reason, by which judges know them also if no response arrives. */
  readonly reason: string
  readonly owner: FileOwnerName
  /** Undefined for a rollback to the previous files. */
  readonly edition: Edition | undefined
  readonly isRollback: boolean
  readonly overrule: readonly Team[]
  readonly server: ServerMachine
  readonly sentAt: number
  /** What the server has listed just before. */
  readonly before: RolloutsBody
  response?: Response<RolloutBody>
  /** When the response came, or the owner stopped waiting. */
  endedAt?: number
}

type Wish = Pick<TeamAttempt, 'owner' | 'edition' | 'isRollback' | 'overrule'>

/** The platform and the teams, which do what the commands do, each with its own token. The methods add steps. */
export class Owners {
  readonly attempts: TeamAttempt[] = []
  /** The lost rollouts whose dismissal was sent. */
  readonly dismissed: Set<string> = new Set()
  readonly #history: SimulatedHistory
  #editions = 0

  constructor(history: SimulatedHistory) {
    this.#history = history
  }

  apply(atMs: number, at: string, owner: FileOwnerName, change: TeamChange, overrule: readonly Team[] = []): void {
    const edition = { number: ++this.#editions, change }
    const text = `${owner} applies edition ${edition.number}, with ${change}, at ${at}${formatOverruled(overrule)}`
    this.#step(atMs, text, (world) => {
      const request: Request =
        owner === PLATFORM
          ? { method: 'POST', path: 'rollouts', body: { files: platformFiles(this.#history, edition) } }
          : { method: 'PUT', path: `teams/${owner}/files`, body: { files: teamFiles(world.layout, owner, edition) } }
      return this.#attempt(world, world.server(at), { owner, edition, isRollback: false, overrule }, request)
    })
  }

  rollBack(atMs: number, at: string, owner: FileOwnerName, overrule: readonly Team[] = []): void {
    const request = { method: 'POST', path: owner === PLATFORM ? 'rollbacks' : `teams/${owner}/rollbacks` } as const
    this.#step(atMs, `${owner} rolls back at ${at}${formatOverruled(overrule)}`, (world) =>
      this.#attempt(world, world.server(at), { owner, edition: undefined, isRollback: true, overrule }, request),
    )
  }

  returnToFiles(atMs: number, at: string): void {
    const wish = { owner: PLATFORM, edition: FIRST, isRollback: true, overrule: [] } as const
    this.#step(atMs, `${PLATFORM} rolls back to the own files at ${at}`, (world) =>
      this.#attempt(world, world.server(at), wish, { method: 'POST', path: 'rollbacks', body: { to: 'files' } }),
    )
  }

  /** An administrator dismisses one lost rollout, if the server lists one. */
  dismiss(atMs: number, at: string): void {
    this.#step(atMs, `a lost rollout is dismissed at ${at}`, async (world) => {
      const [id] = (await list(world, world.server(at)))?.lost ?? []
      if (id === undefined) return
      this.dismissed.add(id)
      await call(world, world.server(at), { method: 'POST', path: `rollouts/${id}/dismissal`, body: {} })
    })
  }

  /** T1: a team's token asks for what belongs to other owners. */
  trespass(atMs: number, at: string, team: Team, other: Team): void {
    const requests: readonly Request[] = [
      { method: 'GET', path: 'config' },
      { method: 'GET', path: `teams/${other}/files` },
      { method: 'PUT', path: `teams/${other}/files`, body: { files: { 'team.yaml': '' } } },
      { method: 'POST', path: `teams/${other}/rollbacks`, body: {} },
      { method: 'POST', path: 'rollbacks', body: {} },
    ]
    this.#step(atMs, `${team} asks for the files of ${other} and of the platform at ${at}`, async (world) => {
      for (const request of requests) {
        const response = await call(world, world.server(at), { ...request, token: team })
        if (response === undefined) return
        world.rule('T1', brokenBy(response.status < 300 && `${at} lets ${team} ${request.method} ${request.path}`))
      }
    })
  }

  #step(atMs: number, text: string, run: (world: World) => unknown): void {
    this.#history.steps.push({ atMs, text, run })
  }

  async #attempt(world: World, server: ServerMachine, wish: Wish, request: Request): Promise<void> {
    const { owner, overrule, isRollback } = wish
    const before = await list(world, server)
    if (before?.rollouts === undefined) return
    const reason = `attempt ${this.attempts.length + 1}`
    const attempt: TeamAttempt = { ...wish, reason, server, sentAt: world.timeline.now, before }
    this.attempts.push(attempt)
    const body = {
      ...request.body,
      ...(owner === PLATFORM && !isRollback && { parent: before.head }),
      ...(overrule.length > 0 && { overrule }),
      reason,
    }
    const sent = { ...request, body, waitMs: WAIT_MS, ...(owner !== PLATFORM && { token: owner }) }
    const response = await call<RolloutBody>(world, server, sent)
    if (response !== undefined) attempt.response = response
    attempt.endedAt = world.timeline.now
  }
}

async function list(world: World, server: ServerMachine): Promise<RolloutsBody | undefined> {
  return (await call<RolloutsBody>(world, server, { method: 'GET', path: 'rollouts' }))?.body
}

function formatOverruled(teams: readonly Team[]): string {
  return teams.length === 0 ? '' : `, and overrules ${teams.join(', ')}`
}

/** A request waits for the rollouts before it, and for its own. */
const WAIT_MS = 400_000
