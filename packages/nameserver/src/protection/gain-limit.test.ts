import { EdnsOption } from '@windrose/dns'
import { buildPrefixList, readPrefix } from '@windrose/ip'
import fc from 'fast-check'
import { composeQuery, exchangeOf, Fixture, makeKey, type QueryParts } from '../testing/fixture.ts'
import { anyFixture, anyQueryParts, anyQuestion } from '../testing/worlds.ts'
import { createGains, GainLimit, type RateLimit } from './gain-limit.ts'

const OCTETS = 10_000

/** Each fixture has its own time, so that the gains of earlier ones have leaked out. */
function fixtureWith(rateLimit: Partial<RateLimit> = {}): Fixture {
  const fixture = new Fixture({
    zones: { 'example.org.': `txt TXT ${'"0123456789" '.repeat(40)}\n` },
    settings: { rateLimit: { mode: 'on', octets: OCTETS, exempt: undefined, ...rateLimit } },
  })
  hours += 3_600_000
  fixture.runtime.protection!.setTime(hours)
  return fixture
}
let hours = 1.7e12

interface Gained {
  readonly whole: number
  readonly truncated: number
  readonly octets: number
}

function ask(fixture: Fixture, times: number, parts: (i: number) => QueryParts): Gained {
  const packet = composeQuery('txt.example.org. TXT', { payload: 1232, ...parts(0) })
  let whole = 0
  let octets = 0
  for (let i = 0; i < times; i++) {
    const response = fixture.send(packet, parts(i))!
    if ((response[2]! & 2) === 0) whole++
    octets += response.length - packet.length
  }
  return { whole, truncated: times - whole, octets }
}

test('an address gains up to its limit per second, then every answer is truncated and none is dropped', () => {
  const fixture = fixtureWith()
  const { octets, truncated } = ask(fixture, 1000, () => ({}))
  expect(octets).toBeGreaterThanOrEqual(OCTETS)
  expect(octets).toBeLessThan(OCTETS + 600)
  expect(truncated).toBeGreaterThan(900)
  expect(fixture.count('limited')).toBe(truncated)
  // After half a second, half of the limit is available again.
  fixture.runtime.protection!.setTime(hours + 500)
  expect(ask(fixture, 1000, () => ({})).octets).toBeCloseTo(OCTETS / 2, -3)
})

test.each([
  ['IPv4', (i: number) => `192.0.2.${i % 256}`, (i: number) => `192.0.${i % 256}.1`],
  ['IPv6', (i: number) => `2001:db8:0:${(i % 256).toString(16)}::1`, (i: number) => `2001:db8:${i % 256}::1`],
])(
  'many %s addresses of one network together gain ten times as much, and those of many networks are not limited',
  (...row) => {
    const [, inOne, inMany] = row
    const { octets } = ask(fixtureWith(), 2000, (i) => ({ from: inOne(i) }))
    expect(octets).toBeCloseTo(OCTETS * 10, -4)
    expect(ask(fixtureWith(), 5000, (i) => ({ from: inMany(i) })).truncated).toBe(0)
  },
)

test('with 1,000,000 octets a second, a resolver may ask for twenty signed names for 10,000 client networks each, every 30 s', () => {
  const names = Array.from({ length: 20 }, (_, i) => `${String.fromCharCode(97 + i)}.example.org.`)
  const fixture = new Fixture({
    zones: { 'example.org.': '' },
    steer: Object.fromEntries(names.map((name) => [name, 'web'])),
    services: { web: { pools: { fra: ['192.0.2.1'] }, ttl: { min: 5, max: 30 } } },
    signed: { 'example.org.': makeKey() },
    settings: { rateLimit: { mode: 'on', octets: 1_000_000, exempt: undefined } },
  })
  const start = fixture.now * 1000
  const packets = names.map((name) => composeQuery(`${name} A`, { dnssecOk: true, ecs: '81.0.0.0/24' }))
  // The limit is one of each second, so a quarter of the 30 s is enough.
  for (let i = 0; i < 2500; i++) {
    fixture.runtime.protection!.setTime(start + i * 3)
    for (const packet of packets) {
      // A packet ends with the client's network.
      packet.set([i >> 8, i & 255], packet.length - 2)
      fixture.send(packet, { from: '198.18.0.53' })
    }
  }
  expect([fixture.count('edns'), fixture.count('limited')]).toEqual([50_000, 0])
})

