import { type Compilation, reportAtKey } from '../compilation.ts'
import { type CheckRuleSettings, checkNamesIn } from '../schema/check-rule.ts'
import type { PoolSettings } from '../schema/service.ts'
import { steeredServices } from '../zones/compile-steer-file.ts'

/** Warns of entries that nothing refers to: they are left over, or a reference is missing. */
export function warnOfUnused(compilation: Compilation): void {
  const { settings, problems } = compilation
  // Not with errors: an invalid or unreadable reference may be the missing one.
  if (problems.some(({ severity }) => severity === 'error')) return
  const services = Object.values(settings.services)
  const networks = settings.geo.networks.filter((entry) => typeof entry !== 'string')
  const hasNetworkFiles = networks.length < settings.geo.networks.length
  const usedSites = new Set([
    ...services.flatMap(({ pools }) => Object.keys(pools)),
    ...networks.flatMap(({ sites }) => sites),
  ])
  const usedChecks = new Set(
    services
      .flatMap(({ checks, pools }) => [...checks, ...Object.values(pools).flatMap(checksOfPool)])
      .flatMap(checkNamesIn),
  )
  const nested = services.flatMap(({ pools }) =>
    Object.values(pools).flatMap((pool) => ('service' in pool ? [pool.service] : [])),
  )
  const steered = steeredServices(compilation)
  const lastResorts = services.map((service) => service.on_all_down)
  const templates = Object.values(settings.zones).flatMap((zone) => Object.values(zone.templates ?? {}))
  const usedServices = new Set([...steered, ...nested, ...lastResorts, ...templates].map((name) => name.split('/')[0]!))
  // The platform keeps sites and checks for its teams, whose files may not be at hand.
  const isShared = settings.teams !== undefined
  if (!hasNetworkFiles && !isShared) warn(compilation, 'sites', usedSites, 'no service has a pool here')
  if (!isShared) warn(compilation, 'checks', usedChecks, 'no service uses this check')
  warn(compilation, 'services', usedServices, 'no name is steered to this service')
  if (Object.keys(settings.zones).length === 0) {
    problems.push({
      severity: 'warning',
      position: { file: compilation.document.source.file, line: 1, column: 1 },
      message: 'there are no zones: every query is refused',
      sourceLine: '',
    })
  }
}

function checksOfPool(pool: PoolSettings): readonly CheckRuleSettings[] {
  if ('service' in pool) return []
  return ('length' in pool ? pool : pool.endpoints).flatMap(({ checks }) => checks ?? [])
}

type Section = 'sites' | 'checks' | 'services'

function warn(compilation: Compilation, section: Section, used: ReadonlySet<string>, message: string): void {
  for (const name of Object.keys(compilation.settings[section])) {
    if (used.has(name)) continue
    reportAtKey(compilation, { severity: 'warning', path: [section, name], message })
  }
}
