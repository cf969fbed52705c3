import { hash } from 'node:crypto'
import { posix } from 'node:path'
import { escapeOddCharacters } from '@windrose/migrations'
import type { Configuration } from '../configuration.ts'
import { buildKey } from '../files/build-key.ts'

/** The texts of a team, by relative path. The main file is always `team.yaml`. */
export type TeamTexts = Readonly<Record<string, string>>

/** What a revision has of one team. */
export interface TeamFiles {
  /** Empty before the team's first apply. */
  readonly files: TeamTexts
  /** The files before its last rollout. They travel with every revision, so that the way back outlasts the ledger. */
  readonly previous?: TeamTexts
  /** An administrator has changed the platform although these files no longer fit. What does not fit is left out. */
  readonly isOverruled?: true
}

/** The files of all teams, by team. */
export type TeamsFiles = Readonly<Record<string, TeamFiles>>

/** The name of the main file of a team. */
export const TEAM_FILE = 'team.yaml'

/** The name of a team's file in a problem. No path of a revision has this form, and no file is read by it. */
export function nameTeamFile(team: string, path: string): string {
  return `team:${team}/${path}`
}

/** The team and the path that `nameTeamFile` was given. Undefined for any other file. */
export function readTeamFileName(file: string): { readonly team: string; readonly path: string } | undefined {
  const [, team, path] = /^team:([\w.-]+)\/(.+)$/s.exec(file) ?? []
  return team === undefined || path === undefined ? undefined : { team, path }
}

/** The path in a team's texts of a file that its main file names. */
export function pathInTeam(written: string): string {
  return posix.normalize(written)
}

/** The files of a team, if a revision has some. The name may be one such as `constructor`. */
export function filesOfTeam(teams: TeamsFiles | undefined, team: string): TeamFiles | undefined {
  return teams !== undefined && Object.hasOwn(teams, team) ? teams[team] : undefined
}

/** Stored texts as the team would write them today. They have no format, because that would change their hash: new ones stay as they are. */
export function upgradedTeamTexts(texts: TeamTexts): TeamTexts {
  const main = texts[TEAM_FILE]
  return main === undefined ? texts : { ...texts, [TEAM_FILE]: escapeOddCharacters(main) }
}

/** Whether a team has applied nothing, or an empty file. */
export function isBlankTeam(own: TeamFiles | undefined): boolean {
  return (own?.files[TEAM_FILE] ?? '').trim() === ''
}

type Hashes = Pick<Configuration, 'revision' | 'bareRevision'>

/** The hashes of the platform's files, extended by the files of the teams that are served. Without any they stay as they are. */
export function withTeamHashes<Own extends Hashes>(
  hashes: Own,
  teams: Configuration['teams'] = [],
  files?: TeamsFiles,
): Own & Pick<Configuration, 'platformHashes'> {
  const served = teams.flatMap(({ name }) => {
    const own = filesOfTeam(files, name)
    // The first server has the files in the order of the request, and the others in that of the packed revision.
    return own === undefined
      ? []
      : [[name, Object.entries(own.files).sort(([a], [b]) => (a < b ? -1 : 1)), own.isOverruled]]
  })
  if (served.length === 0) return hashes
  const ofTeams = buildKey(served)
  const extend = (digest: string): string => hash('sha256', digest + ofTeams, 'hex').slice(0, digest.length)
  const { revision, bareRevision } = hashes
  return {
    ...hashes,
    revision: extend(revision),
    bareRevision: bareRevision && extend(bareRevision),
    platformHashes: { revision, bareRevision },
  }
}
