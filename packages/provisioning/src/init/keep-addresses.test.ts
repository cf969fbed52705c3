import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readConfiguration } from '@windrose/config'
import { Rtype } from '@windrose/dns'
import fc from 'fast-check'
import { parse } from 'yaml'
import { design } from './design.ts'
import { formatSingleFile, formatZoneFile } from './format-configuration.ts'
import { composeSpf, formatFixedTerm, readAddressTerm, readSpf } from './spf.ts'
import { takeZoneFile } from './take-zone-file.ts'

const ZONE = {
  zone: 'example.org',
  steered: ['www.example.org'],
  nameServers: ['ns1.example.org'],
  addresses: ['192.0.2.10', '2001:db8::10'],
}
const take = (...lines: string[]) => takeZoneFile('old.zone', `$TTL 60\n${lines.join('\n')}\n`, ZONE)
const shorten = (record: string): string =>
  record.replace(' 60 IN', '').replaceAll('.example.org.', '').replaceAll('example.org.', '@')

const WEB = ['@ A 192.0.2.53', 'www CNAME @']
const DUAL = [...WEB, '@ AAAA 2001:db8::53']
const HOSTED = ['@ ALIAS lb.example.net.', 'www CNAME lb.example.net.']
const ELSEWHERE = '@ MX 10 mail.example.net.'

test.each<[string, string[], string[]]>([
  [
    'an MX record that names the apex',
    [...DUAL, '@ MX 10 @'],
    ['@ MX 10 mx', 'mx A 192.0.2.53', 'mx AAAA 2001:db8::53'],
  ],
  ['MX records that name www', [...WEB, '@ MX 1 WWW', 'a MX 2 www'], ['@ MX 1 mx', 'a MX 2 mx', 'mx A 192.0.2.53']],
  ['an MX record that names a former ns1', ['ns1 A 192.0.2.9', '@ MX 1 ns1'], ['@ MX 1 mx', 'mx A 192.0.2.9']],
  ['an MX record beside a name mx', [...WEB, '@ MX 1 @', 'a.mx A 192.0.2.9'], ['@ MX 1 mx2', 'mx2 A 192.0.2.53']],
  ['an MX record for a www from a wildcard', ['* A 192.0.2.9', '@ MX 1 www'], ['@ MX 1 mx', 'mx A 192.0.2.9']],
  ['an MX host that is a CNAME', [...WEB, '@ MX 1 mail', 'mail CNAME @'], ['mail A 192.0.2.53', 'mail MX 1 mail']],
  ['an MX host that is an alias', [...WEB, '@ MX 1 mail', 'mail ALIAS www'], ['mail A 192.0.2.53']],
  ['a domain without an MX record', WEB, ['mx A 192.0.2.53', '@ MX 0 mx']],
  [
    'a CNAME, with the mail records that it led to',
    [...WEB, ELSEWHERE, '@ TXT "v=spf1 -all"', '@ TXT "token"', '* CNAME @', 'imap CNAME other'],
    ['* A 192.0.2.53', '* MX 10 mail.example.net.', '* TXT "v=spf1 -all"'],
  ],
  ['a CNAME that led out of the zone', [...HOSTED, 'ftp CNAME www'], ['ftp CNAME lb.example.net.']],
  ['a CNAME that led into a child zone', ['www CNAME a.sub', 'sub NS a.test.', 'ssh CNAME www'], ['ssh CNAME a.sub']],
  [
    'an SRV record of XMPP',
    [...WEB, ELSEWHERE, '_xmpp-client._tcp SRV 1 2 5222 @'],
    ['_xmpp-client._tcp SRV 1 2 5222 srv', 'srv A 192.0.2.53'],
  ],
])('%s keeps the former address', (_, lines, expected) => {
  const { added, reasons, warnings } = take(...lines)
  expect([added.map(shorten), reasons.length > 0, warnings]).toEqual([expected, true, []])
})

const TWINS = ['@ A 192.0.2.53', 'www A 192.0.2.53', ELSEWHERE]

