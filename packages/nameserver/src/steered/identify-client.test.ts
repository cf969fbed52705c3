import { Rcode } from '@windrose/dns'
import { readClientCode, readPrefix } from '@windrose/ip'
import { composeQuery, Fixture, lines, type QueryParts, scope, subnet } from '../testing/fixture.ts'

const fixture = (): Fixture =>
  new Fixture({
    zones: { 'example.org.': 'static A 192.0.2.1\n' },
    steer: { 'www.example.org.': 'web', 'any.example.org.': 'plain', 'me.example.org.': 'whoami' },
    services: {
      web: { pools: { fra: ['203.0.113.1', '2001:db8:1::1'], iad: ['203.0.113.2'], sin: ['203.0.113.3'] } },
      plain: { pools: { fra: ['203.0.113.9'] }, policy: 'weighted' },
    },
    clients: {
      '10.0.0.0/8': 'special',
      '2001:db8::/32': 'special',
      '80.0.0.0/4': ['fra'],
      '80.1.0.0/16': ['iad'],
      '80.1.2.0/27': ['sin'],
      '10.9.0.0/16': ['sin'],
      '198.51.100.0/24': ['sin'],
      '2a00::/16': ['iad'],
      '2a00:1234::/40': ['sin'],
      '2001:db8:ff::/48': ['fra'],
    },
  })

const SITE: Record<string, string> = { '203.0.113.1': 'fra', '203.0.113.2': 'iad', '203.0.113.3': 'sin' }

/** The site of the answer, and the scope. */
const place = (parts: QueryParts, server: Fixture = fixture()): [string | undefined, number | undefined] => {
  const response = server.ask('www.example.org. A', parts)
  const [first] = lines(response.answers)
  return [SITE[first?.split(' ')[4] ?? ''], scope(response)]
}

describe('malformed client subnets', () => {
  test.each([
    ['a family that is neither IPv4 nor IPv6', '3/24/0/c00002'],
    ['a family of two octets', '42/0/0/'],
    ['33 bits of IPv4', '1/33/0/c000020101'],
    ['129 bits of IPv6', `2/129/0/${'20'.repeat(17)}`],
    ['32 bits in 3 octets', '1/32/0/c00002'],
    ['24 bits in 4 octets', '1/24/0/c0000200'],
    ['24 bits in 4 octets that are not zero', '1/24/0/c0000201'],
    ['27 bits in 3 octets', '1/27/0/c00002'],
    ['bits behind its 27', '1/27/0/c0000210'],
    ['bits behind its 25', '1/25/0/c0000201'],
    ['a scope', '1/24/24/c00002'],
    ['a scope with source 0', '1/0/1/'],
    ['an octet behind source 0', '1/0/0/00'],
    ['family 0 and a source length', '0/8/0/0a'],
    ['family 0 and an octet', '0/0/0/00'],
  ])('a malformed client subnet (%s) gets FORMERR with the question, and an OPT without the subnet', (_, ecs) => {
    for (const question of ['www.example.org. A', 'static.example.org. A', 'example.com. A']) {
      for (const tcp of [false, true]) {
        const response = fixture().ask(question, { ecs, tcp })
        expect(response).toMatchObject({ rcode: Rcode.FORMERR, aa: false, answers: [], authorities: [] })
        expect(response.edns).toEqual({ payloadSize: 1232, version: 0, dnssecOk: false, options: [] })
        expect(response.questions).toHaveLength(1)
      }
    }
  })

  test.each([0, 1, 2, 3])('a client subnet with only %d octets gets FORMERR', (length) => {
    const options = [{ code: 8, data: new Uint8Array(length) }]
    expect(fixture().ask('www.example.org. A', { options }).rcode).toBe(Rcode.FORMERR)
  })

  test('a malformed client subnet is ignored by a server that does not use ECS', () => {
    const server = new Fixture({ zones: { 'example.org.': 'www A 192.0.2.1' }, settings: { clientSubnet: false } })
    for (const ecs of ['1/33/0/c000020101', '192.0.2.0/24']) {
      const response = server.ask('www.example.org. A', { ecs })
      expect(response).toMatchObject({ rcode: Rcode.NOERROR, edns: { options: [] } })
    }
    expect(server.count('clientSubnet')).toBe(0)
  })
})

