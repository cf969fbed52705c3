import { fixture } from '../../../../steering/src/testing/fixtures.ts'
import { PoolGrades } from './pool-grades.ts'

test.each([
  ['its only endpoint is bad', ['U'], 1, true],
  ['its only endpoint beside a spare is bad', ['U', '?'], 1, true],
  ['one of two is bad', ['U', 'U'], 1, false],
  ['one is bad while its neighbour restarts', ['U', 'D'], 1, true],
  ['both are bad, and one of them is down', ['U', 'D'], 2, true],
  ['two of four are bad', ['U', 'U', 'U', 'U'], 2, false],
  ['two of three are bad', ['U', 'U', 'U'], 2, true],
  ['only those are bad that are down', ['D', 'D', 'U'], 2, false],
])('whether a pool is unreliable if %s', (_, fra, bad, expected) => {
  const { service, health } = fixture({ fra })
  const gradeOf = ({ index }) => (index < bad ? 'unreliable' : 'clean')
  const grades = new PoolGrades({ table: { health } })
  expect(grades.hasBecomeUnreliable(grades.serving(service.pools[0].endpoints), gradeOf)).toBe(expected)
})

test.each([
  ['one of its two bad machines goes down', ['D', 'U', 'U'], 2, false],
  ['all that serve are clean', ['D', 'D', 'U'], 2, true],
  ['one bad machine is left', ['U', 'U', 'U'], 1, true],
  ['all of it is down', ['D'], 0, false],
])('whether a pool has recovered if %s', (_, fra, bad, expected) => {
  const { service, health } = fixture({ fra })
  const gradeOf = ({ index }) => (index < bad ? 'unreliable' : 'clean')
  const grades = new PoolGrades({ table: { health } })
  const { endpoints } = service.pools[0]
  expect(grades.hasRecovered(endpoints, grades.serving(endpoints), gradeOf)).toBe(expected)
})

test.each([
  [1, true],
  [2, false],
])('whether a pair with %d machines in doubt is clean', (bad, expected) => {
  const { service, health } = fixture({ fra: ['U', 'U'] })
  const gradeOf = (index) => (index < bad ? 'reliable' : 'clean')
  expect(new PoolGrades({ table: { health } }, { gradeOf }).isClean(service.pools[0].endpoints)).toBe(expected)
})
