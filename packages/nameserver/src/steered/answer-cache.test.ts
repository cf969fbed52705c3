import { type Service, Verdict } from '@windrose/steering'
import { Fixture, lines, type QueryParts } from '../testing/fixture.ts'
import type { ServiceSource } from '../testing/fixture-services.ts'

const fixture = (services: Record<string, ServiceSource>, steer: Record<string, string> = {}): Fixture =>
  new Fixture({
    zones: { 'example.org.': '' },
    steer: { ...Object.fromEntries(Object.keys(services).map((name) => [`${name}.example.org.`, name])), ...steer },
    services,
    clients: { '80.0.0.0/8': ['fra'], '81.0.0.0/8': ['iad'] },
  })

const WEB: ServiceSource = { pools: { fra: ['203.0.113.1', '2001:db8:1::1'], iad: ['203.0.113.2'] } }

const answer = (server: Fixture, question: string, parts: QueryParts = {}): string[] =>
  lines(server.ask(question, parts).answers).map((line) => line.split(' ')[4]!)

const hits = (server: Fixture): [number, number] => [server.count('cacheHits'), server.count('cacheMisses')]

describe('cached answers', () => {
  test('an answer is decided once per client class, for all its clients, transports and names', () => {
    const server = fixture({ web: WEB }, { '*.app.example.org.': 'web' })
    const ask: [string, QueryParts][] = [
      ['web.example.org. A', { from: '80.1.1.1' }],
      ['WEB.example.org. A', { from: '80.2.2.2', tcp: true }],
      ['web.example.org. A', { ecs: '80.3.3.0/24' }],
      ['a.app.example.org. A', { from: '80.4.4.4' }],
      ['b.app.example.org. A', { from: '80.4.4.4', payload: 512 }],
    ]
    for (const [question, parts] of ask) expect(answer(server, question, parts)).toEqual(['203.0.113.1'])
    expect(hits(server)).toEqual([4, 1])
    expect(server.count('steered')).toBe(5)
  })

  test('each client class, address family and service has its own cached answer', () => {
    const server = fixture({ web: WEB, other: { pools: { iad: ['203.0.113.9'] } } })
    for (let round = 0; round < 2; round++) {
      expect(answer(server, 'web.example.org. A', { from: '80.1.1.1' })).toEqual(['203.0.113.1'])
      expect(answer(server, 'web.example.org. A', { from: '81.1.1.1' })).toEqual(['203.0.113.2'])
      expect(answer(server, 'web.example.org. AAAA', { from: '80.1.1.1' })).toEqual(['2001:db8:1::1'])
      expect(answer(server, 'other.example.org. A', { from: '80.1.1.1' })).toEqual(['203.0.113.9'])
      expect(hits(server)).toEqual([round * 4, 4])
    }
  })

  test('an answer is decided again only when the epoch of its service has changed', () => {
    const server = fixture({ web: WEB, other: { pools: { iad: ['203.0.113.9'] } } })
    const from = '80.1.1.1'
    for (const name of ['web', 'other']) answer(server, `${name}.example.org. A`, { from })
    server.setVerdict('203.0.113.1', Verdict.down)
    expect(answer(server, 'web.example.org. A', { from })).toEqual(['203.0.113.2'])
    expect(answer(server, 'other.example.org. A', { from })).toEqual(['203.0.113.9'])
    expect(hits(server)).toEqual([1, 3])
    server.setVerdict('203.0.113.1', Verdict.up)
    expect(answer(server, 'web.example.org. A', { from })).toEqual(['203.0.113.1'])
  })

  test('answers are still cached after the epoch counter has wrapped', () => {
    const server = fixture({ web: WEB })
    server.snapshot.epochs[0] = 0x7fffffff
    server.setVerdict('203.0.113.1', Verdict.down)
    expect(server.snapshot.epochs[0]).toBe(-0x80000000)
    expect(answer(server, 'web.example.org. A', { from: '80.1.1.1' })).toEqual(['203.0.113.2'])
    expect(answer(server, 'web.example.org. A', { from: '80.1.1.1' })).toEqual(['203.0.113.2'])
    expect(hits(server)).toEqual([1, 1])
  })

  test('empty answers, failures and names are cached as well', () => {
    const server = fixture({
      none: { pools: { fra: ['203.0.113.1 down'] }, onAllDown: 'nodata' },
      dead: { pools: { fra: ['203.0.113.2 down'] }, onAllDown: 'servfail' },
      cdn: { pools: { fra: ['www.example.net.'] } },
    })
    for (const name of ['none', 'dead', 'cdn', 'none', 'dead', 'cdn']) server.ask(`${name}.example.org. A`)
    expect(hits(server)).toEqual([3, 3])
  })

  test('cached answers are dropped when a new snapshot is taken', () => {
    const server = fixture({ web: WEB })
    const other = fixture({ web: { pools: { fra: ['203.0.113.77'] } } })
    expect(answer(server, 'web.example.org. A', { from: '80.1.1.1' })).toEqual(['203.0.113.1'])
    server.runtime.take(other.snapshot)
    expect(answer(server, 'web.example.org. A', { from: '80.1.1.1' })).toEqual(['203.0.113.77'])
    expect(hits(server)).toEqual([0, 2])
  })
})

