import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readConfiguration } from '@windrose/config'
import { CommandFailure } from '@windrose/terminal'
import fc from 'fast-check'
import { design } from './design.ts'
import { formatSingleFile, formatZoneFile } from './format-configuration.ts'
import { readZoneFile, takeZoneFile } from './take-zone-file.ts'

const ZONE = {
  zone: 'example.org',
  steered: ['www.example.org', 'example.org'],
  nameServers: ['ns1.example.org'],
  addresses: ['192.0.2.10', '2001:db8::10'],
}
const take = (...lines) => takeZoneFile('old.zone', `$TTL 60\n${lines.join('\n')}\n`, ZONE)

const REPLACED = [
  '@ SOA ns.example.net. me 1 1 1 1 1',
  '@ NS ns.example.net.',
  '@ A 192.0.2.1',
  '@ AAAA ::1',
  'WWW CNAME @',
  'ns1 A 192.0.2.2',
]
const KEPT = [
  '@ MX 10 mail',
  'mail A 192.0.2.3',
  '@ TXT "a; b" "\\"c"',
  'sub NS ns.example.net.',
  '* CNAME mail',
  '@ CAA 0 issue "a"',
]

test('the new zone keeps all records but the SOA, its NS, and the addresses of steered names and name servers', () => {
  const { kept, replaced, warnings } = take(...REPLACED, ...KEPT)
  expect([kept, replaced, warnings]).toEqual([take(...KEPT).kept, take(...REPLACED).replaced, []])
  expect([kept.length, replaced.length, kept[0]]).toEqual([6, 6, 'example.org. 60 IN MX 10 mail.example.org.'])
})

test.each([
  ['imap CNAME @', 'a CNAME leads imap.example.org to a steered name'],
  ['shop A 192.0.2.9 ; cf_tags=cf-proxied:true', "Cloudflare's proxy"],
  ['blog ANAME a.example.net.', 'a CNAME record replaces the alias of blog.example.org'],
  ['a 60 A 192.0.2.1\na 90 A 192.0.2.2', 'old.zone:3: this A record of a.example.org. has the TTL 90'],
  ['@ DNSKEY 257 3 15 AAAA', 'left out 1 record of DNSSEC'],
])('"%s" gives a warning', (line, text) => {
  const { warnings, recordWarnings } = take(line)
  expect([...warnings, ...recordWarnings]).toEqual([expect.stringContaining(text)])
})

