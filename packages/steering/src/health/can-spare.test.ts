import { fixture } from '../testing/fixtures.ts'
import { canSpare } from './can-spare.ts'

test.each([
  [true, 'one of two', ['U', 'U'], 1],
  [true, 'two of four', ['U', 'U', 'U', 'U'], 2],
  [true, 'one beside a neighbour that flaps', ['U', 'F'], 1],
  [true, 'one of three, if one is drained', ['U', '~U', 'U'], 1],
  [false, 'its only endpoint', ['U'], 1],
  [false, 'two of three, even without panic', ['U', 'U', 'U'], 2, { panic: 0 }],
  [false, 'the heavier one of two', ['U w95', 'U w5'], 1, { panic: 0 }],
  [false, 'one beside a dead one', ['U', 'D'], 1],
  [false, 'one beside a drained one', ['U', '~U'], 1],
  [false, 'one beside a standby', ['U', '+U'], 1],
  [false, 'a standby', ['+U', 'U'], 1],
  [false, 'one of three, if one is dead', ['U', 'D', 'U'], 1],
  [false, 'one of two with panic at 75 %', ['U', 'U'], 1, { panic: 0.75 }],
  [false, 'one of two with min_healthy 2', ['U', 'U'], 1, {}, { minHealthy: 2 }],
  [false, 'one with all_while_any_up', ['U', 'U'], 1, {}, { allWhileAnyUp: true }],
])('it is %s that a pool can spare %s', (expected, _, endpoints, count, ofService = {}, ofPool = {}) => {
  const made = fixture({ a: endpoints }, ofService)
  const pool = { ...made.service.pools[0], ...ofPool }
  const question = { service: { ...made.service, pools: [pool] }, family: 'ipv4', view: 0, health: made.health }
  expect(canSpare(question, 0, pool.endpoints.slice(0, count))).toBe(expected)
})
