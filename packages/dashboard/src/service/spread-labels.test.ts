import { spreadLabels } from './spread-labels.ts'

test('labels stay at the ends of their lines, unless they would overlap or leave the chart', () => {
  expect(spreadLabels([0, 60, 120], 20, 120)).toEqual([0, 60, 120])
  expect(spreadLabels([0, 5, 60], 20, 120)).toEqual([0, 20, 60])
  expect(spreadLabels([0, 118, 119, 120], 20, 120)).toEqual([0, 80, 100, 120])
})
