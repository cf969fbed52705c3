import { createECDH } from 'node:crypto'
import { formatName, formatRr, formatRtype } from '@windrose/dns'
import { readZoneKey } from '@windrose/dnssec'
import { zoneRecords } from '@windrose/zone'
import { hideForeignText } from '../problems/hide-foreign-text.ts'
import { readWritten } from '../testing/written-configuration.ts'

const HEAD = 'example.org. 60 IN SOA ns.example.net. h.example.net. 1 2 3 4 5\nexample.org. 60 IN NS ns.example.net.\n'

const readCopy = (lines, keys = '') =>
  readWritten({
    'windrose.yaml': `state_dir: state
sites: { p: {} }
services:
  web: { policy: failover, pools: { p: [192.0.2.1] } }
  cdn: { policy: failover, pools: { p: [{ cname: cdn.example.net }] } }
zones: { example.org: { records: { primaries: [127.0.0.1]${keys} }, steer: { a.sub: web, shop: cdn } } }`,
    'state/zones/example.org.zone': `${HEAD}${lines}\n`,
    key: 'key "k" { algorithm hmac-sha1; secret "c2VjcmV0"; };',
  })

test.each([
  ['sub 60 NS ns.example.net.', 'is below the', ['shop.example.org.']],
  [
    'shop 60 MX 1 mail.example.net.\nshop 60 A 192.0.2.9',
    'a CNAME cannot coexist with other records',
    ['a.sub.example.org.'],
  ],
])('a name that the record %j of a primary does not allow is given up, with a warning', async (lines, why, steered) => {
  const { zones, problems } = await readCopy(lines)
  expect(problems).toMatchObject([{ severity: 'warning', message: expect.stringContaining(why) }])
  expect(zones[0].steered.map(({ owner }) => formatName(owner))).toEqual(steered)
  expect([...zoneRecords(zones[0])].map(formatRr)).toHaveLength(2 + lines.split('\n').length)
})

test.each([
  [
    '@ 60 RRSIG SOA 13 2 60 20300101000000 20200101000000 1 example.org. AAAA\n@ 60 NSEC a SOA NS',
    'it is served unsigned',
  ],
  ['* 60 NS ns.example.net.', 'a wildcard cannot delegate'],
])('records of a primary that cannot be served are left out, with one warning: %j', async (lines, why) => {
  const { zones, problems } = await readCopy(lines)
  expect(problems).toMatchObject([{ severity: 'warning', message: expect.stringContaining(why) }])
  expect([...zoneRecords(zones[0])].map(({ rtype }) => formatRtype(rtype)).sort()).toEqual(['NS', 'SOA'])
})

test('a TSIG key with SHA-1 is used, with a warning', async () => {
  const { configuration, problems } = await readCopy('', ', tsig: key')
  expect(configuration.transfers[0].key.algorithm).toBe('hmac-sha1')
  expect(problems).toMatchObject([
    { severity: 'warning', message: expect.stringContaining('RFC 8945 advises against') },
  ])
})

describe('a key of BIND', () => {
  const secret = Buffer.concat([Buffer.of(0), Buffer.alloc(31, 7)])
  const pair = createECDH('prime256v1')
  pair.setPrivateKey(secret)
  const open = (algorithm) =>
    `z.test. IN DNSKEY 257 3 ${algorithm} ${pair.getPublicKey().subarray(1).toString('base64')}\n`
  const short = `PrivateKey: ${secret.subarray(1).toString('base64')}\n`

  test('a key whose secret lacks its leading zero is read', () => {
    expect(readZoneKey('k', open(13), short)).toMatchObject({ algorithm: 13, signatureOctets: 64 })
  })

  test('a key with SHA-1, or with a date that does not exist, is refused', () => {
    expect(readZoneKey('k', open(7), short).problem).toContain('algorithm 7 is not supported: expected 8 (RSASHA256)')
    expect(readZoneKey('k', open(13), `${short}Inactive: 20270230000000\n`).problem).toContain('no such day')
  })
})

test("a message about a file outside the folder hides the file's text, but not its own words", () => {
  const message = 'invalid IPv4 address "1.2.3.400: expected x": expected four numbers from 0 to 255'
  const [hidden] = hideForeignText(
    [{ severity: 'error', position: { file: __filename, line: 1, column: 1 }, message }],
    '/nowhere/w.yaml',
  )
  expect(hidden.message).toBe('invalid IPv4 address "...": expected four numbers from 0 to 255')
})
