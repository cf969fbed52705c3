import { imported } from './testing/imported.ts'

const ZONE = '@ SOA ns1 hostmaster 1 7200 1800 86400 60\n@ NS ns1\nns1 A 192.0.2.53\n'

test('a serial above 2^32 wraps as in gdnsd, and the rest of the SOA stays', async () => {
  const zone = ZONE.replace('hostmaster 1 7200', 'hostmaster 20260115000001 7200')
  const { files, findings } = await imported('gdnsd', { config: '', 'zones/example.com': zone })
  expect(files['zones/example.com.zone']).toContain('@ SOA ns1 hostmaster 754264769 7200 1800 86400 60\n')
  expect(findings).toEqual([])
})

test('a change batch of Route 53 is read, without what it deletes', async () => {
  const set = (Action: string, Name: string, Value: string) => ({
    Action,
    ResourceRecordSet: { Name, Type: 'A', TTL: 300, ResourceRecords: [{ Value }] },
  })
  const Changes = [set('UPSERT', 'www.example.com', '192.0.2.1'), set('DELETE', 'old.example.com', '192.0.2.2')]
  const { files } = await imported('route53', { 'batch.json': JSON.stringify({ Changes }) }, { input: 'batch.json' })
  expect(files['zones/example.com.zone']).toMatch(/^www +A 192\.0\.2\.1$/m)
  expect(files['zones/example.com.zone']).not.toContain('old')
})

test.each([60.5, -1, 1e21])(
  'a TTL of %d in Route 53 costs no other record, even if most records have it',
  async (TTL) => {
    const set = (Name: string, Value: string, ttl: number) => {
      return { Name, Type: 'MX', TTL: ttl, ResourceRecords: [{ Value }] }
    }
    const ResourceRecordSets = [
      { ...set('example.com', 'ns1.example.com. hostmaster.example.com. 1 7200 900 1209600 60', 300), Type: 'SOA' },
      set('a.example.com', '1 mx', TTL),
      set('b.example.com', '1 mx', TTL),
      set('d.example.com', '1 mx', TTL),
      set('c.example.com', '1 mx', 300),
    ]
    const { files, findings } = await imported(
      'route53',
      { sets: JSON.stringify({ ResourceRecordSets }) },
      { input: 'sets' },
    )
    expect(files['zones/example.com.zone']).toMatch(/^\$TTL 300\n[\s\S]*\nc +MX 1 mx\.$/m)
    expect(findings.filter((finding) => finding.includes('left out'))).toHaveLength(3)
  },
)

test('the Lua operators `and` and `or` can choose by area', async () => {
  const lua = `www LUA A "country('DE') and '192.0.2.1' or '198.51.100.1'"\n`
  const { services, steer, findings } = await imported(
    'powerdns',
    { 'example.com': `$TTL 60\n${ZONE}${lua}` },
    { input: 'example.com' },
  )
  expect(steer).toEqual({ www: 'www' })
  expect(services).toMatchObject({
    www: {
      policy: [{ geo: { areas: { 'country:DE': ['de'], default: ['main'] }, fence: true } }],
      pools: { de: ['192.0.2.1'], main: ['198.51.100.1'] },
    },
  })
  expect(findings).toEqual([])
})

test('a gdnsd datacenter that answers with the address of the client is reported', async () => {
  const config = `plugins => { metafo => { resources => { m => { datacenters => [a, b], dcmap => { a => 192.0.2.1, b => %reflect!dns } } } } }`
  const { findings } = await imported('gdnsd', { config, 'zones/example.com': `${ZONE}m DYNA metafo!m\n` })
  expect(findings).toEqual(["config:1 left out: m/b => %reflect!dns: a site cannot answer with the client's address"])
})

test('LOC records of octoDNS are imported', async () => {
  const value =
    '{ lat_degrees: 52, lat_minutes: 22, lat_seconds: 23.0, lat_direction: N, long_degrees: 4, long_minutes: 53, long_seconds: 32.0, long_direction: E, altitude: -2, size: 1, precision_horz: 10000, precision_vert: 10 }'
  const { files, findings } = await imported(
    'octodns',
    { 'example.com.yaml': `loc: { type: LOC, value: ${value} }\n` },
    { input: 'example.com.yaml' },
  )
  expect(files['zones/example.com.zone']).toMatch(/^loc +LOC 52 22 23/m)
  expect(findings).toEqual([expect.stringContaining('to do: example.com. has no NS records')])
})

test('a weighted record set of Route 53 becomes one site and one pool, without default values', async () => {
  const set = (SetIdentifier: string, Weight: number, Value: string) => ({
    Name: 'www.example.com.',
    Type: 'A',
    SetIdentifier,
    Weight,
    TTL: 60,
    ResourceRecords: [{ Value }],
  })
  const sets = JSON.stringify({ ResourceRecordSets: [set('blue', 3, '192.0.2.1'), set('green', 1, '192.0.2.2')] })
  const { yaml } = await imported('route53', { sets }, { input: 'sets' })
  expect(yaml).toBe(`sites:
  main: {}

services:
  www:
    policy: weighted
    ttl: 1m
    pools:
      main:
        - { address: 192.0.2.1, weight: 3 } # blue
        - 192.0.2.2 # green

zones:
  example.com:
    records: zones/example.com.zone
    steer: { www: www }
`)
})

test('a comment that only CloudFormation knows does not keep a record out', async () => {
  const template = `Resources:
  Www:
    Properties:
      HostedZoneName: example.com.
      Comment: !Sub "made by \${AWS::StackName}"
      Name: www.example.com
      Type: A
      ResourceRecords: [192.0.2.1]
`
  const { files } = await imported('route53', { template }, { input: 'template' })
  expect(files['zones/example.com.zone']).toMatch(/^www +A 192\.0\.2\.1$/m)
})

const APEX = '@ 60 SOA ns1 hostmaster 1 7200 1800 86400 60\n@ 60 NS ns.example.net.\n'

test.each([
  ['reflect', 'never with the client subnet'],
  ['reflect!edns', 'never with the client subnet'],
  ['reflect!both', 'never with the client subnet'],
  ['reflect!dns', 'with TTL 0, and also answers TXT'],
])('the import says how whoami differs from %s', async (key, how) => {
  const { steer, findings } = await imported('gdnsd', { config: '', 'zones/example.com': `${APEX}me 60 DYNA ${key}\n` })
  expect([steer, findings]).toEqual([{ me: 'whoami' }, [expect.stringMatching(`:3 changed: .*${how}$`)]])
})

const STATIC = `${APEX}www 60 A 192.0.2.1\n 60 AAAA 2001:db8::1\none 60 A 192.0.2.1\nWWW 60 A 192.0.2.2\n`

test.each([
  ['gdnsd', { config: '', 'zones/example.com': STATIC }],
  ['powerdns', { 'example.com.zone': STATIC }],
  [
    'octodns',
    { 'example.com.yaml': '"": { type: NS, value: a. }\n\nwww: { type: A, values: [192.0.2.1, 192.0.2.2] }' },
  ],
] as const)('the import from %s names the static addresses that are no longer rotated', async (source, texts) => {
  const { findings } = await imported(source, texts)
  expect(findings).toEqual([expect.stringMatching(/:3 to do: www\.example\.com A: .* in a fixed order/)])
})

test.each([
  ['gdnsd', { config: '', 'zones/example.com': '' }],
  ['octodns', { 'example.com.yaml': '' }],
] as const)('the import from %s names a zone file that is empty', async (source, texts) => {
  expect((await imported(source, texts)).findings).toContainEqual(expect.stringContaining('the file has no records'))
})
