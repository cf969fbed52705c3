import { TestClock } from '../../system/src/testing/test-clock.ts'
import { Lifecycle } from './lifecycle.ts'

test('features stop in the reverse order of their start, also if one fails, and leave no timer', async () => {
  const clock = new TestClock()
  const lifecycle = new Lifecycle(clock, true)
  const events = []
  lifecycle.clock.every(10, () => events.push('periodic'))
  lifecycle.clock.after(60_000, () => events.push('late'))
  lifecycle.onStop(() => events.push('first'))
  lifecycle.onStop(() => Promise.reject(new Error('not open')))
  lifecycle.onStop(async () => {
    await Promise.all([new Promise((resolve) => lifecycle.clock.after(50, resolve)), clock.advance(50)])
    events.push('last')
  })
  await lifecycle.stop()
  expect(events).toEqual(['last', 'first'])
  expect(clock.pending).toBe(0)
})

test('a process that is replaced ends its periodic work and gives up the state directory at once', async () => {
  const clock = new TestClock()
  const lifecycle = new Lifecycle(clock, true)
  const poll = jest.fn()
  lifecycle.clock.every(10, poll)
  await clock.advance(10)
  lifecycle.leave()
  await clock.advance(100)
  expect(poll).toHaveBeenCalledTimes(1)
  expect(lifecycle.ownsState.current).toBe(false)
})

test('the first answer waits two seconds at most for a feature', async () => {
  const clock = new TestClock()
  const lifecycle = new Lifecycle(clock, true)
  lifecycle.beforeFirstAnswer(() => new Promise(() => undefined))
  const prepared = jest.fn()
  void lifecycle.prepareFirstAnswer().then(prepared)
  await clock.advance(1999)
  expect(prepared).not.toHaveBeenCalled()
  await clock.advance(1)
  expect(prepared).toHaveBeenCalled()
})

test.each(['leave', 'stop'])('work in progress can see that %s has begun', async (end) => {
  const lifecycle = new Lifecycle(new TestClock(), true)
  expect(lifecycle.stopping.aborted).toBe(false)
  const ending = lifecycle[end]()
  expect(lifecycle.stopping.aborted).toBe(true)
  await ending
})
