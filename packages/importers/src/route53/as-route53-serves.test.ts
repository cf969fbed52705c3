import { route53, set } from '../testing/hosted-zone.ts'
import { imported } from '../testing/imported.ts'

const SETS = { ResourceRecordSets: [set('www.', 'A', '192.0.2.1')] }

test.each<[string, object, string]>([
  ['sets', { ...SETS, IsTruncated: true, NextRecordName: 'x' }, 'IsTruncated'],
  ['sets', { ...SETS, NextToken: 'x' }, 'NextToken'],
  ['sets', [{ ...SETS, IsTruncated: true }], 'IsTruncated'],
  ['checks', { HealthChecks: [], NextMarker: 'x' }, 'NextMarker'],
  ['blocks', { CidrBlocks: [], NextToken: 'x' }, 'NextToken'],
])('one page of %s is refused: %j', async (file, page, key) => {
  const texts = { sets: JSON.stringify(SETS), checks: '{}', blocks: '{}', [file]: JSON.stringify(page) }
  const { yaml, findings } = await imported('route53', texts, {
    input: 'sets',
    healthChecks: 'checks',
    cidrBlocks: 'blocks',
  })
  expect([yaml, findings]).toEqual(['', [`${file}:1 left out: ${key}: this file is only one page of a longer list`]])
})

test('a list of all pages is imported', async () => {
  const last = { ResourceRecordSets: [set('x.', 'A', '192.0.2.2')], IsTruncated: false, NextToken: null }
  const { files } = await imported(
    'route53',
    { sets: JSON.stringify([{ ...SETS, IsTruncated: true }, last]) },
    { input: 'sets' },
  )
  expect(files['zones/example.com.zone']).toMatch(/^www +A 192\.0\.2\.1\nx +A 192\.0\.2\.2$/m)
})

test('a list without the SOA record may be partial, and that is reported', async () => {
  const { findings } = await imported('route53', { sets: JSON.stringify(SETS) }, { input: 'sets' })
  expect(findings).toContain('sets:1 to do: sets: the list has no SOA record, so it may be only a part of the zone')
})

test.each([
  ['SPF', '"v=spf1 -all"', 'SPF "v=spf1 -all"'],
  ['TXT', '"a\\\\123"', 'TXT "a\\\\123"'],
  ['TXT', '"a\\\\\\123"', 'TXT "a\\\\\\083"'],
  ['NAPTR', '1 1 "u" "sip" "!a b!c!" example.net', 'NAPTR 1 1 "u" "sip" "!a b!c!" example.net.'],
])('%s %s keeps its type and its octets', async (type, value, line) => {
  const { files, findings } = await route53([set('x.', type, value)])
  expect(files['zones/example.com.zone']).toContain(`\nx               ${line}\n`)
  expect(findings).toEqual([])
})

test.each([
  ['HTTP', 80, 'example.com', '6s'],
  ['HTTP', 443, 'example.com:443', '6s'],
  ['HTTPS_STR_MATCH', 8443, 'example.com:8443', '8s'],
  ['TCP', 25, undefined, '10s'],
])('a check of the type %s at port %i sends the host %s and waits %s', async (Type, Port, host, timeout) => {
  const HealthCheckConfig = { Type, Port, FullyQualifiedDomainName: 'example.com', IPAddress: '192.0.2.1' }
  const { checks } = await route53(
    [set('x.', 'A', '192.0.2.1', { HealthCheckId: 'c' })],
    [{ Id: 'c', HealthCheckConfig }],
  )
  expect(Object.values(checks).map((check) => [check.host, check.timeout])).toEqual([[host, timeout]])
})

test('eight of many answers beside another routed name become a service of their own, without a warning', async () => {
  const many = Array.from({ length: 9 }, (_, i) =>
    set('m.', 'A', `192.0.2.${i}`, { SetIdentifier: `${i}`, MultiValueAnswer: true }),
  )
  const { services, warnings } = await route53([
    ...many,
    set('g.', 'A', '192.0.2.20', { SetIdentifier: 'a', GeoLocation: { CountryCode: 'DE' } }),
    set('g.', 'A', '192.0.2.21', { SetIdentifier: 'b', GeoLocation: { CountryCode: '*' } }),
    set('f.', 'A', '->m.example.com', { SetIdentifier: 'a', Failover: 'PRIMARY' }),
    set('f.', 'A', '->g.example.com', { SetIdentifier: 'b', Failover: 'SECONDARY' }),
  ])
  expect(services[services['f'].pools.primary.service]).toMatchObject({ answers: 8 })
  expect(await warnings()).toEqual([])
})

test.each([
  ['TTL: expected a number', { ...set('x.', 'TXT', '"a"'), TTL: 'n/a' }],
  ['TTL: expected a number', { ...set('x.', 'A', '192.0.2.1'), TTL: null }],
  ['Weight: expected a number', set('x.', 'A', '192.0.2.1', { SetIdentifier: 'a', Weight: '1,5' })],
  ['x.example.com. A: the alias has no DNSName', set('x.', 'A', '->')],
])('a damaged value is not replaced in silence: %s', async (message, damaged) => {
  expect((await route53([damaged])).findings).toEqual([`sets:1 left out: ${message}`])
})

test('spaces around a type do not make the names in its values relative', async () => {
  const { files } = await route53([set('x.', ' MX ', '10 mail.example.net')])
  expect(files['zones/example.com.zone']).toMatch(/^x +MX 10 mail\.example\.net\.$/m)
})
