import { type Imported, imported } from '../testing/imported.ts'

const octodns = (text: string): Promise<Imported> =>
  imported('octodns', { 'example.com.yaml': text }, { input: 'example.com.yaml' })

test('pools are sites, rules areas, and comments stay', async () => {
  const { yaml, files, findings } = await octodns(`
'':
  type: NS
  values: [ns1.example.net., ns2.example.net.]
# The shop, Frankfurt first.
shop:
  type: A
  ttl: 60
  value: 198.51.100.1
  dynamic:
    pools:
      fra:
        fallback: iad
        values:
          - { value: 192.0.2.1, weight: 3 } # rack 1
          - { value: 192.0.2.2, weight: 1 }
      iad: { values: [{ value: 198.51.100.1 }] }
    rules:
      - { geos: [EU, NA-US-CA], pool: fra }
      - { pool: iad }
  octodns:
    healthcheck: { host: shop.example.com, path: /healthz }
`)
  expect(findings).toEqual([])
  expect(yaml).toBe(`sites:
  fra: {}
  iad: {}

checks:
  https:
    type: https
    path: /healthz
    host: shop.example.com
    expect: { status: [200] }
    tls: { verify: off }
    interval: 10s
    timeout: 3s
    rise: 5
    fall: 3
    keep_connection: off
    when_unreliable: note
    vantages: reached

services:
  # The shop, Frankfurt first.
  shop:
    policy:
      - geo:
          areas:
            continent:EU: [fra, iad]
            subdivision:US/CA: [fra, iad]
            default: [iad]
          fence: true
      - weighted
    checks: [https]
    panic: 0
    ttl: 1m
    pools:
      fra:
        - { address: 192.0.2.1, weight: 3 } # rack 1
        - 192.0.2.2
      iad: [198.51.100.1]

zones:
  example.com:
    records: zones/example.com.zone
    steer: { shop: shop }
`)
  expect(files['zones/example.com.zone']).toContain('@               NS ns2.example.net.\n')
})

test('the SOA record names the first name server, or a stand-in that is listed', async () => {
  const soa = async (source: string): Promise<unknown> => {
    const { files, findings } = await octodns(source)
    return [/ SOA (\S+) /.exec(files['zones/example.com.zone']!)![1], findings]
  }
  expect(await soa("'': { type: NS, values: [ns1.example.net., ns2.example.net.] }")).toEqual(['ns1.example.net.', []])
  const finding = 'example.com.yaml:1 to do: example.com. has no NS records'
  expect(await soa('www: { type: A, value: 192.0.2.1 }')).toEqual(['ns.invalid.', [finding]])
})

test('comments of static records go to the master file', async () => {
  const { files } = await octodns(`
'': { type: NS, value: ns1.example.net. } # delegated
# The old server,
# until 2027.
www:
  type: A
  values:
    - 192.0.2.1 # rack 1
    # still slow
    - 192.0.2.2
# Mail
mail: # moves soon
  - type: MX
    value: { preference: 10, exchange: mx.example.net. }
  # for postmasters
  - { type: TXT, value: x }
`)
  expect(files['zones/example.com.zone']).toContain(`
@               NS ns1.example.net. ; delegated
; The old server,
; until 2027.
www             A 192.0.2.1 ; rack 1
www             A 192.0.2.2
; Mail
; moves soon
mail            MX 10 mx.example.net.
; for postmasters
mail            TXT "x"
`)
})

