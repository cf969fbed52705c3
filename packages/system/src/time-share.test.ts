import { TimeShare } from './time-share.ts'

beforeEach(() => jest.useFakeTimers({ now: 0 }))
afterEach(() => jest.useRealTimers())

test('requests are merged, run at once after a quiet time, and take only their share in the long run', async () => {
  let busyMs = 0
  const starts = []
  const run = () => {
    starts.push(Date.now())
    busyMs += 10
  }
  const share = new TimeShare(run, 0.1, () => Date.now() + busyMs)
  for (let i = 0; i < 6000; i++) {
    share.ask()
    share.ask()
    await jest.advanceTimersByTimeAsync(10)
  }
  expect(starts.slice(0, 3)).toEqual([0, 10, 20])
  expect(busyMs / (Date.now() + busyMs)).toBeCloseTo(0.1, 1)
})

test('nothing runs after the stop, and nobody waits for ever', async () => {
  const run = jest.fn()
  const share = new TimeShare(run, 0.1)
  share.ask()
  share.stop()
  await Promise.all([share.settled(), jest.advanceTimersByTimeAsync(1)])
  expect(run).not.toHaveBeenCalled()
})
