import { type Configuration, teamOfService } from '@windrose/config'
import { isInGrantedNetworks, secretChecksOf } from '@windrose/snapshot'
import { listsAtSite } from './list-owners.ts'
import type { SiteSource } from './lists/site-report.ts'
import { listKey } from './lists/source-list.ts'
import type { SourceRegistry } from './lists/source-registry.ts'

/** Who lists addresses. */
export interface Registrant extends SiteSource {
  /** See `Listing.isUnapproved`. */
  readonly isUnapproved?: boolean
}

/**
 * Returns a test of whether an address of a service may receive the secrets of checks (`check-secrets.ts` of `snapshot`). It
 * remembers what it has read, so make one for each listing.
 *
 * An address that gets a secret already goes on getting it, whoever renews its list. Its source may list it for further services
 * with the same checks too, as a cluster does for each new application behind its ingress.
 */
export function approveAddresses(
  configuration: Configuration,
  registry: SourceRegistry,
  from: Registrant,
): (service: string, address: string) => boolean {
  const { site, source } = from
  /** Each entry is `CHECK ADDRESS`. */
  const receiving = new Set<string>()
  const noted = new Set<string>()
  const note = (service: string): void => {
    if (noted.has(service)) return
    noted.add(service)
    const state = registry.stateOf(listKey({ service, site, source }))
    // The service of a team has only the addresses in its networks, whatever the list says.
    if (state === undefined || teamOfService(configuration, service) !== undefined) return
    const known = [...state.list.endpoints, ...state.listed, ...state.held].filter((endpoint) => !endpoint.isUnapproved)
    for (const check of secretChecksOf(configuration, service))
      for (const { address } of known) receiving.add(`${check} ${address}`)
  }
  let hasNotedAll = false
  return (service, address) => {
    if (!from.isUnapproved || isInGrantedNetworks(configuration, { service, source, address })) return true
    const checks = secretChecksOf(configuration, service)
    if (checks.length === 0 || teamOfService(configuration, service) !== undefined) return false
    const receivesAll = (): boolean => checks.every((check) => receiving.has(`${check} ${address}`))
    note(service)
    if (!hasNotedAll && !receivesAll()) {
      hasNotedAll = true
      for (const list of listsAtSite(registry, from).own) note(list.service)
    }
    return receivesAll()
  }
}
