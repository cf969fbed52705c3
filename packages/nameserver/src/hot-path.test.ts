import { respond } from './respond.ts'
import { composeQuery, exchangeOf, Fixture, makeKey, type QueryParts } from './testing/fixture.ts'

const MANY = Array.from({ length: 300 }, (_, i) => `10.0.${i >> 8}.${i & 255}`)

const fixture = new Fixture({
  zones: {
    'example.org.':
      'www A 192.0.2.1\n*.wild TXT "text"\nout CNAME www.example.net.\nsub NS ns.sub\nns.sub A 192.0.2.60\n',
    'signed.test.': 'www A 192.0.2.1\n*.wild TXT "text"\n',
  },
  signed: { 'signed.test.': makeKey() },
  steer: {
    'web.example.org.': 'web',
    'web.signed.test.': 'web',
    'cdn.example.org.': 'cdn',
    'same.example.org.': 'same',
    'near.example.org.': 'near',
    'mixed.example.org.': 'mixed',
    'large.example.org.': 'large',
    'large.signed.test.': 'large',
    'fine.example.org.': 'fine',
  },
  services: {
    web: { pools: { fra: ['203.0.113.1', '203.0.113.2', '203.0.113.3'], iad: ['203.0.113.4'] }, answers: 2 },
    large: { pools: { fra: MANY } },
    fine: { pools: { fra: MANY }, policy: 'consistent', answers: 2 },
    cdn: { pools: { fra: ['www.example.net.'] } },
    same: { pools: { fra: ['203.0.113.5', '203.0.113.6'], iad: ['203.0.113.7'] }, policy: 'consistent', answers: 2 },
    near: {
      pools: { fra: ['203.0.113.8', '2001:db8::8', 'a.example.net.'], iad: ['203.0.113.9', '2001:db8::9'] },
      policy: 'nearest, consistent',
    },
    mixed: { pools: { fra: ['203.0.113.10'], iad: ['203.0.113.11', '203.0.113.12'] }, policy: 'weighted' },
  },
  clients: { '80.0.0.0/8': ['fra'], '81.0.0.0/8': ['iad'], '2a00::/16': ['iad'], '10.0.0.0/8': 'special' },
})

/**
 * Octets that a response leaves on the heap. Takes the minimum of several attempts, because the compiler and counters allocate
 * too.
 */
function octetsLeft(question: string, parts: QueryParts): number {
  const exchange = exchangeOf(composeQuery(question, parts), parts)
  let least = Number.POSITIVE_INFINITY
  for (let attempt = 0; attempt < 12 && least >= ENOUGH; attempt++) {
    const before = process.memoryUsage().heapUsed
    for (let i = 0; i < RESPONSES; i++) respond(exchange, fixture.runtime)
    const left = (process.memoryUsage().heapUsed - before) / RESPONSES
    // A negative number means that the garbage collector ran, so this attempt is invalid.
    if (left >= 0) least = Math.min(least, left)
  }
  return least
}

const RESPONSES = 5000
/** The smallest object has 12 octets. The measurement itself leaves a few thousand. */
const ENOUGH = 4

test.each<[string, QueryParts]>([
  ['www.example.org. A', {}],
  ['www.example.org. A', { payload: 1232, tcp: true }],
  ['x.wild.example.org. TXT', { payload: 1232 }],
  ['out.example.org. A', {}],
  ['a.sub.example.org. A', {}],
  ['nope.example.org. A', { ecs: '80.1.2.0/24' }],
  ['www.example.com. A', { payload: 1232 }],
  ['web.example.org. A', { from: '80.1.2.3' }],
  ['web.example.org. A', { ecs: '80.1.2.0/24' }],
  ['web.example.org. A', { ecs: '2a00::/56', from: '2a00::53' }],
  ['web.example.org. A', { ecs: '10.1.2.0/24', from: '::ffff:81.1.1.1' }],
  ['web.example.org. AAAA', { ecs: '80.1.2.0/24' }],
  ['cdn.example.org. A', { ecs: '80.1.2.0/24' }],
  ['same.example.org. A', { from: '203.0.113.53' }],
  ['same.example.org. A', { ecs: '203.0.113.0/24' }],
  ['same.example.org. A', { ecs: '2a00:1:2:3::/64' }],
  ['near.example.org. A', { ecs: '80.1.2.0/24' }],
  ['near.example.org. AAAA', { from: '2a00::ffff:ffff:ffff' }],
  ['mixed.example.org. A', { payload: 1232 }],
  ['large.example.org. A', { payload: 1232 }],
  ['fine.example.org. A', { ecs: '203.0.113.0/24' }],
  ['large.signed.test. A', { dnssecOk: true }],
  ['www.signed.test. A', { dnssecOk: true }],
  ['x.wild.signed.test. TXT', { dnssecOk: true }],
  ['web.signed.test. A', { dnssecOk: true }],
  ['nope.signed.test. A', { dnssecOk: true }],
  ['www.signed.test. MX', { dnssecOk: true }],
])('a response to %s %j allocates nothing', (question, parts) => {
  expect(octetsLeft(question, parts)).toBeLessThan(ENOUGH)
})
