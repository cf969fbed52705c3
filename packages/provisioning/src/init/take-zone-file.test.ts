import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CommandFailure } from '@windrose/terminal'
import fc from 'fast-check'
import { readZoneFile, takeZoneFile } from './take-zone-file.ts'

const ZONE = { zone: 'example.org', steered: ['www.example.org', 'example.org'], nameServers: ['ns1.example.org'] }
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
  ['@ MX 10 @', 'an MX record names example.org, whose addresses change now'],
  ['imap CNAME @', 'a CNAME leads imap.example.org to a steered name'],
  ['shop A 192.0.2.9 ; cf_tags=cf-proxied:true', "Cloudflare's proxy"],
  ['@ MX 10 ns1', 'an MX record names ns1.example.org'],
  ['@ DNSKEY 257 3 15 AAAA', 'left out 1 record of DNSSEC'],
])('"%s" gives a warning', (line, text) => {
  expect(take(line).warnings).toEqual([expect.stringContaining(text)])
})

test.each([
  ['@ A x', /^old.zone:2: /],
  ['', 'it has no records'],
  ['otherexample.org. A 192.0.2.1', 'old.zone:2: otherexample.org is not in the zone example.org'],
  ['$INCLUDE /etc/hosts', /^old.zone:2: /],
])('a zone file with "%s" is refused', (line, message) => {
  expect(() => take(line)).toThrow(message)
})

test("Route 53's wildcard and Cloudflare's automatic TTL keep their meaning", () => {
  expect(take('\\052.dev 1 A 192.0.2.1').kept).toEqual(['*.dev.example.org. 300 IN A 192.0.2.1'])
})

test('a zone file of more than 4 MiB is refused', () => {
  const dir = mkdtempSync(join(tmpdir(), 'windrose-zone-'))
  writeFileSync(join(dir, 'big'), Buffer.alloc(4 * 2 ** 20 + 1))
  expect(() => readZoneFile(join(dir, 'big'))).toThrow('more than 4 MiB')
  rmSync(dir, { recursive: true })
})

test('any text is refused with a message, or gives records that are read again as they are', async () => {
  const line = fc.oneof(
    fc.constantFrom(...REPLACED, ...KEPT),
    fc.string().map((text) => `x TXT ${text}`),
    fc.string(),
  )
  await fc.assert(
    fc.property(fc.array(line, { maxLength: 4 }), (lines) => {
      let kept: readonly string[]
      try {
        kept = take(...lines).kept
      } catch (error) {
        return error instanceof CommandFailure
      }
      return kept.length === 0 || take(...kept).kept.join() === kept.join()
    }),
  )
})
