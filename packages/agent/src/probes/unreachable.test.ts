import { ProbeAttempt } from './attempt.ts'
import { endWithError } from './error-reason.ts'

test.each([
  ['gets no connection in time', 'silent', () => undefined],
  ['finds no host', 'silent', (attempt) => endWithError(attempt, { code: 'EHOSTUNREACH' })],
  ['finds no network', 'silent', (attempt) => endWithError(attempt, { code: 'ENETUNREACH' })],
  ['is given up by the kernel', 'silent', (attempt) => endWithError(attempt, { code: 'ETIMEDOUT' })],
  ['is refused', 'closed', (attempt) => endWithError(attempt, { code: 'ECONNREFUSED' })],
  [
    'connects, and gets no answer',
    undefined,
    (attempt) => Object.assign(attempt, { waitingFor: 'no answer' }).endConnect(),
  ],
])('a probe that %s has the kind %s', async (_, expected, end) => {
  const attempt = new ProbeAttempt(1, new AbortController().signal)
  attempt.beginConnect()
  end(attempt)
  expect((await attempt.result).kind).toBe(expected)
})
