import fc from 'fast-check'
import { Fixture, type QueryParts } from '../testing/fixture.ts'
import type { ServiceSource } from '../testing/fixture-services.ts'
import { anyFixture, anyPacket } from '../testing/worlds.ts'
import { countLoadCells } from './load-cells.ts'

const fixture = (services: Record<string, ServiceSource>): Fixture =>
  new Fixture({
    zones: { 'example.org.': 'alias CNAME web\n' },
    steer: Object.fromEntries(Object.keys(services).map((name) => [`${name}.example.org.`, name])),
    services,
    clients: { '80.0.0.0/8': ['fra'], '81.0.0.0/8': ['iad'] },
  })

const BOTH = { fra: ['203.0.113.1', '2001:db8:1::1'], iad: ['203.0.113.2', '203.0.113.3'] }

/** Counts by `service/site` that are not 0. */
function loadOf({ snapshot, runtime }: Fixture): Record<string, number> {
  const names = snapshot.services.flatMap(({ name, pools }) => pools.map(({ siteName }) => `${name}/${siteName}`))
  return Object.fromEntries(names.map((name, cell) => [name, runtime.load[cell]!]).filter(([, count]) => count !== 0))
}

function askAll(server: Fixture, ...questions: [string, QueryParts?][]): void {
  for (const [question, parts] of questions) server.ask(question, parts)
}

describe('counting answers', () => {
  test('an answer counts for its service and site, whether it was cached or not', () => {
    const server = fixture({ web: { pools: BOTH }, other: { pools: { iad: ['203.0.113.9'] } } })
    const near: QueryParts = { from: '80.1.1.1' }
    askAll(
      server,
      ['web.example.org. A', near],
      ['web.example.org. A', near],
      ['web.example.org. AAAA', near],
      ['web.example.org. A', { from: '81.1.1.1', tcp: true }],
      ['other.example.org. A', near],
    )
    expect(loadOf(server)).toEqual({ 'web/fra': 3, 'web/iad': 1, 'other/iad': 1 })
  })

  test('an answer with records at several sites is divided among them', () => {
    const server = fixture({ web: { pools: BOTH, policy: 'weighted' } })
    askAll(server, ['web.example.org. A'], ['web.example.org. A'], ['web.example.org. AAAA'])
    expect(server.runtime.load[0]).toBeCloseTo(2 / 3 + 1, 12)
    expect(server.runtime.load[1]).toBeCloseTo(4 / 3, 12)
  })

  test('an answer counts for the variant that was drawn', () => {
    const server = fixture({
      web: { pools: { fra: ['203.0.113.1 w3'], iad: ['203.0.113.2'] }, policy: 'weighted', answers: 1 },
    })
    for (let i = 0; i < 8; i++) {
      server.draws.push(i * 2 ** 29)
      server.ask('web.example.org. A')
    }
    expect(loadOf(server)).toEqual({ 'web/fra': 6, 'web/iad': 2 })
  })

  test("an answer picked by client counts for the variant of the client's bucket", () => {
    const server = fixture({ web: { pools: BOTH, policy: 'consistent', answers: 1 } })
    for (let i = 0; i < 100; i++) server.ask('web.example.org. A', { from: `80.1.${i}.1` })
    const { 'web/fra': fra, 'web/iad': iad } = loadOf(server)
    expect([fra! > 10, iad! > 10, fra! + iad!]).toEqual([true, true, 100])
  })

  test('an answer through an alias or a CNAME chain counts for every service involved', () => {
    const server = fixture({ web: { pools: BOTH }, cdn: { pools: { fra: ['web.example.org.'] } } })
    askAll(server, ['alias.example.org. A', { from: '81.1.1.1' }], ['cdn.example.org. A', { from: '81.1.1.1' }])
    expect(loadOf(server)).toEqual({ 'web/iad': 2, 'cdn/fra': 1 })
  })

  test('an answer without addresses, truncated or empty, does not count', () => {
    const many = Array.from({ length: 60 }, (_, i) => `203.0.113.${i}`)
    const server = fixture({
      web: { pools: { fra: many }, policy: 'all' },
      dead: { pools: { fra: ['203.0.113.1 down'] }, onAllDown: 'servfail' },
    })
    askAll(server, ['web.example.org. A'], ['web.example.org. AAAA'], ['dead.example.org. A'])
    expect(server.count('truncated')).toBe(1)
    expect(loadOf(server)).toEqual({})
    server.ask('web.example.org. A', { tcp: true })
    expect(loadOf(server)).toEqual({ 'web/fra': 1 })
  })

  test('a shortened answer counts for the sites of the addresses that were sent', () => {
    const many = (site: number): string[] => Array.from({ length: 20 }, (_, i) => `203.0.${site}.${i}`)
    const server = fixture({ web: { pools: { fra: many(1), iad: many(2) }, policy: 'weighted' } })
    const { answers } = server.ask('web.example.org. A')
    const first = answers.filter(({ rdata }) => rdata[2] === 1).length
    expect([answers.length, loadOf(server)['web/fra']]).toEqual([29, expect.closeTo(first / 29, 9)])
  })

  test('an answer also counts for the pair of sites if the client prefers a full site', () => {
    const server = fixture({ web: { pools: BOTH, capacity: true }, other: { pools: BOTH } })
    const { shares, epochs } = server.snapshot
    const near: QueryParts = { from: '80.1.1.1' }
    server.ask('web.example.org. A', near)
    shares.keeps[0] = 0
    // Cached answers are valid until the epoch changes.
    server.ask('web.example.org. A', near)
    Atomics.add(epochs, 0, 1)
    askAll(server, ['web.example.org. A', near], ['other.example.org. A', near])
    expect(loadOf(server)).toEqual({ 'web/fra': 2, 'web/iad': 1, 'other/fra': 1 })
    // After the four pools come the pairs: fra to fra, fra to iad, iad to fra, iad to iad.
    expect([...server.runtime.load.slice(4)]).toEqual([0, 1, 0, 0])
  })

  test('answers are counted in the cells that came with the snapshot', () => {
    const server = fixture({ web: { pools: BOTH } })
    const other = fixture({ api: { pools: { sin: ['203.0.113.7'] } }, web: { pools: { iad: ['203.0.113.2'] } } })
    const load = new Float64Array(countLoadCells(other.snapshot.services, 2))
    server.ask('web.example.org. A', { from: '80.1.1.1' })
    const before = server.runtime.load
    server.runtime.take(other.snapshot, load)
    server.ask('web.example.org. A', { from: '80.1.1.1' })
    expect([[...before], [...load]]).toEqual([
      [1, 0, 0, 0, 0, 0],
      [0, 1, 0, 0, 0, 0],
    ])
  })
})

test('the sum of all cells is the number of steered answers with records, for any queries', async () => {
  await fc.assert(
    fc.property(anyFixture, fc.array(anyPacket, { maxLength: 40 }), (server, packets) => {
      let answers = 0
      for (const packet of packets) {
        const steered = server.count('steered')
        const response = server.send(packet)
        // A chain may lead through several services, and then counts several times.
        fc.pre(server.count('chains') === 0)
        if (server.count('steered') > steered && (response![6]! | response![7]!) > 0) answers++
      }
      expect(server.runtime.load.reduce((sum, count) => sum + count, 0)).toBeCloseTo(answers, 9)
    }),
    { numRuns: 100 },
  )
})