test.each<[string, string, string]>([
  ['CAA', '{ flags: 0, tag: issue, value: letsencrypt.org }', '0 issue "letsencrypt.org"'],
  ['DS', '{ key_tag: 1, algorithm: 8, digest_type: 9, digest: ab }', '1 8 9 ab'],
  [
    'HTTPS',
    '{ svcpriority: 1, targetname: ., svcparams: { alpn: [h2, h3], no-default-alpn: null } }',
    '1 . alpn="h2,h3" no-default-alpn',
  ],
  [
    'LOC',
    '{ lat_degrees: 31, lat_minutes: 58, lat_seconds: 52.1, lat_direction: S, long_degrees: 115, long_minutes: 49, long_seconds: 11.7, long_direction: E, altitude: 20, size: 10, precision_horz: 10, precision_vert: 2 }',
    '31 58 52.1 S 115 49 11.7 E 20 10 10 2',
  ],
  ['MX', '{ priority: 10, value: mail.example.com. }', '10 mail.example.com.'],
  [
    'NAPTR',
    "{ order: 10, preference: 100, flags: S, service: SIP+D2U, regexp: '', replacement: _sip._udp.example.com. }",
    '10 100 "S" "SIP+D2U" "" _sip._udp.example.com.',
  ],
  ['SRV', '{ priority: 1, weight: 2, port: 5060, target: sip.example.com. }', '1 2 5060 sip.example.com.'],
  ['SSHFP', '{ algorithm: 1, fingerprint_type: 3, fingerprint: abcd }', '1 3 abcd'],
  ['TLSA', '{ certificate_usage: 3, selector: 1, matching_type: 1, certificate_association_data: abcd }', '3 1 1 abcd'],
  ['TXT', "'v=DKIM1\\; k=rsa'", '"v=DKIM1; k=rsa"'],
  ['TXT', `'"v=DKIM1\\; k=rsa\\; " "p=AB"'`, '"v=DKIM1; k=rsa; p=AB"'],
  ['TXT', `'say "hi"'`, '"say \\"hi\\""'],
  ['URI', '{ priority: 10, weight: 1, target: https://example.com/ }', '10 1 "https://example.com/"'],
])('a record of the type %s is one of the master file', async (type, value, rdata) => {
  const { files, findings } = await octodns(
    `x: { type: ${type}, value: ${value} }\n'': { type: NS, value: ns.example.net. }\n`,
  )
  expect(findings).toEqual([])
  expect(files['zones/example.com.zone']).toContain(`\nx               ${type} ${rdata}\n`)
})

test('in the older format, areas become sites, and an ALIAS gets the addresses of its target', async () => {
  const { services } = await octodns(`
'': { type: ALIAS, value: lb.example.net. }
old: { type: A, geo: { EU: [192.0.2.1], NA-US: [192.0.2.2] }, values: [192.0.2.3] }
`)
  expect(services).toMatchObject({
    'example.com': { pools: { main: [{ alias: 'lb.example.net.' }] } },
    old: {
      policy: [
        {
          geo: {
            areas: { 'continent:EU': ['eu', 'default'], 'country:US': ['na-us', 'default'], default: ['default'] },
          },
        },
        'weighted',
      ],
    },
  })
})

test('values that are always up get no checks, and values that are always down get weight 0', async () => {
  const { services } = await octodns(`
x:
  type: A
  value: 192.0.2.1
  octodns: { healthcheck: { protocol: TCP } }
  dynamic:
    pools: { main: { values: [{ value: 192.0.2.1 }, { value: 192.0.2.2, status: up }, { value: 192.0.2.3, status: down }] } }
    rules: [{ pool: main }]
`)
  expect(services).toMatchObject({
    x: {
      checks: ['tcp'],
      pools: { main: ['192.0.2.1', { address: '192.0.2.2', checks: [] }, { address: '192.0.2.3', weight: 0 }] },
    },
  })
})

test('a pool can be named default, and the values of the record come after it', async () => {
  const { services, findings } = await octodns(`
x:
  type: A
  values: [192.0.2.9]
  dynamic:
    pools:
      default: { values: [{ value: 192.0.2.1 }] }
      eu: { fallback: default, values: [{ value: 192.0.2.2 }] }
    rules: [{ geos: [EU], pool: eu }, { pool: default }]
`)
  expect(findings.filter((finding) => !finding.includes('to do'))).toEqual([])
  expect(services).toMatchObject({
    x: {
      policy: [
        { geo: { areas: { 'continent:EU': ['eu', 'default', 'default-2'], default: ['default', 'default-2'] } } },
        'weighted',
      ],
      pools: { default: ['192.0.2.1'], eu: ['192.0.2.2'], 'default-2': [{ address: '192.0.2.9', checks: [] }] },
    },
  })
})

