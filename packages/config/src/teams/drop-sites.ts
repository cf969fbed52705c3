import { parseServiceReference } from '@windrose/text'
import type { GeoAreaSettings } from '../schema/geo-step.ts'
import type { StepSettings, TierSettings } from '../schema/policy.ts'
import type { ServiceSettings } from '../schema/service.ts'
import type { TeamSettings } from '../schema/team.ts'
import { readTeamFileName } from './team-files.ts'

/** A team's settings without the sites that the platform has removed. */
export interface WithoutSites {
  readonly settings: TeamSettings
  readonly dropped: readonly { readonly service: string; readonly site: string }[]
  /** Only with `closesFences`: the areas whose clients now get no address. */
  readonly closed: readonly { readonly service: string; readonly area: string }[]
}

/**
 * Takes sites that no longer exist out of a team's pools and policies, so that no team keeps a site alive. A fence never widens: one
 * that loses its last site is left empty, which is an error, or with `closesFences` answers nothing.
 */
export function dropSites(
  settings: TeamSettings,
  isSite: (name: string) => boolean,
  closesFences: boolean,
): WithoutSites {
  const dropped: { service: string; site: string }[] = []
  const closed: { service: string; area: string }[] = []
  const isGone = (site: string, pool: ServiceSettings['pools'][string]): boolean => {
    if (!('service' in pool)) return !isSite(site)
    const { service, site: inner } = parseServiceReference(pool.service)
    if (inner === undefined || !Object.hasOwn(settings.services, service)) return false
    const target = settings.services[service]!.pools[inner]
    return target !== undefined && !('service' in target) && !isSite(inner)
  }
  const services = Object.entries(settings.services).map(([service, own]): [string, ServiceSettings] => {
    const gone = new Set(Object.entries(own.pools).flatMap(([site, pool]) => (isGone(site, pool) ? site : [])))
    if (gone.size === 0) return [service, own]
    for (const site of gone) dropped.push({ service, site })
    const close = closesFences ? (area: string): void => void closed.push({ service, area }) : undefined
    return [service, { ...own, pools: without(own.pools, gone), policy: stepsWithout(own.policy, gone, close) }]
  })
  const guarantees = settings.guarantees?.map((guarantee) => {
    const left = guarantee.served_by?.filter(isSite) ?? []
    return left.length === 0 ? guarantee : { ...guarantee, served_by: left }
  })
  return { settings: { ...settings, services: Object.fromEntries(services), guarantees }, dropped, closed }
}

/** The beginning of the warning of a dropped pool. */
export const NO_SITE = 'left out: the platform has no site'

/** The teams whose files still have a pool at a removed site, according to the warnings of a compilation. */
export function teamsWithRemovedSites(
  warnings: readonly { readonly file: string; readonly message: string }[],
): readonly string[] {
  const dropped = warnings.filter(({ message }) => message.includes(NO_SITE))
  return [...new Set(dropped.flatMap(({ file }) => readTeamFileName(file)?.team ?? []))]
}

function stepsWithout(
  steps: readonly StepSettings[],
  gone: ReadonlySet<string>,
  close: ((area: string) => void) | undefined,
): readonly StepSettings[] {
  return steps.map((step) => {
    if (typeof step === 'string') return step
    const { failover, nearest, geo } = step
    if (failover?.tiers !== undefined) return { failover: { ...failover, tiers: tiersWithout(failover.tiers, gone) } }
    if (nearest !== undefined) return { nearest: { ...nearest, bias: without(nearest.bias, gone) } }
    if (geo === undefined) return step
    const areas = Object.entries(geo.areas).map(([key, area]): [string, GeoAreaSettings<StepSettings>] => {
      const sites = tiersWithout(area.sites, gone)
      if (close !== undefined && (area.fence ?? geo.fence) && sites.length === 0 && area.sites.length > 0) {
        close(key)
        return [key, { sites, isRefused: true, isClosed: true }]
      }
      return [key, { ...area, sites, ...(area.policy && { policy: stepsWithout(area.policy, gone, close) }) }]
    })
    return { geo: { ...geo, areas: Object.fromEntries(areas) } }
  })
}

function tiersWithout(tiers: readonly TierSettings[], gone: ReadonlySet<string>): (string | string[])[] {
  return tiers.flatMap((tier) => {
    const left = [tier].flat().filter((site) => !gone.has(site))
    return left.length === 0 ? [] : [typeof tier === 'string' ? tier : left]
  })
}

function without<Value>(bySite: Readonly<Record<string, Value>>, gone: ReadonlySet<string>): Record<string, Value> {
  return Object.fromEntries(Object.entries(bySite).filter(([site]) => !gone.has(site)))
}
