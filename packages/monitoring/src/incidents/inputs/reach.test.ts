import { fixture } from '../../../../steering/src/testing/fixtures.ts'
import { reachOf } from './reach.ts'

test.each([
  [['U', 'D', 'D', 'D'], ['U'], 0.5],
  [['U', 'D', 'D', 'D'], ['D'], 1],
  [['D', 'D', 'D', 'D'], ['U'], 0],
])(
  'a failed pool %j beside %j reaches %d of its clients, so an incident knows whether any have left',
  (a, b, reach) => {
    const { service, health } = fixture({ a, b }, { steps: [{ kind: 'nearest' }] })
    const endpoints = service.pools.flatMap(({ site, endpoints: own }) => own.map(() => ({ site })))
    expect(reachOf(service, 0, { configuration: { endpoints }, maps: [] }, health, true)).toBe(reach)
  },
)
