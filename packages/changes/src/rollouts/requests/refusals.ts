import { ApiError } from '@windrose/core'
import { headIdOf, type Rollout, type RolloutLedger } from '../ledger.ts'
import { type Owner, ownRollouts } from '../owners.ts'

/** Why a ledger does not allow a request: an HTTP status and its message. */
export interface Refusal {
  readonly action: 'refuse'
  readonly status: 404 | 409
  readonly message: string
}

/** Makes a refusal. The message says what is wrong, and what to do. */
export function refuse(status: Refusal['status'], message: string): Refusal {
  return { action: 'refuse', status, message }
}

/** Refuses a request that meets a running rollout. */
export function refuseBeside({ id, author }: Rollout): Refusal {
  return refuse(409, `rollout ${id} of ${author} is running: wait for its end or roll it back, and plan again`)
}

/** Refuses a request if the owner's files have changed since `parent`, the head that its caller has seen. */
export function refuseIfChanged(
  ledger: RolloutLedger,
  { team, parent }: { readonly team?: Owner; readonly parent?: string | null | undefined },
): Refusal | undefined {
  const { head } = ownRollouts(ledger, team)
  // The caller may have seen a later rollout of another owner.
  const seen = ledger.find(({ id }) => id === parent)
  if (parent === undefined || (seen === undefined ? parent : (headIdOf(seen, team) ?? null)) === (head?.id ?? null))
    return undefined
  const now = head === undefined ? 'no rollout' : `rollout ${head.id} of ${head.author}`
  return refuse(409, `the fleet has changed since the plan was made, ${now} is in force: plan again`)
}

/** Throws a refusal as an ApiError, and returns anything else. */
export function orThrowRefusal<Result extends { readonly action: string } | undefined>(
  result: Result,
): Exclude<Result, Refusal> {
  if (result?.action !== 'refuse') return result as Exclude<Result, Refusal>
  const { status, message } = result as unknown as Refusal
  throw new ApiError(status, message)
}
