import { realpathSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import type { Problem } from '@windrose/text'
import { masterTextOf } from '../files/file-content.ts'
import { createFileReader } from '../files/file-reader.ts'
import { blankMachineSettings } from '../revision/blank-machine-settings.ts'
import { findInlineSecrets } from '../revision/inline-secrets.ts'
import { withoutMasterComments } from '../revision/remove-comments.ts'
import { octetsOfText, textOfOctets } from '../revision/revision-files.ts'
import { problemAt } from '../yaml/source-document.ts'
import { readTeam, readTeamMain } from './read-team.ts'
import { nameTeamFile, pathInTeam, TEAM_FILE, type TeamTexts } from './team-files.ts'

/** What a server stores of the texts that a team has sent: no comment, no secret, and no file that the main one does not name. */
export function storeTeamTexts(team: string, sent: TeamTexts, problems: Problem[]): TeamTexts | undefined {
  const found: Problem[] = []
  const read = readTeam(team, sent, found)
  // Warnings come again with the compilation.
  if (read === undefined) for (const problem of found) problems.push(problem)
  if (read === undefined) return undefined
  const main = blankMachineSettings(sent[TEAM_FILE] ?? '')
  const secrets = findInlineSecrets(nameTeamFile(team, TEAM_FILE), main)
  for (const problem of secrets) problems.push(problem)
  if (secrets.some(({ severity }) => severity === 'error')) return undefined
  const paths = Object.values(read.settings.zones).flatMap(({ records }) =>
    records === undefined ? [] : pathInTeam(records),
  )
  const bare = (path: string): string =>
    textOfOctets(octetsOfText(withoutMasterComments(masterTextOf(octetsOfText(sent[path] ?? '')))))
  return Object.fromEntries([[TEAM_FILE, main], ...paths.map((path) => [path, bare(path)])])
}

/** Reads a team's file from the disk, with the files of records that it names. It checks only the shape; a server compiles the rest. */
export function packTeam(file: string): { readonly files: TeamTexts } | { readonly problems: readonly Problem[] } {
  const reader = createFileReader()
  const read = reader.read(file)
  if ('problem' in read)
    return { problems: [{ severity: 'error', position: { file, line: 1, column: 1 }, message: read.problem }] }
  const problems: Problem[] = []
  const main = readTeamMain(file, read.text, problems)
  if (main === undefined) return { problems }
  const files = new Map([[TEAM_FILE, read.text]])
  const refusals = Object.entries(main.settings.zones).flatMap(([zone, { records }]) => {
    if (records === undefined) return []
    const refuse = (message: string): Problem =>
      problemAt(main.document, { severity: 'error', path: ['zones', zone, 'records'], message })
    const name = pathInTeam(records)
    const path = join(dirname(file), records)
    if (name === TEAM_FILE) return refuse(`${name} is the name of a team's main file: rename it`)
    const master = reader.readMaster(path)
    if ('problem' in master) return refuse(master.problem)
    // A link must not bring in any file of the machine that packs.
    const isOutside = [name, relative(realpathSync(dirname(file)), realpathSync(path))].some((relativePath) =>
      /^(\.\.)?\//.test(relativePath),
    )
    if (isOutside)
      return refuse(`${records} is outside ${dirname(file)}: move it there, and name it by a relative path`)
    files.set(name, textOfOctets(octetsOfText(master.text())))
    return []
  })
  return refusals.length > 0 ? { problems: refusals } : { files: Object.fromEntries(files) }
}