describe('client subnets', () => {
  test.each([
    ['192.0.2.0/24', '1 192.0.2/24/0'],
    ['192.0.2.32/27', '1 192.0.2.32/27/0'],
    ['192.0.2.7/32', '1 192.0.2.7/32/0'],
    ['128.0.0.0/1', '1 128/1/0'],
    ['0.0.0.0/0', '1 /0/0'],
    ['::/0', '2 /0/0'],
    ['2a00:1234::/56', '2 42.0.18.52.0.0.0/56/0'],
    ['0/0/0/', '0 /0/0'],
  ])('%s is returned as it was sent, with scope 0 if the answer is for all clients', (ecs, expected) => {
    for (const tcp of [false, true]) {
      for (const name of ['static', 'nope', 'any']) {
        expect(subnet(fixture().ask(`${name}.example.org. A`, { ecs, tcp }))).toBe(expected)
      }
      expect(subnet(fixture().ask('www.example.org. TXT', { ecs, tcp }))).toBe(expected)
      expect(subnet(fixture().ask('example.com. A', { ecs, tcp }))).toBe(expected)
      expect(subnet(fixture().ask('www.example.org. ANY', { ecs, tcp }))).toBe(expected)
    }
  })

  test.each([
    ['80.64.0.0/10', 'fra', 10],
    ['80.64.0.0/24', 'fra', 10],
    ['80.64.0.1/32', 'fra', 10],
    ['84.0.0.0/6', 'fra', 6],
    ['80.1.200.0/24', 'iad', 17],
    ['80.1.2.0/24', 'sin', 27],
    ['80.1.2.32/27', 'iad', 27],
    ['80.1.2.31/32', 'sin', 27],
    ['80.0.0.0/4', 'fra', 16],
    ['2a00:1234::/40', 'sin', 40],
    ['2a00:1234::/56', 'sin', 40],
    ['2a00:8000::/24', 'iad', 17],
  ])('%s is answered from %s with scope %d, that of the leaf in which it starts', (ecs, site, expected) => {
    expect(place({ ecs })).toEqual([site, expected])
    expect(place({ ecs, tcp: true })).toEqual([site, expected])
  })

  test('a client subnet without a location gets the sites in the order of the configuration, with its own scope', () => {
    expect(place({ ecs: '8.8.8.0/24' })).toEqual(['fra', 7])
    expect(place({ ecs: '4000::/16' })).toEqual(['fra', 2])
  })

  test('a client subnet in an address family with a single leaf has scope 1, never 0', () => {
    const pools = { fra: ['203.0.113.1'], iad: ['203.0.113.2'] }
    const server = new Fixture({
      zones: { 'example.org.': '' },
      steer: { 'www.example.org.': 'web' },
      services: { web: { pools } },
    })
    expect(place({ ecs: '192.0.2.0/24' }, server)).toEqual(['fra', 1])
  })

  test.each(['0.0.0.0/0', '::/0', '0/0/0/'])('%s names no client: the resolver is located, with scope 0', (ecs) => {
    expect(place({ ecs, from: '80.1.3.4' })).toEqual(['iad', 0])
    expect(place({ ecs, from: '80.1.2.3' })).toEqual(['sin', 0])
  })

  test('a special-purpose client subnet is answered for the location of the resolver, with the scope of its own leaf', () => {
    expect(place({ ecs: '10.1.2.0/24', from: '80.1.3.4' })).toEqual(['iad', 13])
    expect(place({ ecs: '2001:db8::/48', from: '80.1.2.3' })).toEqual(['sin', 41])
    expect(place({ ecs: '10.1.2.0/24', from: '10.1.2.3' })).toEqual(['fra', 13])
  })

  test('a special-purpose client subnet in geo.networks is located by that entry', () => {
    expect(place({ ecs: '10.9.1.0/24', from: '80.1.3.4' })).toEqual(['sin', 16])
    expect(place({ ecs: '2001:db8:ff::/56', from: '80.1.3.4' })).toEqual(['fra', 48])
  })

  test('a client subnet steers AAAA and A to the same site, even if that site has no address of the family', () => {
    const aaaa = (ecs: string) => lines(fixture().ask('www.example.org. AAAA', { ecs }).answers)
    expect(aaaa('81.0.0.0/24')).toEqual(['www.example.org. 30 IN AAAA 2001:db8:1::1'])
    expect(aaaa('80.1.2.0/24')).toEqual([])
    const server = new Fixture({
      zones: { 'example.org.': '' },
      steer: { 'www.example.org.': 'web' },
      services: { web: { pools: { fra: ['203.0.113.1'], iad: ['203.0.113.2'] } } },
      clients: { '80.0.0.0/4': ['fra'] },
    })
    const nodata = server.ask('www.example.org. AAAA', { ecs: '80.0.0.0/24' })
    expect(nodata).toMatchObject({ rcode: Rcode.NOERROR, aa: true, answers: [] })
    expect(lines(nodata.authorities)).toEqual([
      'example.org. 30 IN SOA ns1.example.org. hostmaster.example.org. 1 7200 1800 1209600 60',
    ])
  })

  test('of two client subnets the first is used, and the second is not returned', () => {
    const options = [
      { code: 8, data: Uint8Array.of(0, 1, 24, 0, 80, 1, 3) },
      { code: 8, data: Uint8Array.of(0, 1, 24, 0, 80, 1, 2) },
    ]
    const response = fixture().ask('www.example.org. A', { options })
    expect(subnet(response)).toBe('1 80.1.3/24/24')
    expect(response.edns!.options).toHaveLength(1)
  })
})

