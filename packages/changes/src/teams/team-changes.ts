import {
  type Configuration,
  filesOfTeam,
  isErrorProblem,
  type RevisionFiles,
  readRevisionTexts,
  readTeamFileName,
  TEAM_FILE,
  TEAM_LIMITS,
  type TeamTexts,
} from '@windrose/config'
import type { Host } from '@windrose/core'
import { ApiError } from '@windrose/core'
import type { Problem } from '@windrose/text'
import { formatNumber } from '@windrose/text'
import { compressRevision, PACKED_OCTETS_MAX } from '../rollouts/revision-cache.ts'

/** The texts of a request, if they are within the team's limits. Throws an ApiError. */
export function admitTexts(configuration: Configuration, sent: TeamTexts): TeamTexts {
  const read = readRevisionTexts(sent)
  if ('problem' in read) throw new ApiError(400, read.problem)
  const entries = Object.entries(read.files)
  if (!Object.hasOwn(read.files, TEAM_FILE))
    throw new ApiError(400, `the files have no ${TEAM_FILE}: that is the name of a team's main file`)
  if (entries.length > TEAM_LIMITS.files)
    throw new ApiError(413, `${entries.length} files: a team may have ${TEAM_LIMITS.files}`)
  const octets = entries.reduce((sum, [path, text]) => sum + Buffer.byteLength(path + text), 0)
  const max = Math.min(TEAM_LIMITS.octets, Math.floor(TEAM_LIMITS.sharedOctets / configuration.teams!.length))
  if (octets <= max) return read.files
  throw new ApiError(
    413,
    `the files have ${formatNumber(octets)} bytes: a team of this fleet may have ${formatNumber(max)}`,
  )
}

/**
 * Throws an ApiError if the stored texts take more than the team's part of a compressed revision. With their previous files, all teams
 * together leave half of it to the platform.
 */
export async function refuseBulky(
  { compression }: Host,
  { teams = [] }: Configuration,
  files: TeamTexts,
): Promise<void> {
  const { length } = (await compressRevision(compression, { files })).gzipped
  const max = Math.floor(PACKED_OCTETS_MAX / 4 / teams.length)
  if (length > max)
    throw new ApiError(
      413,
      `the files have ${formatNumber(length)} bytes when compressed: a team of this fleet may have ${formatNumber(max)}`,
    )
}

/** The revision with other files of one team. Its present files become its previous ones, and it is no longer overruled. */
export function withTeamTexts(
  { files, filesFormat, teams }: RevisionFiles,
  team: string,
  texts: TeamTexts,
): RevisionFiles {
  return {
    files,
    filesFormat,
    teams: { ...teams, [team]: { files: texts, previous: filesOfTeam(teams, team)?.files ?? {} } },
  }
}

/**
 * What a team learns of the problems of a whole revision: those of its own files, by their paths. Only if these do not explain a
 * refusal, it gets the errors elsewhere, without their lines.
 */
export function problemsFor(team: string, problems: readonly Problem[]): readonly Problem[] {
  const own = problems.flatMap((problem) => {
    const found = readTeamFileName(problem.position.file)
    return found?.team === team ? { ...problem, position: { ...problem.position, file: found.path } } : []
  })
  return own.some(isErrorProblem)
    ? own
    : [...own, ...problems.filter(isErrorProblem).map(({ sourceLine: _, ...problem }) => problem)]
}
