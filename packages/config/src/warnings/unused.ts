import { serviceOfId } from '@windrose/text'
import { type Compilation, reportAtKey, reportMistake } from '../compilation.ts'
import { type CheckRuleSettings, checkNamesIn } from '../schema/check-rule.ts'
import type { PoolSettings, ServiceSettings } from '../schema/service.ts'
import { valueAt } from '../yaml/source-document.ts'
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
  const usedServices = new Set([...steered, ...nested, ...lastResorts, ...templates].map((name) => serviceOfId(name)))
  // The platform keeps sites and checks for its teams, whose files may not be at hand.
  const isShared = settings.teams !== undefined
  if (!hasNetworkFiles && !isShared) warn(compilation, 'sites', usedSites, 'no service has a pool here')
  if (!isShared) reportUnusedChecks(compilation, usedChecks)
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

const UNUSED_CHECK = 'no service uses this check'

/** Beside a service that lacks checks, an unused one was probably meant for it. Its dead addresses would then count as healthy. */
function reportUnusedChecks(compilation: Compilation, used: ReadonlySet<string>): void {
  const { checks, services } = compilation.settings
  const service = Object.keys(services).find((name) => lacksChecks(compilation, name, services[name]!))
  if (service === undefined) {
    warn(compilation, 'checks', used, UNUSED_CHECK)
    return
  }
  for (const name of Object.keys(checks).filter((check) => !used.has(check))) {
    const path = ['checks', name]
    const message = `${UNUSED_CHECK}, and errors of service ${service} go unnoticed because it has no checks`
    const hint = `add "checks: [${name}]" to the service, or "checks: []" if it needs none`
    reportMistake(compilation, { path, at: { path, part: 'key' }, message, hint })
  }
}

/** Whether a service has several addresses, and neither it nor any endpoint has the key `checks`. A nested service has its own. */
function lacksChecks({ document }: Compilation, name: string, { pools }: ServiceSettings): boolean {
  if (valueAt(document, ['services', name, 'checks']) !== undefined) return false
  const endpoints = Object.values(pools).flatMap((pool) =>
    'service' in pool ? [] : 'length' in pool ? pool : pool.endpoints,
  )
  if (endpoints.length === 0 || endpoints.some(({ checks }) => checks !== undefined)) return false
  const addresses = new Set(endpoints.map(({ address, cname, alias }) => address ?? cname ?? alias))
  return addresses.size > 1 || Object.values(pools).some((pool) => 'service' in pool)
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
