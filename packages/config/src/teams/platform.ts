import { type Name, nameKey, readName } from '@windrose/dns'
import { serviceOfId } from '@windrose/text'
import { type Compilation, reportError } from '../compilation.ts'
import type { TeamGrant } from '../ownership/team.ts'
import { findMachineResources } from '../revision/machine-resources.ts'
import type { Settings } from '../schema/settings.ts'
import { asciiName } from '../values/ascii-host.ts'
import { listSteerFileEntries } from '../zones/compile-steer-file.ts'
import { readApex } from './read-team.ts'
import { listUsedChecks, listUsedServices, type NameReference } from './references.ts'

/** The platform's own settings, as the files of teams are held against them. */
export class PlatformSettings {
  readonly settings: Settings
  readonly grants: readonly TeamGrant[]
  /** The checks that a team may use only if its grant lists them. */
  readonly guardedChecks: ReadonlySet<string>
  readonly #compilation: Compilation
  readonly #zones = new Map<string, string>()
  /** Services by list and name. */
  readonly #steered = new Map<string, string>()
  readonly #usedServices: NameReference[]

  constructor(compilation: Compilation, grants: readonly TeamGrant[]) {
    const { settings } = compilation
    this.#compilation = compilation
    this.settings = settings
    this.grants = grants
    const local = findMachineResources(compilation).flatMap(({ path }) => (path[0] === 'checks' ? String(path[1]) : []))
    // The load that a team's endpoints report would move the clients of other teams.
    const load = listLoadChecks(settings).map(({ name }) => name)
    // All endpoints with the same push check and address share one result.
    const pushed = Object.keys(settings.checks).filter((name) => settings.checks[name]!.type === 'push')
    this.guardedChecks = new Set([...local, ...load, ...pushed])
    this.#usedServices = [...listUsedServices(settings)]
    for (const [key, zone] of Object.entries(settings.zones)) {
      const apex = readApex(key)
      if (apex === undefined) continue
      this.#zones.set(nameKey(apex), key)
      const listed = listSteerFileEntries(compilation, key, zone)
      for (const [text, service] of [...Object.entries(zone.steer), ...listed])
        this.#steered.set(steeredKey('steer', text, apex), service)
      for (const [text, service] of Object.entries(zone.templates ?? {}))
        this.#steered.set(steeredKey('templates', text, apex), service)
      for (const name of new Set(listed.map(([, service]) => serviceOfId(service)))) {
        this.#usedServices.push({ path: ['zones', key, 'steer_file'], name })
      }
    }
  }

  /** The key in `settings.zones` of the zone with this apex. */
  zoneOf(apex: Name): string | undefined {
    return this.#zones.get(nameKey(apex))
  }

  /** The service that the platform itself has for a name or a pattern of hosts. */
  serviceOf(list: NameList, text: string, apex: Name): string | undefined {
    return this.#steered.get(steeredKey(list, text, apex))
  }

  /**
   * Reports where the platform's file uses a service or a check of a team. The team would decide about other names than its own, and
   * a server could not start with the platform's file alone.
   */
  refuseUseOfTeams(ownerOf: (section: 'checks' | 'services', name: string) => string | undefined): void {
    const { settings } = this
    const used = {
      services: this.#usedServices,
      checks: [...listUsedChecks(settings.services), ...listLoadChecks(settings)],
    }
    for (const section of ['services', 'checks'] as const) {
      for (const { path, name } of used[section]) {
        const team = Object.hasOwn(settings[section], name) ? undefined : ownerOf(section, name)
        if (team === undefined) continue
        const hint = "only the team's file can use it; move this entry there"
        reportError(this.#compilation, path, `"${name}" belongs to team ${team}`, hint)
      }
    }
  }
}

/** The keys of a zone that give names to services. */
export type NameList = 'steer' | 'templates'

function steeredKey(list: NameList, text: string, apex: Name): string {
  const name = readName(asciiName(text), apex)
  return `${list} ${'problem' in name ? text : nameKey(name)}`
}

function listLoadChecks({ sites }: Settings): readonly NameReference[] {
  return Object.entries(sites).flatMap(([site, { capacity }]) => {
    const source = typeof capacity === 'object' ? capacity.source : undefined
    return typeof source === 'object'
      ? { path: ['sites', site, 'capacity', 'source', 'check'], name: source.check }
      : []
  })
}
