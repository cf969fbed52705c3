import { isUnreachable } from './target-detail.ts'

test.each([
  ['no connection within 2000 ms', true],
  ['no echo reply within 2000 ms', true],
  ['no answer over UDP within 2000 ms', true],
  ['host unreachable', true],
  ['no answer within 2000 ms', false],
  ['connection refused', false],
  ['status 503', false],
])('the reason "%s" shows whether the target sent no packet: %s', (reason, expected) => {
  expect(isUnreachable({ reason })).toBe(expected)
})
