import { formatName, formatRr } from '@windrose/dns'
import { zoneRecords } from '@windrose/zone'
import { readWritten, ZONE_FILE } from '../testing/written-configuration.ts'

const YAML = `
sites:
  fra: { at: [50.11, 8.68], country: DE }
  iad: { at: [38.95, -77.45], country: US }
services:
  web: { policy: failover, pools: { fra: [192.0.2.10], iad: [198.51.100.10] } }
zones: { example.org: { records: zone, steer: { www: web } } }
`

const read = (yaml, lines = '') => readWritten({ 'windrose.yaml': yaml, zone: `${ZONE_FILE}${lines}\n` })
const messagesOf = ({ problems }) => problems.map(({ severity, message, hint }) => `${severity}: ${message} (${hint})`)
const NAMES = ['[192.0.2.10], iad: [198.51.100.10]', '[{ cname: "$" }], iad: [{ cname: b.example.net }]']
const cname = (text) => [NAMES[0], NAMES[1].replace('$', text)]

test.each([
  [['50.11, 8.68', '8.68, 50.11'], 'did you mean [50.11, 8.68]'],
  [['-77.45', '77.45'], 'did you mean [38.95, -77.45]'],
  [['country: DE', 'country: AU'], 'from the middle of AU'],
  [['policy: failover', 'policy: { geo: { areas: { 10.0.0.0/8: nodata, default: [fra, iad] } } }'], 'RFC 7871'],
])('%j in the configuration gets one warning', async ([from, to], text) => {
  const messages = messagesOf(await read(YAML.replace(from, to)))
  expect(messages).toEqual([expect.stringMatching(/^warning/)])
  expect(messages[0]).toContain(text)
})

test.each([
  [cname('https://cdn.example.net/'), 'write cdn.example.net'],
  [cname('cdn.example.net:443'), 'write cdn.example.net'],
  [cname('192.0.2.10'), 'write { address: 192.0.2.10 }'],
  [['www: web', '"www, shop": web'], 'give each name an entry of its own'],
  [['www: web', '"https://www": web'], 'is a URL'],
  [['country: DE', 'country: DE, capacity: 4.000'], '4.000 is 4 (write 4000'],
])('%j in the configuration gets one error', async ([from, to], text) => {
  const messages = messagesOf(await read(YAML.replace(from, to)))
  expect(messages).toEqual([expect.stringMatching(/^error/)])
  expect(messages[0]).toContain(text)
})

test.each([
  ['[21.31, -157.86], country: US'],
  ['[61.22, -149.9], country: US'],
  ['[37.34, -121.89], country: US'],
  ['[-31.95, 115.86], country: AU'],
  ['[43.12, 131.89], country: RU'],
  ['[51.51, -0.13], country: GB'],
  ['[1.35, 103.99], country: SG'],
])('a site at %s gets no warning', async (place) => {
  expect(messagesOf(await read(YAML.replace('[50.11, 8.68], country: DE', place)))).toEqual([])
})

test('UK is refused with the code that is meant', async () => {
  expect(messagesOf(await read(YAML.replace('country: DE', 'country: UK')))).toEqual([
    expect.stringContaining('did you mean GB?'),
  ])
})

test.each(['policy: all', 'min_answers: 2', 'answers: 2', 'distinct_by: site', 'checks: []', 'panic: 0.2'])(
  '%s above services in pools is reported, as an error if it has no effect at all',
  async (setting) => {
    const policy = setting.startsWith('policy') ? '' : 'policy: failover, '
    const outer = `  outer: { ${policy}${setting}, pools: { fra: { service: web/fra }, iad: { service: web/iad } } }\nzones`
    const messages = messagesOf(await read(YAML.replace('zones', outer).replace('www: web', 'www: outer')))
    const severity = /^(checks|panic)/.test(setting) ? 'error' : 'warning'
    expect(messages).toEqual([expect.stringContaining(`${severity}: services.outer.${setting.split(':')[0]}: `)])
  },
)

test.each([
  ['_sip._tls.@ SRV 100 1 443 sip.example.net.', 'exports of GoDaddy'],
  ['_dmarc TXT v=DMARC1; p=reject', 'ends at the semicolon'],
  ['@ TXT v=spf1 mx -all', '3 strings without blanks'],
  ['@ TXT “v=spf1 -all”', 'which is not a valid quote character'],
  ['c CNAME cdn.example.net', 'Write cdn.example.net.'],
  ['c MX 10 mx.example.co.uk\n* A 192.0.2.1', 'Write mx.example.co.uk.'],
  ['c CNAME 192.0.2.1.', 'is an address'],
  ['c CNAME https://cdn.example.net/', 'write cdn.example.net.'],
])('the zone line %s gets one warning', async (line, text) => {
  const messages = messagesOf(await read(YAML, line))
  expect(messages).toEqual([expect.stringMatching(/^warning/)])
  expect(messages[0]).toContain(text)
})

test.each([
  '@ TXT verification=abc ; a comment',
  '@ TXT "v=spf1 mx" " -all"',
  'c CNAME host.de\nhost.de A 192.0.2.1',
  'c CNAME www',
  'pc1 [AGE:3733512] 1200 A 192.0.2.60',
  'transfer. 0 ANY TSIG hmac-sha256. 1764583200 300 32 AAAA 1234 NOERROR 0',
  '@ DNAME example.net.',
])('the zone line %s gets no message', async (line) => {
  const yaml = line.includes('DNAME') ? YAML.replace('www: web', '"@": web') : YAML
  const zone = line.includes('DNAME') ? '$TTL 60\n@ SOA ns.example.net. h 1 2 3 4 5\n@ NS ns.example.net.\n' : ZONE_FILE
  expect(messagesOf(await readWritten({ 'windrose.yaml': yaml, zone: `${zone}${line}\n` }))).toEqual([])
})

test('a text that only looks like the signature of a transfer is served', async () => {
  const { zones } = await read(YAML, 'a TXT "ANY" "TSIG"')
  expect([...zoneRecords(zones[0])].map(formatRr)).toContain('a.example.org. 3600 IN TXT "ANY" "TSIG"')
})

test('an export of Cloudflare gets one warning for all its automatic TTLs', async () => {
  const zone = `;; purposes ONLY and MUST be edited before use\n${ZONE_FILE}a\t1\tIN\tA\t192.0.2.1\nb\t1\tIN\tA\t192.0.2.2\n`
  expect(messagesOf(await readWritten({ 'windrose.yaml': YAML, zone }))).toEqual([
    expect.stringContaining('export of Cloudflare'),
  ])
})

test('names in Unicode are converted, except those of services', async () => {
  const yaml = YAML.replace(...cname('bücher.example')).replace('www: web', 'Über: web')
  const result = await read(yaml, 'bücher CNAME müller.example.\nBüro._ipp._tcp TXT "x"')
  expect(result.configuration.endpoints[0].endpoint.label).toBe('xn--bcher-kva.example.')
  expect(formatName(result.zones[0].steered[0].owner)).toBe('xn--ber-goa.example.org.')
  expect([...zoneRecords(result.zones[0])].map(formatRr)).toEqual(
    expect.arrayContaining([
      'xn--bcher-kva.example.org. 3600 IN CNAME xn--mller-kva.example.',
      'B\\195\\188ro._ipp._tcp.example.org. 3600 IN TXT "x"',
    ]),
  )
})
