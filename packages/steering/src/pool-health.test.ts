import { poolHealth } from './pool-health.ts'
import { fixture } from './testing/fixtures.ts'

const statesOf = (service, health) => poolHealth(service, health).map(({ state }) => state)

test.each([
  ['while another is above the panic threshold', { fra: ['U', 'D', 'D'], iad: ['U'] }, ['failed', 'ok']],
  ['if it is the only one', { fra: ['U', 'D', 'D'] }, ['failed']],
  ['if the others are down', { fra: ['U', 'D', 'D'], iad: ['D'] }, ['failed', 'failed']],
])('a pool with too little up has failed %s', (_, pools, states) => {
  const { service, health } = fixture(pools)
  expect(statesOf(service, health)).toEqual(states)
})

test.each([
  ['may make up for the dead ones is undecided', ['U', 'D', 'D', '?'], 'undecided'],
  ['cannot make up for the dead ones has failed', ['U', 'D', 'D', 'D', '?'], 'failed'],
  ['are not needed is well', ['U', 'D', '?'], 'ok'],
])('a pool whose endpoints without a verdict %s', (_, fra, expected) => {
  const { service, health } = fixture({ fra, iad: ['U'] })
  expect(statesOf(service, health)).toEqual([expected, 'ok'])
})

test.each([
  [3, 'undecided'],
  [4, 'failed'],
])(
  'a pool with one endpoint up, one down and two without a verdict, and a minimum of %d, is %s',
  (minHealthy, expected) => {
    const { service, health } = fixture({ fra: ['U', 'D', '?', '?'] })
    const demanding = { ...service, pools: [{ ...service.pools[0], minHealthy }] }
    expect(statesOf(demanding, health)).toEqual([expected])
  },
)

test.each([
  ['is up and flaps', 'avoided', ['F']],
  ['is down and flaps', 'failed', ['L']],
  ['is down in one family, and undecided in the other', 'failed', ['D v6', 'U', 'D', 'D', '?']],
  ['is drained', 'ok', ['~D']],
])('a pool that %s is %s', (_, expected, fra) => {
  const { service, health } = fixture({ fra })
  expect(statesOf(service, health)).toEqual([expected])
})
