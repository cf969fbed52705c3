import type { ConfigBody } from '@windrose/api'
import { hasHad } from '../../evidence/connectivity.ts'
import { brokenBy } from '../../ruling.ts'
import { LOSE_DISK } from '../../world/faults.ts'
import { call, read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { PLATFORM } from './editions.ts'
import type { Listed, Shown, TeamLedger } from './ledger.ts'
import type { Owners } from './owners.ts'

/**
 * Judges promise T4: a rollout that was reported as applied stays in force. Otherwise the status must report it as lost, until its owner
 * rolls out again or somebody dismisses it. The exceptions are ER1 (trouble at the first server), ER8 (the report has ended) and ET4
 * (overlapping requests of one owner).
 */
export class LossJudge {
  readonly #owners: Owners
  readonly #ledger: TeamLedger
  readonly #fetched = new Set<string>()

  constructor(owners: Owners, ledger: TeamLedger) {
    this.#owners = owners
    this.#ledger = ledger
  }

  /** Call it when all servers hear each other, and no rollout runs. */
  async judge(world: World, { server, fleet }: Shown): Promise<void> {
    const line = this.#ledger.lineOf(fleet.head)
    const { problems } = (await read(world, server, 'GET /api/v1/status'))!.body
    for (const { response, reason, owner } of this.#owners.attempts) {
      const { id = '', phase, reason: own } = response?.body ?? {}
      const lost = this.#ledger.listed.get(id)
      if (phase !== 'done' || own !== reason || lost === undefined || line.includes(id)) continue
      const isNamed = problems.some(({ kind, message }) => kind === 'revision_lost' && message.includes(id))
      const others = this.#ledger.listed
        .values()
        .filter((other) => other !== lost && other.attempt.owner === owner)
        .toArray()
      const what = `${reason}, of ${owner}, was applied and is not in force`
      const knew = ({ attempt }: Listed): boolean => attempt.before.lost?.includes(id) === true
      if (others.some((other) => knew(other) && line.includes(other.rollout.id))) {
        world.rule('T4', brokenBy(isNamed && `${what}; that is still a problem after its owner's next rollout`))
        continue
      }
      // A rollback that overlaps the rollout ends it, also if another server has just called it done.
      const isUndone = this.#owners.attempts.some(
        (other) =>
          other.isRollback &&
          other.owner === owner &&
          other.response?.body.id === id &&
          other.response.body.phase === 'aborted',
      )
      if (this.#owners.dismissed.has(id)) continue
      const [was, is] = [id, fleet.head].map((rolloutId) => this.#ledger.holdingsOf(rolloutId)[owner].edition.number)
      // Its files are in force through another rollout.
      if (was === is) continue
      const keepers = response!.body.servers.flatMap(({ server: serverName, state }) => {
        const name = serverName.split('/')[1]!
        const hasLostDisk = LOSE_DISK.some((kind) => hasHad(world, kind, name, Number.POSITIVE_INFINITY))
        return state === 'agrees' && !hasLostDisk ? name : []
      })
      const isReplaced = isUndone || others.some((other) => this.#mayReplace(other, lost))
      const exception = isReplaced ? 'ET4' : keepers.length === 0 && 'ER8'
      world.rule('T4', exception || brokenBy(!isNamed && `${what}, and the status of ${server.name} does not name it`))
      if (!exception && isNamed) void this.#fetch(world, lost, keepers[0]!)
    }
  }

  /** Whether another rollout of the same owner was done, and can have known this one. */
  #mayReplace({ rollout, attempt, listedAt }: Listed, lost: Listed): boolean {
    return (
      this.#ledger.wasDone(rollout.id) &&
      (this.#ledger.lineOf(rollout.id).includes(lost.rollout.id) ||
        this.#ledger.learntAt(attempt.server, lost.rollout.id) <= listedAt)
    )
  }

  async #fetch(world: World, { rollout: { id, content }, attempt }: Listed, at: string): Promise<void> {
    const { owner } = attempt
    // The servers' own files are not a revision that could be fetched.
    if (this.#fetched.has(id) || content === null) return
    this.#fetched.add(id)
    const path = `${owner === PLATFORM ? 'config' : `teams/${owner}/files`}?rollout=${id}`
    const response = await call<ConfigBody>(world, world.server(at), { method: 'GET', path })
    // A server that is starting says so.
    if (response === undefined || response.status === 503) return world.rule('T4 files', 'ER1')
    const { number } = this.#ledger.holdingsOf(id)[owner].edition
    const text = Object.values(response.body.files ?? {}).join('\n')
    const record = new RegExp(`^${owner} (300 )?TXT ${number}$`, 'm')
    const isWrong = response.status !== 200 || (number > 0 && !record.test(text))
    world.rule(
      'T4 files',
      brokenBy(isWrong && `${at} had ${attempt.reason}, and gives ${JSON.stringify(response.body)} for its files`),
    )
  }
}
