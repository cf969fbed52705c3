import type { Hearing } from '../../evidence/hearing.ts'
import { broken, brokenBy, type Exception, type Ruling } from '../../ruling.ts'
import type { World } from '../../world/world.ts'
import { Circumstances } from '../rollouts/circumstances.ts'
import { isRunning } from '../rollouts/operators.ts'
import { hasSpare, isExcess, isFenced, PLATFORM, SLOW, TEAMS, type Team, usesSpare } from './editions.ts'
import { after, type Holdings, type Ledger } from './ledger.ts'
import type { Attempt } from './owners.ts'

/** A request has its response when no rollout has begun or run for so long, unless ER4 applies. */
const IDLE_MS = 35_000

/** T2, T3 and T5: each request that fits succeeds, whatever the other owners do meanwhile. */
export class OutcomeJudge {
  readonly #attempts: readonly Attempt[]
  readonly #ledger: Ledger
  readonly #hearing: Hearing
  readonly #judged = new Set<Attempt>()
  /** The heads that the server of an attempt has had since its request. */
  readonly #heads = new Map<Attempt, Set<string | null>>()
  /** When a team's rollout was last seen running. */
  #heldAt = 0

  constructor(attempts: readonly Attempt[], ledger: Ledger, hearing: Hearing) {
    this.#attempts = attempts
    this.#ledger = ledger
    this.#hearing = hearing
  }

  judge(world: World): void {
    const { listed, shown } = this.#ledger
    // How long that may last has a judge of its own.
    if (shown.some(({ fleet }) => fleet.rollouts.find(isRunning)?.team !== undefined)) this.#heldAt = world.timeline.now
    const lastAt = Math.max(this.#heldAt, ...[...listed.values()].map(({ listedAt }) => listedAt))
    for (const attempt of this.#attempts.filter((one) => !this.#judged.has(one))) {
      const { server, sentAt, endedAt, before, owner, isRollback } = attempt
      const heads = this.#heads.get(attempt) ?? new Set([before.head])
      for (const one of shown) if (one.server === server) heads.add(one.fleet.head)
      this.#heads.set(attempt, heads)
      if (endedAt === undefined && world.timeline.now < Math.max(sentAt, lastAt) + IDLE_MS) continue
      this.#judged.add(attempt)
      const promise = isRollback ? 'T3' : owner === PLATFORM ? 'T5' : 'T2'
      world.rule(`${promise} outcome`, this.#excuse(world, attempt) || this.#judgeResponse(attempt, [...heads]))
    }
  }

  #judgeResponse(attempt: Attempt, heads: readonly (string | null)[]): Ruling {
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
          .some((one) => this.#ownerOf(one) === attempt.owner && !this.#ledger.lineOf(id).includes(one)),
      )
    if (status === 409 && hasLostBase) return 'ET4'
    const isMisfit = states.some((one) => !fits(one, attempt))
    if (status === 422 && isMisfit && attempt.isRollback && owner !== PLATFORM) return 'ET5'
    const isRight =
      (status < 300 && body.phase === 'done') ||
      (status === 400 && states.some((one) => attempt.overrule.some((team) => one[team].previous === undefined))) ||
      (status === 422 && (attempt.edition?.change === SLOW || isMisfit)) ||
      (status === 409 && states.some((one) => hasNoWayBack(one, attempt)))
    return brokenBy(!isRight && `${what} gets ${status}: ${JSON.stringify(body.aborted ?? body)}`)
  }

  #ownerOf(id: string): Attempt['owner'] {
    return this.#ledger.listed.get(id)!.attempt.owner
  }

  /** Whether its own owner has sent another request whose end it had not seen, and one of the two may end or refuse the other. */
  #hasRival(attempt: Attempt): boolean {
    const ended = attempt.before.rollouts.flatMap((one) => (isRunning(one) || one.phase === 'lost' ? [] : one.reason))
    return this.#attempts.some(
      (one) =>
        one !== attempt &&
        one.owner === attempt.owner &&
        (one.owner === PLATFORM || one.isRollback || attempt.isRollback) &&
        !ended.includes(one.reason) &&
        ((one.response?.status ?? 0) < 300 || one.endedAt! > attempt.sentAt),
    )
  }

  #excuse(world: World, attempt: Attempt): Exception | false {
    const around = new Circumstances(world, this.#hearing, attempt)
    if (!around.isFirstSteady) return 'ER1'
    return around.mayDelay ? 'ER4' : this.#hasRival(attempt) && 'ET4'
  }
}

/** The teams whose fence an attempt leaves without a site, although it does not overrule them. */
export function listMisfits(before: Holdings, attempt: Attempt): readonly Team[] {
  const holdings = after(before, attempt)
  if (hasSpare(holdings[PLATFORM].edition)) return []
  const touched = hasSpare(before[PLATFORM].edition) ? TEAMS : TEAMS.filter((team) => team === attempt.owner)
  return touched.filter((team) => isFenced(holdings[team].edition) && !attempt.overrule.includes(team))
}

/** New files of a team must not name a site that is gone. From its earlier files such a pool drops out. */
function fits(before: Holdings, attempt: Attempt): boolean {
  const { owner, edition } = attempt
  const isOutdated = owner !== PLATFORM && edition && usesSpare(edition) && !hasSpare(before[PLATFORM].edition)
  return !isOutdated && !(edition && isExcess(edition)) && listMisfits(before, attempt).length === 0
}

function hasNoWayBack(before: Holdings, attempt: Attempt): boolean {
  return attempt.isRollback && after(before, attempt)[attempt.owner].edition === before[attempt.owner].edition
}
