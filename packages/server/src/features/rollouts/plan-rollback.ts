import { doneRollouts, headOf, lostRollouts, type Rollout, type RolloutLedger, runningOf } from './ledger.ts'
import { type Refusal, refuse, refuseBeside, refuseIfChanged } from './refusals.ts'

/** What the caller of a rollback asks for, and what it has seen. What it leaves out is taken from the ledger. */
export interface RollbackRequest {
  /** The id of a rollout, or `files`. */
  readonly to?: string | undefined
  readonly parent?: string | null | undefined
  readonly running?: string | null | undefined
}

/** A new rollout of earlier files. */
export interface WayBack {
  readonly action: 'begin'
  /** The running rollout, which must be aborted first. */
  readonly aborts: Rollout | undefined
  readonly parent: string | null
  /** The rollout whose files return; undefined for those before the first. */
  readonly earlier: Rollout | undefined
  /** These files, in words. */
  readonly what: string
  readonly rereads: boolean
}

/** `abort` ends a running rollout. `report` changes nothing: that rollout has ended, or does what the caller wants. */
export type RollbackPlan = Refusal | WayBack | { readonly action: 'abort' | 'report'; readonly rollout: Rollout }

/** Decides what a request for a rollback means. */
export function planRollback(ledger: RolloutLedger, request: RollbackRequest): RollbackPlan {
  const [running, head] = [runningOf(ledger), headOf(ledger)]
  const { to, parent = head?.id ?? null, running: meant = running?.id ?? null } = request
  const changed = refuseIfChanged(ledger, parent)
  if (changed !== undefined) return changed
  if (running?.kind === 'apply' && running.id !== meant) return refuseBeside(running)
  // The rollout that the caller means may have ended by itself. Then the head must stay.
  const ending = running ?? ledger.find(({ id }) => id === meant)
  if (meant !== null && ending === undefined) return refuse(404, `no rollout ${JSON.stringify(meant)} is known`)
  const id = to ?? (ending === undefined ? head?.parent : head?.id) ?? 'files'
  const earlier = doneRollouts(ledger).find((one) => one.id === id)
  if (id !== 'files' && earlier === undefined)
    return refuse(404, `no rollout ${JSON.stringify(id)} is known to be done: "windrose history" lists them`)
  if (ending === undefined || !isInForce(ledger, earlier)) return planWayBack(ledger, earlier, to === 'files')
  // Two people who roll back at once want the same.
  const aborts = ending === running && (ending.kind === 'apply' || to !== undefined)
  return { action: aborts ? 'abort' : 'report', rollout: ending }
}

function planWayBack(ledger: RolloutLedger, earlier: Rollout | undefined, asksForFiles: boolean): WayBack | Refusal {
  const isOwn = earlier === undefined || earlier.content === null
  const what = isOwn ? "each server's own files" : `the revision of rollout ${earlier.id}`
  // After a split, going back to what is in force says that it shall stay.
  if (isInForce(ledger, earlier) && lostRollouts(ledger).length === 0) {
    const remedy = isOwn ? '; "windrose reload" reads them again' : ''
    return refuse(409, `nothing to roll back: the fleet is at ${what}${remedy}`)
  }
  const rereads = asksForFiles && !isInForce(ledger, earlier)
  return { action: 'begin', aborts: runningOf(ledger), parent: headOf(ledger)?.id ?? null, earlier, what, rereads }
}

function isInForce(ledger: RolloutLedger, rollout: Rollout | undefined): boolean {
  return (rollout?.content ?? null) === (headOf(ledger)?.content ?? null)
}
