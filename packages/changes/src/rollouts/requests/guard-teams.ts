import { type Configuration, filesOfTeam, isBlankTeam, type RevisionFiles } from '@windrose/config'
import { ApiError } from '@windrose/core'
import { formatFirst } from '@windrose/text'

/** Throws an ApiError if a change of the platform takes something from a team that it does not name. */
export function guardTeams(
  before: Configuration,
  after: Configuration,
  { teams }: RevisionFiles,
  overrule: readonly string[] = [],
): void {
  for (const { name } of before.teams ?? []) {
    if (overrule.includes(name) || isBlankTeam(filesOfTeam(teams, name))) continue
    const lost = findLostEntries(before, after, name)
    if (lost.length === 0) continue
    throw new ApiError(
      422,
      `team ${name} would lose ${formatFirst(lost, 3)}; nothing has changed. To go on, add --overrule ${name}`,
    )
  }
}

/** What a change leaves out of a team's files, and was served before. */
export function findLostEntries(before: Configuration, after: Configuration, team: string): readonly string[] {
  const [was, now] = [before, after].map(({ teams }) => teams?.find(({ name }) => name === team)?.leftOut)
  const known = new Set(was?.map(({ entry }) => entry))
  return now?.flatMap(({ entry }) => (known.has(entry) ? [] : entry)) ?? ['all its services and names']
}

/**
 * The revision without the files of former teams. Those of a team that has just been removed stay, so that a rollback brings them
 * back. Blank ones have nothing to bring back.
 */
export function withoutFormerTeams(
  revision: RevisionFiles,
  before: Configuration,
  after: Configuration,
): RevisionFiles {
  const has = ({ teams = [] }: Configuration, team: string): boolean => teams.some(({ name }) => name === team)
  const kept = Object.entries(revision.teams ?? {}).filter(
    ([name, own]) => has(after, name) || (has(before, name) && !isBlankTeam(own)),
  )
  // The same object lets the first server use what it has compiled of it.
  if (revision.teams === undefined || (kept.length > 0 && kept.length === Object.keys(revision.teams).length))
    return revision
  const { files, filesFormat } = revision
  return { files, filesFormat, ...(kept.length > 0 && { teams: Object.fromEntries(kept) }) }
}