test.each([
  ['@ A x', /^old.zone:2: /],
  ['', 'it has no records'],
  ['otherexample.org. A 192.0.2.1', 'old.zone:2: otherexample.org is not in the zone example.org'],
  ['sub SOA a b 1 1 1 1 1', 'sub.example.org has the SOA record, but is not the zone example.org'],
  ['@ TXT v=spf1 mx -all', 'old.zone:2: example.org: the text is not in quotes'],
  ['k TXT v=DKIM1; p=Key', 'old.zone:2: k.example.org: the text is not in quotes'],
  ['k TXT v=DKIM1 ; p=Key', 'the text is not in quotes'],
  ['@ TXT ""v=spf1 mx -all""', 'the text is not in quotes'],
  ['@ TXT “v=spf1”', 'not a valid quote character'],
  ['@ SOA ns.awsdns-0.com. h 1 1 1 1 1\na TXT "a\\100b"', 'old.zone:3: a.example.org: Route 53 reads a backslash'],
  ['db A 192.0.2.1 ; AWS routing="WEIGHTED" weight=0', 'db.example.org: a zone file cannot hold the weighted routing'],
  ['db AWS ALIAS A a.example.net. Z1 true ; AWS routing="LATENCY"', 'the latency routing'],
  ['a AWS ALIAS MX b $self false', 'an alias of the type MX: write the records of b here'],
  ['a AWS ALIAS A\u00a0b.example.net. Z1 false', /^old.zone:2: .*no-break space/],
  ['old A Parked', 'old.example.org: this is a service of the provider'],
  ['go URL301 https://example.net/', 'go.example.org: this is a service of the provider'],
  ['a ALIAS b.example.net.\na A 192.0.2.1', 'keep one of them'],
  ['a ALIAS b.example.net.\na ALIAS c.example.net.', 'keep one of them'],
  ['@ MX 10 mx.example.net', '"mx.example.net" has no final dot, so it means mx.example.net.example.org'],
  ['a ALIAS b.example.net', 'has no final dot'],
  ['mail.example.org A 192.0.2.1', 'is a final dot missing?'],
  ['\x1b[1mmail A 192.0.2.1', 'old.zone:2: the line has colour codes'],
  ['$GENERATE 1-65536 a$ A 192.0.2.1\n'.repeat(2), '$GENERATE makes more than 100000 records'],
  ['$INCLUDE /etc/hosts', /^old.zone:2: /],
  ['@ CAA 0 issue ca.example;validationmethods=dns-01', 'old.zone:2: example.org: the value is not in quotes'],
  ['a CNAME b.example.net.\na TXT "x"', 'old.zone:2: a.example.org: a CNAME record cannot stand beside other records'],
  ['a CNAME b.example.net.\na CNAME c.example.net.', 'old.zone:3: a.example.org: a name can have only one CNAME'],
  ['a AAAA 100:: ; cf_tags=cf-proxied:true', 'a.example.org: this is a service of the provider'],
  ['a CNAME 1a.cfargotunnel.com. ; cf_tags=cf-proxied:true', 'a.example.org: this is a service of the provider'],
  ['a CNAME public.r2.dev. ; cf_tags=cf-proxied:true', 'a.example.org: this is a service of the provider'],
  ['a A 192.0.2.0 ; cf_tags=cf-proxied:true', 'a.example.org: this is a service of the provider'],
  ['a A 192.0.2.1 ; cf_tags=cf-proxied:true', 'a.example.org: this is a service of the provider'],
  ['a AZURE ALIAS CNAME /subscriptions/1', 'a.example.org: this is a service of the provider'],
  ['a AWS ALIAS HTTPS b.example.net. Z1 false', 'an alias of the type HTTPS'],
  ['a CNAME app.example.net\n* A 192.0.2.1', '"app.example.net" has no final dot'],
])('a zone file with "%s" is refused', (line, message) => {
  expect(() => take(line)).toThrow(message)
})

test('all doubtful records are named at once, up to twenty', () => {
  const lines = Array.from({ length: 23 }, (_, i) => `t${i} TXT a b`)
  expect(() => take(...lines)).toThrow(/^old.zone:2: t0.*\nold.zone:21: t19[^\n]*\nand 3 more\nCorrect/s)
})

test.each([
  ['a 1 A 192.0.2.1', 'a.example.org. 1 IN A 192.0.2.1'],
  ['a TXT token ; for the shop', 'a.example.org. 60 IN TXT "token"'],
  ['a TXT "; AWS routing=\\"X\\" cf-proxied:true"', 'a.example.org. 60 IN TXT "; AWS routing=\\"X\\" cf-proxied:true"'],
  ['$ORIGIN example.org\na A 192.0.2.1', 'a.example.org. 60 IN A 192.0.2.1'],
  [`a TXT "${'x'.repeat(256)}"`, `a.example.org. 60 IN TXT "${'x'.repeat(255)}" "x"`],
])('"%s" is kept without a warning', (line, record) => {
  expect(take(line)).toMatchObject({ kept: [record], warnings: [] })
})

test.each(['*.eu A 192.0.2.1', 'eu NS ns.example.net.'])(
  'a relative target that "%s" answers for is no slip',
  (line) => {
    expect(take('a CNAME b.eu', line).kept).toContain('a.example.org. 60 IN CNAME b.eu.example.org.')
  },
)

test('the escapes in the names of Route 53 are octal', () => {
  const text = '@ 60 SOA ns-1.awsdns-1.org. h 1 1 1 1 1\na\\053b 60 A 192.0.2.1'
  expect(takeZoneFile('z', text, ZONE).kept).toEqual(['a+b.example.org. 60 IN A 192.0.2.1'])
})

test('an alias of a steered name whose addresses the file lacks is steered too', () => {
  expect(take('www A Parked', 'shop ALIAS www', 'shop TXT "x"')).toMatchObject({
    aliases: new Map([['shop.example.org', 'www.example.org']]),
    warnings: [expect.stringContaining('so it is steered too')],
  })
})

