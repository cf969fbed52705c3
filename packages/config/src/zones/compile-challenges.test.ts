import { formatName } from '@windrose/dns'
import { listProblems, readWritten } from '../testing/written-configuration.ts'

const ZONE = `
$TTL 300
@ IN SOA ns1 hostmaster 1 3600 900 604800 30
  IN NS ns1
ns1 IN A 192.0.2.53
sub IN NS ns.example.net.
_acme-challenge.own IN TXT "text"
`

const filesOf = (acme: string): Record<string, string> => ({
  'windrose.yaml': `
sites: { fra: {} }
services: { web: { policy: failover, pools: { fra: [192.0.2.1] } } }
zones:
  example.org:
    records: org.zone
    steer: { "@": web, www: web, "*": web, "*.app": web }
    acme: ${acme}
`,
  'org.zone': ZONE,
})

test('a wildcard shares the challenge record of the name above it', async () => {
  const names = '["@", "*", WWW, "*.app", app, _acme-challenge.www, www.example.org.]'
  const { zones, problems } = await readWritten(filesOf(names))
  expect(problems).toEqual([])
  const steered = zones[0]!.steered.filter(({ answers }) => answers?.join() === '16')
  expect(steered.map(({ owner }) => formatName(owner).toLowerCase())).toEqual([
    '_acme-challenge.example.org.',
    '_acme-challenge.www.example.org.',
    '_acme-challenge.app.example.org.',
  ])
})

test.each([
  ['shop', 'would take shop.example.org. from the wildcard *.example.org.'],
  ['a.b', 'would take b.example.org. from the wildcard *.example.org.'],
  ['x.app', 'would take x.app.example.org. from the wildcard *.app.example.org.'],
  ['own', 'is set at run time, but has records in the zone file: TXT (org.zone:7)'],
  ['x.sub', 'the ACME name _acme-challenge.x.sub.example.org. is below the zone cut at sub.example.org.'],
  ['a..b', 'not a name'],
])('%s is refused at its position in the list', async (name, sentence) => {
  const listing = await listProblems(filesOf(`[www, ${name}]`))
  expect(listing).toContain(sentence)
  expect(listing).toMatch(/^windrose\.yaml:8:17: /)
})

describe('"**"', () => {
  const MORE = `blog IN CNAME www
_sip._tcp IN SRV 0 0 5060 ns1
sub IN NS ns.sub
ns.sub IN A 192.0.2.54
moved IN DNAME example.net.
_acme-challenge.own2 IN CNAME elsewhere.example.net.
${`${'a'.repeat(56)}.`.repeat(4)}example.org. IN A 192.0.2.2
`
  const challengesOf = async (acme, more = {}) => {
    const { zones, problems } = await readWritten({ ...filesOf(acme), 'org.zone': ZONE + MORE, ...more })
    expect(problems).toEqual([])
    return zones[0].steered
      .filter(({ answers }) => answers?.join() === '16')
      .map(({ owner }) => formatName(owner).replace(/^_acme-challenge\.|\.?example\.org\.$/g, ''))
      .filter((name) => !name.startsWith('aaa'))
      .sort()
  }

  test('gives a challenge to each host, but not to a service label, a delegation, or a challenge with records', async () => {
    expect(await challengesOf('["**"]')).toEqual(['', 'app', 'blog', 'ns1', 'www'])
  })

  test('adds to the names that are listed', async () => {
    expect(await challengesOf('[www, "**", x.ns1]')).toEqual(['', 'app', 'blog', 'ns1', 'www', 'x.ns1'])
  })

  test('lets a key be limited to any name of the zone', async () => {
    const key = { 'a.key': 'key a { algorithm hmac-sha256; secret "c2VjcmV0c2VjcmV0"; };' }
    expect(await challengesOf('["**"]\n    updates: [{ tsig: a.key, acme: on, names: [blog] }]', key)).toContain('blog')
  })
})
