import type { SimulatedHistory } from '../../history.ts'
import { addressAt, type FleetLayout } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import { GRAY_KEYS } from '../../world/configuration.ts'
import type { Family } from '../../world/user.ts'

/** A service as the judges know it. It is steered under its own name. */
export interface DrawnService {
  readonly name: string
  /** In the order of `failover`. */
  readonly pools: readonly DrawnPool[]
  readonly policy: 'failover' | 'manual' | 'nearest' | 'all'
  readonly check: CheckName
  /** With a push check: each endpoint reports to every server, as the manual advises. */
  readonly pushesToAll?: boolean
  /** A probed check has GRAY_KEYS. Services share their checks, so all of a history must agree. */
  readonly hasGrayKeys?: boolean
  readonly panic: number
  readonly missingFamily: 'same_site' | 'next_site'
  /** The clients at one site may use only some sites. */
  readonly fence?: { readonly clients: string; readonly sites: readonly string[] } | undefined
}

/** The endpoints of a drawn service at one site. */
export interface DrawnPool {
  /** The service in whose `pools` the endpoints are written. For a nested pool that is the inner one. */
  readonly owner: string
  readonly site: string
  readonly addresses: readonly string[]
  /** One of the addresses, at which no machine has ever answered. */
  readonly spare?: string | undefined
  /** The endpoints are in the configuration, in the list of a site that reports readiness, or in a list with a lease. */
  readonly feed: 'file' | 'site' | 'lease'
  readonly minHealthy?: number | undefined
}

/** The users of one service and one family at one site. */
export interface DrawnClient {
  readonly service: DrawnService
  readonly family: Family
  readonly site: string
  /** The area of its fence. */
  readonly area: string | undefined
  /** The pools that it may use, in the order of `failover`. */
  readonly pools: readonly DrawnPool[]
  /** Their addresses of its family. */
  readonly addresses: readonly string[]
}

/** The lifetime of a pushed result. */
export const PUSH_TTL_MS = 10_000

/**
 * The timing of a check. A vantage has followed a change of an origin after `fallMs` or `riseMs`. Both include the wait for the next probe.
 */
export interface Timing {
  readonly intervalMs: number
  readonly fallMs: number
  readonly riseMs: number
}

/** The names of the checks that drawn services use. */
export type CheckName = 'quick' | 'usual' | 'patient' | 'pushed'

/** The checks of drawn services, with their timing. */
export const CHECKS: Readonly<Record<CheckName, Timing & { readonly keys: object }>> = {
  quick: probed(1000, { timeout: '500ms', rise: 1, fall: 2 }, { fallMs: 6000, riseMs: 2000 }),
  usual: probed(2000, { timeout: '1s', fast_interval: '1s', rise: 2, fall: 2 }, { fallMs: 8000, riseMs: 5000 }),
  patient: probed(5000, { fast_interval: '1s' }, { fallMs: 20_000, riseMs: 11_000 }),
  pushed: { keys: { type: 'push', ttl: `${PUSH_TTL_MS}ms` }, intervalMs: 3000, fallMs: PUSH_TTL_MS, riseMs: 4000 },
}

function probed(intervalMs: number, keys: object, times: Omit<Timing, 'intervalMs'>): Timing & { keys: object } {
  return { keys: { type: 'http', interval: `${intervalMs}ms`, ...keys }, intervalMs, ...times }
}

/** Draws a service. Each feature is drawn by itself, so that any two of them meet in some service. */
export function drawService(
  layout: FleetLayout,
  number: number,
  draw: RandomStream,
  sizes: readonly number[] = POOL_SIZES,
): DrawnService {
  const name = `team${number}`
  const sites = draw.some(layout.sites, draw.pick([1, 2, 2, 2, 2, 3, 3]))
  const policy = draw.pick(['failover', 'failover', 'manual', 'manual', 'nearest', 'all'] as const)
  const hasIpv6 = draw.chance(0.35)
  const pools = sites.map((site): DrawnPool => {
    const count = draw.pick(sizes)
    const hosts = Array.from({ length: count }, (_, i) => i + 1)
    const ipv4 = (host: number): string => addressAt(layout, site, FIRST_SUBNET + number, host)
    const ipv6 = (host: number): string =>
      `2001:db8:${layout.sites.indexOf(site) + 1}:${FIRST_SUBNET + number}::${host}`
    const families = hasIpv6 && draw.chance(0.8) ? [ipv4, ipv6] : [ipv4]
    const spare = draw.chance(0.25) ? draw.pick(families)(99) : undefined
    return {
      owner: policy !== 'all' && draw.chance(0.2) ? `${name}-${site}` : name,
      site,
      addresses: [...families.flatMap((at) => hosts.map(at)), ...(spare === undefined ? [] : [spare])],
      spare,
      feed: draw.pick(['file', 'file', 'file', 'site', 'lease'] as const),
      minHealthy: count > 2 && draw.chance(0.3) ? 2 : undefined,
    }
  })
  const fence = { clients: draw.pick(layout.sites), sites: draw.some(sites, draw.pick([1, 1, 2])) }
  return {
    name,
    pools,
    policy,
    check: draw.pick(['quick', 'quick', 'usual', 'usual', 'patient', 'pushed'] as const),
    pushesToAll: draw.fork('pushes').chance(0.5),
    panic: draw.pick([0.5, 0.5, 0.5, 0]),
    missingFamily: draw.pick(['same_site', 'next_site'] as const),
    fence: draw.chance(0.4) ? fence : undefined,
  }
}