test.each([
  '@ AZURE ALIAS A /subscriptions/1/resourceGroups/g/providers/Microsoft.Network/trafficManagerProfiles/p',
  '@ AWS ALIAS HTTPS d1.example.net. Z1 false',
  '@ A GoCentral Published Site',
  '@ A 192.0.2.1 ; cf_tags=cf-proxied:true',
])('"%s" is replaced at a steered name', (line) => {
  expect(take(line)).toMatchObject({ kept: [], added: [], replaced: [expect.stringContaining(line.split(' ;')[0])] })
})

test('an old challenge of a steered name is replaced, and other challenges stay', () => {
  const { kept, replaced } = take('_acme-challenge.www TXT "old"', '_acme-challenge.app TXT "needed"')
  expect([kept, replaced]).toEqual([
    ['_acme-challenge.app.example.org. 60 IN TXT "needed"'],
    ['_acme-challenge.www.example.org. 60 IN TXT "old"'],
  ])
})

test.each([
  ['a proxied CNAME beside a text', 'a CNAME lb.example.net. ; cf_tags=cf-proxied:true', 'a TXT "x"'],
  ['an alias that an MX record names', 'a ALIAS lb.example.net.', '@ MX 10 a'],
])('%s becomes a service', (_, ...lines) => {
  expect(take(...lines).aliases).toEqual(new Map([['a.example.org', 'lb.example.net']]))
})

test.each([
  ['@ MX 10 route1.mx.cloudflare.net.', "example.org: mail goes to Cloudflare's Email Routing"],
  ['@ MX 10 eforward1.registrar-servers.com.', "example.org: mail goes to Namecheap's forwarding"],
  ['a CNAME parkingpage.namecheap.com.', "a.example.org: visitors get Namecheap's parking page"],
  ['a CNAME webredir.vip.gandi.net.', "a.example.org: visitors get Gandi's parking page"],
  ['a A 213.186.33.5', "a.example.org: visitors get OVH's parking page"],
])('"%s" is kept with a warning', (line, warning) => {
  expect(take(line)).toMatchObject({ kept: [expect.anything()], warnings: [expect.stringContaining(warning)] })
})

test('the warning about the proxy also names the steered names', () => {
  const lines = ['@ A 192.0.2.10', 'www CNAME @', 'app CNAME @'].map((line) => `${line} ; cf_tags=cf-proxied:true`)
  expect(take(...lines).warnings).toEqual([
    expect.stringContaining('requests for example.org, www.example.org, app.example.org no longer pass'),
  ])
})

test.each([
  [['192.0.2.10'], ['www.example.org, example.org will lose IPv6']],
  [['2001:db8::10'], ['www.example.org, example.org will lose IPv4']],
  [['192.0.2.10', '2001:db8::10'], []],
])('with sites at %j, names with both families get the warnings %j', (addresses, expected) => {
  const text = '$TTL 60\n@ A 192.0.2.10\n@ AAAA 2001:db8::10\nwww CNAME @\n'
  const { warnings } = takeZoneFile('z', text, { ...ZONE, addresses })
  expect(warnings).toEqual(expected.map((start) => expect.stringMatching(`^${start}.*--site`)))
})

test('a guessed TTL gives a warning only if a kept record has it', () => {
  const warningsOf = (ttl) => takeZoneFile('z', `@ 60 SOA a b 1 1 1 1 1\n@ NS a\na ${ttl} A 192.0.2.1`, ZONE).warnings
  expect([warningsOf('90'), warningsOf('')]).toEqual([[], [expect.stringContaining('no TTL for a.example.org')]])
})

const exportOf = (provider) => join(__dirname, `../../../importers/fixtures/providers/${provider}.zone`)
const DKIM = `v=DKIM1; k=rsa; p=MIIBIjAN${'Abc0'.repeat(90)}IDAQAB`

const OWN_APEX = /^example.org did not have the addresses of www/

