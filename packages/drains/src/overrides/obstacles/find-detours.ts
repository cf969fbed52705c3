import type { DetourBody } from '@windrose/api'
import { clientClassesOf, listDependants } from '@windrose/guarantees'
import {
  type ClientClass,
  decide,
  type Family,
  type HealthTable,
  healthOf,
  isDrained,
  presentResult,
  type Service,
  Verdict,
} from '@windrose/steering'
import { formatList } from '@windrose/text'
import type { DrainedTarget } from './drained-target.ts'

type Kind = DetourBody['kind']

/**
 * Finds the clients that a drain sends elsewhere than to a healthy site in service. It asks the code that answers for each class of
 * clients, with the tables `before` and `after` the drain. Clients that fared as badly before are left out.
 */
export function findDetours(target: DrainedTarget, before: HealthTable, after: HealthTable): readonly DetourBody[] {
  return target.services.flatMap((service) => {
    const found = new Map<string, DetourBody>()
    for (const { clients, families } of listDependants(service, clientClassesOf(service, target.index.maps))) {
      for (const family of families) {
        for (const client of clients) {
          const fates = listFates(target, service, family, client, after)
          const earlier = fates.length === 0 ? [] : listFates(target, service, family, client, before)
          for (const { kind, site } of fates) {
            if (kind !== 'stays' && earlier.some((detour) => detour.kind === kind)) continue
            const { sites = [] } = found.get(`${family} ${kind}`) ?? {}
            const all = site === undefined || sites.includes(site) ? sites : [...sites, site]
            found.set(`${family} ${kind}`, { service: service.name, family, kind, sites: all })
          }
        }
      }
    }
    return [...found.values()]
  })
}

function listFates(
  { index, rows }: DrainedTarget,
  service: Service,
  family: Family,
  client: ClientClass,
  health: HealthTable,
): readonly { readonly kind: Kind; readonly site?: string }[] {
  const { endpoints, sites } = index.configuration
  const { variants } = decide(service, family, client, health, index.table.shares)
  if (variants.length === 0) return [{ kind: 'no_address' }]
  return variants.flatMap((variant): { kind: Kind; site?: string }[] => {
    if (variant.endpoints.length === 0) return [{ kind: 'no_address' }]
    return variant.endpoints.flatMap(({ index: row }) => {
      const cell = healthOf(health, row, client.view)
      const site = sites[endpoints[row]!.site]?.name ?? ''
      if (presentResult(cell) === Verdict.down)
        return variant.endpoints.every(
          ({ index }) => presentResult(healthOf(health, index, client.view)) === Verdict.down,
        )
          ? { kind: 'down', site }
          : []
      return rows.has(row) ? { kind: 'stays', site } : !isDrained(cell) ? [] : { kind: 'drained', site }
    })
  })
}

/** The warning about a detour. Only the loss of an address names its family, because the other kinds mostly hit both. */
export function describeDetour({ service, family, kind, sites }: DetourBody): string {
  if (kind === 'no_address') return `${service}: some clients lose their ${family === 'ipv4' ? 'IPv4' : 'IPv6'} address`
  if (kind === 'stays') return `${service}: some clients stay at ${formatList(sites)}`
  return `${service}: clients go to ${formatList(sites, 5)}, which ${sites.length > 1 ? 'are' : 'is'} ${kind}`
}
