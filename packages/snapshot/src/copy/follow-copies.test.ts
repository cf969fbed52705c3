import { Value } from '@windrose/system'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { COPIES_REST_MS, followCopies } from './follow-copies.ts'

test('a hundred changes a second renew the copies once in five seconds, and an urgent one at once', async () => {
  const clock = new TestClock()
  const copy = { used: new Map([['addresses web', '']]) }
  const served = Object.assign(new Value({ compiled: { copies: [copy] } }), { runTimeRecords: new Map() })
  const urgent = new Value(0)
  const renew = jest.fn()
  followCopies(clock, served, [urgent], renew)
  served.runTimeRecords = new Map([['addresses web', [Uint8Array.of(192, 0, 2, 1)]]])
  for (let i = 0; i < 100; i++) {
    served.set({ ...served.current })
    await clock.advance(10)
  }
  expect(renew).toHaveBeenCalledTimes(1)
  urgent.set(1)
  expect(renew).toHaveBeenCalledTimes(2)
  await clock.advance(10 * COPIES_REST_MS)
  expect(renew).toHaveBeenCalledTimes(3)
})
