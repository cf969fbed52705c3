import fc from 'fast-check'
import { numberMergeKeys } from '../merge-keys.ts'
import { route53, set } from '../testing/hosted-zone.ts'
import { imported } from '../testing/imported.ts'
import { readNumeral } from './yaml-files.ts'

const octodns = (text: string) =>
  imported('octodns', { 'example.com.yaml': `${text}\n` }, { input: 'example.com.yaml' })
const losses = (findings: readonly string[]) => findings.filter((finding) => !finding.includes('to do'))
const alias = (name: string, type = 'A'): string => `{ name: "${name}", type: ${type} }`
const aliases = (...values: string[]): string => `{ type: Route53Provider/ALIAS, values: [${values}] }`
const naptr = (regexp: string): string =>
  `{ type: NAPTR, value: { order: 1, preference: 1, flags: U, service: s, regexp: '${regexp}', replacement: . } }`
const DYNAMIC = 'type: A, value: 192.0.2.1, dynamic: { pools: { a: { value: 192.0.2.1 } }, rules: [{ pool: a }] }'

test('aliases of names outside the zone give what the import from Route 53 gives', async () => {
  const both = aliases(alias('d1.cloudfront.net.'), alias('d1.cloudfront.net.', 'AAAA'))
  const ours = await octodns(`"": ${both}\nshop: ${both}`)
  const theirs = await route53(
    ['', 'shop.'].flatMap((name) => ['A', 'AAAA'].map((type) => set(name, type, '->d1.cloudfront.net.'))),
  )
  expect(ours.services).toEqual({
    'example.com': expect.objectContaining({ pools: { main: [{ alias: 'd1.cloudfront.net.' }] } }),
  })
  expect(ours.services).toEqual(theirs.services)
  expect(ours.files['zones/example.com.zone']).toMatch(/^shop +CNAME d1\.cloudfront\.net\.$/m)
  expect(await ours.warnings()).toEqual([])
})

test('an alias of a name in the zone has its records and its TTL, also at the end of a chain', async () => {
  const { steer, files, findings } = await octodns(`"": { type: TXT, ttl: 7, value: t }
www: { ttl: 30, ${DYNAMIC} }
a: ${aliases(alias('www'), alias('', 'TXT'))}
b: ${aliases(alias('a'))}`)
  expect(steer).toEqual({ www: 'www', a: 'www', b: 'www' })
  expect(files['zones/example.com.zone']).toMatch(/^\$TTL 7$[\s\S]*^a +TXT "t"$/m)
  expect(losses(findings)).toEqual([])
})

test('a LUA record for PowerDNS is imported as from PowerDNS', async () => {
  const script = "pickrandom({'192.0.2.1', '192.0.2.2'})"
  const { services } = await octodns(`x: { type: PowerDnsProvider/LUA, value: { type: A, script: "${script}" } }`)
  expect(services).toMatchObject({ x: { policy: 'weighted', pools: { main: ['192.0.2.1', '192.0.2.2'] } } })
})

test.each([
  ['{ type: SPF, value: v=spf1 -all }', /^x +SPF "v=spf1 -all"$/m],
  ['{ type: CAA, value: { tag: issue, value: ca.example } }', /^x +CAA 0 issue "ca.example"$/m],
  [naptr('!(.*)!\\\\1!'), /^x +NAPTR 1 1 "U" "s" "!\(\.\*\)!\\\\1!" \.$/m],
  [naptr('!"!\\"!'), /^x +NAPTR 1 1 "U" "s" "!\\"!\\"!" \.$/m],
  ['{ <<: { type: TXT }, value: "<<: a" }', /^x +TXT "<<: a"$/m],
  ['{ type: DS, value: { flags: 1, protocol: 8, algorithm: 9, public_key: ab } }', /^x +DS 1 8 9 ab$/m],
  ['{ type: SSHFP, value: { algorithm: 1, fingerprint_type: 9, fingerprint: 12e4 } }', /^x +SSHFP 1 9 12e4$/m],
  ['{ type: TXT, value: 12345678901234567890123 }', /^x +TXT "12345678901234567890123"$/m],
  ['{ type: A, ttl: 86_400, value: 192.0.2.1 }', /^\$TTL 86400$/m],
  ['{ type: MX, value: { preference: 010, exchange: köln.example. } }', /^x +MX 8 xn--kln-sna\.example\.$/m],
  ['{ type: A, value: 192.0.2.1, octodns: { ignored: no, cloudflare: { proxied: off } } }', /^x +A 192\.0\.2\.1$/m],
  ['[{ type: A, ttl: 5, value: 192.0.2.1 }, { type: AAAA, ttl: 9, value: "2001:db8::1" }]', /^x +9 AAAA/m],
])('%s has the meaning that it has in octoDNS', async (record, line) => {
  const { files, findings } = await octodns(`%YAML 1.1\n---\nx: ${record}`)
  expect(files['zones/example.com.zone']).toMatch(line)
  expect(losses(findings)).toEqual([])
})