test.each<[string[], string[]]>([
  [['shop CNAME www', '* CNAME www', 'blog ALIAS www', 'mailing CNAME shop'], []],
  [['shop CNAME www', '_caldavs._tcp SRV 0 0 443 shop'], []],
  [
    ['shop CNAME @', 'a CNAME shop', '* CNAME @'],
    ['shop', '*'],
  ],
  [
    ['pop3 CNAME www', 'smtp.eu ALIAS www', 'mail2 CNAME www'],
    ['pop3', 'smtp.eu', 'mail2'],
  ],
  [['shop CNAME www', 'imap CNAME shop'], ['imap']],
  [['shop CNAME www', 'a CNAME shop', 'b MX 1 a'], ['a']],
  [['a CNAME www', '_imaps._tcp SRV 0 0 993 a'], ['a']],
])('of %j, %j are pinned with a warning each, and the others follow the web site', (lines, pinned) => {
  const { added, recordWarnings } = take(...TWINS, ...lines)
  expect(added.map(shorten).filter((line) => !line.includes(' MX '))).toEqual(
    pinned.map((name) => `${name} A 192.0.2.53`),
  )
  expect(
    recordWarnings.map((warning) => /^(\S+)\.example\.org .*does not fail over.*"steer"$/.exec(warning)[1]),
  ).toEqual(pinned)
})

test.each([
  ['ftp', '"ftp: web"'],
  ['*', `"'*': web"`],
])('the warning about %s says to write %s', (name, entry) => {
  expect(take(...TWINS, `${name} CNAME @`).recordWarnings).toEqual([expect.stringContaining(entry)])
})

test.each<[string[], string[]]>([
  [['shop CNAME www', '@ TXT "v=spf1 a:shop.example.org"'], ['@ TXT "v=spf1 ip4:192.0.2.53"']],
  [
    ['* CNAME www', 'a MX 1 mail'],
    ['a MX 1 mx', 'mx A 192.0.2.53'],
  ],
])('mail in %j does not follow a CNAME to the web site', (lines, expected) => {
  expect(take(...TWINS, ...lines).added.map(shorten)).toEqual(expected)
})

test('the record that is rewritten is listed as replaced, and no longer as kept', () => {
  const { kept, replaced } = take(...WEB, '@ MX 10 @', 'a A 192.0.2.9')
  expect([kept.map(shorten), replaced.map(shorten)]).toEqual([['a A 192.0.2.9'], [...WEB, '@ MX 10 @']])
})

test('mail for an apex that was an alias goes to a name with that alias', () => {
  const { added, aliases } = take(...HOSTED, '@ MX 1 @')
  expect([added.map(shorten), aliases]).toEqual([['@ MX 1 mx'], new Map([['mx.example.org', 'lb.example.net']])])
})

test.each<[string, string[]]>([
  ['a null MX', [...WEB, '@ MX 0 .']],
  ['an apex without mail behind an alias', HOSTED],
  ['an apex without mail behind a proxy', ['@ A 192.0.2.53 ; cf_tags=cf-proxied:true', 'www CNAME @']],
  ['a parked apex', ['@ A 213.186.33.5', 'www CNAME @']],
  ['an apex that is not steered', ['@ A 192.0.2.9', 'www A 192.0.2.53', '@ MX 1 @', '@ TXT "v=spf1 a mx -all"']],
  ['SRV and HTTPS records of the web site', [...WEB, ELSEWHERE, '_caldavs._tcp SRV 0 0 443 @', 'a HTTPS 0 www']],
  ['a CNAME that is not a host', [...WEB, ELSEWHERE, '_acme-challenge.a CNAME @']],
  ['a loop of CNAMEs', ['www CNAME a', 'a CNAME www']],
  ['a text that is not SPF', [...WEB, ELSEWHERE, '@ TXT "v=spf10 a"', '@ TXT "a v=spf1 a"']],
  ['SPF that means other hosts', [...WEB, ELSEWHERE, '@ TXT "v=spf1 mx all a:b.test ptr:b.test a:%{i}.b.test"']],
])('nothing is added for %s', (_, lines) => {
  expect(take(...lines)).toMatchObject({ added: [], reasons: [] })
})

