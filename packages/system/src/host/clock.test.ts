import { TestClock } from '../testing/test-clock.ts'
import { realClock, stoppable, TimeSlice, within } from './clock.ts'

afterEach(() => jest.useRealTimers())

test('the real clock runs timers until they are cancelled, and does not run a very long one at once', async () => {
  jest.useFakeTimers()
  const ran = []
  realClock.after(0, () => ran.push('soon'))
  realClock.after(0, () => ran.push('never'))()
  realClock.after(25, () => ran.push('once'))
  realClock.after(25, () => ran.push('never'))()
  realClock.after(2 ** 40, () => ran.push('much later'))
  const cancel = realClock.every(20, () => ran.push('again'))
  void realClock.sleep(45).then(cancel)
  await jest.advanceTimersByTimeAsync(1000)
  expect(ran).toEqual(['soon', 'again', 'once', 'again'])
})

test('a stopped clock runs no timer, also none that is set later, but a pause still ends', async () => {
  const base = new TestClock()
  const clock = stoppable(base)
  const run = jest.fn()
  clock.every(10, run)
  clock.after(5, run)
  clock.after(15, run)
  await base.advance(10)
  clock.stop()
  clock.after(1, run)
  clock.every(1, run)
  await clock.sleep(100)
  expect(run).toHaveBeenCalledTimes(2)
  expect(base.pending).toBe(0)
})

test('within gives the result or the error of quick work, nothing for slow work, and leaves no timer', async () => {
  const clock = new TestClock()
  expect(await within(clock, 10, Promise.resolve('done'))).toBe('done')
  await expect(within(clock, 10, Promise.reject(new Error('failed')))).rejects.toThrow('failed')
  await clock.sleep(0)
  expect(clock.pending).toBe(0)
  const slow = within(clock, 10, new Promise(() => undefined))
  await clock.advance(10)
  expect(await slow).toBeUndefined()
})

test('long work lets other work run after each slice of 5 ms, and stops there if it is cancelled', async () => {
  const clock = new TestClock()
  const cancel = new AbortController()
  const slice = new TimeSlice(clock, cancel.signal)
  await clock.advance(4)
  expect(slice.isOver).toBe(false)
  await clock.advance(1)
  expect(slice.isOver).toBe(true)
  const other = jest.fn()
  clock.after(0, other)
  await slice.next()
  expect([other.mock.calls.length, slice.isOver]).toEqual([1, false])
  cancel.abort(new Error('gone'))
  await expect(slice.next()).rejects.toThrow('gone')
})
