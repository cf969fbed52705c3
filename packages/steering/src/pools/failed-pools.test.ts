import { fixture } from '../testing/fixtures.ts'
import { failedPools, troubledPools, undecidedPools } from './failed-pools.ts'

test.each([
  ['while another is above the panic threshold', { fra: ['U', 'D', 'D'], iad: ['U'] }, [0]],
  ['if it is the only one', { fra: ['U', 'D', 'D'] }, [0]],
  ['if the others are down', { fra: ['U', 'D', 'D'], iad: ['D'] }, [0, 1]],
])('a pool with too little up is in trouble %s', (_, pools, troubled) => {
  const { service, health } = fixture(pools)
  expect([...troubledPools(service, health)]).toEqual(troubled)
})

test.each([
  ['may make up for the dead ones is undecided', ['U', 'D', 'D', '?'], [[], [], [0]]],
  ['cannot make up for the dead ones has failed', ['U', 'D', 'D', 'D', '?'], [[0], [0], []]],
  ['are not needed is well', ['U', 'D', '?'], [[], [], []]],
])('a pool whose endpoints without a verdict %s', (_, fra, expected) => {
  const { service, health } = fixture({ fra, iad: ['U'] })
  const found = [failedPools(service, health), troubledPools(service, health), undecidedPools(service, health)]
  expect(found.map((pools) => [...pools.keys()])).toEqual(expected)
})

test.each([
  [3, [[], [0]]],
  [4, [[0], []]],
])('a pool with one endpoint up, one down and two without a verdict, and a minimum of %d', (minHealthy, expected) => {
  const { service, health } = fixture({ fra: ['U', 'D', '?', '?'] })
  const demanding = { ...service, pools: [{ ...service.pools[0], minHealthy }] }
  expect([troubledPools, undecidedPools].map((find) => [...find(demanding, health)])).toEqual(expected)
})
