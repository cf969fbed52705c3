import { headOf, type Rollout, type RolloutLedger } from './ledger.ts'

/** Why a ledger does not allow a request: an HTTP status and its message. */
export interface Refusal {
  readonly action: 'refuse'
  readonly status: 404 | 409
  readonly message: string
}

/** The message says what is wrong, and what to do. */
export function refuse(status: Refusal['status'], message: string): Refusal {
  return { action: 'refuse', status, message }
}

/** Refuses a request that meets a running rollout. */
export function refuseBeside({ id, author }: Rollout): Refusal {
  return refuse(409, `rollout ${id} of ${author} is running: wait for its end or roll it back, and plan again`)
}

/** Refuses a request unless `parent`, the head that its caller has seen, is still in force. */
export function refuseIfChanged(ledger: RolloutLedger, parent: string | null): Refusal | undefined {
  const head = headOf(ledger)
  if (parent === (head?.id ?? null)) return undefined
  const now = head === undefined ? 'no rollout' : `rollout ${head.id} of ${head.author}`
  return refuse(409, `the fleet has changed since the plan was made, ${now} is in force: plan again`)
}
