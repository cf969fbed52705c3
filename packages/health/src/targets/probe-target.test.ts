import { CHECK_DEFAULTS, type Check, defaultTimeoutMs, HTTP_DEFAULTS, PUSH_TIMING } from '../checks/check.ts'
import { makeProbeTarget } from './probe-target.ts'

const http: Check = {
  ...CHECK_DEFAULTS,
  ...HTTP_DEFAULTS,
  name: 'web',
  type: 'http',
  port: 80,
  intervalMs: 10_000,
  timeoutMs: 3000,
  rise: 2,
  headers: { a: '1', b: '2' },
}

describe('the id of a probe target', () => {
  test('the id of a probe target is 32 hexadecimal digits and never changes between releases', () => {
    expect(makeProbeTarget('192.0.2.1', 'ipv4', http).id).toBe('fda9a5b7609b48aa36befdb8f23621cd')
  })

  test.each<[string, string, Check]>([
    ['a renamed check', '192.0.2.1', { ...http, name: 'other' }],
    ['what it may use of an agent', '192.0.2.1', { ...http, maxConcurrent: 5, maxRate: 10 }],
    ['the fields in another order', '192.0.2.1', { ...http, headers: { b: '2', a: '1' } }],
  ])('the id of a probe target is not changed by %s', (_, address, check) => {
    expect(makeProbeTarget(address, 'ipv4', check).id).toBe(makeProbeTarget('192.0.2.1', 'ipv4', http).id)
  })

  test.each<[string, string, Check]>([
    ['another address', '192.0.2.2', http],
    ['another path', '192.0.2.1', { ...http, path: '/healthz' }],
    ['another interval', '192.0.2.1', { ...http, intervalMs: 5000 }],
    ['another header', '192.0.2.1', { ...http, headers: { a: '1', b: '3' } }],
    ['a tolerance', '192.0.2.1', { ...http, tolerant: 10 }],
    [
      'another list of statuses',
      '192.0.2.1',
      {
        ...http,
        expectStatus: [
          [200, 299],
          [301, 301],
        ],
      },
    ],
  ])('the id of a probe target is changed by %s', (_, address, check) => {
    expect(makeProbeTarget(address, 'ipv4', check).id).not.toBe(makeProbeTarget('192.0.2.1', 'ipv4', http).id)
  })

  test('a push check has its own state under its name, and keeps it when its ttl changes', () => {
    const idOf = (name: string, ttlMs: number): string =>
      makeProbeTarget('192.0.2.1', 'ipv4', { ...PUSH_TIMING, type: 'push', name, ttlMs }).id
    expect(idOf('web-worker', 5000)).toBe(idOf('web-worker', 4000))
    expect(idOf('db-worker', 4000)).not.toBe(idOf('web-worker', 4000))
  })
})

describe('the default timeout', () => {
  test.each([
    [1_000, 500],
    [5_000, 2_500],
    [6_000, 3_000],
    [10_000, 3_000],
  ])('the default timeout for an interval of %i ms is %i ms', (intervalMs, timeoutMs) => {
    expect(defaultTimeoutMs(intervalMs)).toBe(timeoutMs)
  })
})
