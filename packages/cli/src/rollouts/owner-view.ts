import type { RolloutsBody } from '@windrose/api'

/**
 * The rollouts as one owner sees them: the platform, or with `team` that team. They look like those of a fleet without teams, so a
 * command needs to know nothing of the other owners.
 */
export function ownerView(fleet: RolloutsBody, team: string | undefined): RolloutsBody {
  const { heads, lost } = fleet
  const own = fleet.rollouts.filter((rollout) => rollout.team === team)
  if (heads === undefined && team === undefined && own.length === fleet.rollouts.length) return fleet
  const ofPlatform = heads === undefined ? fleet.head : heads.platform
  const isOthersTurn = fleet.rollouts.some(
    ({ phase, team: owner }) => owner !== team && (phase === 'first' || phase === 'rest'),
  )
  return {
    ...fleet,
    head: team === undefined ? ofPlatform : (new Map(Object.entries(heads?.teams ?? {})).get(team) ?? null),
    settled: fleet.settled || isOthersTurn,
    lost: lost.filter((id) => own.some((rollout) => rollout.id === id)),
    rollouts: own.map((rollout) => ({
      ...rollout,
      content: rollout.ownContent ?? rollout.content,
      parent: rollout.previous === undefined ? rollout.parent : rollout.previous,
    })),
  }
}
