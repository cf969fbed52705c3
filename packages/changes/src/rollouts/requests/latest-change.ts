import { filesOfTeam, type RevisionFiles } from '@windrose/config'
import type { Server } from '@windrose/core'
import { formatTime } from '@windrose/core'
import { admitWayBack } from '../../what-if/candidate.ts'
import type { LatestChange } from '../../what-if/plan-route.ts'
import { withTeamsOf } from '../../what-if/with-teams.ts'
import type { Rollout } from '../ledger.ts'
import { ownRollouts, previousOf, type RolloutOwner } from '../owners.ts'
import type { RolloutDriver } from '../rollout-driver.ts'

/**
 * The latest change of an owner, for a plan. With `since`, it goes back to that rollout, as far as this server has the files. Undefined if
 * the owner has applied nothing, if its rollout is running, or if this server lacks the files before the latest change.
 */
export async function findLatestChange(
  { served, loader }: Server,
  rollouts: RolloutDriver,
  { team, since }: { readonly team?: RolloutOwner; readonly since: string | undefined },
): Promise<LatestChange | undefined> {
  const { head, running, done } = ownRollouts(rollouts.ledger, team)
  if (head === undefined || running !== undefined || since === `after:${head.id}`) return undefined
  const first = done.find(({ id }) => id === since) ?? head
  const between = done.filter(({ generation }) => generation >= first.generation && generation < head.generation)
  for (const rollout of [...between.toSorted((a, b) => a.generation - b.generation), head]) {
    const revision = await revisionWithout(rollout, rollout === head, loader.reloader.applied, rollouts)
    if (revision === undefined) continue
    const { id, kind, author, reason, origin } = rollout
    const startedAt = formatTime(rollout.at)
    return {
      rollout: { id, kind, author, reason, startedAt, ...(team && { team }), ...(origin && { origin }) },
      earlier: admitWayBack(revision, served.current.compiled).files,
    }
  }
  return undefined
}

/** The revision without the change of a rollout. The other owners keep their present files. */
async function revisionWithout(
  rollout: Rollout,
  isHead: boolean,
  inForce: RevisionFiles | undefined,
  rollouts: RolloutDriver,
): Promise<RevisionFiles | undefined> {
  const { team } = rollout
  if (team !== undefined) {
    // Each revision has a team's previous files too.
    const brought = isHead ? inForce : rollout.content && (await rollouts.obtain(rollout.content))?.revision
    if (!brought) return undefined
    const files = filesOfTeam(brought.teams, team)?.previous ?? {}
    return inForce && { ...inForce, teams: { ...inForce.teams, [team]: { files } } }
  }
  // If teams have applied before the platform, their revision has the platform's first files.
  const previous = previousOf(rollout) ?? rollout.parent
  const content = previous === null ? null : rollouts.ledger.find(({ id }) => id === previous)?.content
  if (content === null) return rollouts.ownSettings
  const packed = content === undefined ? undefined : await rollouts.obtain(content)
  return packed && withTeamsOf(packed.revision, inForce)
}
