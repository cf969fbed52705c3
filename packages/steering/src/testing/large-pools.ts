import fc from 'fast-check'
import type { EndpointHealth } from '../health/endpoint-health.ts'
import { DOWN, UP } from '../health/endpoint-health.ts'
import type { Step } from '../service.ts'
import { anyService, type Fixture, makeEndpoint, table } from './fixtures.ts'

/**
 * Any service with a policy of these kinds of steps, whose pools have up to 300 endpoints of both families and unequal weights.
 * Every seventh is down, and in some pools all but those on standby.
 */
export function anyLargeFixture(kinds: readonly Step['kind'][]): fc.Arbitrary<Fixture> {
  const anyPool = fc.record({ size: fc.constantFrom(2, 4, 40, 160, 300), isLost: fc.constantFrom(false, false, true) })
  return fc
    .record({
      service: anyService(kinds),
      shapes: fc.array(anyPool, { minLength: 5, maxLength: 5 }),
      wanted: fc.constantFrom(1, 4),
      isDistinct: fc.constantFrom(false, false, false, true),
      missingFamily: fc.constantFrom('next_site' as const, 'same_site' as const),
    })
    .map(({ service, shapes, wanted, isDistinct, missingFamily }) => {
      const cells: EndpointHealth[] = []
      const pools = service.pools.map((pool, position) => {
        const { size, isLost } = shapes[position]!
        const endpoints = Array.from({ length: size }, (_, i) => {
          const standby = i % 11 === 10
          const isDown = i % 7 === 6 || (isLost && !standby)
          return makeEndpoint({
            index: cells.push(isDown ? DOWN : UP) - 1,
            siteName: pool.siteName,
            label: `${pool.siteName}-${i}`,
            kind: i % 2 === 0 ? 'ipv4' : 'ipv6',
            weight: 1 + (i % 3),
            standby,
            ...(isDistinct && { group: pool.site }),
          })
        })
        return { ...pool, endpoints }
      })
      const minAnswers = Math.min(wanted, service.answers)
      return { service: { ...service, pools, minAnswers, missingFamily }, health: table(cells, cells.length) }
    })
}
