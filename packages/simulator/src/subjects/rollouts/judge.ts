import type { RolloutBody } from '@windrose/api'
import type { History, Step } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import type { FaultKind } from '../../world/faults.ts'
import { ask, printAnswer, read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { Checks } from '../sources/checks.ts'
import { type Hearing, hasHad, hearingOf, REJOIN_MS } from '../sources/hearing.ts'
import { BOOT_MS, EMPTYING, fedAddress, GOOD, isAmong, shopAddresses, WRONG_CHECKS } from './editions.ts'
import { Ledger, type Shown } from './ledger.ts'
import { type Attempt, isRunning, type Operators } from './operators.ts'

/** R1 to R5, and S6 for revisions. A comment that begins with "Rule:" quotes docs/what-happens-when.md. */
export class RolloutJudge {
  readonly #operators: Operators
  readonly #ledger: Ledger
  readonly #hearing: Hearing
  readonly #shop: Checks
  readonly #steps: readonly Step[]
  readonly #judged = new Set<Attempt>()
  /** The rollouts that all servers have had in force, with the time. */
  readonly #spreadAt = new Map<string, number>()
  /** Since when all servers answer `fed` with its first machine. */
  #fedSince = Number.POSITIVE_INFINITY

  constructor(history: History, operators: Operators) {
    this.#operators = operators
    this.#steps = history.steps
    this.#ledger = new Ledger(operators)
    this.#hearing = hearingOf(history)
    this.#shop = new Checks({ isChecked: true, living: shopAddresses(history.layout), dead: [], fixed: undefined })
  }

  async judge(world: World): Promise<void> {
    const { now } = world.timeline
    const [ledger, { attempts, edits }] = [this.#ledger, this.#operators]
    this.#shop.observe({ world, hearing: this.#hearing, now })
    const isFed = (server: ServerMachine) => ask(world, server, 'fed')?.addresses.includes(fedAddress(world.layout, 0))
    if (this.#fedSince > now && world.servers.every(isFed)) this.#fedSince = now
    if (attempts.length + edits.length === 0) return
    await ledger.observe(world)
    const { head } = ledger.shown[0]?.fleet ?? {}
    const isSpread = ledger.shown.filter(({ fleet }) => fleet.head === head).length === world.servers.length
    if (head && isSpread && !this.#spreadAt.has(head)) this.#spreadAt.set(head, now)
    for (const shown of ledger.shown) {
      this.#judgeServed(world, shown)
      this.#judgeShop(world, shown)
      this.#judgeStart(world, shown)
    }
    for (const attempt of attempts) if (!this.#judged.has(attempt)) this.#judgeAttempt(world, attempt)
    if (now % CALM_EVERY_MS === 0) await this.#judgeCalm(world)
  }

  /** R1: a server that calls the fleet settled answers with its head. */
  #judgeServed(world: World, shown: Shown): void {
    const { server, edition, fleet } = shown
    if (!fleet.settled || this.#ledger.serves(shown, fleet.head)) return
    const wanted = this.#ledger.editionOf(fleet.head)?.number ?? 'its own of before'
    world.breach('R1', `${server.name} is settled, and answers with edition ${edition} instead of ${wanted}`)
  }

  /** R4: no healthy endpoint leaves, unless faults have let a wrong check pass. Notices have a judge of their own. */
  #judgeShop(world: World, { server, edition }: Shown): void {
    const { outside, layout } = world
    const isWrong = (id: string): boolean => isAmong(WRONG_CHECKS, this.#ledger.editionOf(id))
    const isOwnWrong = this.#operators.edits.some(
      (one) => isAmong(WRONG_CHECKS, one) && this.#ledger.mayOwn(one.number),
    )
    outside.isMisconfigured ||= isOwnWrong || [...this.#ledger.doneAt.keys()].some(isWrong)
    if (outside.isMisconfigured || hasHad(world, 'starved', server.name, REJOIN_MS)) return
    const answer = ask(world, server, 'shop')!
    // Rule: while servers have different checks, each has fewer votes. So only what every place has always seen up counts.
    const missing = shopAddresses(layout).find(
      (address) => this.#shop.upSince(address) === 0 && !answer.addresses.includes(address),
    )
    if (missing === undefined) return
    world.breach(
      'R4',
      `${server.name} answers shop with ${printAnswer(answer)} in edition ${edition}, although ${missing} is up`,
    )
  }

  /** S6: a server that starts has caught up, or denies nothing. */
  #judgeStart(world: World, shown: Shown): void {
    const { server, edition } = shown
    const { startedAt } = server.process!
    const { attempts } = this.#operators
    const last = attempts.findLast(({ response }) => (response?.status ?? 0) < 300)
    const id = last?.end?.rollout.phase === 'done' ? last.end.rollout.id : undefined
    if (id === undefined || startedAt < last!.end!.at + SPREAD_MS || this.#ledger.serves(shown, id)) return
    const { episodes } = world.network
    const isOwnRestart = ({ fault: { kind, at } }: (typeof episodes)[number]): boolean =>
      at === server.name && RESTARTS.includes(kind)
    const isOnlyAway = episodes.every((one) => one.to < attempts[0]!.sentAt - REJOIN_MS || isOwnRestart(one))
    if (isOnlyAway && attempts.every((one) => one.server !== server || one.end !== undefined))
      world.breach('S6', `${server.name} has started with its stores, and answers with the earlier edition ${edition}`)
    if (this.#ledger.editionOf(id) === undefined || !hasLostIt(world, server, this.#spreadAt.get(id))) return
    const { rcode } = ask(world, server, 'applied')!
    if (rcode === 'NXDOMAIN') world.breach('S6', `${server.name} has an empty disk, and denies a name that was applied`)
  }

  #judgeAttempt(world: World, attempt: Attempt): void {
    const { edition, server, sentAt, end } = attempt
    if (end === undefined && world.timeline.now < sentAt + ROLLOUT_MS) return
    this.#judged.add(attempt)
    const what = edition === undefined ? `the rollback at ${server.name}` : `edition ${edition.number}`
    if (end !== undefined) this.#judgeEnd(world, attempt, end.rollout, what)
    const flaw = isUndisturbed(world, sentAt) ? this.#findFlaw(attempt) : undefined
    if (flaw !== undefined) world.breach(flaw[0], `without any fault, ${what} ${flaw[1]}`)
  }

  /** R2, R4 and R5: the promise that the outcome of an undisturbed attempt breaks, and how. */
  #findFlaw(attempt: Attempt): readonly [string, string] | undefined {
    const { edition, sentAt, before, response, end } = attempt
    const isAlone = this.#operators.attempts.every((one) => one === attempt || one.sentAt < sentAt - RACE_MS)
    const running = before.rollouts.find(isRunning)
    if (response === undefined || response.status >= 300) {
      const isUseless =
        running === undefined ? edition === undefined && this.#isSameAsBefore(attempt) : edition !== undefined
      // The head may have changed while the request was on its way.
      const isLate =
        this.#ledger.doneAt.has(running?.id ?? '') && this.#ledger.doneAt.get(running!.id)! < sentAt + RACE_MS
      const hasRival = running === undefined && !isAlone
      return isUseless || isLate || hasRival ? undefined : ['R2', `is refused: ${JSON.stringify(response?.body)}`]
    }
    if (end === undefined) return ['R2', `has not ended after ${ROLLOUT_MS / 1000}s`]
    const { id, phase, aborted } = end.rollout
    if (edition === undefined && running?.kind === 'apply')
      return id === running.id && phase === 'aborted' ? undefined : ['R2', 'has not ended the running rollout']
    if (isAmong(GOOD, this.#ledger.editionOf(id)))
      return phase === 'done' || !isAlone || this.#isEmptiedMeanwhile(attempt)
        ? undefined
        : ['R2', `is ${phase}: ${aborted?.why}`]
    if (phase !== 'done' || edition === undefined || !this.#wasAllWell(attempt)) return undefined
    return [isAmong(EMPTYING, edition) ? 'R5' : 'R4', `is applied, with ${edition.change}`]
  }

  /** Rule: "a source that empties a name just while the revision is compiled aborts the rollout too". */
  #isEmptiedMeanwhile({ sentAt, end }: Attempt): boolean {
    const label = /([^ .]+)\S* has no healthy endpoint left/.exec(end?.rollout.aborted?.why ?? '')?.[1]
    const isMeanwhile = ({ atMs }: Step): boolean => atMs > sentAt - RACE_MS && atMs < end!.at
    return label !== undefined && this.#steps.some((step) => isMeanwhile(step) && step.text.includes(` ${label} `))
  }

  #isSameAsBefore({ before: { head, rollouts } }: Attempt): boolean {
    const parent = rollouts.find(({ id }) => id === head)?.parent ?? null
    return this.#ledger.editionOf(head) === this.#ledger.editionOf(parent)
  }

  #wasAllWell({ sentAt, before }: Attempt): boolean {
    return (
      isAmong(GOOD, this.#ledger.editionOf(before.head)) &&
      this.#fedSince + BOOT_MS + SPREAD_MS < sentAt &&
      !this.#ledger.mayOwnAnother()
    )
  }

  /** R1: all servers that have heard the operator's server throughout answer as the operator was told. */
  #judgeEnd(world: World, attempt: Attempt, { id, phase, parent }: RolloutBody, what: string): void {
    const wanted = phase === 'done' ? id : parent
    const known = new Set([id, ...attempt.before.rollouts.flatMap((one) => (isRunning(one) ? [] : one.id))])
    const isAlone = this.#ledger.shown.every(({ fleet }) => fleet.rollouts.every((one) => known.has(one.id)))
    if (phase === 'lost' || !isAlone || this.#hearing.wholeSince > attempt.sentAt - REJOIN_MS) return
    // Rule: a rollback ends a rollout even if other servers finish it at that moment.
    if (phase === 'done' && this.#wasCancelled(id)) return
    const other = this.#ledger.shown.find((shown) => !this.#ledger.serves(shown, wanted))
    if (other !== undefined)
      world.breach('R1', `${what} is ${phase}, and ${other.server.name} answers with edition ${other.edition}`)
  }

  /** R3: when all hear each other again they serve one branch, and no applied change has gone without a word. */
  async #judgeCalm(world: World): Promise<void> {
    const [ledger, { attempts }] = [this.#ledger, this.#operators]
    const { shown } = ledger
    const calmSince = Math.max(this.#hearing.wholeSince, ...attempts.map(({ sentAt }) => sentAt))
    if (world.timeline.now < calmSince + ROLLOUT_MS || shown.length < world.servers.length) return
    const [{ server, fleet }] = shown as [Shown]
    const running = fleet.rollouts.find(isRunning)
    if (running !== undefined) {
      if (isUndisturbed(world, world.timeline.now - SPREAD_MS)) world.breach('R2', `${running.reason} is still running`)
      return
    }
    const other = shown.find((one) => !ledger.serves(one, fleet.head))
    if (other !== undefined)
      return world.breach(
        'R3',
        `all hear each other, and ${other.server.name} has edition ${other.edition}, unlike the head of ${server.name}`,
      )
    const line = ledger.lineOf(fleet.head)
    // Rule: it is a problem until somebody who can see it applies or rolls back.
    const seen = [...ledger.doneAt.keys()].flatMap((id) =>
      ledger.attemptOf(id).before.rollouts.flatMap((one) => (isRunning(one) ? [] : one.id)),
    )
    for (const { end, reason } of attempts) {
      const { id, phase, servers } = end?.rollout ?? {}
      if (phase !== 'done' || line.includes(id!) || seen.includes(id!) || this.#wasCancelled(id!)) continue
      const listed = fleet.rollouts.find((one) => one.id === id)
      const agreed = servers!.flatMap((one) => (one.state === 'agrees' ? one.server.split('/')[1]! : []))
      // Rule: what has reached no other server is lost with the disk of its server.
      if (agreed.every((name) => LOSE_DISK.some((kind) => hasHad(world, kind, name, Number.POSITIVE_INFINITY))))
        continue
      const problems = (await read(world, server, 'GET /api/v1/status'))!.body.problems
      if (listed === undefined || listed.phase === 'done' || !problems.some(({ message }) => message.includes(id!)))
        return world.breach(
          'R3',
          `${reason} was applied, is not in force, and the status of ${server.name} does not name it`,
        )
      const isTip = listed.phase === 'lost' && !fleet.rollouts.some((one) => one.parent === id)
      const winner = fleet.rollouts.find((one) => one.id === fleet.head)
      if (isTip && agreed.length > (ledger.hearers.get(winner?.id ?? '') ?? agreed.length))
        world.breach('R3', `${reason} has lost to a rollout that fewer servers agreed to`)
    }
  }

  /** A rollback has found it running. */
  #wasCancelled(id: string): boolean {
    return this.#operators.attempts.some(
      ({ edition, before }) =>
        edition === undefined && before.rollouts.some((one) => one.id === id && one.phase !== 'done'),
    )
  }
}

/** Without faults a rollout has ended by then. */
const ROLLOUT_MS = 35_000
const CALM_EVERY_MS = 4000
const SPREAD_MS = 4000
/** Two attempts may meet. */
const RACE_MS = 3000
const RESTARTS: readonly FaultKind[] = ['wiped', 'restored', 'stopped', 'killed']
const LOSE_DISK: readonly FaultKind[] = ['wiped', 'restored', 'full']

/** No fault has lasted and no process has started since shortly before a time. */
function isUndisturbed({ network, machines, timeline }: World, since: number): boolean {
  const from = since - RECOVERY_MS
  return (
    network.faultsWithin(timeline.now - from).length === 0 &&
    machines.every(({ process }) => process!.startedAt < Math.max(from, 1))
  )
}

const RECOVERY_MS = 25_000

/**
 * Whether a server has got an empty disk after all had a rollout, and some store still has the fleet. Rule: a new server that finds
 * no other in any of its stores takes itself for the first.
 */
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
