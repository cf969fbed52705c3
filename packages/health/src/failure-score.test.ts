import { addToScore, PROBES_TO_CLEAN } from './failure-score.ts'

const SAMPLES = { '.': 'passed', s: 'stalled', x: 'failed' }
const scoreOf = (results) => [...results].reduce((score, result) => addToScore(score, SAMPLES[result]), undefined)

test.each([
  ['three failures', 'x.x.x', false],
  ['four failures', 'x.x.x.x', true],
  ['five stalls', 's.s.s.s.s', false],
  ['six stalls', 's.s.s.s.s.s', true],
  ['one failure in 15 for a long time', `${'.'.repeat(14)}x`.repeat(100), false],
  ['one failure in 10 for a long time', `${'.'.repeat(9)}x`.repeat(100), true],
])('whether a target is unreliable after %s', (_, results, isUnreliable) => {
  expect(scoreOf(results).isUnreliable).toBe(isUnreliable)
})

test('an unreliable target keeps its share until it is clean, however long it has failed', () => {
  const sick = 'x.'.repeat(500).slice(0, -1)
  expect(scoreOf(sick + '.'.repeat(PROBES_TO_CLEAN - 1))).toMatchObject({ isUnreliable: true, percent: 51 })
  expect(scoreOf(sick + '.'.repeat(PROBES_TO_CLEAN))).toBeUndefined()
})

const add = (score, results, pace) =>
  [...results].reduce((sum, result) => addToScore(sum, SAMPLES[result], pace), score)

test('quick samples give only an early verdict, and then count no more', () => {
  const early = add(scoreOf('x'), 'x.x.x', 'quick')
  expect(early).toMatchObject({ isUnreliable: false, earlyPercent: 61 })
  expect(add(early, 'xxxxxxxx', 'quick')).toBe(early)
})

test.each([
  ['confirm it', 'x.x', true],
  ['leave it open', 'x...x', false],
  ['end it', '.'.repeat(15), undefined],
])('regular samples after an early verdict can %s', (_, results, isUnreliable) => {
  expect(add(add(scoreOf('x'), 'x.x.x', 'quick'), results, 'regular')?.isUnreliable).toBe(isUnreliable)
})
