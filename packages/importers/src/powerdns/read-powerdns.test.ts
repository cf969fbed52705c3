import { type Imported, imported } from '../testing/imported.ts'

const SOA = '$TTL 300\n@ SOA ns1 hostmaster 1 7200 1800 86400 60\n@ NS ns1\nns1 A 192.0.2.53\n'

const powerdns = (records: string): Promise<Imported> =>
  imported('powerdns', { 'example.com.zone': `${SOA}${records}\n` }, { input: 'example.com.zone' })

test('LUA records become services, and the rest of the zone stays unchanged', async () => {
  const { yaml, files, findings } = await powerdns(`; The web
www 60 IN LUA A "ifurlup('https://www.example.com/up', {{'192.0.2.1', '192.0.2.2'}, {'198.51.100.1'}}, {selector='all'})" ; both racks
    IN TXT "kept"
fixed IN LUA A "all({'192.0.2.3', '192.0.2.4'})"`)
  const what = 'when all sets are down, windrose answers from the first one, not from all'
  expect(findings).toEqual([
    `example.com.zone:6 changed: www.example.com A: ${what}`,
    expect.stringMatching(/:8 to do: fixed.* in a fixed order/),
  ])
  expect(yaml).toBe(`sites:
  main: {}
  backup: {}

checks:
  https:
    type: https
    path: /up
    host: www.example.com
    redirects: 10
    expect: { status: [200] }
    tls: { verify: off }
    interval: 5s
    timeout: 2s
    rise: 1
    fall: 1
    keep_connection: off
    when_unreliable: note
    vantages: reached

services:
  # The web
  # both racks
  www:
    policy: failover
    checks: [https]
    ttl: 1m
    pools:
      main: [192.0.2.1, 192.0.2.2]
      backup: [198.51.100.1]

zones:
  example.com:
    records: zones/example.com.zone
    steer: { www: www }
`)
  expect(files['zones/example.com.zone']).toBe(`$ORIGIN example.com.
${SOA}www.example.com. IN TXT "kept"
fixed           300 A 192.0.2.3
fixed           300 A 192.0.2.4
`)
})

test.each<[string, object]>([
  ["pickrandom({'192.0.2.1', '192.0.2.2'})", { policy: 'weighted', pools: { main: ['192.0.2.1', '192.0.2.2'] } }],
  [
    "pickrandom({'192.0.2.1', '192.0.2.1', '192.0.2.2'})",
    { policy: 'weighted', pools: { main: [{ address: '192.0.2.1', weight: 2 }, '192.0.2.2'] } },
  ],
  ["pickrandomsample(2, {'192.0.2.1', '192.0.2.2', '192.0.2.3'})", { policy: 'weighted', answers: 2 }],
  ["pickhashed({'192.0.2.1', '192.0.2.2'})", { policy: 'consistent' }],
  [
    "pickwhashed{ {100,'192.0.2.1'}, {50,'192.0.2.2'} }",
    {
      policy: 'consistent',
      pools: {
        main: [
          { address: '192.0.2.1', weight: 100 },
          { address: '192.0.2.2', weight: 50 },
        ],
      },
    },
  ],
  [
    "pickclosest({'5.9.1.1', '17.128.1.1'})",
    { policy: [{ nearest: { distance: 'great_circle' } }, 'weighted'], pools: { de: ['5.9.1.1'], us: ['17.128.1.1'] } },
  ],
  ["ifportup(443, {'192.0.2.1', '192.0.2.2'}, {selector='hashed'})", { policy: 'consistent', checks: ['tcp'] }],
  [
    "view({ {{'10.0.0.0/8'}, {'192.0.2.1'}}, {{'0.0.0.0/0'}, {'192.0.2.2'}} })",
    { policy: [{ geo: { areas: { '10.0.0.0/8': ['network'], default: ['main'] }, fence: true } }] },
  ],
  ["view({ {{'0.0.0.0/0'}, {'192.0.2.1', '192.0.2.2'}} })", { policy: 'weighted' }],
  [
    ";if country({'DE', 'AT'}) then return '192.0.2.1' end return '192.0.2.2'",
    { policy: [{ geo: { areas: { 'country:DE': ['de'], 'country:AT': ['de'], default: ['main'] } } }] },
  ],
  [
    ";if countryCode() ~= 'de' then return '192.0.2.2' else return '192.0.2.1' end",
    { policy: [{ geo: { areas: { 'country:DE': ['de'], default: ['main'] } } }] },
  ],
  [
    ";if country('US') and region('CA') then return '192.0.2.1' end return '192.0.2.2'",
    { policy: [{ geo: { areas: { 'subdivision:US/CA': ['us-ca'], default: ['main'] } } }] },
  ],
  [
    ";include('config') return pickrandom(servers)",
    { policy: 'weighted', pools: { main: ['192.0.2.7', '192.0.2.8'] } },
  ],
  [
    ";local t = {a='192.0.2.1'} if continent('EU') then return t.a end return '192.0.2.' .. 1 + 1",
    { policy: [{ geo: { areas: { 'continent:EU': ['eu'], default: ['main'] } } }], pools: { main: ['192.0.2.2'] } },
  ],
])('%s', async (code, service) => {
  const { services, findings } = await powerdns(
    `config LUA LUA "servers={'192.0.2.7', '192.0.2.8'}"\nx LUA A "${code}"`,
  )
  expect(findings).toEqual([])
  expect(services).toMatchObject({ x: service })
})

