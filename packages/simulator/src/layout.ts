import type { RandomStream } from './random-stream.ts'

/** Something that sends or receives packets. Callers, clients and endpoints are `other`. */
export interface NetworkMember {
  readonly role: 'server' | 'agent' | 'store' | 'other'
  readonly name: string
  /** One of the sites of its layout, or a place without endpoints. */
  readonly site: string
}

/** The sites of a simulated fleet, and where its servers, agents and stores stand. */
export interface FleetLayout {
  readonly sites: readonly string[]
  readonly servers: readonly NetworkMember[]
  readonly agents: readonly NetworkMember[]
  readonly stores: readonly NetworkMember[]
  /** Whether entries are signed, as in the fleets of `init`. */
  readonly isSigned: boolean
  /** Whether checks of the type http have `keep_connection`. */
  readonly keepsConnections?: boolean
  /** Whether probed checks have `down_after: 2s` by default. */
  readonly hasDownAfter?: boolean
}

/** The address that simulated machines use for their connectivity test. */
export const CONTROL_SERVER = '192.0.2.1:53'

/** The rest of the Internet: users, operators, control servers and the receiver of notices. It never fails. */
export const OUTSIDE: NetworkMember = { role: 'other', name: 'outside', site: 'outside' }

const SITES = ['ams', 'ord', 'sin', 'gru', 'syd']

/**
 * Returns the layout of a fleet. `servers`, `agents` and `stores` are their sites. Each site with a server has endpoints. By default each
 * server has a store beside it, as `init` writes it.
 */
export function layoutOf(
  servers: readonly string[],
  {
    agents = [],
    stores = servers,
    isSigned = true,
  }: { agents?: readonly string[]; stores?: readonly string[]; isSigned?: boolean } = {},
): FleetLayout {
  const members = (role: NetworkMember['role'], stem: string, sites: readonly string[]): NetworkMember[] =>
    sites.map((site, i) => ({ role, name: `${stem}${i + 1}`, site }))
  return {
    sites: [...new Set(servers)],
    servers: members('server', 'ns', servers),
    agents: members('agent', 'agent', agents),
    stores: members('store', 'store', stores),
    isSigned,
  }
}

/**
 * Draws the layout of a fleet. Small fleets are drawn most often: they are quicker to play, and have more ties. Signatures take a sixth of
 * the time.
 */
export function drawLayout(draw: RandomStream): FleetLayout {
  const servers = SITES.slice(0, draw.pick([2, 2, 2, 3, 3, 3, 3, 3, 4, 5]))
  const agents = draw.some(['nrt', 'jnb', servers[0]!], draw.pick([0, 0, 0, 1, 1, 2]))
  const stores = draw.pick([
    servers.slice(0, 3),
    servers.slice(0, 3),
    servers.slice(0, 2),
    servers.slice(0, 1),
    ['cloud'],
  ])
  return layoutOf(servers, { agents, stores, isSigned: draw.chance(0.25) })
}

/** Describes a layout in one line. */
export function formatLayout({ servers, agents, stores, isSigned, hasDownAfter }: FleetLayout): string {
  const members = [...servers, ...agents, ...stores].map(({ name, site }) => `${name} at ${site}`)
  return `${members.join(', ')}; entries are ${isSigned ? 'signed' : 'not signed'}${hasDownAfter ? '; checks have down_after' : ''}`
}

/** Returns the address of a host at a site. Each site has a network of its own, in which each subject takes the subnets that it needs. */
export function addressAt(layout: FleetLayout, site: string, subnet: number, host: number): string {
  return `10.${layout.sites.indexOf(site) + 1}.${subnet}.${host}`
}

/** Returns the address at which a server answers queries, if the vantages check that. */
export function nameServerAddress(layout: FleetLayout, server: NetworkMember): string {
  return addressAt(layout, server.site, 254, 1 + layout.servers.findIndex(({ name }) => name === server.name))
}

/** Returns the site of an address. The first site has 10.1.0.0/16 and 2001:db8:1::/48. */
export function siteOf(layout: FleetLayout, address: string): string {
  const number = address.includes(':') ? address.split(':')[2] : address.split('.')[1]
  return layout.sites[Number(number) - 1] ?? OUTSIDE.site
}

/** A machine at a site that is no part of the fleet. */
export function somebodyAt(site: string): NetworkMember {
  return { role: 'other', name: `somebody at ${site}`, site }
}
