import { fixture } from '../testing/fixtures.ts'
import { avoidedPools, troubledPools } from './failed-pools.ts'

test.each([
  ['is avoided while another is above the panic threshold', { fra: ['U', 'D', 'D'], iad: ['U'] }, [0]],
  ['is not avoided if it is the only one', { fra: ['U', 'D', 'D'] }, []],
  ['is not avoided if the others are down', { fra: ['U', 'D', 'D'], iad: ['D'] }, [1]],
])('a pool with too little up %s', (_, pools, avoided) => {
  const { service, health } = fixture(pools)
  expect([...avoidedPools(service, health)]).toEqual(avoided)
  expect([...troubledPools(service, health)]).toContain(0)
})