test('above the limit, an alias of a steered name is truncated like any other', () => {
  const fixture = new Fixture({
    zones: { 'example.org.': 'www CNAME app\n' },
    steer: { 'app.example.org.': 'web' },
    services: { web: { pools: { fra: ['192.0.2.1', '192.0.2.2', '192.0.2.3'] } } },
    settings: { rateLimit: { mode: 'on', octets: 1, exempt: undefined } },
  })
  const [first, second] = [1, 2].map(() => fixture.ask('www.example.org. A', { from: '203.0.113.99' }))
  expect([first!.tc, first!.answers.length]).toEqual([false, 4])
  expect([second!.tc, second!.answers.length]).toEqual([true, 0])
})

test('threads whose clocks differ by a millisecond share one limit', () => {
  const words = createGains(1)
  const threads = [new GainLimit(words), new GainLimit(words)]
  const client = exchangeOf(new Uint8Array(12), {})
  let gained = 0
  for (let i = 0; i < 100_000; i++) {
    const thread = threads[i % 2]!
    if (thread.isReached(client, 5000 + Math.floor(i / 100) + (i % 2), OCTETS)) continue
    thread.charge(500)
    gained += 500
  }
  expect(gained).toBeLessThan(2 * OCTETS + 1000)
})

test('a flood from everywhere does not evict the sources that gain most', () => {
  const fixture = fixtureWith()
  ask(fixture, 2000, (i) => ({ from: `192.0.2.${i % 256}` }))
  ask(fixture, 40_000, (i) => ({ from: `10.${i >> 8}.${i & 255}.1` }))
  expect(ask(fixture, 100, (i) => ({ from: `192.0.2.${i}` })).whole).toBe(0)
})

test.each<[string, Partial<RateLimit>, QueryParts]>([
  ['over TCP', {}, { tcp: true }],
  ['from an exempt prefix', { exempt: buildPrefixList([readPrefix('198.51.100.0/24')!.prefix]) }, {}],
  ['where the limit is off', { mode: 'off' }, {}],
  ['where the limit only reports', { mode: 'report' }, {}],
])('no client is limited %s', (_, limit, parts) => {
  const fixture = fixtureWith(limit)
  expect(ask(fixture, 1000, () => parts).truncated).toBe(0)
  expect(fixture.count('limited') > 900).toBe(limit.mode === 'report')
})

test('above the limit, no response is longer than twice its query', async () => {
  const settings = { rateLimit: { mode: 'on', octets: 1, exempt: undefined }, nsid: new Uint8Array(128) } as const
  const withNsid = { code: EdnsOption.NSID, data: new Uint8Array(0) }
  const options = fc.subarray([withNsid, { code: EdnsOption.COOKIE, data: new Uint8Array(8) }])
  await fc.assert(
    fc.property(
      anyFixture,
      fc.array(fc.tuple(anyQuestion, anyQueryParts, options), { minLength: 30 }),
      (fixture, asked) => {
        fixture.runtime.take({ ...fixture.snapshot, settings: { ...fixture.snapshot.settings, ...settings } })
        fixture.ask('example.org. SOA')
        for (const [question, parts, options] of asked) {
          const own = { ...parts, options, from: '198.51.100.53', tcp: false }
          const packet = composeQuery(question, own)
          expect(fixture.send(packet, own)!.length / packet.length).toBeLessThanOrEqual(2)
        }
      },
    ),
    { numRuns: 30 },
  )
})

test('a client with a valid cookie is not limited, even if its address has gained too much', () => {
  const fixture = fixtureWith()
  const option = { code: EdnsOption.COOKIE, data: new Uint8Array(8) }
  const { edns } = fixture.ask('txt.example.org. TXT', { options: [option] })
  ask(fixture, 1000, () => ({}))
  expect(ask(fixture, 100, () => ({ options: edns!.options })).truncated).toBe(0)
  expect(ask(fixture, 100, () => ({ options: [option] })).whole).toBe(0)
})
