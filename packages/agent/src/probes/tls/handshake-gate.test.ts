import { Attempt } from '../attempt.ts'
import { HandshakeGate } from './handshake-gate.ts'

beforeEach(() => jest.useFakeTimers())
afterEach(() => jest.useRealTimers())

const enter = (gate, begin) => {
  const attempt = new Attempt(500, new AbortController().signal)
  gate.enter(attempt, () => begin(attempt))
  return attempt
}

test('a thousand handshakes run a hundred at a time, and none times out while it waits', async () => {
  const gate = new HandshakeGate()
  let begun = 0
  const attempts = Array.from({ length: 1000 }, () =>
    enter(gate, (attempt) => ++begun && setTimeout(() => attempt.succeed('ok'), 400)),
  )
  expect([begun, gate.isCongested]).toEqual([1, true])
  await jest.advanceTimersByTimeAsync(300)
  expect(begun).toBe(100)
  attempts.pop().giveUp('stopped')
  await jest.advanceTimersByTimeAsync(10_000)
  const results = await Promise.all(attempts.map(({ result }) => result))
  expect([new Set(results.map(({ outcome, durationMs }) => `${outcome} ${durationMs}`)), begun]).toEqual([
    new Set(['success 400']),
    999,
  ])
})

test('a server that hangs up on a probe that has waited long has not failed', async () => {
  const attempt = new Attempt(500, new AbortController().signal)
  attempt.pause()
  await jest.advanceTimersByTimeAsync(2000)
  attempt.fail('connection reset')
  expect(await attempt.result).toMatchObject({ outcome: 'inconclusive' })
})
