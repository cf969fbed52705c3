import { ProbeAttempt } from '../probes/attempt.ts'
import { discountPause, LostTime } from './lost-time.ts'

const result = (outcome, durationMs = 1) => ({ outcome, reason: '', degraded: false, durationMs })

test.each([
  ['a timeout without a pause', result('failure', 1000), 250, 'success', 'failure'],
  ['a timeout with a pause, right after a success', result('failure', 1000), 900, 'success', 'inconclusive'],
  ['a further timeout with a pause', result('failure', 1000), 900, 'inconclusive', 'failure'],
  ['a closed connection with a pause', result('failure', 20), 900, 'failure', 'inconclusive'],
  ['a success with a pause', result('success'), 9000, 'failure', 'success'],
])('%s is counted as it should be', (_, given, lostMs, previous, outcome) => {
  expect(discountPause(given, lostMs, { timeoutMs: 1000 }, result(previous)).outcome).toBe(outcome)
})

test.each([
  ['connection reset', 20, 'inconclusive'],
  ['status 503, expected 200', 20, 'failure'],
  ['no answer within 1000 ms', 1000, 'failure'],
])('after short delays or a wait for its handshake, "%s" after %i ms counts as %s', (reason, durationMs, outcome) => {
  const failure = { ...result('failure', durationMs), reason, kind: { 'connection reset': 'closed' }[reason] }
  const count = (given, lostMs, busyMs) => discountPause(given, lostMs, { timeoutMs: 1000 }, result('success'), busyMs)
  expect([count(failure, 900, 700).outcome, count({ waitedMs: 900, ...failure }, 0, 0).outcome]).toEqual([
    outcome,
    outcome,
  ])
})

test.each([
  ['every poll is 60 ms late', () => 60, 38],
  ['every poll is 5 ms late', () => 5, undefined],
  ['the machine is suspended once', (poll) => (poll === 3 ? 45_000 : 0), undefined],
])('a prober knows whether it lacks processor time if %s', (_, lateMs, percent) => {
  let now = 0
  let poll = undefined as never
  const every = (_ms, run) => {
    poll = run
  }
  const lost = new LostTime({ monotonicMs: () => now, every })
  for (let i = 0; now < 61_000; i++) {
    now += 100 + lateMs(i)
    poll()
  }
  expect(lost.starvedPercent).toBe(percent)
})

test('a probe times out only when the process has run for the whole timeout', async () => {
  jest.useFakeTimers()
  try {
    let lostMs = 5000
    const attempt = new ProbeAttempt(1000, new AbortController().signal, () => lostMs)
    lostMs += 700
    await jest.advanceTimersByTimeAsync(1690)
    expect(attempt.isOver).toBe(false)
    await jest.advanceTimersByTimeAsync(20)
    expect(await attempt.result).toMatchObject({ outcome: 'failure', reason: 'no connection within 1000 ms' })
  } finally {
    jest.useRealTimers()
  }
})

test.each([
  ['do not extend the wait for a connection', false, true],
  ['extend the wait for an answer', true, false],
])('short delays of the thread %s', async (_, connects, isOver) => {
  jest.useFakeTimers()
  try {
    let busyMs = 5000
    const attempt = new ProbeAttempt(
      1000,
      new AbortController().signal,
      () => busyMs,
      () => busyMs,
    )
    attempt.beginConnect()
    busyMs += 400
    if (connects) attempt.endConnect()
    await jest.advanceTimersByTimeAsync(1010)
    expect(attempt.isOver).toBe(isOver)
  } finally {
    jest.useRealTimers()
  }
})