describe('IPv6 addresses with an embedded IPv4 address', () => {
  test.each([
    ['::ffff:80.1.2.3/128', 'sin', 96 + 27],
    ['::ffff:80.1.3.0/120', 'iad', 96 + 24],
    ['64:ff9b::80.1.2.3/128', 'sin', 96 + 27],
    ['64:ff9b::80.64.0.0/112', 'fra', 96 + 10],
    ['2002:5001:0203::/48', 'sin', 16 + 27],
    ['2002:5040::/32', 'fra', 16 + 10],
    // Teredo addresses have the client's address inverted: ~80.1.2.3 is af.fe.fd.fc.
    ['2001:0:1:2:3:4:affe:fdfc/128', 'sin', 96 + 27],
  ])('%s is located by its IPv4 address, at %s with scope %d', (ecs, site, expected) => {
    expect(place({ ecs })).toEqual([site, expected])
  })

  test('a resolver with an embedded IPv4 address is located by that address', () => {
    expect(place({ from: '::ffff:80.1.2.3' })[0]).toBe('sin')
    expect(place({ from: '64:ff9b::80.1.3.4' })[0]).toBe('iad')
    expect(place({ from: '2a00:1234::1' })[0]).toBe('sin')
  })

  test('an address with an embedded IPv4 address is never inside the scope of one without', () => {
    const plain = new Fixture({
      zones: { 'example.org.': '' },
      steer: { 'www.example.org.': 'web' },
      services: { web: { pools: { fra: ['203.0.113.1'], iad: ['203.0.113.2'] } } },
      clients: { '0.0.0.0/0': ['iad'], '::/0': ['fra'] },
    })
    expect(place({ ecs: '2a00::/24' }, plain)).toEqual(['fra', 5])
    expect(place({ ecs: '2003::/24' }, plain)).toEqual(['fra', 16])
    expect(place({ ecs: '2001:8000::/24' }, plain)).toEqual(['fra', 17])
    expect(place({ ecs: '2001:0001::/32' }, plain)).toEqual(['fra', 32])
    expect(place({ ecs: '64:ff9b:0:8000::/64' }, plain)).toEqual(['fra', 49])
    expect(place({ ecs: '64:ff9b:0:0:0:1::/96' }, plain)).toEqual(['fra', 96])
    expect(place({ ecs: '::fffe:0:0/96' }, plain)).toEqual(['fra', 96])
    expect(place({ ecs: '::1/128' }, plain)).toEqual(['fra', 81])
    expect(place({ ecs: '8000::/24' }, plain)).toEqual(['fra', 1])
    expect(place({ ecs: '::ffff:1.2.3.4/128' }, plain)).toEqual(['iad', 96])
  })
})

