import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { imported } from '../../testing/imported.ts'
import { fillPlaceholders, matchFormat } from './placeholders.ts'

const HEAD = 'soa: ns.example.net h.example.net 1 7200 3600 1209600 60, ns: ns.example.net'

/** `@` stands for the zone. */
function geoip(records: string, services: string, apex = `"@": [${HEAD}], `) {
  const text = `domains:\n- domain: example.com\n  ttl: 30\n  records: { ${apex}${records} }\n  services: { ${services} }\n`
  return imported('powerdns', { 'geo.yaml': text.replaceAll('@', 'example.com') }, { input: 'geo.yaml' })
}

/** The pool of each area. */
function answersOf({ policy, pools }): object {
  return Object.fromEntries(Object.entries(policy[0].geo.areas).map(([area, [site]]) => [area, pools[site]]))
}

test('services become areas, weights and checks, and the other records go into the zone file', async () => {
  const text = readFileSync(join(__dirname, '../../../fixtures/powerdns/geo.yaml'), 'utf8')
  const { services, files, findings, warnings } = await imported('powerdns', { 'geo.yaml': text })
  const east = ['192.0.2.1', '192.0.2.2'].map((address, i) => ({ address, weight: 50 + i * 50 }))
  expect(services).toMatchObject({ east: { policy: 'weighted', pools: { network: east } }, west: { checks: ['tcp'] } })
  expect(answersOf(services['www'])).toEqual({
    '10.0.0.0/8': east,
    'country:DE': ['192.0.2.5', '2001:db8::5'],
    'continent:EU': ['192.0.2.6'],
    default: ['192.0.2.7'],
  })
  expect(Object.keys(answersOf(services['mapped'])).sort()).toEqual([
    'country:NO',
    'country:US',
    'default',
    'subdivision:US/VA',
  ])
  expect(files['zones/geo.example.org.zone']).toContain(
    '@               600 NS ns1.example.com.\n@               TXT "v=spf1 mx -all"\n',
  )
  expect([findings, await warnings()]).toEqual([[], []])
})

test.each<[string, string, string, string]>([
  ['a continent', 'eu.@', '%cn.@', 'continent:EU'],
  ['a country', 'fi.@', '%cc.@', 'country:FI'],
  ['a country in three letters', 'fin-eu.@', '%co-%cn.@', 'country:FI'],
  ['a country that databases put on another continent', 'cy-eu.@', '%co-%cn.@', 'country:CY'],
  ['a region', 'us-va.@', '%cc-%re.@', 'subdivision:US/VA'],
  ['a city', 'sampleton-us.@', '%ci-%co.@', 'city:US/sampleton'],
])('the first format that names records decides: %s', async (_, owner, format, area) => {
  const { services, findings } = await geoip(
    `${owner}: [a: 192.0.2.1], all.@: [a: 192.0.2.2]`,
    `x.@: ["${format}", all.@]`,
  )
  expect(answersOf(services['x'])).toEqual({ [area]: ['192.0.2.1'], default: ['192.0.2.2'] })
  expect(findings).toEqual([])
})

test('a name that fits the formats for cities and for regions is a region', async () => {
  const { services } = await geoip('va-us.@: [a: 192.0.2.1]', 'x.@: ["%ci-%cc.@", "%re-%cc.@", example.net]')
  expect(Object.keys(answersOf(services['x']))).toEqual(['subdivision:US/VA', 'default'])
})

test('a name outside the zone becomes a CNAME for each area', async () => {
  const { services, findings } = await geoip('', 'x.@: "%cc.example.net"')
  expect(answersOf(services['x'])).toMatchObject({
    'country:JP': [{ cname: 'jp.example.net.' }],
    default: [{ cname: 'unknown.example.net.' }],
  })
  expect(findings).toEqual([])
})

test('a service at the apex has the SOA and NS records of its targets, and they do not', async () => {
  const records = `eu.@: [${HEAD}, a: 192.0.2.1], all.@: [${HEAD}, a: 192.0.2.2]`
  const { steer, files, findings } = await geoip(records, '"@": ["%cn.@", all.@]', '')
  expect(Object.keys(steer)).toEqual(['@'])
  expect(files['zones/example.com.zone']!.match(/^\S+ +(SOA|NS)/gm)).toEqual([
    '@               SOA',
    '@               NS',
  ])
  expect(findings).toEqual([])
})

