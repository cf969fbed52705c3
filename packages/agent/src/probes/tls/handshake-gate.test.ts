import { discountPause } from '../../schedule/lost-time.ts'
import { ProbeAttempt } from '../attempt.ts'
import { HandshakeGate } from './handshake-gate.ts'

beforeEach(() => jest.useFakeTimers())
afterEach(() => jest.useRealTimers())

const enter = (gate, begin, site = 'fra', owner = undefined) => {
  const attempt = new ProbeAttempt(500, new AbortController().signal)
  gate.enter(attempt, { site, owner }, () => begin(attempt))
  return attempt
}

test('a thousand handshakes run a hundred at a time, and none times out while it waits', async () => {
  const gate = new HandshakeGate()
  let begun = 0
  const attempts = Array.from({ length: 1000 }, () =>
    enter(gate, (attempt) => ++begun && setTimeout(() => attempt.succeed('ok'), 400)),
  )
  expect([begun, gate.isCongested(undefined)]).toEqual([8, true])
  await jest.advanceTimersByTimeAsync(140)
  expect(begun).toBe(100)
  attempts.pop().giveUp('stopped')
  await jest.advanceTimersByTimeAsync(10_000)
  const results = await Promise.all(attempts.map(({ result }) => result))
  expect([new Set(results.map(({ outcome, durationMs }) => `${outcome} ${durationMs}`)), begun]).toEqual([
    new Set(['success 400']),
    999,
  ])
})

test('a thousand handshakes that hang fail within seconds, and those of another site do not wait for them', async () => {
  const gate = new HandshakeGate()
  const hanging = Array.from({ length: 1000 }, () => enter(gate, () => undefined))
  const other = enter(gate, (attempt) => attempt.succeed('ok'), 'iad')
  await jest.advanceTimersByTimeAsync(10)
  expect(other.isOver).toBe(true)
  await jest.advanceTimersByTimeAsync(2500)
  expect(hanging.filter(({ isOver }) => !isOver)).toHaveLength(0)
})

test('a server that hangs up on a probe that has waited long has not failed', async () => {
  const attempt = new ProbeAttempt(500, new AbortController().signal)
  attempt.pause()
  await jest.advanceTimersByTimeAsync(2000)
  attempt.fail('connection reset', 'closed')
  expect(discountPause(await attempt.result, 0, attempt, undefined)).toMatchObject({ outcome: 'inconclusive' })
})

test("a team's handshakes congest only that team, and another owner's at the same site is among the next two", async () => {
  const gate = new HandshakeGate()
  const begun = []
  for (const owner of [...Array(50).fill('shop'), 'mail']) enter(gate, () => begun.push(owner), 'fra', owner)
  expect(['shop', 'mail', undefined].map((owner) => gate.isCongested(owner))).toEqual([true, false, false])
  await jest.advanceTimersByTimeAsync(1000)
  expect([begun.indexOf('mail'), begun.length]).toEqual([8 + 1, 51])
})
