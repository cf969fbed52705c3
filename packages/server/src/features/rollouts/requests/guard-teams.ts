import { type Configuration, filesOfTeam, type RevisionFiles, TEAM_FILE } from '@windrose/config'
import { printFirst, printList } from '@windrose/text'
import { ApiError } from '../../../core/api-error.ts'
import type { RolloutDriver } from '../rollout-driver.ts'

/** Throws an ApiError if a change of the platform takes something from a team that it does not name. */
export function guardTeams(
  before: Configuration,
  after: Configuration,
  { teams }: RevisionFiles,
  overrule: readonly string[] = [],
): void {
  for (const { name, leftOut } of before.teams ?? []) {
    if (overrule.includes(name) || (filesOfTeam(teams, name)?.files[TEAM_FILE] ?? '').trim() === '') continue
    const known = new Set(leftOut.map(({ entry }) => entry))
    const now = after.teams?.find((one) => one.name === name)
    const lost = now?.leftOut.flatMap(({ entry }) => (known.has(entry) ? [] : entry)) ?? ['all its services and names']
    if (lost.length === 0) continue
    throw new ApiError(
      422,
      `team ${name} would lose ${printFirst(lost, 3)}; nothing has changed. To go on, add --overrule ${name}`,
    )
  }
}

/**
 * The revision without the files of teams that neither configuration has. Those of a team that has just been removed stay, so that
 * a rollback brings them back.
 */
export function withoutFormerTeams(
  revision: RevisionFiles,
  ...configurations: readonly Configuration[]
): RevisionFiles {
  const declared = new Set(configurations.flatMap(({ teams = [] }) => teams.map(({ name }) => name)))
  const kept = Object.entries(revision.teams ?? {}).filter(([name]) => declared.has(name))
  return { files: revision.files, ...(kept.length > 0 && { teams: Object.fromEntries(kept) }) }
}

/** Throws an ApiError while a server of the fleet would refuse a revision with teams. */
export function refuseEarlierReleases({ serversWithoutTeams: servers }: RolloutDriver): void {
  if (servers.length === 0) return
  const why = `${printList(servers)} ${servers.length === 1 ? 'runs' : 'run'} an earlier release, which has no teams`
  throw new ApiError(409, `${why}; nothing has changed. Upgrade all servers first`)
}
