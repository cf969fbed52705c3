import { fixture } from '../../../steering/src/testing/fixtures.ts'
import { PoolGrades } from './pool-grades.ts'

test.each([
  ['its only endpoint is bad', ['U'], 1, true],
  ['its only endpoint beside a spare is bad', ['U', '?'], 1, true],
  ['one of two is bad', ['U', 'U'], 1, false],
  ['one is bad while its neighbour restarts', ['U', 'D'], 1, false],
  ['both are bad, and one of them is down', ['U', 'D'], 2, true],
  ['two of four are bad', ['U', 'U', 'U', 'U'], 2, false],
  ['two of three are bad', ['U', 'U', 'U'], 2, true],
  ['only those are bad that are down', ['D', 'D', 'U'], 2, false],
])('whether a pool is unreliable if %s', (_, fra, bad, expected) => {
  const { service, health } = fixture({ fra })
  const gradeOf = ({ index }) => (index < bad ? 'unreliable' : 'clean')
  expect(new PoolGrades({ table: { health } }).hasBecomeUnreliable(service.pools[0].endpoints, gradeOf)).toBe(expected)
})
