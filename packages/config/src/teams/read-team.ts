import { type FileRr, type Name, readMasterFile, readName } from '@windrose/dns'
import type { Problem } from '@windrose/text'
import { masterTextOf } from '../files/file-content.ts'
import { isErrorProblem } from '../problems/is-error.ts'
import { readShape } from '../read-settings.ts'
import { octetsOfText } from '../revision/revision-files.ts'
import { type TeamSettings, teamFileSchema } from '../schema/team.ts'
import { asciiName } from '../values/ascii-host.ts'
import { readSettingsText } from '../yaml/read-document.ts'
import { problemAt, type SourceDocument } from '../yaml/source-document.ts'
import { nameTeamFile, pathInTeam, TEAM_FILE, type TeamTexts } from './team-files.ts'

/** The files of one team, after their shape was checked. */
export interface ReadTeam {
  readonly document: SourceDocument
  readonly settings: TeamSettings
  /** By the key of the zone in `settings`. */
  readonly records: ReadonlyMap<string, readonly FileRr[]>
}

/** Reads a team's texts, and nothing else. Undefined if there is an error among the problems that it adds. */
export function readTeam(team: string, texts: TeamTexts, problems: Problem[]): ReadTeam | undefined {
  const main = readTeamMain(nameTeamFile(team, TEAM_FILE), texts[TEAM_FILE] ?? '', problems)
  if (main === undefined) return undefined
  const { document, settings } = main
  const found: Problem[] = []
  const records = new Map<string, readonly FileRr[]>()
  const used = new Set([TEAM_FILE])
  for (const [zone, { records: written }] of Object.entries(settings.zones)) {
    const origin = readApex(zone)
    const path = pathInTeam(written ?? '')
    if (written === undefined || origin === undefined) continue
    const refuse = (message: string, hint: string): void =>
      void found.push(problemAt(document, { severity: 'error', path: ['zones', zone, 'records'], message, hint }))
    if (used.has(path)) refuse(`${path} is used twice`, 'give each zone a file of its own')
    else if (!Object.hasOwn(texts, path))
      refuse(`${path} is not among the team's files`, 'name a file in the folder of this one')
    else {
      used.add(path)
      const read = readMasterFile({
        file: nameTeamFile(team, path),
        text: masterTextOf(octetsOfText(texts[path]!)),
        origin,
        toAscii: asciiName,
        include: () => ({ problem: "a team's records cannot use $INCLUDE" }),
        countGenerated: () => refuse(`${path} has $GENERATE`, "write a team's records out"),
      })
      records.set(zone, read.records)
      for (const problem of read.problems) found.push(problem)
    }
  }
  for (const problem of found) problems.push(problem)
  return found.some(isErrorProblem) ? undefined : { document, settings, records }
}

/** The main file alone. An empty one is valid: that is how a team removes all that it has. */
export function readTeamMain(file: string, text: string, problems: Problem[]): Omit<ReadTeam, 'records'> | undefined {
  const read = readSettingsText(file, text)
  const found = [...read.problems]
  const document = read.document && { ...read.document, value: read.document.value ?? {} }
  const { settings, findings = [] } = document === undefined ? {} : readShape(document, teamFileSchema)
  for (const finding of findings) found.push(problemAt(document!, finding))
  for (const problem of found) problems.push(problem)
  return document === undefined || settings === undefined || found.some(isErrorProblem)
    ? undefined
    : { document, settings }
}

/** The apex that a key of `zones` stands for; undefined if it is not a name. */
export function readApex(key: string): Name | undefined {
  const apex = readName(asciiName(key.replace(/\.?$/, '.')))
  return 'problem' in apex ? undefined : apex
}
