import { SETTLE_ALL_MS, SETTLE_MS } from '../../evidence/truth.ts'
import type { SimulatedHistory } from '../../history.ts'
import { addressAt } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'

/** A service with static pools. It is steered under its own name. */
export interface Steered {
  readonly name: string
  /** The addresses that a client at a site may get. */
  readonly allowedAt: (site: string) => readonly string[]
  /** Its answers have followed a change by then. */
  readonly settleMs: number
}

/** A TCP check with the default intervals. The layout decides whether it also gets `down_after`. */
export const INIT_CHECK: object = { type: 'tcp', port: 443, interval: '5s', fast_interval: '1s' }

/** The address of `web` at each site. */
export function webAddresses({ layout }: Pick<SimulatedHistory, 'layout'>): readonly string[] {
  return layout.sites.map((site) => addressAt(layout, site, 0, 1))
}

function webPools(history: SimulatedHistory): Record<string, string[]> {
  return Object.fromEntries(webAddresses(history).map((address, i) => [history.layout.sites[i]!, [address]]))
}

function steer({ settings }: SimulatedHistory, name: string, service: object): void {
  settings.services[name] = service
  settings.zone.steer[name] = name
}

/** Adds the service `web`. `web` has one endpoint at each site and answers with all that are up, so its answers show every verdict. */
export function addWeb(history: SimulatedHistory): Steered {
  const own = webAddresses(history)
  for (const address of own) history.addresses.push(address)
  steer(history, 'web', { policy: 'all', checks: ['tcp'], on_all_down: 'servfail', pools: webPools(history) })
  return { name: 'web', allowedAt: () => own, settleMs: SETTLE_MS }
}

/** Adds the service `held`. `held` has the endpoints of `web`, and manual failback. */
export function addHeld(history: SimulatedHistory): void {
  steer(history, 'held', { policy: { failover: { failback: 'manual' } }, checks: ['tcp'], pools: webPools(history) })
}

/** Adds the service `app`. `app` is drawn: its sites, pools, policy and check, and perhaps a fence, an inner service and capacities. */
export function addApp(history: SimulatedHistory, draw: RandomStream): Steered {
  const { layout, settings } = history
  const sites = draw.some(layout.sites, draw.pick([1, 2, 2, 2, 3, 3]))
  const own = new Map(
    sites.map((site) => [
      site,
      Array.from({ length: draw.pick([1, 2, 3]) }, (_, i) => addressAt(layout, site, 0, 10 + i)),
    ]),
  )
  for (const address of [...own.values()].flat()) history.addresses.push(address)
  settings.checks['init'] = INIT_CHECK
  const check = draw.pick(['tcp', 'init', 'init'])
  const pools: Record<string, object> = Object.fromEntries(own)
  const policy = draw.pick<string | object>(['all', 'nearest', 'nearest', { failover: sites }])
  if (policy !== 'all' && draw.chance(0.3)) {
    settings.services['inner'] = { policy: 'all', checks: [check], pools: { [sites[0]!]: pools[sites[0]!] } }
    pools[sites[0]!] = { service: 'inner' }
  }
  const capacity = draw.pick(['on', 'off', 'off'])
  if (capacity === 'on') for (const site of sites) settings.sites[site] = { ...settings.sites[site], capacity: 1 }
  const fence = draw.chance(0.3)
    ? { clients: draw.pick(layout.sites), sites: sites.slice(0, draw.between(1, 2)) }
    : undefined
  const areas = fence && {
    [`${addressAt(layout, fence.clients, 255, 0)}/24`]: { sites: fence.sites, fence: 'on' },
    default: [],
  }
  // A service without endpoints of its own may have no `checks`.
  const checks = Object.values(pools).some(Array.isArray) && { checks: [check] }
  steer(history, 'app', { policy: areas ? [{ geo: { areas } }, policy] : policy, ...checks, pools, capacity })
  return {
    name: 'app',
    allowedAt: (site) => (site === fence?.clients ? fence.sites : sites).flatMap((allowed) => own.get(allowed)!),
    settleMs: check === 'tcp' ? SETTLE_MS : SETTLE_ALL_MS,
  }
}

/** Adds the service `leased`. `leased` is like `web`, but its pool at one site is empty. Returns the address that may register there. */
export function addLeased(history: SimulatedHistory, site: string): string {
  const address = addressAt(history.layout, site, 0, 20)
  history.addresses.push(address)
  steer(history, 'leased', { policy: 'all', checks: ['tcp'], pools: { ...webPools(history), [site]: [] } })
  return address
}
