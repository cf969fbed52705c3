import fc from 'fast-check'
import type { Family, Service } from '../service.ts'
import { anyFixture, fixture } from '../testing/fixtures.ts'
import type { HealthTable } from './health-table.ts'
import { readPoolStates } from './pool-state.ts'
import { endpointsByRank } from './sort-by-health.ts'

describe('enough of a pool is up', () => {
  // The required number of n equal endpoints is panic * n, rounded up.
  test.each([
    [0.1, 16, 2],
    [0.2, 6, 2],
    [0.3, 4, 2],
    [0.4, 16, 7],
    [0.5, 3, 2],
    [0.5, 4, 2],
    [0.6, 5, 3],
    [0.7, 10, 7],
    [0.9, 8, 8],
    [0.55, 100, 55],
    [0.56, 100, 56],
    [0.07, 100, 7],
    [1, 7, 7],
  ])('a pool that needs a share of %d of %d endpoints is well if %d are up', (panic, whole, needed) => {
    const conditionWith = (up: number) => {
      const { service, health } = fixture({ p: [`U w${up}`, `D w${whole - up}`] }, { panic })
      return readPoolStates(ask(service, health), noNested)[0]?.condition
    }
    expect(conditionWith(needed)).toBe('ok')
    if (needed > 1) expect(conditionWith(needed - 1)).toBe('panic')
  })
})

const ask = (service: Service, health: HealthTable, family: Family = 'ipv4') => ({
  service,
  family,
  view: 0,
  health,
  ramped: 0,
})

const noNested = () => {
  throw new Error('no pool is a service')
}

describe('readPoolStates', () => {
  test.each([
    ['U D D F ?', 'ok', 5],
    ['U D !D ~U', 'ok', 2],
    ['D D ?', 'unsure', 0],
  ])('a pool of %s that is answered whole while any is up is %s', (endpoints, condition, up) => {
    const { service, health } = fixture({ p: endpoints.split(' ') })
    const pools = service.pools.map((pool) => ({ ...pool, allWhileAnyUp: true as const }))
    const [state] = readPoolStates(ask({ ...service, pools }, health), noNested)
    expect([state!.condition, state!.inService.up.length]).toEqual([condition, up])
  })

  test.each([
    ['U', 'ok'],
    ['U ? ?', 'ok'],
    ['U D', 'ok'],
    ['U D D', 'panic'],
    ['U F', 'ok'],
    ['U F L', 'panic'],
    ['D ?', 'unsure'],
    ['D F', 'unsure'],
    ['D L', 'down'],
    ['D N', 'down'],
    ['N N', 'unsure'],
    ['D D', 'down'],
    ['D ~U', 'down'],
    ['~U !D', 'aside'],
    ['U ~D !D', 'ok'],
  ])('a pool of %s is %s', (endpoints, condition) => {
    const { service, health } = fixture({ p: endpoints.split(' ') })
    expect(readPoolStates(ask(service, health), noNested)[0]?.condition).toBe(condition)
  })

  test('a pool with nothing up is never ok, even if panic is 0', () => {
    const { service, health } = fixture({ p: ['D'] }, { panic: 0 })
    expect(readPoolStates(ask(service, health), noNested)[0]?.condition).toBe('down')
  })

  test('leaves out pools without the family, and keeps the positions of the others', () => {
    const { service, health } = fixture({ p: ['U'], q: ['U v6'], r: ['U cname'] })
    expect(readPoolStates(ask(service, health, 'ipv6'), noNested).map((state) => state.position)).toEqual([1, 2])
  })

  test('puts every candidate in exactly one place', async () => {
    await fc.assert(
      fc.property(anyFixture([]), ({ service, health }) => {
        const pools = readPoolStates(ask(service, health), noNested)
        for (const { candidates, considered, inService, standby, drained, forcedDown } of pools) {
          const inPlaces = [inService, standby, drained].flatMap(endpointsByRank).concat(forcedDown)
          expect(new Set(inPlaces)).toEqual(new Set(candidates))
          expect(inPlaces.length).toBe(candidates.length)
          expect(new Set(considered)).toEqual(new Set(endpointsByRank(inService)))
        }
      }),
    )
  })
})
