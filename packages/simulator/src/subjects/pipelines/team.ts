import { addressAt, type FleetLayout } from '../../layout.ts'
import { ZONE } from '../../world/configuration.ts'

/** The name of the team, of its token, and of the service that it deploys. */
export const TEAM = 'cart'
/** The TTL of the team's service. */
export const TTL_MS = 5000
/** How long the team's clients keep an address after its TTL. */
export const LINGER_MS = 4000
/** The team's other service. It has no checks, so only overrides change its answers. */
export const UNCHECKED = { service: 'cart-db', label: 'db.cart', hosts: [2, 3] } as const

/** Returns the address of one of the team's machines at a site. */
export function addressOf(layout: FleetLayout, site: string, host = 1): string {
  return addressAt(layout, site, 81, host)
}

/** Returns the team's file, with pools at these sites. */
export function teamFile(layout: FleetLayout, sites: readonly string[]): string {
  const home = sites[0]!
  const { service, label, hosts } = UNCHECKED
  const pools = Object.fromEntries(sites.map((site) => [site, [addressOf(layout, site)]]))
  return JSON.stringify({
    services: {
      [TEAM]: { policy: 'all', checks: ['tcp'], ttl: `${TTL_MS / 1000}s`, linger: `${LINGER_MS}ms`, pools },
      [service]: { policy: 'all', pools: { [home]: hosts.map((host) => addressOf(layout, home, host)) } },
    },
    zones: { [ZONE]: { steer: { [TEAM]: TEAM, [label]: service } } },
  })
}
