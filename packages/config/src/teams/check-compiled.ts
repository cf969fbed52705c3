import { concatNames, formatName, isWithin, type Name, nameKey, parentName, readName } from '@windrose/dns'
import type { Position } from '@windrose/text'
import { findName, linkZones, nodeCount, nodeName, nodeRrsetCount, nodeService, type ZoneSet } from '@windrose/zone'
import { type Compilation, reportAtKey } from '../compilation.ts'
import type { Configuration } from '../configuration.ts'
import { type Team, teamOfName } from '../ownership/team.ts'
import { readHostPattern, templateOf } from '../values/template.ts'
import { positionOf } from '../yaml/source-document.ts'
import type { ConfiguredZone } from '../zones/sign-zone.ts'
import { readApex } from './read-team.ts'

/** Reports what a team has beyond its grant, as far as only the compiled configuration shows it. */
export function checkCompiledTeam(
  compilation: Compilation,
  { services, templates }: Pick<Configuration, 'services' | 'templates'>,
  team: Team,
): void {
  const own = new Set(team.services)
  for (const { name } of services.filter((service) => own.has(service.name))) {
    const template = templateOf(templates, name)
    if (template !== undefined && !own.has(services[template.service]!.name)) {
      const message = `the name is that of a host of the template *${template.suffix}`
      reportAtKey(compilation, { severity: 'error', path: ['services', name], message, hint: 'choose another name' })
    }
  }
}

/**
 * Refuses a team's name that takes a name of somebody else away from a wildcard. A name exists as soon as one below it does, and a
 * wildcard answers only for names that do not exist (RFC 4592 section 2.2).
 */
export function refuseHidingWildcards(
  compilation: Compilation,
  zones: readonly ConfiguredZone[],
  teams: readonly Team[],
  team: Team,
): void {
  const linked = linkZones(zones)
  const records = [...(compilation.teams?.records.values() ?? [])].flat()
  const own = [...zones.flatMap(({ steered }) => steered), ...records, ...listPatterns(compilation)].filter(
    ({ owner, position }) => position.file.startsWith('team:') && teamOfName(teams, owner) === team,
  )
  const judged = new Set<string>()
  for (const { owner, position } of own) {
    const apex = zones[findName(linked, owner)?.zone ?? -1]?.apex ?? owner
    for (
      let above = parentName(owner);
      above.length > apex.length && !judged.has(nameKey(above));
      above = parentName(above)
    ) {
      judged.add(nameKey(above))
      const wildcard = concatNames(ASTERISK, parentName(above))!
      if (teamOfName(teams, above) === team || (findName(linked, wildcard)?.node ?? -1) < 0) continue
      if (existsWithout(linked, above, (name) => teamOfName(teams, name) === team)) continue
      const message = `with ${formatName(owner)}, the wildcard ${formatName(wildcard)} would no longer answer for ${formatName(above)}`
      const hint = `ask the platform to give ${formatName(above)} records of its own, or to grant it`
      compilation.problems.push({ severity: 'error', position, message, hint })
    }
  }
}

/** Each host of a template will be such a name. */
function listPatterns({ settings, document }: Compilation): readonly { owner: Name; position: Position }[] {
  return Object.entries(settings.zones).flatMap(([zone, { templates = {} }]) =>
    Object.keys(templates).map((pattern) => ({
      owner: readHostPattern(pattern, readApex(zone)!)!.owner,
      position: positionOf(document, ['zones', zone, 'templates', pattern], 'key'),
    })),
  )
}

const ASTERISK = readName('*.') as Name

/** Whether a name has records, or one below it does, apart from the names that `isOwn`. */
function existsWithout(zones: ZoneSet, name: Name, isOwn: (name: Name) => boolean): boolean {
  const { image, node: top } = findName(zones, name)!
  for (let node = 0; node < nodeCount(image); node++) {
    if (nodeService(image, node) < 0 && nodeRrsetCount(image, node) === 0) continue
    const other = nodeName(image, node)
    if (node === top || (isWithin(other, name) && !isOwn(other))) return true
  }
  return false
}
