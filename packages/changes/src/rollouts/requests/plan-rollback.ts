import { headRollout, type Rollout, type RolloutLedger } from '../ledger.ts'
import { type OwnRollouts, ownContentOf, ownRollouts, previousOf, type RolloutOwner } from '../owners.ts'
import { type RolloutRefusal, refuseBeside, refuseIfChanged, rolloutRefusal } from './refusals.ts'

/** What the caller of a rollback asks for, and what it has seen. What it leaves out is taken from the ledger. */
export interface RollbackRequest {
  readonly team?: RolloutOwner
  /** The id of a rollout, or `files`. */
  readonly to?: string | undefined
  readonly parent?: string | null | undefined
  readonly running?: string | null | undefined
}

/** A new rollout of earlier files. */
export interface RollbackTarget {
  readonly action: 'begin'
  /** The running rollout, which must be aborted first. */
  readonly aborts: Rollout | undefined
  readonly parent: string | null
  /** The rollout whose files return; undefined for the own files, or for a team's previous files. */
  readonly earlier: Rollout | undefined
  /** These files, in words. */
  readonly what: string
  readonly rereads: boolean
}

/** `abort` ends a running rollout. `report` changes nothing: that rollout has ended, or does what the caller wants. */
export type RollbackPlan =
  RolloutRefusal | RollbackTarget | { readonly action: 'abort' | 'report'; readonly rollout: Rollout }

/** Decides what a request for a rollback means. It concerns only the rollouts of its owner. */
export function planRollback(ledger: RolloutLedger, request: RollbackRequest): RollbackPlan {
  const own = ownRollouts(ledger, request.team)
  const { running, head } = own
  const { team, to, running: meant = running?.id ?? null } = request
  const changed = refuseIfChanged(ledger, request)
  if (changed !== undefined) return changed
  if (running?.kind === 'apply' && running.id !== meant) return refuseBeside(running)
  // The rollout that the caller means may have ended by itself. Then the head must stay.
  const ending = running ?? own.all.find(({ id }) => id === meant)
  if (meant !== null && ending === undefined) return rolloutRefusal(404, `no rollout ${JSON.stringify(meant)} is known`)
  if (team !== undefined && to === undefined && ending === undefined) {
    if (head === undefined) return rolloutRefusal(409, `nothing to roll back: team ${team} has applied nothing`)
    return {
      action: 'begin',
      aborts: undefined,
      parent: head.id,
      earlier: undefined,
      what: 'the previous files',
      rereads: false,
    }
  }
  // A caller that names a team's rollout as `parent` expects that one to be undone, not the platform's last change.
  const seen = ledger.find(({ id }) => id === request.parent)
  if (to === undefined && ending === undefined && seen?.team !== undefined) return refuseTeamsRollout(seen)
  const id = to ?? (head && (ending === undefined ? previousOf(head) : head.id)) ?? 'files'
  const earlier = own.done.find((rollout) => rollout.id === id)
  if (earlier === undefined && (id !== 'files' || (team !== undefined && to !== undefined)))
    return rolloutRefusal(404, `no rollout ${JSON.stringify(id)} is known to be done: "windrose history" lists them`)
  if (ending === undefined || !isInForce(own, earlier)) return planWayBack(ledger, own, earlier, to === 'files')
  // Two people who roll back at once want the same.
  const aborts = ending === running && (ending.kind === 'apply' || to !== undefined)
  return { action: aborts ? 'abort' : 'report', rollout: ending }
}

function refuseTeamsRollout({ id, team }: Rollout): RolloutRefusal {
  const why = `rollout ${id} belongs to team ${team}, but this request would undo the platform's last change`
  const remedy = `Run "windrose rollback" with or without --team ${team}`
  return rolloutRefusal(409, `${why}; nothing has changed. ${remedy} (in the API: send "heads.platform" as "parent")`)
}

function planWayBack(
  ledger: RolloutLedger,
  own: OwnRollouts,
  earlier: Rollout | undefined,
  asksForFiles: boolean,
): RollbackTarget | RolloutRefusal {
  const isOwn = earlier === undefined || earlier.content === null
  const what = isOwn ? "each server's local configuration" : `the revision of rollout ${earlier.id}`
  // After a split, going back to what is in force says that it shall stay.
  if (isInForce(own, earlier) && own.lost.length === 0) {
    if (isOwn && (headRollout(ledger)?.content ?? null) !== null)
      return rolloutRefusal(
        409,
        'nothing to roll back: only teams have applied. Change the platform\'s files with "windrose apply"',
      )
    const remedy = isOwn ? '; "windrose reload" reads it again' : ''
    return rolloutRefusal(409, `nothing to roll back: the fleet is at ${what}${remedy}`)
  }
  const rereads = asksForFiles && !isInForce(own, earlier)
  return { action: 'begin', aborts: own.running, parent: own.head?.id ?? null, earlier, what, rereads }
}

function isInForce({ head }: OwnRollouts, rollout: Rollout | undefined): boolean {
  return ownContentOf(rollout) === ownContentOf(head)
}
