import { createPoller } from './poller.ts'

const settle = (): Promise<void> => new Promise(setImmediate)

test('any number of calls during a request become one more request', async () => {
  const waiting: ((body: number) => void)[] = []
  const answers: number[] = []
  const poller = createPoller(
    () => new Promise<number>((resolve) => waiting.push(resolve)),
    (body) => answers.push(body),
    () => false,
  )
  for (let i = 0; i < 5; i++) poller.poll()
  expect(waiting).toHaveLength(1)
  waiting[0]!(1)
  await settle()
  expect([answers, waiting.length]).toEqual([[1], 2])
  poller.stop()
  waiting[1]!(2)
  await settle()
  expect([answers, waiting.length]).toEqual([[1], 2])
})

test('a poller that stops cancels its request, and neither reports the error nor polls again', async () => {
  const request = jest.fn(
    (signal: AbortSignal) => new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason))),
  )
  const mayRetry = jest.fn()
  const poller = createPoller(request, () => {}, mayRetry)
  poller.poll()
  poller.poll()
  const [signal] = request.mock.calls[0]!
  expect(signal.aborted).toBe(false)
  poller.stop()
  await settle()
  expect([signal.aborted, request.mock.calls.length, mayRetry.mock.calls.length]).toEqual([true, 1, 0])
})
