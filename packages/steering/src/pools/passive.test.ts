import { UNPLACED } from '../client-map.ts'
import { decide } from '../decide.ts'
import { poolHealth } from '../pool-health.ts'
import { fixture, served } from '../testing/fixtures.ts'

function build(pools, poolKeys = {}, keys = {}) {
  const { service, health } = fixture(pools, keys)
  const changed = { ...service, pools: service.pools.map((pool) => ({ ...pool, ...poolKeys })) }
  return { decision: decide(changed, 'ipv4', UNPLACED, health), pools: poolHealth(changed, health) }
}

test.each([
  ['up', 'U'],
  ['drained', '~U'],
  ['held by manual failback', '=U'],
  ['on standby', '+U'],
  ['flapping', 'F'],
  ['in its slow start', 'U r1'],
])('a passive endpoint is not answered while an active one is %s', (_, active) => {
  expect(served(build({ fra: ['P'], iad: [active] }).decision)).toEqual(['iad1'])
})

test('without an active endpoint, on_all_down applies, and serve_all prefers a passive one to a dead one', () => {
  const pools = { fra: ['D'], iad: ['P'] }
  expect(served(build(pools).decision)).toEqual(['iad1'])
  expect(build(pools, {}, { onAllDown: 'servfail' }).decision).toMatchObject({ variants: [], empty: 'servfail' })
})

test.each([[{}], [{ minHealthy: 3 }], [{ allWhileAnyUp: true }]])(
  'a pool of one active and two passive endpoints with %j is well, and answers only the active one',
  (keys) => {
    const { decision, pools } = build({ fra: ['P', 'U', 'P'], iad: ['P', 'P', 'P'] }, keys, { panic: 1 })
    expect([decision.basis, served(decision)]).toEqual(['up', ['fra2']])
    expect(pools).toEqual([{ state: 'ok' }, { state: 'ok' }])
  },
)

test.each([
  [['P', 'P', 'D'], 'ok'],
  [['P', 'D', 'D'], 'failed'],
  [['P', 'D', 'D', '?'], 'undecided'],
])('the pool %j is %s, as if its passive endpoints were up', (fra, state) => {
  expect(build({ fra, iad: ['U'] }).pools[0].state).toBe(state)
})

test('the explanation calls a passive endpoint passive, and not down', () => {
  const [{ reason, state }] = build({ fra: ['P'], iad: ['U'] }).decision.leftOut
  expect([reason, state]).toEqual(['passive', undefined])
})