test('the values of a record are the last choice, also if only the pools of other clients have them', async () => {
  const { services } = await octodns(`
x:
  type: A
  values: [192.0.2.1, 192.0.2.2]
  dynamic:
    pools: { eu: { values: [{ value: 192.0.2.1 }] }, us: { values: [{ value: 192.0.2.2 }] } }
    rules: [{ geos: [EU], pool: eu }, { pool: us }]
`)
  expect(services).toMatchObject({
    x: { pools: { default: { service: 'x-default' } } },
    'x-default': { pools: { default: ['192.0.2.1', '192.0.2.2'] } },
  })
})

test('a rule without its pool is listed, also if the pool is named default', async () => {
  const { findings } = await octodns(`
x: { type: A, value: 192.0.2.9, dynamic: { pools: { eu: { value: 192.0.2.1 } }, rules: [{ pool: default }] } }
`)
  expect(findings).toContain('example.com.yaml:2 left out: x.example.com A: there is no pool "default"')
})

test.each([
  ['nowhere', 'is not a pool'],
  ['default', 'is not a pool'],
  ['us', 'leads back to it'],
  ['eu', 'leads back to it'],
])('a fallback to "%s" that %s is listed, and the values of the record take its place', async (fallback, fault) => {
  const { services, findings } = await octodns(`
x:
  type: A
  value: 192.0.2.9
  dynamic:
    pools:
      eu: { fallback: us, values: [{ value: 192.0.2.1 }] }
      us: { fallback: ${fallback}, values: [{ value: 192.0.2.2 }] }
    rules: [{ pool: eu }]
`)
  expect(findings).toContain(
    `example.com.yaml:8 left out: x.example.com A: the fallback "${fallback}" of pool "us" ${fault}`,
  )
  expect(Object.keys(services.x.pools)).toEqual(['eu', 'us', 'default'])
})

test.each(['HTTP', 'HTTPS', 'TCP'])('the port of a %s check is 443 by default', async (protocol) => {
  const { checks } = await octodns(`
x:
  type: A
  value: 192.0.2.1
  octodns: { healthcheck: { protocol: ${protocol} } }
  dynamic: { pools: { main: { value: 192.0.2.1 } }, rules: [{ pool: main }] }
`)
  const { type, port = { https: 443 }[type] } = Object.values(checks)[0] as { type: string; port?: number }
  expect([type, port]).toEqual([protocol.toLowerCase(), 443])
})

test.each<[string, string, string]>([
  [
    'a record that octoDNS ignores',
    '{ type: A, value: 192.0.2.1, octodns: { ignored: true } }',
    'x.example.com A: octoDNS ignores it',
  ],
  [
    'a type of one provider',
    '{ type: URLFWD, value: { code: 301 } }',
    'x.example.com URLFWD: windrose has no records of this type',
  ],
])('%s is listed', async (_, record, message) => {
  expect((await octodns(`x: ${record}\n`)).findings).toContain(`example.com.yaml:1 left out: ${message}`)
})

test('a folder has a zone in each file, and the records of one zone can be in several', async () => {
  const record = (address: string): string => `www: { type: A, value: ${address} }\n`
  const { files } = await imported('octodns', {
    'a.example.yaml': record('192.0.2.1'),
    'b.example/one.yaml': record('192.0.2.2'),
    'b.example/two.yaml': record('192.0.2.3').replace('www', 'api'),
    'b.example.yaml': record('192.0.2.4').replace('www', 'ftp'),
    'config.yaml': 'providers: {}\nzones: {}\n',
  })
  expect(Object.keys(files)).toEqual(['zones/a.example.zone', 'zones/b.example.zone'])
  expect(files['zones/b.example.zone']).toMatch(/www .* 192\.0\.2\.2\napi .* 192\.0\.2\.3\nftp .* 192\.0\.2\.4\n/)
})