describe('without a client subnet', () => {
  test.each([
    ['80.1.3.4', 'iad'],
    ['80.1.2.3', 'sin'],
    ['10.1.2.3', 'fra'],
    ['10.9.2.3', 'sin'],
    ['2a00:1234::1', 'sin'],
  ])('the resolver %s is answered from %s, without a client subnet option', (from, site) => {
    for (const parts of [{}, { payload: 1232 }]) expect(place({ from, ...parts })).toEqual([site, undefined])
  })
})

describe('whoami', () => {
  test('whoami answers with the address of the resolver, only for the subnet that asked', () => {
    const server = fixture()
    const response = server.ask('me.example.org. A', { from: '80.1.3.4', ecs: '80.1.2.0/24' })
    expect(lines(response.answers)).toEqual(['me.example.org. 0 IN A 80.1.3.4'])
    expect(response.aa).toBe(true)
    expect(scope(response)).toBe(24)
    const six = server.ask('me.example.org. AAAA', { from: '2a00::53' })
    expect(lines(six.answers)).toEqual(['me.example.org. 0 IN AAAA 2a00::53'])
  })

  test('whoami has no data if the resolver’s address has the other family', () => {
    const response = fixture().ask('me.example.org. AAAA', { from: '80.1.3.4', ecs: '80.1.2.0/24' })
    expect(response).toMatchObject({ rcode: Rcode.NOERROR, answers: [], aa: true })
    expect(lines(response.authorities)).toHaveLength(1)
  })

  test('whoami lists in TXT what the server knows about the client', () => {
    const response = fixture().ask('me.example.org. TXT', { from: '80.1.3.4', ecs: '80.1.2.0/24' })
    expect(lines(response.answers)).toEqual([
      'me.example.org. 0 IN TXT "resolver 80.1.3.4" "transport udp" "client-subnet 80.1.2.0/24" "class 0/3 scope 27 sites sin"',
    ])
    const plain = fixture().ask('me.example.org. TXT', { from: '2a00::53', tcp: true })
    expect(lines(plain.answers)).toEqual([
      'me.example.org. 0 IN TXT "resolver 2a00::53" "transport tcp" "client-subnet none" "class 0/2 scope 0 sites iad"',
    ])
  })

  test('whoami lists the classes of the first 50 client maps, and counts the others', () => {
    const own = { pools: { fra: ['203.0.113.1'] }, clients: { '80.0.0.0/4': ['fra'] } }
    const server = new Fixture({
      zones: { 'example.org.': '' },
      steer: { 'me.example.org.': 'whoami' },
      services: Object.fromEntries(Array.from({ length: 2000 }, (_, i) => [`s${i}`, { ...own }])),
    })
    const [text] = lines(server.ask('me.example.org. TXT', { tcp: true }).answers)
    expect(text).toMatch(/"class 49\/0 [^"]*" "and 1951 more classes"$/)
  })

  test('whoami gives a code in TXT for the client, or for its resolver if there is no client subnet, and for the time', () => {
    const server = fixture()
    const at = Date.parse('2026-03-09T11:12:14Z')
    Object.assign(server.snapshot.health, { seenAt: Float64Array.of(at) })
    const codeFor = (parts: QueryParts) => {
      const [record = ''] = lines(server.ask('me.example.org. TXT', { from: '80.1.3.4', ...parts }).answers)
      return readClientCode(/"code (.*)"/.exec(record)![1]!)
    }
    const prefixOf = (text: string) => readPrefix(text)!.prefix
    expect(codeFor({ ecs: '81.2.69.0/24' })).toEqual({ at, prefix: prefixOf('81.2.69.0/24'), isResolver: false })
    expect(codeFor({ ecs: '81.2.0.0/16' })).toEqual({ at, prefix: prefixOf('81.2.0.0/24'), isResolver: false })
    expect(codeFor({})).toEqual({ at, prefix: prefixOf('80.1.3.0/24'), isResolver: true })
  })

  test('whoami has its other types as any name has them', () => {
    const response = fixture().ask('me.example.org. MX', { ecs: '80.1.2.0/24' })
    expect(response).toMatchObject({ rcode: Rcode.NOERROR, answers: [] })
    expect(scope(response)).toBe(0)
  })
})

test('a query is parsed the same over TCP and UDP', () => {
  const query = composeQuery('www.example.org. A', { ecs: '80.1.2.0/24' })
  expect(fixture().send(query, { tcp: true })).toEqual(fixture().send(query))
})
