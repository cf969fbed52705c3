import type { RolloutBody } from '@windrose/api'
import { type Connectivity, connectivityOf } from '../../evidence/connectivity.ts'
import type { SimulatedHistory } from '../../history.ts'
import { brokenBy, type Exception } from '../../ruling.ts'
import type { World } from '../../world/world.ts'
import { Circumstances } from './circumstances.ts'
import { type Edition, GOOD, isAmong, promiseOf, retriedAddresses, shopAddresses, victimsOf } from './editions.ts'
import type { AttemptLedger } from './ledger.ts'
import { isRunning, type RolloutAttempt } from './operators.ts'

/** The time in which a rollout ends, unless the exception ER4 applies. */
export const ROLLOUT_MS = 35_000

/**
 * Judges promises R2, R4, R5, C5 and C7: a good edition is applied, and a bad one is not. A fault excuses only by what it does to this
 * rollout.
 */
export class OutcomeJudge {
  readonly #history: SimulatedHistory
  readonly #attempts: readonly RolloutAttempt[]
  readonly #ledger: AttemptLedger
  readonly #hearing: Connectivity

  constructor(history: SimulatedHistory, attempts: readonly RolloutAttempt[], ledger: AttemptLedger) {
    this.#history = history
    this.#attempts = attempts
    this.#ledger = ledger
    this.#hearing = connectivityOf(history)
  }

  /** Call it once for an attempt: at its refusal or end, or after ROLLOUT_MS. */
  judge(world: World, attempt: RolloutAttempt, what: string): void {
    const around = new Circumstances(world, this.#hearing, attempt)
    const { promise = 'R2', exception, flaw } = this.#assess(attempt, around)
    world.rule(`${promise} outcome`, exception || brokenBy(flaw && `${what} ${flaw}`))
  }

  #assess(attempt: RolloutAttempt, around: Circumstances): Assessment {
    const { edition, before, response, end } = attempt
    const rollout = end?.rollout ?? this.#ledger.rolloutOf(attempt)
    if (rollout === undefined)
      return response !== undefined && response.status >= 300
        ? this.#assessRefusal(attempt, around)
        : { exception: 'ER1' }
    const running = before.rollouts.find(isRunning)
    if (edition === undefined && running?.kind === 'apply') {
      const hasEnded = rollout.id === running.id && rollout.phase !== 'done' && !isRunning(rollout)
      return { flaw: !hasEnded && 'has not ended the running rollout' }
    }
    const from = this.#ledger.editionOf(before.head)
    const to = this.#ledger.editionOf(rollout.id)
    if (isAmong(GOOD, to)) {
      const { phase, aborted } = rollout
      const flaw = isRunning(rollout) ? `has not ended after ${ROLLOUT_MS / 1000}s` : `is ${phase}: ${aborted?.why}`
      // A rollback to the own files is as bad as an edit that a server has read from its file.
      const isHarmful = to === undefined && NAME_LOST.test(aborted?.why ?? '') && this.#ledger.mayOwnAnother(GOOD)
      const retried = retriedAddresses(this.#history, from, to)
      const exception = isHarmful ? 'ER5' : this.#excuseGood(around, retried)
      return {
        promise: promiseOf(to),
        exception: exception || (phase !== 'done' && this.#hasYielded(attempt, rollout) && 'ER2'),
        flaw: phase !== 'done' && flaw,
      }
    }
    const isProtected = edition !== undefined && isAmong(GOOD, from) && !this.#ledger.mayOwnAnother()
    return {
      promise: promiseOf(to),
      exception: !(isProtected && this.#hasWitness(attempt, around, edition)) && 'ER5',
      flaw:
        rollout.phase === 'done'
          ? `is applied, with ${to!.change}`
          : isRunning(rollout) && around.isFirstSteady && !around.mayDelay && 'has not ended',
    }
  }

  #assessRefusal(attempt: RolloutAttempt, around: Circumstances): Assessment {
    const { edition, before, response } = attempt
    const isRight = before.rollouts.some(isRunning)
      ? edition !== undefined
      : edition === undefined && this.#isSameAsBefore(attempt)
    if (response!.status === 409 && (isRight || this.#hasRival(attempt))) return { exception: !isRight && 'ER2' }
    return { exception: !around.isFirstSteady && 'ER1', flaw: `is refused: ${JSON.stringify(response!.body)}` }
  }

  #excuseGood(around: Circumstances, retried: readonly string[]): Exception | false {
    if (!around.isFirstSteady) return 'ER1'
    // A server that has read an edit of its own file may come from any check.
    const tried = this.#ledger.mayOwnAnother() ? shopAddresses(this.#history.layout) : []
    if ([...retried, ...tried].some(around.mayBeginToFail)) return 'ER3'
    return around.mayDelay && 'ER4'
  }

  /** Whether a rollout has lost to another that its operator could not see, or a rollback that has seen it has ended it. */
  #hasYielded(attempt: RolloutAttempt, { id, phase, aborted }: RolloutBody): boolean {
    if (phase === 'lost') return this.#hasRival(attempt)
    return this.#attempts.some(
      ({ edition, before, reason }) =>
        edition === undefined && before.rollouts.find(isRunning)?.id === id && aborted?.why.endsWith(reason),
    )
  }

  /** Whether another attempt may have begun a rollout whose end this operator has not seen. */
  #hasRival(attempt: RolloutAttempt): boolean {
    // The other side of a split may have finished a rollout that this side has dropped.
    const isOpen = (rollout: RolloutBody): boolean =>
      isRunning(rollout) || (rollout.phase === 'aborted' && this.#ledger.doneAt.has(rollout.id))
    const ended = attempt.before.rollouts.flatMap((rollout) => (isOpen(rollout) ? [] : rollout.reason))
    return this.#attempts.some(
      (other) => other !== attempt && !ended.includes(other.reason) && (other.response?.status ?? 0) < 300,
    )
  }

  /** Whether a server that must agree has seen an endpoint healthy that the edition takes away. */
  #hasWitness({ server, sentAt }: RolloutAttempt, around: Circumstances, edition: Edition): boolean {
    const { layout } = this.#history
    if (promiseOf(edition) === 'R5' && !this.#ledger.wasFed(server, sentAt)) return false
    const witnesses =
      edition.change === 'a check that passes only from the first site'
        ? around.awaited.filter(({ member }) => member.site !== layout.sites[0])
        : [server]
    return witnesses.some((witness) =>
      victimsOf(layout, edition).some((address) => around.isHealthyAt(witness, address)),
    )
  }

  #isSameAsBefore({ before: { head, rollouts } }: RolloutAttempt): boolean {
    const parent = rollouts.find(({ id }) => id === head)?.parent ?? null
    return this.#ledger.editionOf(head) === this.#ledger.editionOf(parent)
  }
}

/** The flaw breaks the promise, by default R2, unless there is an exception. */
interface Assessment {
  readonly promise?: ReturnType<typeof promiseOf>
  readonly exception?: Exception | false
  readonly flaw?: string | false
}

const NAME_LOST = /has no healthy endpoint left/
