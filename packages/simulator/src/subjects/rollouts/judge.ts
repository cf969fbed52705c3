import type { RolloutBody } from '@windrose/api'
import { type Connectivity, connectivityOf, hasHad, REJOIN_MS } from '../../evidence/connectivity.ts'
import type { SimulatedHistory } from '../../history.ts'
import type { SimulatedProcess } from '../../host/process.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { broken, brokenBy, KEPT, type Ruling } from '../../ruling.ts'
import { type FaultKind, LOSE_DISK } from '../../world/faults.ts'
import { ask, formatAnswer, read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { Checks } from '../sources/checks.ts'
import { Circumstances } from './circumstances.ts'
import { isAmong, shopAddresses, WRONG_CHECKS } from './editions.ts'
import { OutcomeJudge, ROLLOUT_MS } from './judge-outcome.ts'
import { AttemptLedger, type ShownRollouts } from './ledger.ts'
import { isRunning, type Operators, type RolloutAttempt } from './operators.ts'

/** Judges the rollouts of a history (R1 to R5), and that no server starts without the revision in force (S6). */
export class RolloutJudge {
  readonly #operators: Operators
  readonly #ledger: AttemptLedger
  readonly #hearing: Connectivity
  readonly #shop: Checks
  readonly #outcomes: OutcomeJudge
  readonly #judged = new Set<RolloutAttempt>()
  readonly #started = new Set<SimulatedProcess>()
  /** The rollouts that all servers have had in force, with the time. */
  readonly #spreadAt = new Map<string, number>()

  constructor(history: SimulatedHistory, operators: Operators) {
    this.#operators = operators
    this.#ledger = new AttemptLedger(operators)
    this.#outcomes = new OutcomeJudge(history, operators.attempts, this.#ledger)
    this.#hearing = connectivityOf(history)
    this.#shop = new Checks({ isChecked: true, living: shopAddresses(history.layout), dead: [], fixed: undefined })
  }

  async judge(world: World): Promise<void> {
    const { now } = world.timeline
    const ledger = this.#ledger
    const { attempts, edits } = this.#operators
    this.#shop.observe({ world, hearing: this.#hearing, now })
    for (const server of world.servers) this.#judgeReadiness(world, server)
    await ledger.observe(world)
    if (attempts.length + edits.length === 0) return
    const { head } = ledger.shown[0]?.fleet ?? {}
    const isSpread = ledger.shown.filter(({ fleet }) => fleet.head === head).length === world.servers.length
    if (head && isSpread && !this.#spreadAt.has(head)) this.#spreadAt.set(head, now)
    for (const shown of ledger.shown) {
      if (shown.fleet.settled) world.rule('R1', this.#judgeServed(shown))
      world.rule('R4', this.#judgeShop(world, shown))
      this.#judgeStart(world, shown)
    }
    for (const attempt of attempts) if (!this.#judged.has(attempt)) this.#judgeAttempt(world, attempt)
    if (now % CALM_EVERY_MS === 0) world.rule('R3', await this.#judgeCalm(world))
  }

  /** ER1 excuses a server that is starting, so a start must end. */
  #judgeReadiness(world: World, { name, process, readyAt }: ServerMachine): void {
    if (!process?.isAlive || this.#started.has(process)) return
    const isReady = Number.isFinite(readyAt)
    if (!isReady && world.timeline.now < process.startedAt + READY_MS) return
    this.#started.add(process)
    const isSlow = world.network
      .faultsWithin(READY_MS)
      .some(({ kind, at }) => kind === 'slow' || (at === name && (kind === 'starved' || kind === 'hung')))
    world.rule('R2 start', isSlow ? 'ER4' : brokenBy(!isReady && `${name} is still starting after ${READY_MS / 1000}s`))
  }

  /** R1: a server that calls the fleet settled answers with its head. */
  #judgeServed(shown: ShownRollouts): Ruling {
    const { server, edition, fleet } = shown
    const wanted = this.#ledger.editionOf(fleet.head)?.number
    if (this.#ledger.serves(shown, fleet.head)) return wanted === undefined && edition !== 0 ? 'ER9' : KEPT
    return broken(
      `${server.name} is settled, and answers with edition ${edition} instead of ${wanted ?? 'its own of before'}`,
    )
  }

  /** R4: no healthy endpoint leaves, unless faults have let a wrong check pass. Notices have a judge of their own. */
  #judgeShop(world: World, { server, edition }: ShownRollouts): Ruling {
    const { outside, layout } = world
    const isWrong = (id: string): boolean => isAmong(WRONG_CHECKS, this.#ledger.editionOf(id))
    const isOwnWrong = this.#operators.edits.some(
      (edition) => isAmong(WRONG_CHECKS, edition) && this.#ledger.mayOwn(edition.number),
    )
    outside.isMisconfigured ||= isOwnWrong || this.#ledger.doneAt.keys().some(isWrong)
    const sure = shopAddresses(layout).filter((address) => this.#shop.upSince(address) === 0)
    if (outside.isMisconfigured) return 'ER5'
    if (sure.length === 0 || hasHad(world, 'starved', server.name, REJOIN_MS)) return 'ER7'
    const answer = ask(world, server, 'shop')!
    const missing = sure.find((address) => !answer.addresses.includes(address))
    return brokenBy(
      missing &&
        `${server.name} answers shop with ${formatAnswer(answer)} in edition ${edition}, although ${missing} is up`,
    )
  }

  /** S6: a server that starts has caught up, or denies nothing. */
  #judgeStart(world: World, shown: ShownRollouts): void {
    const { startedAt } = shown.server.process!
    const { attempts } = this.#operators
    const last = attempts.findLast(({ response }) => (response?.status ?? 0) < 300)
    const id = last?.end?.rollout.phase === 'done' ? last.end.rollout.id : undefined
    if (id === undefined || startedAt < last!.end!.at + SPREAD_MS) return
    world.rule('S6 revision', this.#ledger.serves(shown, id) ? KEPT : this.#judgeBehind(world, shown, id))
  }

  #judgeBehind(world: World, { server, edition }: ShownRollouts, id: string): Ruling {
    const { attempts } = this.#operators
    const { episodes } = world.network
    const isOwnRestart = ({ fault: { kind, at } }: (typeof episodes)[number]): boolean =>
      at === server.name && RESTARTS.includes(kind)
    const isOnlyAway = episodes.every(
      (episode) => episode.to < attempts[0]!.sentAt - REJOIN_MS || isOwnRestart(episode),
    )
    if (isOnlyAway && attempts.every((attempt) => attempt.server !== server || attempt.end !== undefined))
      return broken(`${server.name} has started with its stores, and answers with the earlier edition ${edition}`)
    if (this.#ledger.editionOf(id) === undefined || !hasLostIt(world, server, this.#spreadAt.get(id))) return 'ES2'
    const { rcode } = ask(world, server, 'applied')!
    return brokenBy(rcode === 'NXDOMAIN' && `${server.name} has an empty disk, and denies a name that was applied`)
  }

  #judgeAttempt(world: World, attempt: RolloutAttempt): void {
    const { edition, server, sentAt, response, end } = attempt
    const isRefused = response !== undefined && response.status >= 300
    if (end === undefined && !isRefused && world.timeline.now < sentAt + ROLLOUT_MS) return
    this.#judged.add(attempt)
    const what = edition === undefined ? `the rollback at ${server.name}` : `edition ${edition.number}`
    if (end !== undefined) world.rule('R1 end', this.#judgeEnd(attempt, end.rollout, what))
    this.#outcomes.judge(world, attempt, what)
  }

  /** R1: all servers that have heard the operator's server throughout answer as the operator was told. */
  #judgeEnd(attempt: RolloutAttempt, { id, phase, parent }: RolloutBody, what: string): Ruling {
    const wanted = phase === 'done' ? id : parent
    const known = new Set([id, ...attempt.before.rollouts.flatMap((rollout) => (isRunning(rollout) ? [] : rollout.id))])
    const isAlone = this.#ledger.shown.every(({ fleet }) => fleet.rollouts.every((rollout) => known.has(rollout.id)))
    if (phase === 'lost' || !isAlone || (phase === 'done' && this.#wasCancelled(id))) return 'ER2'
    if (this.#hearing.wholeSince > attempt.sentAt - REJOIN_MS) return 'ER6'
    const other = this.#ledger.shown.find((shown) => !this.#ledger.serves(shown, wanted))
    return brokenBy(other && `${what} is ${phase}, and ${other.server.name} answers with edition ${other.edition}`)
  }

  /** R3: when all hear each other again they serve one branch, and no applied change has gone without a word. */
  async #judgeCalm(world: World): Promise<Ruling> {
    const ledger = this.#ledger
    const { attempts } = this.#operators
    const { shown } = ledger
    const calmSince = Math.max(this.#hearing.wholeSince, ...attempts.map(({ sentAt }) => sentAt))
    if (world.timeline.now < calmSince + ROLLOUT_MS || shown.length < world.servers.length) return 'ER6'
    const [{ server, fleet }] = shown as [ShownRollouts]
    const running = fleet.rollouts.find(isRunning)
    if (running !== undefined) {
      const { mayDelay } = new Circumstances(world, this.#hearing, { server, sentAt: world.timeline.now - ROLLOUT_MS })
      return mayDelay ? 'ER4' : broken(`${running.reason} is still running`)
    }
    const other = shown.find((entry) => !ledger.serves(entry, fleet.head))
    if (other !== undefined)
      return broken(
        `all hear each other, and ${other.server.name} has edition ${other.edition}, unlike the head of ${server.name}`,
      )
    const line = ledger.lineOf(fleet.head)
    for (const { end } of attempts)
      if (end?.rollout.phase === 'done' && !line.includes(end.rollout.id))
        world.rule('R3 lost', await this.#judgeLost(world, shown[0]!, end.rollout))
    return KEPT
  }

  /** R3, for a rollout that was applied and is not in force. */
  async #judgeLost(
    world: World,
    { server, fleet }: ShownRollouts,
    { id, reason, servers }: RolloutBody,
  ): Promise<Ruling> {
    const ledger = this.#ledger
    if (this.#wasCancelled(id)) return 'ER2'
    const wasSeen = ledger.doneAt
      .keys()
      .some((later) =>
        ledger.attemptOf(later).before.rollouts.some((earlier) => earlier.id === id && !isRunning(earlier)),
      )
    const agreed = servers.flatMap((report) => (report.state === 'agrees' ? report.server.split('/')[1]! : []))
    const isGone = agreed.every((name) => LOSE_DISK.some((kind) => hasHad(world, kind, name, Number.POSITIVE_INFINITY)))
    if (isGone || wasSeen) return 'ER8'
    const listed = fleet.rollouts.find((rollout) => rollout.id === id)
    const problems = (await read(world, server, 'GET /api/v1/status'))!.body.problems
    if (listed === undefined || listed.phase === 'done' || !problems.some(({ message }) => message.includes(id)))
      return broken(`${reason} was applied, is not in force, and the status of ${server.name} does not name it`)
    const isTip = listed.phase === 'lost' && !fleet.rollouts.some((rollout) => rollout.parent === id)
    const winner = fleet.rollouts.find((rollout) => rollout.id === fleet.head)
    const hadMore = agreed.length > (ledger.hearers.get(winner?.id ?? '') ?? agreed.length)
    return brokenBy(isTip && hadMore && `${reason} has lost to a rollout that fewer servers agreed to`)
  }

  /** A rollback has found it running. */
  #wasCancelled(id: string): boolean {
    return this.#operators.attempts.some(
      ({ edition, before }) =>
        edition === undefined && before.rollouts.some((rollout) => rollout.id === id && rollout.phase !== 'done'),
    )
  }
}

const CALM_EVERY_MS = 4000
/** A server loads, reads its stores for 15 s at most, and waits for its first probes. */
const READY_MS = 20_000
const SPREAD_MS = 4000
const RESTARTS: readonly FaultKind[] = ['wiped', 'restored', 'stopped', 'killed']

/** Whether a server has got an empty disk after all had a rollout, and some store still has the fleet. */
function hasLostIt(
  { network, layout, servers }: World,
  { name }: ServerMachine,
  spreadAt = Number.POSITIVE_INFINITY,
): boolean {
  const { episodes } = network
  const has = (kinds: readonly FaultKind[], ...places: string[]): boolean =>
    episodes.some(({ fault }) => kinds.includes(fault.kind) && places.includes(fault.at))
  const last = episodes.findLast(({ fault: { kind, at } }) => at === name && kind === 'wiped')
  return (
    last !== undefined &&
    last.from > spreadAt + SPREAD_MS &&
    !has(['restored'], name) &&
    !layout.stores.some((store) => has(['emptied', 'old', 'frozen', 'burn'], store.name, store.site)) &&
    !servers.every((server) => has(LOSE_DISK, server.name))
  )
}