test.each<[string, string, string[]]>([
  ['@ TXT "v=spf1 a mx -all"', '@ TXT "v=spf1 ip4:192.0.2.53 mx -all"', WEB],
  ['@ SPF "V=SPF1 ~A  ?all"', '@ SPF "V=SPF1 ~ip4:192.0.2.53 ~ip6:2001:db8::53  ?all"', DUAL],
  ['@ TXT "v=spf1 +a/24//64"', '@ TXT "v=spf1 +ip4:192.0.2.0/24 +ip6:2001:db8::/64"', DUAL],
  ['@ TXT "v=spf1 a/24"', '@ TXT "v=spf1 ip4:192.0.2.0/24 ip6:2001:db8::53"', DUAL],
  ['@ TXT "v=sp" "f1 a:exam" "ple.org. a:%{d}"', '@ TXT "v=spf1 ip4:192.0.2.53 ip4:192.0.2.53"', WEB],
  ['_spf TXT "v=spf1 a -a:WWW.example.org \\200"', '_spf TXT "v=spf1 a -ip4:192.0.2.53 \\200"', WEB],
  ['@ TXT "v=spf1 a/24 -all"', '@ TXT "v=spf1 a:lb.example.net/24 -all"', HOSTED],
  ['@ TXT "v=spf1 a:www.example.org -all"', '@ TXT "v=spf1 -all"', []],
  [`@ TXT "v=spf1 a ${'x'.repeat(240)}"`, `@ TXT "v=spf1 ip4:192.0.2.53 ${'x'.repeat(233)}" "xxxxxxx"`, WEB],
])('%s allows the same senders as %s', (line, expected, others) => {
  expect(take(...others, ELSEWHERE, line).added.map(shorten)).toEqual([expected])
})

const NEW_MX = '"mx.example.org. A 192.0.2.53", "example.org. MX 10 mx.example.org."'

