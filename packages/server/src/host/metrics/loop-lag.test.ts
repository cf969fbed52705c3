import { watchLoopLag } from './loop-lag.ts'

afterEach(() => jest.useRealTimers())

test.each([0, 5000, 9900, 10_000, 10_100])('a stall that begins after %d ms is shown for 10 to 20 seconds', (ms) => {
  jest.useFakeTimers({ now: 0 })
  let stalledMs = 0
  jest.spyOn(performance, 'now').mockImplementation(() => Date.now() + stalledMs)
  const lag = watchLoopLag()
  const after = (passedMs) => {
    jest.advanceTimersByTime(passedMs)
    return lag.maxSeconds()
  }
  expect(after(ms)).toBe(0)
  stalledMs = 1500
  expect([after(100), after(9900), after(10_100)]).toEqual([1.5, 1.5, 0])
  lag.stop()
})
