import { filesOfTeam, type RevisionFiles, readTeamFileName } from '@windrose/config'
import { ApiError } from '@windrose/core'
import type { CompileRefusal } from '@windrose/snapshot'
import { formatList } from '@windrose/text'

/** The platform's files with the files that teams have in another revision. Throws an ApiError if a team to overrule has none. */
export function withTeamsOf(
  { files, filesFormat }: RevisionFiles,
  other: RevisionFiles | undefined,
  overrule: readonly string[] = [],
): RevisionFiles {
  const unknown = overrule.find((team) => filesOfTeam(other?.teams, team) === undefined)
  if (unknown !== undefined) throw new ApiError(400, `no team "${unknown}" has applied files, so none is to overrule`)
  if (other?.teams === undefined) return { files, filesFormat }
  const teams = Object.entries(other.teams).map(([name, own]) => [
    name,
    overrule.includes(name) ? { ...own, isOverruled: true } : own,
  ])
  return { files, filesFormat, teams: Object.fromEntries(teams) }
}

/** The refusal of a change of the platform, with the way on if the errors are in the files of teams. */
export function adviseOverruling({ refusal, problems }: CompileRefusal): string {
  const errors = problems.filter(({ severity }) => severity === 'error')
  const teams = [...new Set(errors.flatMap(({ position }) => readTeamFileName(position.file)?.team ?? []))]
  if (teams.length === 0) return refusal
  const options = teams.map((team) => `--overrule ${team}`).join(' ')
  return `${refusal}: the files of team ${formatList(teams)} no longer fit. Ask for new ones, or add ${options}`
}
