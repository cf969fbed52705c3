import { type Connectivity, connectivityOf, hasHad, REJOIN_MS } from '../../evidence/connectivity.ts'
import type { SimulatedHistory } from '../../history.ts'
import { brokenBy, type Ruling } from '../../ruling.ts'
import type { World } from '../../world/world.ts'
import { ROLLOUT_MS } from '../rollouts/judge-outcome.ts'
import { isRunning } from '../rollouts/operators.ts'
import { addressesOf, isExcess, OWNERS, PLATFORM } from './editions.ts'
import { LossJudge } from './judge-losses.ts'
import { listMisfits, OutcomeJudge } from './judge-outcome.ts'
import { formatAnswers, type Listed, type Shown, TeamLedger } from './ledger.ts'
import type { Owners, TeamAttempt } from './owners.ts'

/** Judges the changes that teams make to their files (T1 to T5). */
export class TeamJudge {
  readonly #owners: Owners
  readonly #ledger: TeamLedger
  readonly #hearing: Connectivity
  readonly #outcomes: OutcomeJudge
  readonly #losses: LossJudge
  /** By server, process and rollout: when it was first listed as running. */
  readonly #runningSince = new Map<string, number>()

  constructor(history: SimulatedHistory, owners: Owners) {
    this.#owners = owners
    this.#ledger = new TeamLedger(owners.attempts)
    this.#hearing = connectivityOf(history)
    this.#outcomes = new OutcomeJudge(owners.attempts, this.#ledger, this.#hearing)
    this.#losses = new LossJudge(owners, this.#ledger)
  }

  async judge(world: World): Promise<void> {
    if (this.#owners.attempts.length === 0) return
    const { now } = world.timeline
    await this.#ledger.observe(world)
    for (const listed of this.#ledger.listed.values()) if (listed.listedAt === now) this.#judgeBegun(world, listed)
    for (const shown of this.#ledger.shown) {
      if (shown.fleet.settled) this.#judgeServed(world, shown, shown.fleet.head)
      else this.#judgeHold(world, shown)
    }
    this.#outcomes.judge(world)
    if (now % CALM_EVERY_MS === 0) await this.#judgeCalm(world)
  }

  /** T1 and T2: no rollout begins that exceeds a grant or breaks a team's files. */
  #judgeBegun(world: World, { rollout, attempt }: Listed): void {
    const { reason, owner, edition } = attempt
    world.rule(
      'T1',
      brokenBy(edition && isExcess(edition) && `${reason}, of ${owner}, is rolled out with ${edition.change}`),
    )
    const [misfit] = listMisfits(this.#ledger.holdingsOf(rollout.parent), attempt)
    world.rule(
      'T2',
      brokenBy(misfit && `${reason}, of ${owner}, empties the fence of ${misfit}, which nobody has overruled`),
    )
    if (owner === PLATFORM) world.rule('T5 turn', this.#judgeTurn(attempt))
  }

  /** T5: no team has passed the platform while it waited. */
  #judgeTurn({ reason, sentAt }: TeamAttempt): Ruling {
    if (this.#hearing.wholeSince > sentAt - REJOIN_MS) return 'ET3'
    const { attempt } =
      this.#ledger.listed
        .values()
        .find((listed) => listed.attempt.owner !== PLATFORM && listed.listedAt > sentAt + QUEUED_MS) ?? {}
    return brokenBy(attempt && `${attempt.reason}, of ${attempt.owner}, began while ${reason} of the platform waited`)
  }

  /** T2, T3 and T5: each owner's name is answered by the files that this owner has asked for. */
  #judgeServed(world: World, { server, answers }: Shown, head: string | null): void {
    const holdings = this.#ledger.holdingsOf(head)
    const { attempt } = this.#ledger.listed.get(head ?? '') ?? {}
    for (const [i, owner] of OWNERS.entries()) {
      const { edition } = holdings[owner]
      const addresses = owner === PLATFORM ? [] : addressesOf(world.layout, owner, edition, holdings[PLATFORM].edition)
      const wanted = formatAnswers(owner, edition.number, addresses)
      const promise = attempt?.isRollback && attempt.owner === owner ? 'T3' : 'T2'
      const when = attempt === undefined ? 'without a rollout' : `after ${attempt.reason}, of ${attempt.owner}`
      world.rule(
        promise,
        brokenBy(answers[i] !== wanted && `${when}, ${server.name} answers ${answers[i]} instead of ${wanted}`),
      )
    }
  }

  /** T5: no server waits for a team's rollout for much more than a minute. */
  #judgeHold(world: World, { server, fleet }: Shown): void {
    const { now } = world.timeline
    const running = fleet.rollouts.find(isRunning)
    if (running?.team === undefined) return
    const key = `${server.name} ${server.process!.startedAt} ${running.id}`
    const since = this.#runningSince.getOrInsert(key, now)
    const flaw =
      now > since + HOLD_MS && `${running.reason}, of ${running.team}, has held ${server.name} for ${HOLD_MS / 1000}s`
    world.rule('T5', hasHad(world, 'starved', server.name, now - since) ? 'ET2' : brokenBy(flaw))
  }

  /** When all hear each other again, they serve one branch. */
  async #judgeCalm(world: World): Promise<void> {
    const { shown, listed } = this.#ledger
    const calmSince = Math.max(this.#hearing.wholeSince, ...[...listed.values()].map(({ listedAt }) => listedAt))
    const isCalm = world.timeline.now >= calmSince + ROLLOUT_MS && shown.length === world.servers.length
    const exception = isCalm ? shown.some(({ fleet }) => fleet.rollouts.some(isRunning)) && 'ER4' : 'ER6'
    if (exception) return world.rule('T4 calm', exception)
    const other = shown.find(({ answers }) => answers.join() !== shown[0]!.answers.join())
    world.rule('T4 calm', brokenBy(other && `all hear each other, and ${other.server.name} answers ${other.answers}`))
    for (const entry of shown) this.#judgeServed(world, entry, shown[0]!.fleet.head)
    await this.#losses.judge(world, shown[(world.timeline.now / CALM_EVERY_MS) % shown.length]!)
  }
}

const CALM_EVERY_MS = 4000
/** The minute of a team, and the time to notice its end. */
const HOLD_MS = 65_000
/** All servers know by then that a request waits. */
const QUEUED_MS = 3000
