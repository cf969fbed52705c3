import { formatName, isWithin, parentName, readName } from '@windrose/dns'
import type { Service } from '@windrose/steering'
import { type Compilation, isLeftOut, reportAtKey, reportError } from '../compilation.ts'
import { explainNoService } from '../services/draft-service.ts'
import { asciiName } from '../values/ascii-host.ts'
import { readHostPattern, type Template } from '../values/template.ts'

/** The templates of all zones. */
export function compileTemplates(compilation: Compilation, services: readonly Service[]): readonly Template[] {
  const templates = new Map<string, Template>()
  for (const [zone, settings] of Object.entries(compilation.settings.zones)) {
    if (settings.templates === undefined) continue
    const apex = readName(asciiName(zone.replace(/\.?$/, '.')))
    if ('problem' in apex) continue
    for (const [pattern, name] of Object.entries(settings.templates)) {
      const path = ['zones', zone, 'templates', pattern]
      const refuse = (message: string, hint: string): void =>
        reportAtKey(compilation, { severity: 'error', path, message, hint })
      const service = services.find((candidate) => candidate.name === name)?.index
      if (service === undefined && !isLeftOut(compilation, 'services', name)) {
        const { message, hint } = explainNoService(services, name)
        reportError(compilation, path, message, hint)
      }
      const { owner, suffix = '' } = readHostPattern(pattern, apex) ?? {}
      const text = `*${suffix}.`
      if (owner === undefined) {
        refuse('not a pattern of host names', 'a pattern is "*" or starts with "*.", such as "*.apps"')
      } else if (!isWithin(parentName(owner), apex)) {
        refuse(`${text} is outside the zone`, 'write it relative to the zone, such as "*.apps"')
      } else if (templates.has(suffix)) refuse(`${text} has a template already`, 'keep one of them')
      else if (service !== undefined) templates.set(suffix, { suffix, zone: formatName(apex).toLowerCase(), service })
    }
  }
  return [...templates.values()]
}
