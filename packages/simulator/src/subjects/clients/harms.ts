import { WARM_MS } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { OUTSIDE } from '../../layout.ts'
import type { World } from '../../world/world.ts'
import { addressesOf, type DrawnClient, type DrawnPool, type DrawnService, familyOf } from '../services/services.ts'
import { type Facts, hasEnough, isHealthy } from './truth.ts'

/** One time that a pool has failed, or that a client has lost its last healthy address. Times are on the timeline. */
export interface ActualHarm {
  /** For people: `shop/ams`. */
  readonly name: string
  readonly service: string
  /** Undefined for a client. */
  readonly pool: DrawnPool | undefined
  /** The last time at which all servers surely saw it well. */
  readonly wellAt: number
  /** From `seenAt` until `lastSeenAt`, all servers surely saw the harm. */
  readonly seenAt: number
  lastSeenAt: number
  /** From `deadAt` until `lastDeadAt`, all its listed addresses failed. Undefined if callers have caused the harm. */
  readonly deadAt: number | undefined
  lastDeadAt: number
  /** The times, before and after the harm, at which all its machines worked, and all servers saw that. */
  readonly wellTimes: number[]
}

interface Watched extends Pick<ActualHarm, 'name' | 'service' | 'pool' | 'wellTimes'> {
  readonly addresses: readonly string[]
  readonly isWell: (facts: Facts) => boolean
  readonly isHarmed: (facts: Facts) => boolean
  wellAt?: number | undefined
  deadAt?: number | undefined
  last?: ActualHarm
}

/** Finds the harm to one service that people must be told of, from the world alone. */
export class Harms {
  readonly all: ActualHarm[] = []
  readonly #spares: readonly (string | undefined)[]
  readonly #watched: readonly Watched[]
  #observedAt = 0

  constructor(service: DrawnService, clients: readonly DrawnClient[]) {
    this.#watched = [...service.pools.map((pool) => watchPool(service, pool)), ...clients.map(watchClient)]
    this.#spares = service.pools.map(({ spare }) => spare)
  }

  /** Call it twice a second. */
  observe({ servers, machines, network, timeline: { now } }: World, factsAt: (server: ServerMachine) => Facts): void {
    const living = servers.filter(({ process }) => process?.isAlive)
    const views = living.filter(({ member }) => network.reaches(member, OUTSIDE)).map(factsAt)
    const mayGive = (outcome: string, addresses: readonly string[]): boolean =>
      addresses.some((address) => machines.some(({ member }) => network.probe(member, address) === outcome))
    for (const watched of now < WARM_MS || views.length === 0 ? [] : this.#watched) {
      const { name, service, pool, addresses, wellAt, wellTimes, last } = watched
      // Nobody probes a removed address. A check that cannot run passes no probe, although the endpoint may work.
      const probed = addresses.filter((address) => views.some((facts) => facts(address).listing !== 'removed'))
      const isDead =
        !mayGive('success', addresses) && probed.length > 0 && probed.every((address) => mayGive('failure', [address]))
      watched.deadAt = isDead ? (watched.deadAt ?? now) : undefined
      const { deadAt } = watched
      if (last !== undefined && deadAt === last.deadAt) last.lastDeadAt = now
      if (views.every(watched.isWell)) {
        watched.wellAt = now
        const working = addresses.filter((address) => !this.#spares.includes(address))
        if (views.length === living.length && !mayGive('failure', working)) wellTimes.push(now)
      } else if (views.every(watched.isHarmed)) {
        if (last?.lastSeenAt === this.#observedAt) last.lastSeenAt = now
        if (wellAt === undefined) continue
        watched.last = { name, service, pool, wellAt, wellTimes, seenAt: now, lastSeenAt: now, deadAt, lastDeadAt: now }
        watched.wellAt = undefined
        this.all.push(watched.last)
      }
    }
    this.#observedAt = now
  }
}

function watchPool(service: DrawnService, pool: DrawnPool): Watched {
  const { site, addresses } = pool
  const families = [...new Set(addresses.filter((address) => address !== pool.spare).map(familyOf))]
  return {
    name: `${service.name}/${site}`,
    service: service.name,
    pool,
    addresses,
    wellTimes: [],
    isWell: (facts) => families.every((family) => hasEnough(service, pool, family, facts)),
    // A drained pool serves only clients that have nothing else, and `watchClient` finds their harm.
    isHarmed: (facts) =>
      addresses.every(
        (address) =>
          facts(address).listing === 'listed' && facts(address).isDrained === false && isLost(facts, address),
      ),
  }
}

function watchClient({ service, family, site, pools, addresses }: DrawnClient): Watched {
  // EC6: a client needs no address of a family that its pools lack, or that it does not get for the sake of the other.
  const isOnlyFamily = service.pools.every((pool) => addressesOf(pool, family).length === pool.addresses.length)
  const mayLack = family === 'ipv6' && service.missingFamily === 'same_site'
  const needed = mayLack ? pools.flatMap((pool) => pool.addresses) : addresses
  return {
    name: `${service.name} for clients at ${site} over ${family}`,
    service: service.name,
    pool: undefined,
    addresses: needed,
    wellTimes: [],
    isWell: (facts) => addresses.map(facts).some(isHealthy),
    isHarmed: (facts) =>
      needed.every((address) => isLost(facts, address)) &&
      (isOnlyFamily || addresses.some((address) => facts(address).listing === 'listed')),
  }
}

function isLost(facts: Facts, address: string): boolean {
  const { listing, result } = facts(address)
  const isOut = listing === 'removed' || (listing === 'unready' && result === 'disputed')
  return isOut || result === 'down' || result === 'never'
}
