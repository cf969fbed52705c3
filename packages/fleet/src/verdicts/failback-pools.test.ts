import { fixture } from '../../../steering/src/testing/fixtures.ts'
import { FailbackPools } from './failback-pools.ts'

test.each([
  ['all its endpoints are up', ['U', 'U v6'], false],
  ['it is down', ['D', 'D'], false],
  ['an endpoint without a verdict decides', ['U', 'D', 'D', '?'], true],
  ['it is empty', [], true],
  ['one family has no verdict', ['U', '? v6'], true],
])('whether a server may have missed the fall of a pool if %s', (_, fra, expected) => {
  const { service, health } = fixture({ fra })
  const configuration = { services: [service], endpoints: [{ manualFailback: true, service: 0 }] }
  const pools = new FailbackPools()
  pools.see({ configuration, table: { health } }, 1000)
  expect(pools.wasUnknownSince(`${service.name}/fra`, 0)).toBe(expected)
})

test('a new pool that has never had enough up fails when it loses all that were up', () => {
  const pools = new FailbackPools()
  const failed = [[], ['D', 'D', 'D'], ['U', 'D', 'D'], ['D', 'D', 'D']].map((fra) => {
    const { service, health } = fixture({ fra })
    const configuration = { services: [service], endpoints: [{ manualFailback: true, service: 0 }] }
    return pools.see({ configuration, table: { health } }, 0).size
  })
  expect(failed).toEqual([0, 0, 0, 1])
})