describe('cached variants', () => {
  test('answers follow endpoints that join and leave a service, while those of other services stay cached', () => {
    const server = fixture({ web: WEB, other: { pools: { iad: ['203.0.113.9'] }, answers: 8 } })
    const ask = (name: string): string[] => answer(server, `${name}.example.org. A`, { from: '80.1.1.1' })
    const { snapshot } = server
    const [web, other] = snapshot.services as [Service, Service]
    const pool = other.pools[0]!
    const first = pool.endpoints[0]!
    const rows = snapshot.health.endpoints
    for (const joined of [[], [10, 11, 12], [10], [10, 11], []]) {
      const added = joined.map((host, i) => {
        return { ...first, index: rows + i, id: `other/iad/${host}`, target: Uint8Array.of(203, 0, 113, host) }
      })
      const endpoints = rows + joined.length
      const health = {
        ...snapshot.health,
        cells: new Uint32Array(endpoints).fill(snapshot.health.cells[first.index]!),
        endpoints,
        changesAt: new Float64Array(endpoints).fill(Number.POSITIVE_INFINITY),
      }
      const changed = { ...other, pools: [{ ...pool, endpoints: [first, ...added] }] }
      server.runtime.take({ ...snapshot, services: [web, changed], health })
      expect(ask('other').sort()).toEqual([9, ...joined].map((host) => `203.0.113.${host}`).sort())
      expect(ask('web')).toEqual(['203.0.113.1'])
    }
    // Misses: one for "web", and one for "other" after each change.
    expect(hits(server)).toEqual([4, 6])
  })

  test('answers stay cached when zones change, except a CNAME that now leads into one of them', () => {
    const services: Record<string, ServiceSource> = { web: WEB, cdn: { pools: { fra: ['www.example.net.'] } } }
    const steer = { 'web.example.org.': 'web', 'cdn.example.org.': 'cdn' }
    const server = new Fixture({ zones: { 'example.org.': 'a A 192.0.2.1' }, steer, services })
    const { zones, bodies } = new Fixture({
      zones: { 'example.org.': 'a A 192.0.2.2', 'example.net.': 'www A 192.0.2.3' },
      steer,
      services,
    }).snapshot
    const askAll = (): string[] => ['a', 'web', 'cdn'].flatMap((name) => answer(server, `${name}.example.org. A`))
    expect(askAll()).toEqual(['192.0.2.1', '203.0.113.1', 'www.example.net.'])
    server.runtime.take({ ...server.snapshot, zones, bodies })
    expect(askAll()).toEqual(['192.0.2.2', '203.0.113.1', 'www.example.net.', '192.0.2.3'])
    expect(hits(server)).toEqual([1, 3])
  })

  test('a variant is drawn exactly as often as its share says', () => {
    const pools = { fra: ['203.0.113.1 w1', '203.0.113.2 w2', '203.0.113.5 w5'] }
    const server = fixture({ web: { pools, policy: 'weighted', answers: 1 } })
    const counts: Record<string, number> = {}
    for (let i = 0; i < 1024; i++) {
      server.draws.push(i * 2 ** 22)
      const [address] = answer(server, 'web.example.org. A')
      counts[address!] = (counts[address!] ?? 0) + 1
    }
    expect(counts).toEqual({ '203.0.113.1': 128, '203.0.113.2': 256, '203.0.113.5': 640 })
  })

  test.each([0, 1, 2 ** 31 - 1, 2 ** 31, 2 ** 32 - 1])('a variant is selected by the draw %d', (draw) => {
    const pools = { fra: ['203.0.113.1', '203.0.113.2', '203.0.113.3'] }
    const server = fixture({ web: { pools, policy: 'weighted', answers: 1 } })
    server.draws.push(draw)
    expect(answer(server, 'web.example.org. A')).toHaveLength(1)
  })

  test('draws in a CNAME chain select the same variants as direct queries', () => {
    const pools = { fra: ['a.example.net. w3', 'b.example.net. w1'] }
    const server = fixture({ web: { pools, policy: 'weighted', answers: 1 } })
    const counts: Record<string, number> = {}
    for (let i = 0; i < 64; i++) {
      server.draws.push(i * 2 ** 26)
      const [target] = answer(server, 'web.example.org. A')
      counts[target!] = (counts[target!] ?? 0) + 1
    }
    expect(counts).toEqual({ 'a.example.net.': 48, 'b.example.net.': 16 })
  })
})

