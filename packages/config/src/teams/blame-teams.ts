import { basename } from 'node:path'
import { formatName, isWildcard, parentName, readName } from '@windrose/dns'
import type { Position, Problem } from '@windrose/text'
import { asciiName } from '../values/ascii-host.ts'
import { readChallengeName } from '../values/challenge-name.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { positionOf } from '../yaml/source-document.ts'
import { type ReadTeam, readApex } from './read-team.ts'
import { readTeamFileName } from './team-files.ts'

/** A team's files, and whether the entry at a path of its main file is served. */
export interface ServedTeam {
  readonly read: ReadTeam
  readonly keeps: (path: DocumentPath) => boolean
}

/** An entry of a team's files that is served under a name. */
interface NamedEntry {
  /** In lower case, with a final dot. */
  readonly name: string
  readonly position: Position
}

/**
 * Moves errors of the platform's zones to the team's entries that clash with them. The platform may have records within a grant, and a zone
 * reports a clash of two entries at either of them. A team can correct only its own, and only those can be left out.
 */
export function blameTeams(problems: readonly Problem[], teams: readonly ServedTeam[]): readonly Problem[] {
  const isOfPlatform = ({ severity, position }: Problem): boolean =>
    severity === 'error' && readTeamFileName(position.file) === undefined
  if (!problems.some(isOfPlatform)) return problems
  const byName = new Map<string, Position[]>()
  for (const { name, position } of teams.flatMap(listNamed)) {
    byName.getOrInsert(name, []).push(position)
  }
  return problems.flatMap((problem): Problem | readonly Problem[] => {
    if (!isOfPlatform(problem)) return problem
    const { message, hint = 'remove it', position: theirs } = problem
    const named = message
      .toLowerCase()
      .split(/[,:]? /)
      .flatMap((word) => byName.get(word) ?? [])
    const cited = named.filter(({ file, line }) => message.includes(`${file}:${line})`))
    if (named.length === 0) return problem
    return [...new Set(cited.length > 0 ? cited : named)].map((position) => ({
      severity: 'error',
      position,
      message: `this does not fit line ${theirs.line} of the platform's ${basename(theirs.file)}: ${message}`,
      hint,
    }))
  })
}

function listNamed({ read: { document, settings, records }, keeps }: ServedTeam): readonly NamedEntry[] {
  const steered = Object.entries(settings.zones).flatMap(([zone, { steer, acme }]) => {
    const apex = readApex(zone)!
    return [
      ...Object.keys(steer).map((text) => ({
        path: ['zones', zone, 'steer', text],
        owner: readName(asciiName(text), apex),
      })),
      ...acme.map((text, i) => ({ path: ['zones', zone, 'acme', i], owner: readChallengeName(text, apex) })),
    ].flatMap(({ path, owner }) =>
      keeps(path) && !('problem' in owner) ? { owner, position: positionOf(document, path, 'key') } : [],
    )
  })
  return [...steered, ...[...records.values()].flat()].flatMap(({ owner, position }) => {
    // A wildcard also exists if only a name below it has records.
    const names = [owner]
    for (let above = parentName(owner); above.length > 1; above = parentName(above))
      if (isWildcard(above)) names.push(above)
    return names.map((name) => ({ name: formatName(name).toLowerCase(), position }))
  })
}
