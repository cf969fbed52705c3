import { isUnreachable } from '@windrose/health'
import { Attempt } from './attempt.ts'
import { endWithError } from './error-reason.ts'

test.each([
  ['gets no connection in time', () => undefined, true],
  ['finds no host', (attempt) => endWithError(attempt, { code: 'EHOSTUNREACH' }), true],
  ['finds no network', (attempt) => endWithError(attempt, { code: 'ENETUNREACH' }), true],
  ['is given up by the kernel', (attempt) => endWithError(attempt, { code: 'ETIMEDOUT' }), true],
  ['is refused', (attempt) => endWithError(attempt, { code: 'ECONNREFUSED' }), false],
  ['connects, and gets no answer', (attempt) => Object.assign(attempt, { waitingFor: 'no answer' }), false],
])(
  'servers can tell from the reason of a probe that %s whether its target is unreachable',
  async (_, end, expected) => {
    const attempt = new Attempt(1, new AbortController().signal)
    end(attempt)
    expect(isUnreachable(await attempt.result)).toBe(expected)
  },
)
