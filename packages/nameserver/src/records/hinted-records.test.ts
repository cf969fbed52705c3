import { Fixture, lines, scope } from '../testing/fixture.ts'

const server = new Fixture({
  zones: {
    'example.org.': `www HTTPS 1 . alpn=h2,h3 port=8443
www HTTPS 2 far alpn=h2
far HTTPS 1 . alpn=h2 ech=AAAA
*.app HTTPS 1 . alpn=h2
_dns.far SVCB 1 far alpn=dot
aliased HTTPS 0 www
static HTTPS 1 . alpn=h2 ipv4hint=192.0.2.99
cdn HTTPS 1 . alpn=h2
also CNAME www
mixed HTTPS 1 . alpn=h2
both HTTPS 1 far
both HTTPS 2 static
slow 5 HTTPS 1 www alpn=h2
`,
  },
  steer: {
    'www.example.org.': 'web',
    '*.app.example.org.': 'web',
    'far.example.org.': 'one',
    'cdn.example.org.': 'named',
    'mixed.example.org.': 'mixed',
  },
  services: {
    web: { pools: { fra: ['203.0.113.1', '2001:db8::1'], iad: ['203.0.113.2'] }, ttl: { min: 15, max: 30 } },
    one: { pools: { fra: ['198.51.100.1'] }, policy: 'weighted' },
    mixed: { pools: { fra: ['198.51.100.7'], iad: ['www.example.org. alias'] }, policy: 'weighted' },
    named: { pools: { fra: ['cdn.example.net.'] }, policy: 'weighted' },
  },
  clients: { '80.0.0.0/8': ['fra'], '81.0.0.0/8': ['iad'] },
})

const ask = (question: string, ecs?: string) => server.ask(question, ecs === undefined ? {} : { ecs })

test.each([
  [
    'the addresses that this client would be answered',
    'www.example.org. HTTPS',
    '80.1.2.0/24',
    [
      'www.example.org. 30 IN HTTPS 1 . alpn="h2,h3" port=8443 ipv4hint=203.0.113.1 ipv6hint=2001:db8::1',
      'www.example.org. 30 IN HTTPS 2 far.example.org. alpn="h2" ipv4hint=198.51.100.1',
    ],
  ],
  [
    'those of another client',
    'www.example.org. HTTPS',
    '81.1.2.0/24',
    [
      'www.example.org. 30 IN HTTPS 1 . alpn="h2,h3" port=8443 ipv4hint=203.0.113.2',
      'www.example.org. 30 IN HTTPS 2 far.example.org. alpn="h2" ipv4hint=198.51.100.1',
    ],
  ],
  [
    'keys in ascending order, among those of the file',
    'far.example.org. HTTPS',
    undefined,
    ['far.example.org. 30 IN HTTPS 1 . alpn="h2" ipv4hint=198.51.100.1 ech="AAAA"'],
  ],
  [
    'the name that a wildcard matches',
    'x.app.example.org. HTTPS',
    '80.1.2.0/24',
    ['x.app.example.org. 30 IN HTTPS 1 . alpn="h2" ipv4hint=203.0.113.1 ipv6hint=2001:db8::1'],
  ],
  [
    'SVCB records to a steered name',
    '_dns.far.example.org. SVCB',
    undefined,
    ['_dns.far.example.org. 30 IN SVCB 1 far.example.org. alpn="dot" ipv4hint=198.51.100.1'],
  ],
  [
    'the end of a chain',
    'also.example.org. HTTPS',
    '80.1.2.0/24',
    [
      'also.example.org. 300 IN CNAME www.example.org.',
      'www.example.org. 30 IN HTTPS 1 . alpn="h2,h3" port=8443 ipv4hint=203.0.113.1 ipv6hint=2001:db8::1',
      'www.example.org. 30 IN HTTPS 2 far.example.org. alpn="h2" ipv4hint=198.51.100.1',
    ],
  ],
  [
    'a record of a shorter TTL, which stays',
    'slow.example.org. HTTPS',
    '80.1.2.0/24',
    ['slow.example.org. 5 IN HTTPS 1 www.example.org. alpn="h2" ipv4hint=203.0.113.1 ipv6hint=2001:db8::1'],
  ],
] as [string, string, string | undefined, string[]][])('hints go to %s', (_, question, ecs, expected) => {
  expect(lines(ask(question, ecs).answers)).toEqual(expected)
})

test.each([
  ['AliasMode', 'aliased.example.org. HTTPS', ['aliased.example.org. 300 IN HTTPS 0 www.example.org.']],
  [
    'a name that is not steered',
    'static.example.org. HTTPS',
    ['static.example.org. 300 IN HTTPS 1 . alpn="h2" ipv4hint=192.0.2.99'],
  ],
  ['a service that answers with a name', 'cdn.example.org. HTTPS', ['cdn.example.org. 300 IN HTTPS 1 . alpn="h2"']],
])('address hints are not added to %s', (_, question, expected) => {
  expect(lines(ask(question).answers)).toEqual(expected)
})

test('records without hints have the same TTL as those with hints beside them (RFC 2181 5.2)', () => {
  expect(lines(ask('both.example.org. HTTPS').answers)).toEqual([
    'both.example.org. 30 IN HTTPS 1 far.example.org. ipv4hint=198.51.100.1',
    'both.example.org. 30 IN HTTPS 2 static.example.org.',
  ])
})

