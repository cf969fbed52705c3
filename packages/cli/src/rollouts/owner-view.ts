import type { RolloutsBody } from '@windrose/api'

/**
 * The rollouts as one owner sees them: the platform, or with `team` that team. They look like those of a fleet without teams, so a
 * command needs to know nothing of the other owners.
 */
export function ownerView(fleet: RolloutsBody, team: string | undefined): RolloutsBody {
  const { heads, lost } = fleet
  const own = fleet.rollouts.filter((one) => one.team === team)
  if (heads === undefined && team === undefined && own.length === fleet.rollouts.length) return fleet
  const ofPlatform = heads === undefined ? fleet.head : heads.platform
  const isOthersTurn = fleet.rollouts.some(
    ({ phase, team: owner }) => owner !== team && (phase === 'first' || phase === 'rest'),
  )
  return {
    ...fleet,
    head: team === undefined ? ofPlatform : (new Map(Object.entries(heads?.teams ?? {})).get(team) ?? null),
    settled: fleet.settled || isOthersTurn,
    lost: lost.filter((id) => own.some((one) => one.id === id)),
    rollouts: own.map((one) => ({
      ...one,
      content: one.ownContent ?? one.content,
      parent: one.previous === undefined ? one.parent : one.previous,
    })),
  }
}
