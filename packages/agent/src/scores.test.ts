import { Scores } from './scores.ts'

test('a pause lasts an hour, passes to a more patient check, and is forgotten with its target', () => {
  let now = 0
  const scores = new Scores({ monotonicMs: () => now })
  scores.pause('a')
  scores.inherit('b', 'a')
  scores.forget('a')
  now = 3_599_999
  expect([scores.isPaused('a'), scores.isPaused('b')]).toEqual([false, true])
  now++
  expect([scores.isPaused('b'), scores.memory(new Map([['b', 1]]))]).toEqual([false, {}])
})

test('a verdict that regular samples have confirmed causes no pause', () => {
  const scores = new Scores({ monotonicMs: () => 0 })
  for (const pace of ['quick', 'regular']) for (let i = 0; i < 4; i++) scores.add('a', 'failed', pace)
  for (let i = 0; i < 44; i++) scores.add('a', 'passed', 'regular')
  expect([scores.get('a'), scores.isPaused('a')]).toEqual([undefined, false])
})

test('failures give no verdict while they may be a burst, and then only another failure does', () => {
  let now = 0
  const scores = new Scores({ monotonicMs: () => now })
  for (; now < 7000; now += 500) scores.add('a', 'failed', 'quick', false, 7000)
  expect(scores.get('a').earlyPercent).toBeUndefined()
  scores.add('a', 'passed', 'quick', false, 7000)
  expect(scores.get('a').earlyPercent).toBeUndefined()
  scores.add('a', 'failed', 'quick', false, 7000)
  expect(scores.get('a').earlyPercent).toBeGreaterThan(80)
})

test('only a score without a verdict can be dropped', () => {
  const scores = new Scores({ monotonicMs: () => 0 })
  scores.add('suspect', 'failed', 'regular')
  for (let i = 0; i < 4; i++) scores.add('unreliable', 'failed', 'regular')
  expect(['suspect', 'unreliable', 'clean'].map((id) => scores.dropSuspicion(id))).toEqual([true, false, false])
  expect([scores.get('suspect'), scores.get('unreliable').isUnreliable]).toEqual([undefined, true])
})

test.each([
  ['a restart are taken back', true, 92],
  ['failures between successes stay', false, 272],
])('the points of %s', (_, isRestart, points) => {
  const scores = new Scores({ monotonicMs: () => 0 })
  scores.add('a', 'failed', 'regular')
  scores.endRun('a', false)
  scores.add('a', 'passed', 'regular')
  scores.add('a', 'failed', 'quick')
  scores.add('a', 'failed', 'regular')
  scores.endRun('a', isRestart)
  expect(scores.get('a').points).toBe(points)
})