describe('the answer cache', () => {
  test('the cache clears everything when it is full, and continues to work', () => {
    // 40 rounds of 40 addresses are 25,600 octets; 8 MB hold 327 of them.
    const addresses = Array.from({ length: 40 }, (_, i) => `203.0.113.${i}`)
    const services = Object.fromEntries(
      Array.from({ length: 400 }, (_, i) => [
        `s${i}`,
        { pools: { fra: addresses }, policy: 'weighted' } as ServiceSource,
      ]),
    )
    const server = fixture(services)
    for (let i = 0; i < 400; i++) {
      const answers = answer(server, `s${i}.example.org. A`, { tcp: true })
      expect(answers.sort()).toEqual([...addresses].sort())
    }
    expect(hits(server)).toEqual([0, 400])
    answer(server, 's399.example.org. A')
    expect(hits(server)).toEqual([1, 400])
    expect(answer(server, 's0.example.org. A', { tcp: true }).sort()).toEqual([...addresses].sort())
    expect(hits(server)).toEqual([1, 401])
  })

  test('the cache keeps an answer that is too long for any message', () => {
    const addresses = Array.from({ length: 5000 }, (_, i) => `10.0.${i >> 8}.${i & 255}`)
    const server = fixture({ web: { pools: { fra: addresses }, policy: 'all' }, ok: WEB })
    for (let round = 0; round < 2; round++) {
      expect(server.ask('web.example.org. A', { tcp: true })).toMatchObject({ tc: true, answers: [] })
      expect(server.ask('web.example.org. A', { payload: 1232 })).toMatchObject({ tc: true, answers: [] })
      expect(answer(server, 'ok.example.org. A', { from: '81.1.1.1' })).toEqual(['203.0.113.2'])
    }
    expect(hits(server)).toEqual([4, 2])
    const shortened = fixture({ web: { pools: { fra: addresses } } })
    expect(shortened.ask('web.example.org. A', { tcp: true }).answers).toHaveLength(4093)
  })
})