test('a hinted answer has the scope of the decision, and is truncated like others', () => {
  expect(scope(ask('www.example.org. HTTPS', '80.1.2.0/24'))).toBe(8)
  expect(scope(ask('far.example.org. HTTPS', '80.1.2.0/24'))).toBe(0)
})

test('address hints change with the health of endpoints', () => {
  const down = new Fixture({
    zones: { 'example.org.': 'www HTTPS 1 . alpn=h2\n' },
    steer: { 'www.example.org.': 'web' },
    services: { web: { pools: { fra: ['203.0.113.1 down'], iad: ['203.0.113.2'] }, policy: 'failover' } },
  })
  expect(lines(down.ask('www.example.org. HTTPS').answers)).toEqual([
    'www.example.org. 30 IN HTTPS 1 . alpn="h2" ipv4hint=203.0.113.2',
  ])
})

test('a service with addresses and names gives hints only when an address is drawn', () => {
  const drawn = [0, 2 ** 32 - 1].map((draw) => {
    server.draws.splice(0, server.draws.length, draw)
    return lines(ask('mixed.example.org. HTTPS').answers)[0]
  })
  server.draws.length = 0
  expect(drawn.sort()).toEqual([
    'mixed.example.org. 30 IN HTTPS 1 . alpn="h2" ipv4hint=198.51.100.7',
    'mixed.example.org. 300 IN HTTPS 1 . alpn="h2"',
  ])
})

test('all hints of a record are for one site, and sites are drawn with the same shares as for A and AAAA', () => {
  const drawn = new Fixture({
    zones: { 'example.org.': 'www HTTPS 1 . alpn=h2\n' },
    steer: { 'www.example.org.': 'web' },
    services: {
      web: {
        pools: {
          fra: ['203.0.113.1', '2001:db8:1::1', '2001:db8:1::2'],
          iad: ['203.0.113.2', '2001:db8:2::1'],
          sin: ['203.0.113.3 w2'],
        },
        policy: 'weighted',
        answers: 1,
      },
    },
  })
  const draws = [0.01, 0.3, 0.6, 0.99].map((part) => Math.floor(part * 2 ** 32))
  const seen = new Set<string>()
  for (const first of draws) {
    for (const second of draws) {
      drawn.draws.splice(0, drawn.draws.length, first, second)
      const [record] = lines(drawn.ask('www.example.org. HTTPS').answers)
      seen.add(record!.replace(/^.*ipv4hint=203.0.113./, '').replace(/ ipv6hint=2001:db8:(.)::/, ' $1:'))
    }
  }
  expect([...seen].sort()).toEqual(['1 1:1', '1 1:2', '2 2:1', '3'])
  const answers = [0, 1, 2, 3, 4, 5, 6, 7].map((eighth) => {
    drawn.draws.splice(0, drawn.draws.length, Math.floor(((eighth + 0.5) / 8) * 2 ** 32))
    return drawn.ask('www.example.org. AAAA').answers.length
  })
  expect(answers.filter((count) => count === 0)).toHaveLength(4)
})

test('all hints are for one site, also where the client would get IPv6 addresses of another site', () => {
  const pools = {
    fra: ['203.0.113.1'],
    iad: ['203.0.113.2', '2001:db8:2::1'],
    sin: ['203.0.113.3', '2001:db8:3::1'],
  }
  const server = new Fixture({
    zones: { 'example.org.': 'www HTTPS 1 . alpn=h2\n' },
    steer: { 'www.example.org.': 'web' },
    services: { web: { pools, policy: 'consistent', answers: 1, missingFamily: 'next_site' } },
  })
  const seen = new Set<string>()
  for (let i = 0; i < 32; i++) {
    const [record] = lines(server.ask('www.example.org. HTTPS', { ecs: `80.1.${i}.0/24` }).answers)
    seen.add(record!.replace(/^.*alpn="h2" /, ''))
  }
  expect([...seen].sort()).toEqual([
    'ipv4hint=203.0.113.1',
    'ipv4hint=203.0.113.2',
    'ipv4hint=203.0.113.2 ipv6hint=2001:db8:2::1',
    'ipv4hint=203.0.113.3',
    'ipv4hint=203.0.113.3 ipv6hint=2001:db8:3::1',
  ])
})

test('HTTPS records of a service with more addresses than a message holds are well formed', () => {
  const addresses = Array.from({ length: 5000 }, (_, i) => `10.0.${i >> 8}.${i & 255}`)
  const server = new Fixture({
    zones: { 'example.org.': 'web HTTPS 1 . alpn=h2\n' },
    steer: { 'web.example.org.': 'web' },
    services: { web: { pools: { fra: addresses }, policy: 'all' } },
  })
  const hints = server.ask('web.example.org. HTTPS', { tcp: true }).answers[0]!.rdata.length
  expect(hints).toBeGreaterThan(16_000)
  expect(server.ask('web.example.org. A', { tcp: true })).toMatchObject({ tc: true, answers: [] })
})

test('an HTTPS record of a service with many addresses has a few of them as hints, and fits into a response over UDP', () => {
  const server = new Fixture({
    zones: { 'example.org.': 'web HTTPS 1 . alpn=h2\n' },
    steer: { 'web.example.org.': 'web' },
    services: { web: { pools: { fra: Array.from({ length: 200 }, (_, i) => `203.0.113.${i}`) } } },
  })
  const { tc, answers } = server.ask('web.example.org. HTTPS')
  expect(tc).toBe(false)
  expect(lines(answers)[0]!.split(',')).toHaveLength(8)
})
