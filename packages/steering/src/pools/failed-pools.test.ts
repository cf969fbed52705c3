import { fixture } from '../testing/fixtures.ts'
import { troubledPools } from './failed-pools.ts'

test.each([
  ['while another is above the panic threshold', { fra: ['U', 'D', 'D'], iad: ['U'] }, [0]],
  ['if it is the only one', { fra: ['U', 'D', 'D'] }, [0]],
  ['if the others are down', { fra: ['U', 'D', 'D'], iad: ['D'] }, [0, 1]],
])('a pool with too little up is in trouble %s', (_, pools, troubled) => {
  const { service, health } = fixture(pools)
  expect([...troubledPools(service, health)]).toEqual(troubled)
})
