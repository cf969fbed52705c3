import { stoppable } from './host/clock.ts'
import { Throttle, TimeShare } from './pacing.ts'
import { TestClock } from './testing/test-clock.ts'

test('a throttle runs the first calls at once, and merges the others into one later run', async () => {
  const clock = new TestClock()
  const run = jest.fn()
  const throttle = new Throttle(clock, 50, run)
  for (let i = 0; i < 100; i++) throttle.ask()
  expect(run).toHaveBeenCalledTimes(11)
  await clock.advance(1000)
  expect(run).toHaveBeenCalledTimes(12)
})

test('requests are merged, run at once after a quiet time, and take only their share in the long run', async () => {
  const clock = new TestClock()
  let busyMs = 0
  const starts = []
  const share = new TimeShare({ ...clock, monotonicMs: () => clock.monotonicMs() + busyMs }, 0.1, () => {
    starts.push(clock.monotonicMs())
    busyMs += 10
  })
  for (let i = 0; i < 6000; i++) {
    share.ask()
    share.ask()
    await clock.advance(10)
  }
  expect(starts.slice(0, 3)).toEqual([0, 10, 20])
  expect(busyMs / (clock.monotonicMs() + busyMs)).toBeCloseTo(0.1, 1)
})

test('a time share is settled after its run, and after the stop nothing runs and nobody waits for ever', async () => {
  const clock = stoppable(new TestClock())
  const run = jest.fn()
  const share = new TimeShare(clock, 0.1, run)
  share.ask()
  await share.settled()
  expect(run).toHaveBeenCalledTimes(1)
  share.ask()
  clock.stop()
  await share.settled()
  expect(run).toHaveBeenCalledTimes(1)
})
