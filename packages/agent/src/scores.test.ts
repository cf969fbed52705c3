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