/** `@` stands for the zone. `service` is that of the apex, and `apex` the target of its alias. */
const EXPORTS = {
  digitalocean: {
    kept: [
      '@ 3600 IN A 192.0.2.1',
      '@ 1800 IN MX 10 mx.example.net.',
      '@ 3600 IN TXT "v=spf1 include:spf.example.net ~all"',
      '_dmarc.@ 3600 IN TXT "v=DMARC1; p=reject; rua=mailto:d@example.org"',
      `s1._domainkey.@ 3600 IN TXT "${DKIM.slice(0, 255)}" "${DKIM.slice(255)}"`,
    ],
    warned: [OWN_APEX],
  },
  godaddy: {
    check: 'https://example.org/',
    service: 'web',
    kept: ['@ 3600 IN TXT "v=spf1 mx -all"', '_sip._tls.@ 3600 IN SRV 100 1 443 sip.example.net.'],
  },
  cloudflare: {
    kept: ['shop.@ 300 IN A 192.0.2.9', 'vpn.@ 300 IN A 192.0.2.8', '@ 300 IN MX 10 mx.example.net.'],
    apex: 'app.example.net',
    service: 'alias-1',
    warned: [
      OWN_APEX,
      /^a service replaces the alias of example.org:/,
      /^requests for shop.example.org, www.example.org no longer pass/,
    ],
  },
  cli53: {
    kept: ['*.dev.@ 300 IN A 192.0.2.7', 'cdn.@ 300 IN CNAME d1.example.net.'],
    service: 'apex',
    warned: [/^a CNAME record replaces the alias of cdn.example.org$/],
  },
  gandi: {
    kept: ['@ 10800 IN MX 10 mx.example.net.', '_imap._tcp.@ 10800 IN SRV 0 0 0 .'],
    service: 'apex',
  },
  ovh: {
    kept: [
      '@ 3600 IN MX 1 mx.example.net.',
      '@ 600 IN TXT "v=spf1 mx ~all"',
      's1._domainkey.@ 3600 IN TXT "v=DKIM1; k=rsa; " "p=ThePublicKey"',
      'www.@ 3600 IN TXT "3|welcome"',
    ],
    service: 'apex',
  },
  hetzner: {
    kept: [
      'eks.@ 86400 IN NS ns-1.awsdns-00.com.',
      '@ 86400 IN MX 10 mail.eu.example.org.',
      'mail.eu.@ 600 IN A 192.0.2.25',
    ],
  },
}

test.each(Object.entries(EXPORTS))(
  'an export of %s gives the records that were served, and a configuration without warnings',
  async (provider, { kept, apex, service, check = 'https://www.example.org/', warned = [] }: Record<string, never>) => {
    const site = ['fra=192.0.2.10', 'iad=198.51.100.10']
    const designed = design({ zone: 'example.org', site, check, zoneFile: exportOf(provider) })
    expect(designed.taken).toMatchObject({
      kept: kept.map((record) => record.replace('@', 'example.org.')),
      aliases: new Map(apex === undefined ? [] : [['example.org', apex]]),
      warnings: warned.map((pattern) => expect.stringMatching(pattern)),
    })
    const dir = mkdtempSync(join(tmpdir(), 'windrose-zone-'))
    writeFileSync(join(dir, 'windrose.yaml'), formatSingleFile(designed))
    writeFileSync(join(dir, 'example.org.zone'), formatZoneFile(designed))
    const { configuration, zones, problems } = await readConfiguration(join(dir, 'windrose.yaml'))
    rmSync(dir, { recursive: true })
    expect(problems).toEqual([])
    expect(
      zones[0].steered
        .map(({ service }) => configuration.services[service]?.name)
        .filter(Boolean)
        .sort(),
    ).toEqual(['web', service].filter(Boolean).sort())
  },
)

test('a zone file of more than 4 MiB is refused', () => {
  const dir = mkdtempSync(join(tmpdir(), 'windrose-zone-'))
  writeFileSync(join(dir, 'big'), Buffer.alloc(4 * 2 ** 20 + 1))
  expect(() => readZoneFile(join(dir, 'big'))).toThrow('more than 4 MiB')
  rmSync(dir, { recursive: true })
})

test('any text is refused with a message, or gives records that are read again as they are', async () => {
  const line = fc.oneof(
    fc.constantFrom(...REPLACED, ...KEPT),
    fc.constantFrom(
      ...Object.keys(EXPORTS).flatMap((provider) => readFileSync(exportOf(provider), 'utf8').split('\n')),
    ),
    fc.string().map((text) => `x TXT ${text}`),
    fc.string(),
  )
  await fc.assert(
    fc.property(fc.array(line, { maxLength: 4 }), (lines) => {
      let kept: readonly string[]
      try {
        const taken = take(...lines)
        kept = [...taken.kept, ...taken.added]
      } catch (error) {
        return error instanceof CommandFailure
      }
      return kept.length === 0 || take(...kept).kept.join() === kept.join()
    }),
  )
})
