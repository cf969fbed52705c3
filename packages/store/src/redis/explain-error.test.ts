import { explainRedisError } from './explain-error.ts'

const PROTECTED = 'is it in protected mode? Then give its user "default" a password, or turn that user off'

test.each([
  ['connect ECONNREFUSED 192.0.2.1:6379', false, 'connect ECONNREFUSED 192.0.2.1:6379'],
  ['read ECONNRESET', false, `read ECONNRESET (does it speak TLS? Then use rediss://. Or ${PROTECTED})`],
  ['DENIED Redis is running', false, `DENIED Redis is running (${PROTECTED})`],
  ['write EPIPE', false, `write EPIPE (does it speak TLS? Then use rediss://. Or ${PROTECTED})`],
  ['read ECONNRESET', true, `read ECONNRESET (${PROTECTED})`],
  [
    'self-signed certificate in certificate chain',
    true,
    'self-signed certificate in certificate chain (set ca_file or --ca-file to the authority to trust)',
  ],
])('%s, over TLS %s: %s', (message, isTls, explained) => {
  expect(explainRedisError(message, isTls, false)).toBe(explained)
})

test('a refused login names the replicas, which a failover finds without the user', () => {
  expect(explainRedisError('WRONGPASS invalid username-password pair', false, true)).toContain('Each replica needs it')
})

test('an error of a store that answered before does not suggest TLS', () => {
  expect(explainRedisError('read ECONNRESET', false, true)).toBe('read ECONNRESET')
})