test('equal A and AAAA records become one service, including plain addresses', async () => {
  const pick = (first: string, other: string): string =>
    `";if country('DE') then return '${first}' end return '${other}'"`
  const { services } = await powerdns(`both LUA A ${pick('192.0.2.1', '192.0.2.2')}
both LUA AAAA ${pick('2001:db8::1', '2001:db8::2')}
mixed LUA A ${pick('192.0.2.3', '192.0.2.4')}
mixed AAAA 2001:db8::3`)
  expect(services).toMatchObject({
    both: { pools: { de: ['192.0.2.1', '2001:db8::1'], main: ['192.0.2.2', '2001:db8::2'] } },
    mixed: {
      policy: [{ geo: { areas: { 'country:DE': ['de', 'ipv6'], default: ['main', 'ipv6'] } } }],
      pools: { ipv6: ['2001:db8::3'] },
    },
  })
})

test('all plain addresses beside a LUA record of the other family stay in the answer', async () => {
  const { services, findings } = await powerdns(`x LUA AAAA "pickrandom({'2001:db8::1', '2001:db8::2'})"
x A 192.0.2.1
x A 192.0.2.2`)
  expect(services).toMatchObject({ x: { pools: { ipv4: ['192.0.2.1', '192.0.2.2'], ipv6: { service: 'x-ipv6' } } } })
  expect(findings).toEqual([])
})

test('the first of two files with the same zone is imported, and the other one is listed', async () => {
  const zone = (address: string): string => `$ORIGIN example.com.\n${SOA}www A ${address}\n`
  const texts = { 'example.com.zone': zone('192.0.2.1'), 'example.com.zone.bak': zone('192.0.2.2').toUpperCase() }
  const { files, findings } = await imported('powerdns', texts)
  expect(files['zones/example.com.zone']).toContain('www A 192.0.2.1\n')
  expect(findings).toEqual([
    'example.com.zone.bak:1 left out: example.com.zone.bak: example.com.zone has the same zone',
  ])
})

test('code that a transfer has split into strings is joined', async () => {
  const code = `pickrandom({${Array.from({ length: 20 }, (_, i) => `'192.0.2.${i + 100}'`).join(', ')}})`
  const { services } = await powerdns(`x LUA A "${code.slice(0, 255)}" "${code.slice(255)}"`)
  expect(services).toMatchObject({ x: { pools: { main: { length: 20 } } } })
})

test.each<[string, string, string]>([
  [
    'an answer that depends on the name',
    'LUA A "createForward()"',
    'left out: x LUA A "createForward()": the answer depends on the queried name',
  ],
  [
    'code that asks for the time',
    `LUA A ";if os.time() then return '192.0.2.1' end"`,
    `left out: x LUA A ";if os.time() then return '192.0.2.1' end": os.time() has no counterpart in windrose`,
  ],
  [
    'another type',
    'LUA TXT "latlon()"',
    'left out: x LUA TXT "latlon()": only A, AAAA and CNAME records are steered, not TXT',
  ],
  [
    'a property of the client as the answer',
    'LUA A "countryCode()"',
    'left out: x LUA A "countryCode()": "--" is not of the type A',
  ],
  [
    'a word that is not an operator',
    'LUA A "a constructor"',
    'left out: x LUA A "a constructor": "constructor" is not understood here',
  ],
  [
    'a function that does not exist',
    `LUA A "toString({'192.0.2.1'})"`,
    `left out: x LUA A "toString({'192.0.2.1'})": toString() has no counterpart in windrose`,
  ],
  [
    'an answer for when all are down',
    `LUA A "ifportup(443, {'192.0.2.1', '192.0.2.2'}, {backupSelector='empty'})"`,
    "changed: x.example.com A: backupSelector='empty': when all are down, windrose chooses as if all were up",
  ],
  [
    'a timeout that is meant to be in milliseconds',
    `LUA A "ifportup(443, {'192.0.2.1'}, {timeout=1000})"`,
    'changed: x.example.com A: checks wait 10 s, not 1000 s',
  ],
  [
    'a second record whose answers PowerDNS adds',
    `LUA A "pickrandom({'192.0.2.1', '192.0.2.2'})"\nx A 192.0.2.3`,
    'changed: x.example.com A: windrose chooses among the answers of these records; PowerDNS gave one of each',
  ],
  [
    'an address beside a plain one that PowerDNS gave even while it was down',
    `LUA A "ifportup(443, {'192.0.2.1'})"\nx A 192.0.2.2`,
    'changed: x.example.com A: windrose leaves out addresses that are down; PowerDNS gave one of each',
  ],
  [
    'an area without an answer',
    `LUA A ";if country('DE') then return '192.0.2.1' end"`,
    'changed: x.example.com A: clients in no listed area got no answer; windrose always gives one',
  ],
  [
    'a network that comes after a country',
    `LUA A ";if country('DE') then return '192.0.2.1' elseif netmask({'10.0.0.0/8'}) then return '192.0.2.2' end return '192.0.2.3'"`,
    'changed: x.example.com A: clients in 10.0.0.0/8 always get the answer for it, even where the code tests their country first',
  ],
])('%s is listed', async (_, record, finding) => {
  expect((await powerdns(`x ${record}`)).findings).toContain(`example.com.zone:5 ${finding}`)
})

test('an included file that begins without an owner continues the last one', async () => {
  const { files } = await imported(
    'powerdns',
    { 'example.com.zone': `${SOA}www A 192.0.2.1\n$INCLUDE more.inc\n`, 'more.inc': ' TXT "text"\n' },
    { input: 'example.com.zone' },
  )
  expect(files['zones/example.com.zone']).toMatch(/www A 192.0.2.1\n.*\n\s+TXT "text"/)
})
