import { upgradeProblemLine } from './problems.ts'

test.each([
  [{ message: 'site iad is too full: 9 of 8 queries' }, 'site_full'],
  [{ message: 'site iad is over capacity: 9 of 8 queries' }, 'site_full'],
  [{ message: 'site iad is over capacity', problem: 'service_unhealthy' }, 'service_unhealthy'],
  [{ message: 'service web has no healthy endpoints' }, undefined],
])('the line %j has the kind %s', (line, problem) => {
  expect(upgradeProblemLine(line)).toEqual({ ...line, problem })
})
