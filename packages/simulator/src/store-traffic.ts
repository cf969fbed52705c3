import { beginHistory, WARM_MS } from './history.ts'
import { addressAt, layoutOf } from './layout.ts'
import { play } from './play.ts'
import { call, read } from './world/user.ts'
import type { World } from './world/world.ts'

/** The size of a fleet whose endpoints register with leases. */
export interface LeasingFleet {
  readonly servers: number
  readonly leases: number
  readonly renewalMs: number
}

/** The largest fleet that the manual gives store traffic for. */
export const LARGE_FLEET: LeasingFleet = { servers: 30, leases: 10_000, renewalMs: 120_000 }

/** The store traffic that was measured for a fleet. */
export interface Traffic extends LeasingFleet {
  /** Of the server that reads most. */
  readonly octetsPerSecond: number
  readonly storeOctets: number
}

/**
 * Measures the store traffic of a fleet with leases. Machines register at once, each at one of the servers, and then renew at evenly spread
 * times. The second round of renewals is measured: the values that a server reads from the only store, without the octets of the protocol.
 */
export async function measureTraffic(fleet: LeasingFleet): Promise<Traffic> {
  const { servers, leases, renewalMs } = fleet
  const layout = layoutOf(
    Array.from({ length: servers }, (_, i) => `site${i}`),
    { stores: ['cloud'] },
  )
  const history = beginHistory(1, layout, 0)
  const [firstRound, secondRound, end] = [1, 2, 3].map((round) => 2 * WARM_MS + (round - 1) * renewalMs) as [
    number,
    number,
    number,
  ]
  for (let i = 0; i < leases; i++) {
    const service = `web${i % SERVICES}`
    const site = layout.sites[i % servers]!
    history.settings.services[service] ??= {
      policy: 'all',
      pools: Object.fromEntries(layout.sites.map((site) => [site, []])),
    }
    history.settings.zone.steer[service] = service
    const path = `services/${service}/pools/${site}/endpoints/${addressAt(layout, site, i >> 8, i & 255)}`
    const run = async (world: World): Promise<void> => {
      const response = await call(
        world,
        world.servers[i % servers]!,
        { method: 'PUT', path, body: { for: `${5 * renewalMs}ms` } },
        layout.servers[i % servers],
      )
      if (response?.status !== 200) world.fail(`PUT ${path}: ${JSON.stringify(response)}`)
    }
    const offsetMs = Math.floor((i / leases) * renewalMs)
    // Few requests of one token may run at once.
    for (const atMs of [
      WARM_MS + Math.floor(i / servers / AT_ONCE) * 100,
      firstRound + offsetMs,
      secondRound + offsetMs,
    ])
      history.steps.push({ atMs, text: path, run })
  }
  let traffic: Traffic | undefined
  history.judges.push(async (world) => {
    const { octetsRead, octets: storeOctets } = world.stores[0]!
    if (world.timeline.now === secondRound) octetsRead.clear()
    if (world.timeline.now !== end) return
    traffic = { ...fleet, octetsPerSecond: (1000 * Math.max(...octetsRead.values())) / renewalMs, storeOctets }
    for (const server of world.servers) {
      const count = (await read(world, server, 'GET /api/v1/sources'))?.body.lists.length
      if (count !== leases) world.fail(`${server.name} has ${count} of ${leases} leases`)
    }
  })
  const { breach } = await play({ ...history, endMs: end })
  if (breach !== undefined) throw new Error(breach.text)
  return traffic!
}

const SERVICES = 7
const AT_ONCE = 50

/** Formats measured store traffic as one line. */
export function formatTraffic({ servers, leases, renewalMs, octetsPerSecond, storeOctets }: Traffic): string {
  const fleet = `${leases} leases renewed every ${renewalMs / 1000} s, ${servers} servers`
  return `${fleet}: a server reads at most ${Math.round(octetsPerSecond / 1000)} kB/s from a store, which holds ${(storeOctets / 1e6).toFixed(1)} MB`
}
