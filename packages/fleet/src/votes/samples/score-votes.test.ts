import { TargetState } from '@windrose/health'
import { ScoreVotes } from './score-votes.ts'

const { up, down, none } = TargetState
const leaf = (target, observe = false) => ({ kind: 'check', check: target, target, observe })
const report = (vantage, percents, state = up) => ({
  vantage,
  states: [state, state],
  details: () => (position) => percents && { failedPercent: percents[position] },
})

function gradeOf(rule, reports, global = [up, up], verdicts = 'early') {
  const endpoints = [{ rule, positions: new Map(Object.entries({ x: 0, y: 1 })) }]
  return new ScoreVotes(
    { endpoints, list: { ids: ['x', 'y'] }, targets: [{ check: {} }, { check: {} }] },
    reports,
    global,
    verdicts,
  ).gradeOf(0)
}

test.each([
  [
    'many processes of one vantage',
    [report('a', [30]), report('a', [30]), report('a', [30]), report('b', []), report('c', [])],
    'clean',
  ],
  ['one of two vantages', [report('a', [30]), report('b', [])], 'open'],
  ['the only vantage whose details have arrived', [report('a', [30]), report('b'), report('c')], 'open'],
  ['the only vantage that reaches it', [report('a', [30]), report('b', [], none), report('c', [], none)], 'unreliable'],
])('the grade of a target that is unreliable for %s', (_, reports, grade) => {
  expect(gradeOf(leaf('x'), reports)).toBe(grade)
})

test.each([
  ['needs both checks', { word: 'all', of: [leaf('x'), leaf('y')] }, up, 'unreliable'],
  ['only observes that check', { word: 'all', of: [leaf('x', true), leaf('y')] }, up, 'clean'],
  ['needs either check', { word: 'any', of: [leaf('x'), leaf('y')] }, up, 'clean'],
  ['needs either check, and the other is down', { word: 'any', of: [leaf('x'), leaf('y')] }, down, 'unreliable'],
])('the grade of an endpoint with one unreliable check that %s', (_, rule, other, grade) => {
  expect(gradeOf({ kind: 'group', least: 1, ...rule }, [report('a', [30])], [up, other])).toBe(grade)
})

test.each([
  ['an early verdict', 40, 'early', 'unreliable'],
  ['an early verdict', 40, 'confirmed', 'reliable'],
  ['a suspect', 0, 'early', 'reliable'],
])('%s (%d) in the beats outweighs older details: with %s verdicts the target is %s', (_, x, verdicts, grade) => {
  expect(gradeOf(leaf('x'), [{ ...report('a', []), early: { x } }], undefined, verdicts)).toBe(grade)
})