test('a text is what the file has, in strings of at most 255 octets', async () => {
  const { files } = await geoip(`t.@: [txt: 1.10, txt: '"a" "b"', txt: ${'a'.repeat(256)}]`, '')
  expect(files['zones/example.com.zone']!.match(/TXT .*/g)).toEqual([
    'TXT "1.10"',
    'TXT "a" "b"',
    `TXT "${'a'.repeat(255)}" "a"`,
  ])
})

test('the files in zones_dir have a zone each', async () => {
  const zone = `zone: { domain: example.com, ttl: 30, records: { example.com: [${HEAD}] } }`
  const { files } = await imported('powerdns', { 'geo.yaml': 'zones_dir: more', 'more/a.yaml': zone })
  expect(Object.keys(files)).toEqual(['zones/example.com.zone'])
})

test.each([
  ['', 'x.@: "%hh.@"', 'left out: x.example.com: windrose cannot steer by %hh'],
  ['x.@: [txt: "%ip"]', '', 'left out: x.example.com TXT: windrose cannot put %ip into an answer'],
  ['', 'x.@: "%re.example.net"', 'left out: x.example.com CNAME: windrose cannot put %re into an answer'],
  ['', 'x.@: "%co.example.net"', 'to do: x.example.com: %co is taken as the country code of two letters'],
  ['', 'x.@: { office: example.net }', 'left out: x.example.com: "office" is not a network'],
  ['', 'x.@: { 0.0.0.0/0: a.example, "::/0": b.example }', 'windrose has one default for IPv4 and IPv6'],
  ['', 'x.@: gone.@', 'left out: x.example.com: the service leads to no records'],
  ['eu.@: [a: 192.0.2.1]', 'x.@: "%cn.@"', 'changed: x.example.com: clients in no listed area got no answer'],
  ['va.@: [a: 192.0.2.1]', 'x.@: ["%re.@", example.net]', 'windrose needs the country of a region or city'],
  ['1-us.@: [a: 192.0.2.1]', 'x.@: ["%as-%cc.@", example.net]', 'windrose steers all clients of an AS alike'],
  ['eu.@: [txt: a], all.@: [txt: b]', 'x.@: ["%cn.@", all.@]', 'changed: x.example.com TXT: only A, AAAA and CNAME'],
  ['x.@: [a: nonsense]', '', 'left out: x.example.com: "nonsense" is not of the type A'],
  ['x.@: [{ a: 192.0.2.1, ttl: 5 }]', '', 'left out: ttl: PowerDNS reads only the first key of a record'],
  ['x.@: [192.0.2.1]', '', 'left out: expected a record such as'],
  ['example.net: [a: 192.0.2.1]', '', 'left out: example.net: the name is outside the zone'],
])('the records {%s} with the services {%s} are listed', async (records, services, finding) => {
  expect((await geoip(records, services)).findings).toContainEqual(expect.stringContaining(finding))
})

test.each([
  ['domains: []', 'geo.yaml: there are no domains'],
  ['domains: [{ domain: example.com }]', 'a domain needs a name in "domain" and a number in "ttl"'],
  ['zones_dir: gone', 'cannot read gone: no such folder'],
])('%s is refused', async (text, message) => {
  expect((await imported('powerdns', { 'geo.yaml': text })).findings).toContain(`geo.yaml:1 left out: ${message}`)
})

test('the client is found again in the name that a format gives for it', async () => {
  const word = (pattern: RegExp) => fc.stringMatching(pattern)
  const client = fc.record({
    cn: word(/^[a-z]{2}$/),
    cc: word(/^[a-z]{2}$/),
    re: word(/^[a-z0-9]{1,3}$/),
    as: word(/^[0-9]{1,9}$/),
  })
  const keys = fc.shuffledSubarray(['cn', 'cc', 're', 'as'] as const, { minLength: 1 })
  await fc.assert(
    fc.property(client, keys, fc.constantFrom('.', '-', '.x+'), (values, used, separator) => {
      const format = `${used.map((key) => `%${key}`).join(separator)}.example.com`
      const name = fillPlaceholders(format, values, { formats: [], values: new Map() })
      expect(matchFormat(format, name)).toEqual(Object.fromEntries(used.map((key) => [key, values[key]])))
    }),
  )
})
