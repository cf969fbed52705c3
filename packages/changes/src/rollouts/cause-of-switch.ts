import type { FinishedReload } from '@windrose/snapshot'
import type { Rollout } from './ledger.ts'

/** Whom the history names when a server switches to the revision of `wanted`, perhaps from that of an aborted rollout. */
export function causeOfSwitch(
  wanted: Rollout | undefined,
  undone: Rollout | undefined,
): Pick<FinishedReload, 'by' | 'reason' | 'ofTeam' | 'rollout'> {
  if (undone !== undefined && undone.parent === (wanted?.id ?? null)) {
    const reason = `undo of ${undone.reason || 'an aborted rollout'}`
    return { by: undone.author, reason, ofTeam: undone.team, rollout: { id: undone.id, step: 'undo' } }
  }
  if (wanted === undefined) return { by: 'rollout' }
  const { id, author, reason, team, doneAt } = wanted
  // A server that was away loads the changes of many authors at once.
  if (doneAt !== undefined) return { by: 'rollout', rollout: { id, step: 'catch-up' } }
  return { by: author, reason, ofTeam: team, rollout: { id, step: 'apply' } }
}
