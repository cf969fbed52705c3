import fc from 'fast-check'
import type { SiteShares } from '../pools/site-shares.ts'
import type { Pool, Service, Step } from '../service.ts'
import { anyHealth, anyService, anyShares, countEndpoints, type Fixture, makeEndpoint } from './fixtures.ts'

/** Steps of any kind in any order, with the draw last. */
export const anySteps: fc.Arbitrary<readonly Step['kind'][]> = fc
  .tuple(
    fc.array(fc.constantFrom<Step['kind']>('failover', 'nearest', 'latency'), { maxLength: 2 }),
    fc.constantFrom<readonly Step['kind'][]>([], ['geo']),
    fc.constantFrom<readonly Step['kind'][]>([], ['weighted'], ['consistent'], ['round_robin'], ['all']),
    fc.boolean(),
  )
  .map(([ordering, geo, draw, isGeoFirst]) => [
    ...(isGeoFirst ? geo : []),
    ...ordering,
    ...(isGeoFirst ? [] : geo),
    ...draw,
  ])

/** A service with nested services, verdicts on all endpoints, and full sites. */
export interface Composition extends Fixture {
  /** The service and all services that may be nested in it, by index. */
  readonly services: readonly Service[]
  readonly shares: SiteShares | undefined
}

/** Up to three services. Each may be a pool of an earlier one, even several times. */
export const anyComposition: fc.Arbitrary<Composition> = fc
  .record({
    services: fc.array(anySteps.chain(anyService), { minLength: 1, maxLength: 3 }),
    places: fc.array(fc.record({ inner: fc.nat(2), pool: fc.nat(4), weight: fc.nat(3), isPlaced: fc.boolean() }), {
      maxLength: 4,
    }),
    repeats: fc.boolean(),
    views: fc.integer({ min: 1, max: 3 }),
    shares: anyShares,
  })
  .chain(({ services, places, repeats, views, shares }) => {
    let endpoints = 0
    const numbered = services.map((service, number) => {
      const first = endpoints
      endpoints += countEndpoints(service)
      return renumber(service, number, { first, repeats })
    })
    // From the innermost service outwards: a service only contains later ones.
    const nested: Service[] = []
    for (const [number, outer] of [...numbered.entries()].reverse()) {
      const mine = places.filter(({ inner }) => inner === number && number + 1 < numbered.length)
      nested.unshift({ ...outer, pools: nest(outer, [...nested], mine) })
    }
    const service = nested[0]!
    return anyHealth(endpoints, views).map((health) => ({ service, services: nested, health, shares }))
  })

interface NestedPlace {
  readonly pool: number
  readonly weight: number
  readonly isPlaced: boolean
}

/** Replaces some pools by the services made so far. */
function nest(outer: Service, made: readonly Service[], places: readonly NestedPlace[]): Pool[] {
  return outer.pools.map((pool, position) => {
    const index = places.findIndex((place) => place.pool === position)
    const place = places[index]
    if (place === undefined) return pool
    const nested = { service: made[index % made.length]!, weight: place.weight }
    return { site: place.isPlaced ? pool.site : -1, siteName: nested.service.name, endpoints: [], nested }
  })
}

/**
 * Numbers the endpoints after those of earlier services. With `repeats` the first one has the same address as the very first
 * endpoint.
 */
function renumber(service: Service, number: number, { first, repeats }: { first: number; repeats: boolean }): Service {
  const name = `service-${number}`
  const pools = service.pools.map((pool) => ({
    ...pool,
    endpoints: pool.endpoints.map((endpoint) => {
      const { siteName } = pool
      const made = makeEndpoint({
        ...endpoint,
        index: first + endpoint.index,
        siteName,
        label: `${number}-${endpoint.label}`,
      })
      const isRepeated = repeats && endpoint.index === 0 && endpoint.kind !== 'name'
      return {
        ...made,
        id: `${name}/${siteName}/${made.label}`,
        ...(isRepeated ? { target: made.target.with(-1, 0) } : {}),
      }
    }),
  }))
  return { ...service, name, index: number, pools }
}
