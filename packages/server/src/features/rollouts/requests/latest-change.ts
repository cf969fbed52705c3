import { filesOfTeam, type RevisionFiles } from '@windrose/config'
import type { Server } from '../../../core/server.ts'
import { admitWayBack } from '../../what-if/candidate.ts'
import type { LatestChange } from '../../what-if/plan-route.ts'
import { withTeamsOf } from '../../what-if/with-teams.ts'
import type { Rollout } from '../ledger.ts'
import { type Owner, ownRollouts, previousOf } from '../owners.ts'
import type { RolloutDriver } from '../rollout-driver.ts'

/** Undefined if the owner has applied nothing, if its rollout is running, or if this server lacks the files before the change. */
export async function findLatestChange(
  { served, loader }: Server,
  rollouts: RolloutDriver,
  team?: Owner,
): Promise<LatestChange | undefined> {
  const { head, running } = ownRollouts(rollouts.ledger, team)
  if (head === undefined || running !== undefined) return undefined
  const revision = await revisionWithout(head, loader.reloader.applied, rollouts)
  if (revision === undefined) return undefined
  const { id, kind, author, reason, origin } = head
  return {
    rollout: { id, kind, author, reason, ...(team && { team }), ...(origin && { origin }) },
    earlier: admitWayBack(revision, served.current.compiled).files,
  }
}

/** The other owners keep their present files. */
async function revisionWithout(
  rollout: Rollout,
  inForce: RevisionFiles | undefined,
  rollouts: RolloutDriver,
): Promise<RevisionFiles | undefined> {
  const { team } = rollout
  if (team !== undefined) {
    const files = filesOfTeam(inForce?.teams, team)?.previous ?? {}
    return inForce && { ...inForce, teams: { ...inForce.teams, [team]: { files } } }
  }
  // If teams have applied before the platform, their revision has the platform's first files.
  const previous = previousOf(rollout) ?? rollout.parent
  const content = previous === null ? null : rollouts.ledger.find(({ id }) => id === previous)?.content
  if (content === null) return rollouts.ownSettings
  const packed = content === undefined ? undefined : await rollouts.obtain(content)
  return packed && withTeamsOf(packed.revision, inForce)
}