test('a check with "host: null" sends the address, and takes its times from the settings for Route 53', async () => {
  const options =
    '{ healthcheck: { host: null }, route53: { healthcheck: { request_interval: 30, failure_threshold: 2 } } }'
  const { checks, findings } = await octodns(`x: { ${DYNAMIC}, octodns: ${options} }`)
  expect(checks).toMatchObject({ https: { interval: '30s', rise: 2, fall: 2 } })
  expect(checks['https']).not.toHaveProperty('host')
  expect(losses(findings)).toEqual([])
})

test.each([
  ['{ type: A, value: 192.0.2.1, octodns: { ignored: yes } }', 'left out: x.example.com A: octoDNS ignores it'],
  [
    '{ type: A, value: 192.0.2.1, octodns: { cloudflare: { proxied: true } } }',
    'changed: x.example.com A: was proxied by Cloudflare; clients now get the origin',
  ],
  ['{ type: A, ttl: 5m, value: 192.0.2.1 }', 'changed: x.example.com A: the TTL is not a number'],
  [naptr('!^\\+49!a!'), 'changed: x.example.com NAPTR: a single backslash'],
  ['{ type: SRV, value: { priority: 1 } }', 'left out: x.example.com SRV: the value has no weight'],
  ['{ type: TXT, value: [{ a: b }] }', 'left out: x.example.com TXT: expected a string'],
  [`{ ${DYNAMIC} }`, 'to do: x.example.com A: records without "ttl" get 3600 s'],
  [aliases(alias('x')), 'left out: x.example.com A: the alias leads to nothing in this zone'],
  [aliases(alias('gone', 'MX')), 'left out: x.example.com MX: the alias leads to nothing in this zone'],
])('%s is listed', async (record, finding) => {
  expect((await octodns(`x: ${record}`)).findings).toContainEqual(expect.stringContaining(finding))
})

test.each([
  ['type: CNAME, value: a.example.', 'proxied: yes', ['was proxied']],
  ['type: AAAA, value: "100::"', 'proxied: true, auto-ttl: true', ['imported without', 'was proxied']],
  ['type: A, value: 192.0.2.1', 'proxied: false, auto-ttl: true', ['imported without']],
  ['type: TXT, value: a', 'proxied: true', []],
])('a record with %s and %s for Cloudflare is listed as %j', async (record, options, causes) => {
  const { findings } = await octodns(`x: { ${record}, octodns: { cloudflare: { ${options} } } }`)
  expect(findings.flatMap((text) => /was proxied|imported without/.exec(text) ?? []).sort()).toEqual(causes)
})

test('a number is read in each notation of YAML 1.1, and no text makes the reader fail', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 60, max: 3599 }),
      fc.string({ unit: fc.constantFrom(...'0189_.:xbe-') }),
      (n, text) => {
        const forms = [
          `0${n.toString(8)}`,
          `0x${n.toString(16)}`,
          `0b${n.toString(2)}`,
          `${Math.floor(n / 60)}:${n % 60}`,
        ]
        expect([...forms, String(n).replace(/\B/, '_')].map(readNumeral)).toEqual(Array(5).fill(String(n)))
        expect(typeof readNumeral(text)).toBe('string')
      },
    ),
  )
})

test('numbering the merge keys changes nothing else in any text', async () => {
  const unit = fc.constantFrom('<<', ': ', '!include ', ...'a \n"\'#[]{},|-&*')
  await fc.assert(
    fc.property(fc.string({ unit, maxLength: 40 }), (text) => {
      expect(numberMergeKeys(text).replace(/<<\d+/g, '<<')).toBe(text)
    }),
  )
})
