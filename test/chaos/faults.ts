import type { Clients } from './clients.ts'
import { PORTS } from './network.ts'
import { ROLES, type Role, SITES, type World } from './world.ts'

/** A fault at one site. */
export interface Fault {
  readonly name: string
  /** Whether clients can no longer reach the site. */
  readonly loses: boolean
  /** The figure that the fault is there for. Such a fault does not count for the figures of failover. */
  readonly figure?: 'unconfirmed' | 'uplink' | 'resolver' | 'restart'
  /** In seconds. Default: until clients must have left the site, and a little longer. */
  readonly lastsS?: number
  /**
   * The packets that the Internet drops during the fault, as nftables matches. The arguments are the ports of the site and of the
   * next site.
   */
  readonly drops?: (port: string, next: string) => readonly string[]
  /** The packets that are dropped from the start of the world to its end. Only one site can have such a fault. */
  readonly always?: (port: string) => readonly string[]
  /** Begins the fault at the site. Resolves to a function that ends it. */
  readonly begin?: (world: World, site: number, clients: Clients) => Promise<End>
}

export type End = () => Promise<void>

const ports = (...roles: (keyof typeof PORTS)[]): string => `{ ${roles.map((role) => PORTS[role]).join(', ')} }`
const everything = (port: string): string[] => [`iifname ${port}`, `oifname ${port}`]

/** The loss of a data centre with everything in it. Its replacement starts with empty disks. */
export const BURNT: Fault = {
  name: 'burnt',
  loses: true,
  drops: everything,
  begin: async (world, site) => {
    const rebuild = await killed()(world, site)
    return async () => {
      world.wipe(site)
      await rebuild()
    }
  },
}

export const DRAINED: Fault = {
  name: 'drained',
  loses: true,
  lastsS: 3,
  begin: async (world, site) => {
    await world.verb(site, 'drain', `site:${SITES[site]}`, '--reason', 'chaos')
    return () => world.verb(site, 'override', 'clear', `site:${SITES[site]}`)
  },
}

export const FAULTS: readonly Fault[] = [
  DRAINED,
  { name: 'cut off from everything', loses: true, drops: everything },
  {
    name: 'cut off from everything but stores',
    loses: true,
    drops: (port) => everything(port).map((side) => `${side} th sport != ${PORTS.store} th dport != ${PORTS.store}`),
  },
  {
    name: 'origin reachable only from inside',
    loses: true,
    drops: (port) => [`oifname ${port} tcp dport ${PORTS.origin}`],
  },
  { name: 'origin killed', loses: true, begin: killed('origin') },
  { name: 'paused', loses: true, begin: paused },
  { name: 'starved: runs one second in six', loses: false, begin: starved },
  {
    name: 'outgoing packets blocked',
    loses: false,
    drops: (port) => [`iifname ${port} th sport != ${ports('dns', 'store', 'origin')}`],
  },
  {
    name: 'link to the next site cut',
    loses: false,
    drops: (port, next) => [`iifname ${port} oifname ${next}`, `iifname ${next} oifname ${port}`],
  },
  { name: 'cannot reach other stores', loses: false, drops: (port) => [`iifname ${port} tcp dport ${PORTS.store}`] },
  { name: 'reports all others as down', loses: false, drops: (port) => [`iifname ${port} tcp dport ${PORTS.origin}`] },
  { name: 'store killed, back empty', loses: false, begin: killed('store') },
  { name: 'name server and agent killed', loses: false, begin: killed('server', 'agent') },
  { name: 'all programs of all sites restarted', loses: false, begin: restarted },
]

export function killed(...roles: Role[]): (world: World, site: number) => Promise<End> {
  const which = roles.length === 0 ? ROLES : roles
  return async (world, site) => {
    world.signal(site, 'SIGKILL', which)
    await world.ended(site, which)
    return async () => world.start(site, which)
  }
}

async function paused(world: World, site: number): Promise<End> {
  world.signal(site, 'SIGSTOP')
  return async () => world.signal(site, 'SIGCONT')
}

async function starved(world: World, site: number): Promise<End> {
  let second = 0
  const timer = setInterval(() => {
    world.signal(site, second++ % 6 === 0 ? 'SIGCONT' : 'SIGSTOP', ['server', 'agent'])
  }, 1000)
  return async () => {
    clearInterval(timer)
    world.signal(site, 'SIGCONT')
  }
}

async function restarted(world: World): Promise<End> {
  const roles = ROLES.filter((role) => role !== 'origin')
  for (const site of world.sites) world.signal(site, 'SIGTERM', roles)
  await Promise.all(world.sites.map((site) => world.ended(site, roles)))
  for (const site of world.sites) world.start(site)
  return async () => {}
}
