import { ApiError } from '@windrose/core'
import { headIdOf, type Rollout, type RolloutLedger } from '../ledger.ts'
import { ownRollouts, type RolloutOwner } from '../owners.ts'

/** Why a ledger does not allow a request: an HTTP status and its message. */
export interface RolloutRefusal {
  readonly action: 'refuse'
  readonly status: 404 | 409
  readonly message: string
}

/** Makes a refusal. The message says what is wrong, and what to do. */
export function rolloutRefusal(status: RolloutRefusal['status'], message: string): RolloutRefusal {
  return { action: 'refuse', status, message }
}

/** Refuses a request that meets a running rollout. */
export function refuseBeside({ id, author }: Rollout): RolloutRefusal {
  return rolloutRefusal(409, `rollout ${id} of ${author} is running: wait for its end or roll it back, and plan again`)
}

/** Refuses a request if the owner's files have changed since `parent`, the head that its caller has seen. */
export function refuseIfChanged(
  ledger: RolloutLedger,
  { team, parent }: { readonly team?: RolloutOwner; readonly parent?: string | null | undefined },
): RolloutRefusal | undefined {
  const { head } = ownRollouts(ledger, team)
  // The caller may have seen a later rollout of another owner.
  const seen = ledger.find(({ id }) => id === parent)
  if (parent === undefined || (seen === undefined ? parent : (headIdOf(seen, team) ?? null)) === (head?.id ?? null))
    return undefined
  const now = head === undefined ? 'no rollout' : `rollout ${head.id} of ${head.author}`
  return rolloutRefusal(409, `the fleet has changed since the plan was made, ${now} is in force: plan again`)
}

/** Throws a refusal as an ApiError, and returns anything else. */
export function orThrowRefusal<Result extends { readonly action: string } | undefined>(
  result: Result,
): Exclude<Result, RolloutRefusal> {
  if (result?.action !== 'refuse') return result as Exclude<Result, RolloutRefusal>
  const { status, message } = result as unknown as RolloutRefusal
  throw new ApiError(status, message)
}
