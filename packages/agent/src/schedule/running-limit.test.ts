import { setTimeout as pause, setImmediate as turn } from 'node:timers/promises'
import { RunningLimit, thisThread } from './running-limit.ts'

test('few probes may run while the thread is busy, and all again after it had idle time', async () => {
  let announced = 0
  const limit = new RunningLimit(thisThread(), 1000, () => {
    announced = limit.value
  })
  expect(limit.value).toBe(100)
  while (limit.value < 1000) await pause(10)
  while (limit.value > 100) {
    const end = performance.now() + 5
    while (performance.now() < end);
    await turn()
  }
  while (limit.value < 1000) await pause(10)
  expect(announced).toBe(1000)
  limit.stop()
})

test('a small limit is not exceeded', async () => {
  const limit = new RunningLimit(thisThread(), 3, () => undefined)
  expect(limit.value).toBe(3)
  await pause(250)
  expect(limit.value).toBe(3)
  limit.stop()
})
