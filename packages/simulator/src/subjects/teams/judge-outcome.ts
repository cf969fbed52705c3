import type { Connectivity } from '../../evidence/connectivity.ts'
import { broken, brokenBy, type Exception, type Ruling } from '../../ruling.ts'
import type { World } from '../../world/world.ts'
import { Circumstances } from '../rollouts/circumstances.ts'
import { isRunning } from '../rollouts/operators.ts'
import { hasSpare, isExcess, isFenced, PLATFORM, SLOW, TEAMS, type Team, usesSpare } from './editions.ts'
import { after, type Holdings, type TeamLedger } from './ledger.ts'
import type { TeamAttempt } from './owners.ts'

/** A request has its response when no rollout has begun or run for so long, unless ER4 applies. */
const IDLE_MS = 35_000

/** Judges promises T2, T3 and T5: each request that fits succeeds, whatever the other owners do meanwhile. */
export class OutcomeJudge {
  readonly #attempts: readonly TeamAttempt[]
  readonly #ledger: TeamLedger
  readonly #hearing: Connectivity
  readonly #judged = new Set<TeamAttempt>()
  /** The heads that the server of an attempt has had since its request. */
  readonly #heads = new Map<TeamAttempt, Set<string | null>>()
  /** When a team's rollout was last seen running. */
  #heldAt = 0

  constructor(attempts: readonly TeamAttempt[], ledger: TeamLedger, hearing: Connectivity) {
    this.#attempts = attempts
    this.#ledger = ledger
    this.#hearing = hearing
  }

  judge(world: World): void {
    const { listed, shown } = this.#ledger
    // How long that may last has a judge of its own.
    if (shown.some(({ fleet }) => fleet.rollouts.find(isRunning)?.team !== undefined)) this.#heldAt = world.timeline.now
    const lastAt = Math.max(this.#heldAt, ...[...listed.values()].map(({ listedAt }) => listedAt))
    for (const attempt of this.#attempts.filter((candidate) => !this.#judged.has(candidate))) {
      const { server, sentAt, endedAt, before, owner, isRollback } = attempt
      const heads = this.#heads.get(attempt) ?? new Set([before.head])
      for (const entry of shown) if (entry.server === server) heads.add(entry.fleet.head)
      this.#heads.set(attempt, heads)
      if (endedAt === undefined && world.timeline.now < Math.max(sentAt, lastAt) + IDLE_MS) continue
      this.#judged.add(attempt)
      const promise = isRollback ? 'T3' : owner === PLATFORM ? 'T5' : 'T2'
      world.rule(`${promise} outcome`, this.#excuse(world, attempt) || this.#judgeResponse(attempt, [...heads]))
    }
  }

  #judgeResponse(attempt: TeamAttempt, heads: readonly (string | null)[]): Ruling {
    const { response, reason, owner, server } = attempt
    const what = `${reason}, of ${owner} at ${server.name},`
    if (response === undefined) return broken(`${what} has no response`)
    const { status, body } = response
    const states = heads.map((id) => this.#ledger.holdingsOf(id))
    // The end of a split has undone the files on which the owner has planned. A team's new files replace any.
    const hasLostBase =
      (attempt.owner === PLATFORM || attempt.isRollback) &&
      JSON.stringify(body).includes('has changed since the plan was made') &&
      heads.some((id) =>
        this.#ledger
          .lineOf(heads[0]!)
          .some((ancestor) => this.#ownerOf(ancestor) === attempt.owner && !this.#ledger.lineOf(id).includes(ancestor)),
      )
    if (status === 409 && hasLostBase) return 'ET4'
    const isMisfit = states.some((state) => !fits(state, attempt))
    if (status === 422 && isMisfit && attempt.isRollback && owner !== PLATFORM) return 'ET5'
    const isRight =
      (status < 300 && body.phase === 'done') ||
      (status === 400 && states.some((state) => attempt.overrule.some((team) => state[team].previous === undefined))) ||
      (status === 422 && (attempt.edition?.change === SLOW || isMisfit)) ||
      (status === 409 && states.some((state) => hasNoWayBack(state, attempt)))
    return brokenBy(!isRight && `${what} gets ${status}: ${JSON.stringify(body.aborted ?? body)}`)
  }

  #ownerOf(id: string): TeamAttempt['owner'] {
    return this.#ledger.listed.get(id)!.attempt.owner
  }

  /** Whether its own owner has sent another request whose end it had not seen, and one of the two may end or refuse the other. */
  #hasRival(attempt: TeamAttempt): boolean {
    const ended = attempt.before.rollouts.flatMap((rollout) =>
      isRunning(rollout) || rollout.phase === 'lost' ? [] : rollout.reason,
    )
    return this.#attempts.some(
      (other) =>
        other !== attempt &&
        other.owner === attempt.owner &&
        (other.owner === PLATFORM || other.isRollback || attempt.isRollback) &&
        !ended.includes(other.reason) &&
        ((other.response?.status ?? 0) < 300 || other.endedAt! > attempt.sentAt),
    )
  }

  #excuse(world: World, attempt: TeamAttempt): Exception | false {
    const around = new Circumstances(world, this.#hearing, attempt)
    if (!around.isFirstSteady) return 'ER1'
    return around.mayDelay ? 'ER4' : this.#hasRival(attempt) && 'ET4'
  }
}

/** The teams whose fence an attempt leaves without a site, although it does not overrule them. */
export function listMisfits(before: Holdings, attempt: TeamAttempt): readonly Team[] {
  const holdings = after(before, attempt)
  if (hasSpare(holdings[PLATFORM].edition)) return []
  const touched = hasSpare(before[PLATFORM].edition) ? TEAMS : TEAMS.filter((team) => team === attempt.owner)
  return touched.filter((team) => isFenced(holdings[team].edition) && !attempt.overrule.includes(team))
}

/** New files of a team must not name a site that is gone. From its earlier files such a pool drops out. */
function fits(before: Holdings, attempt: TeamAttempt): boolean {
  const { owner, edition } = attempt
  const isOutdated = owner !== PLATFORM && edition && usesSpare(edition) && !hasSpare(before[PLATFORM].edition)
  return !isOutdated && !(edition && isExcess(edition)) && listMisfits(before, attempt).length === 0
}

function hasNoWayBack(before: Holdings, attempt: TeamAttempt): boolean {
  return attempt.isRollback && after(before, attempt)[attempt.owner].edition === before[attempt.owner].edition
}
