import { formatName, type Name, parentName, readName } from '@windrose/dns'
import { type Compilation, isKnownEntry, reportError } from '../compilation.ts'
import { readPrefixes } from '../geo/read-prefixes.ts'
import type { TeamGrant } from '../ownership/team.ts'
import { suggest } from '../problems/hint.ts'
import { asciiName } from '../values/ascii-host.ts'
import type { DocumentPath } from '../yaml/document-path.ts'

/** The section `teams`. Refuses a name that two teams would own. */
export function compileGrants(compilation: Compilation): readonly TeamGrant[] {
  const { teams = {}, checks: known } = compilation.settings
  const granted: GrantedName[] = []
  const grants = Object.entries(teams).map(([team, { names, networks, checks }]): TeamGrant => {
    const path = ['teams', team]
    for (const [i, check] of checks.entries()) {
      if (isKnownEntry(compilation, 'checks', check)) continue
      const hint = suggest(check, () => Object.keys(known), 'give it an entry in "checks"')
      reportError(compilation, [...path, 'checks', i], `there is no check "${check}"`, hint)
    }
    const own = names.flatMap((text, i) => readGranted(compilation, team, [...path, 'names', i], text) ?? [])
    for (const ownName of own) granted.push(ownName)
    return {
      name: team,
      names: own.map(({ text }) => text),
      networks: readPrefixes(compilation, [...path, 'networks'], networks),
    }
  })
  refuseOverlaps(compilation, granted)
  return grants
}

interface GrantedName {
  readonly team: string
  readonly path: DocumentPath
  readonly name: Name
  readonly text: string
}

function readGranted(
  compilation: Compilation,
  team: string,
  path: DocumentPath,
  written: string,
): GrantedName | undefined {
  const name = readName(asciiName(written.replace(/\.?$/, '.')))
  const text = 'problem' in name ? '' : formatName(name).toLowerCase()
  if (!('problem' in name) && /^(\*\.)?([^*.]+\.)+$/.test(text)) return { team, path, name, text }
  const hint = 'write a full name, such as shop.example.com, or "*.shop.example.com" for all names below it'
  reportError(
    compilation,
    path,
    `not a name: ${'problem' in name ? name.problem : 'a * must be the whole first label'}`,
    hint,
  )
  return undefined
}

function refuseOverlaps(compilation: Compilation, granted: readonly GrantedName[]): void {
  const first = new Map(granted.toReversed().map((grantedName) => [grantedName.text, grantedName]))
  for (const { team, path, name, text } of granted) {
    const covering = [text]
    for (let above = parentName(name); above.length > 1; above = parentName(above)) {
      covering.push(`*.${formatName(above).toLowerCase()}`)
    }
    const other = covering
      .map((text) => first.get(text))
      .find((candidate) => candidate !== undefined && candidate.team !== team)
    if (other === undefined) continue
    reportError(compilation, path, `team ${other.team} has ${other.text} already`, 'a name belongs to one team')
  }
}
