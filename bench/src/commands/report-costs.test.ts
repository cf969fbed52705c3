import { reportCosts } from './report-costs.ts'

const played = (costs, failoverDelayS = 0) => ({
  costs: new Map(
    Object.entries(costs).map(([step, all]) => [step, all.map((cost) => (cost.seconds ? cost : { seconds: cost }))]),
  ),
  failoverDelayS,
})

test('the report begins with the step that is furthest from its goal', () => {
  const usual = played({ status: [1, 1], simulate: [3, 10], check: [1, 2] })
  const large = played({ status: [1, 1], simulate: [3, 10], check: [30, 60] }, 1.5)
  const { rows, goals, flaw } = reportCosts(new Map(Object.entries({ usual, large })))
  expect(rows.slice(0, 3)).toEqual([
    ['check', '1.00 (0.50)', '30.00 (0.50)'],
    ['status', '1.00 (1.00)', '1.00 (1.00)'],
    ['simulate', '3.00 (0.30)', '3.00 (0.30)'],
  ])
  expect(goals.map(({ value, max }) => [value, max])).toEqual([
    [30, 10],
    [1.5, 1],
    [0, 1],
  ])
  expect(flaw).toBeUndefined()
})

test('a step that fails is a flaw of the run, and in the other version makes the ratio an upper bound', () => {
  const failed = { seconds: 60, failure: 'stopped after 60 s' }
  const { rows, flaw } = reportCosts(new Map([['large', played({ plan: [failed, 60], simulate: [6, failed] })]]))
  expect(rows[1]).toEqual(['simulate', '6.00 (< 0.10)'])
  expect(flaw).toMatch(/failed.*: plan \(large\)$/)
})