test.each<[string, string[], RegExp | string]>([
  ['@ MX 10 @', [...WEB, '_mta-sts TXT "v=STSv1; id=1"'], new RegExp(`MTA-STS forbids.*${NEW_MX}`)],
  [
    '@ MX 10 @',
    [...WEB, '_25._tcp TLSA 3 1 1 abcd'],
    new RegExp(`Move the TLSA record _25._tcp.example.org.*${NEW_MX}`),
  ],
  ['@ MX 10 @', ['@ A Parked', 'www CNAME @'], /does not show.*"mx.example.org. A ADDRESS"/],
  [
    '@ MX 10 a',
    ['a CNAME www', 'www A 192.0.2.9 ; AWS routing="WEIGHTED"'],
    'names a.example.org, whose addresses change',
  ],
  ['_imaps._tcp SRV 0 0 993 @', WEB, /certificate.*"_imaps._tcp.example.org. SRV 0 0 993 srv.example.org."/],
  ['_sip._tcp SRV 0 0 5061 @', [...WEB, '_5061._tcp TLSA 3 1 1 abcd'], 'Move the TLSA record _5061._tcp.example.org'],
  ['_dns SVCB 1 www alpn=dot', HOSTED, /"srv.example.org. ALIAS lb.example.net.", "_dns.example.org. SVCB 1 srv/],
  ['sub NS ns1', ['ns1 A 192.0.2.9'], '"dns.example.org. A 192.0.2.9", "sub.example.org. NS dns.example.org."'],
  ['@ TXT "v=spf1 ~a"', ['@ A Parked', 'www CNAME @'], /the SPF term "~a".*"~ip4:ADDRESS"/],
  ['@ TXT "v=spf1 ptr"', WEB, /the SPF term "ptr".*"ip4:192.0.2.53"/],
  ['@ TXT "v=spf1 a:%{h}"', WEB, 'the SPF term "a:%{h}"'],
])('"%s" beside %j is refused, with what to write', (line, others, message) => {
  expect(() => take(line, ...others)).toThrow(/^old.zone:2: /)
  expect(() => take(line, ...others)).toThrow(message)
})

test('the lines that a refusal names are accepted in place of the record', () => {
  const lines = NEW_MX.split(', ').map((line) => JSON.parse(line))
  expect(take(...WEB, '_mta-sts TXT "v=STSv1; id=1"', ...lines).added).toEqual([])
})

test('more than 100,000 copies of addresses are refused', () => {
  const lines = ['$GENERATE 1-250 www A 192.0.2.$', '$GENERATE 1-401 ftp$ CNAME www']
  expect(() => take(...lines)).toThrow('more than 100000 records')
})

test.each<[string[], boolean]>([
  [WEB, true],
  [HOSTED, true],
  [['@ ALIAS www', 'www A 192.0.2.53'], true],
  [['@ A Parked', 'www CNAME @'], true],
  [['@ A 192.0.2.53', '@ AAAA 2001:db8::53', 'www A 192.0.2.53'], true],
  [['@ A 192.0.2.53', '* CNAME a', 'a A 192.0.2.53'], true],
  [['@ A 192.0.2.53', '@ A 192.0.2.54', 'www A 192.0.2.53'], false],
  [['@ AAAA 2001:db8::53', 'www A 192.0.2.53'], false],
  [['@ A 192.0.2.53'], false],
])('the apex of %j is steered: %s, and otherwise a warning says so', (lines, isSteered) => {
  const { steered, warnings } = take(...lines, ELSEWHERE)
  const isWarned = warnings.some((warning) => warning.includes('does not fail over'))
  expect([steered.includes('example.org'), isWarned]).toEqual([isSteered, !isSteered])
})

test.each<[string, object | undefined]>([
  ['https://www.example.org:8443/up', { type: 'https', port: 8443, path: '/up', expect: { status: '200-399' } }],
  ['http://www.example.org/', { type: 'http', path: '/', redirects: 'on' }],
  ['https://example.org/', undefined],
  ['tcp:443', undefined],
  ['none', undefined],
])('with the check %s, the apex has the check %j of its own, and the files are valid', async (check, apex) => {
  const dir = mkdtempSync(join(tmpdir(), 'windrose-apex-'))
  const zoneFile = join(dir, 'old.zone')
  writeFileSync(zoneFile, ['$TTL 60', ...WEB, '@ MX 0 @', '@ TXT "v=spf1 a mx -all"', 'ftp CNAME @'].join('\n'))
  const designed = design({ zone: 'example.org', site: ['fra=192.0.2.53', 'iad=198.51.100.53'], check, zoneFile })
  writeFileSync(join(dir, 'windrose.yaml'), formatSingleFile(designed))
  writeFileSync(join(dir, 'example.org.zone'), formatZoneFile(designed))
  const { problems } = await readConfiguration(join(dir, 'windrose.yaml'))
  rmSync(dir, { recursive: true })
  const { checks, services, zones } = parse(formatSingleFile(designed))
  expect(problems).toEqual([])
  expect(formatZoneFile(designed)).toContain('mx.example.org. 60 IN A 192.0.2.53')
  expect(zones['example.org'].steer).toEqual({ www: 'web', '@': apex ? 'apex' : 'web' })
  expect(checks?.apex).toEqual(apex && { ...apex, host: 'example.org' })
  expect(services.apex).toEqual(apex && { ...services.web, checks: ['apex'] })
})

test('an SPF text of any length and octets is read as it was composed', async () => {
  const octets = fc.uint8Array({ maxLength: 700, size: 'max' })
  await fc.assert(
    fc.property(octets, (rest) => {
      const text = `v=spf1 ${String.fromCharCode(...rest)}`
      return readSpf({ rtype: Rtype.TXT, rdata: composeSpf(text) }) === text
    }),
  )
})

test('any text is either no address term, or one that is read again as it is written', async () => {
  const part = fc.constantFrom('a', 'A', ':', '/', '//', '24', '129', '-', 'b.test', '%{d}', 'll')
  await fc.assert(
    fc.property(fc.array(part, { maxLength: 6 }), (parts) => {
      const term = readAddressTerm(`a${parts.join('')}`, 'example.org')
      if (term === undefined) return
      expect(readAddressTerm(formatFixedTerm(term, 'c.test'), 'example.org')).toEqual({ ...term, domain: 'c.test' })
    }),
  )
})