const POOL_SIZES = [1, 1, 1, 2, 2, 3, 3, 3, 4, 6]
const FIRST_SUBNET = 200

/** Writes a service into the configuration. */
export function configure(
  { layout, settings, addresses, preparations }: SimulatedHistory,
  service: DrawnService,
): void {
  const { name, pools, policy, check, panic, missingFamily, fence } = service
  const common = { checks: [check], panic, missing_family: missingFamily }
  const written = pools.map(({ owner, site, addresses: own, feed, minHealthy, spare }) => {
    for (const address of own) addresses.push(address)
    if (spare !== undefined) preparations.push(({ network }) => network.origins.set(spare, 'off'))
    const pool = { endpoints: feed === 'file' ? own : [], min_healthy: minHealthy }
    if (owner === name) return [site, pool]
    settings.services[owner] = { policy: 'all', ...common, pools: { [site]: pool } }
    return [site, { service: owner }]
  })
  const step = policy === 'manual' ? { failover: { failback: 'manual' } } : policy
  const areas = fence && { [areaOf(layout, fence.clients)]: { sites: [fence.sites], fence: 'on' }, default: [] }
  settings.checks[check] = { ...CHECKS[check].keys, ...(service.hasGrayKeys && check !== 'pushed' && GRAY_KEYS) }
  settings.services[name] = {
    policy: areas ? [{ geo: { areas } }, step] : step,
    // A service without endpoints of its own may have neither `checks` nor `panic`.
    ...(pools.some(({ owner }) => owner === name) ? common : { missing_family: missingFamily }),
    pools: Object.fromEntries(written),
  }
  settings.zone.steer[name] = name
}

function areaOf(layout: FleetLayout, site: string): string {
  return `${addressAt(layout, site, 255, 0)}/24`
}

/** The clients at the site of the fence and at one other site, for each family that the service has. */
export function clientsOf({ layout }: Pick<SimulatedHistory, 'layout'>, service: DrawnService): readonly DrawnClient[] {
  const { fence } = service
  const free = [...service.pools.map(({ site }) => site), ...layout.sites].find((site) => site !== fence?.clients)!
  const families = new Set(service.pools.flatMap(({ addresses }) => addresses.map(familyOf)))
  return (fence === undefined ? [free] : [free, fence.clients]).flatMap((site) => {
    const area = site === free ? undefined : areaOf(layout, site)
    const pools = service.pools.filter((pool) => site === free || fence!.sites.includes(pool.site))
    return [...families].map((family) => {
      const addresses = pools.flatMap((pool) => addressesOf(pool, family))
      return { service, family, site, area, pools, addresses }
    })
  })
}

/** The pools of a client from best to worst, as far as the judges know their order. */
export function preferenceOf({ service, pools, site }: DrawnClient): readonly DrawnPool[] {
  // `geo.networks` gives each client its own site first, in `nearest` and in a geo step.
  if (service.fence !== undefined || service.policy === 'nearest') {
    const own = pools.filter((pool) => pool.site === site)
    return own.length > 0 && pools.length <= 2 ? [...new Set([...own, ...pools])] : own
  }
  return pools
}

/** Returns the family of an address. */
export function familyOf(address: string): Family {
  return address.includes(':') ? 'ipv6' : 'ipv4'
}

/** Returns the addresses of one family in a pool. */
export function addressesOf({ addresses }: DrawnPool, family: Family): readonly string[] {
  return addresses.filter((address) => familyOf(address) === family)
}

/** The addresses of each machine of a pool. */
export function machinesOf({ addresses, spare }: DrawnPool): readonly (readonly string[])[] {
  const working = addresses.filter((address) => address !== spare)
  const hostOf = (address: string): string | undefined => address.split(/[.:]/).at(-1)
  return [...new Set(working.map(hostOf))].map((host) => working.filter((address) => hostOf(address) === host))
}
