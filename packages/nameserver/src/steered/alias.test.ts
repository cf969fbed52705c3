import { Rcode } from '@windrose/dns'
import { poolAliasKey } from '../snapshot.ts'
import { Fixture, lines, nameKeyOf } from '../testing/fixture.ts'

const source = {
  zones: { 'example.org.': 'www 120 A 192.0.2.1\nhop CNAME www\nmail MX 5 www\n@ MX 5 www\n' },
  steer: {
    'example.org.': 'outside',
    'in.example.org.': 'inside',
    'hop2.example.org.': 'hop',
    'steered.example.org.': 'web',
    'deep.example.org.': 'deep',
    'loop.example.org.': 'loop',
    'gone.example.org.': 'gone',
    'new.example.org.': 'unresolved',
  },
  services: {
    outside: { pools: { fra: ['cdn.example.net. alias'] }, policy: 'weighted', ttl: { min: 20, max: 20 } },
    inside: { pools: { fra: ['www.example.org. alias'] }, policy: 'weighted', ttl: { min: 300, max: 300 } },
    hop: { pools: { fra: ['hop.example.org. alias'] }, policy: 'weighted' },
    web: { pools: { fra: ['203.0.113.1'], iad: ['203.0.113.2'] } },
    deep: { pools: { fra: ['steered.example.org. alias'] }, policy: 'weighted' },
    loop: { pools: { fra: ['loop.example.org. alias'] }, policy: 'weighted' },
    gone: { pools: { fra: ['nope.example.org. alias'] }, policy: 'weighted' },
    unresolved: { pools: { fra: ['new.example.net. alias'] }, policy: 'weighted' },
  },
  clients: { '80.0.0.0/8': ['fra'], '81.0.0.0/8': ['iad'] },
} as const

const server = new Fixture(source)
server.setAliases(
  new Map([[nameKeyOf('cdn.example.net.'), { ipv4: [Uint8Array.of(198, 51, 100, 7)], ipv6: [], ttl: 15 }]]),
)

test.each([
  ['resolved in advance, at an apex', 'example.org. A', ['example.org. 15 IN A 198.51.100.7']],
  ['in our zones, with the TTL of its records', 'in.example.org. A', ['in.example.org. 120 IN A 192.0.2.1']],
  ['at the end of a chain in our zones', 'hop2.example.org. A', ['hop2.example.org. 30 IN A 192.0.2.1']],
  ['that is steered for this client', 'deep.example.org. A', ['deep.example.org. 30 IN A 203.0.113.2']],
])('an alias is answered with the addresses of a name %s', (_, question, expected) => {
  const response = server.ask(question, { ecs: '81.2.3.0/24' })
  expect(lines(response.answers)).toEqual(expected)
  expect(response.aa).toBe(true)
})

test.each([
  ['an alias has no data for an address family that its target lacks', 'example.org. AAAA', Rcode.NOERROR],
  [
    'an alias to a name that does not exist has no data, because the alias itself exists',
    'gone.example.org. A',
    Rcode.NOERROR,
  ],
  ['an alias that is not resolved yet gives SERVFAIL', 'new.example.org. A', Rcode.SERVFAIL],
  ['an alias that leads to itself gives SERVFAIL', 'loop.example.org. A', Rcode.SERVFAIL],
])('%s', (_, question, rcode) => {
  const response = server.ask(question)
  expect(response.rcode).toBe(rcode)
  expect(response.answers).toEqual([])
})

test('other records may stand beside an alias, and no CNAME is ever sent', () => {
  expect(lines(server.ask('example.org. MX').answers)).toEqual(['example.org. 300 IN MX 5 www.example.org.'])
  expect(lines(server.ask('example.org. CNAME').answers)).toEqual([])
})

test('an alias has the addresses resolved for the clients of its pool, or those for all clients if there are none', () => {
  const sites = new Fixture({
    zones: { 'example.org.': '' },
    steer: { 'example.org.': 'cdn' },
    services: { cdn: { pools: { fra: ['cdn.example.net. alias'], iad: ['cdn.example.net. alias'] } } },
    clients: { '80.0.0.0/8': ['fra'], '81.0.0.0/8': ['iad'] },
  })
  const addresses = (last: number) => ({ ipv4: [Uint8Array.of(198, 51, 100, last)], ipv6: [], ttl: 15 })
  const key = nameKeyOf('cdn.example.net.')
  sites.setAliases(
    new Map([
      [key, addresses(1)],
      [poolAliasKey(1, key), addresses(2)],
    ]),
  )
  const answer = (ecs: string) => lines(sites.ask('example.org. A', { ecs }).answers)
  expect(answer('80.1.1.0/24')).toEqual(['example.org. 15 IN A 198.51.100.1'])
  expect(answer('81.1.1.0/24')).toEqual(['example.org. 15 IN A 198.51.100.2'])
})
