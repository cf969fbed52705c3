import { formatRr } from '@windrose/dns'
import { BuildCache, zoneRecords } from '@windrose/zone'
import { teamOfService } from '../ownership/team-of-service.ts'
import { PLATFORM, PLATFORM_ZONE, readWithTeams, SHOP } from '../testing/teams.ts'
import { heldGuarantees } from './held-guarantees.ts'

const shop = (text = SHOP, more = {}) => ({ shop: { files: { 'team.yaml': text, ...more } } })
const withRecords = (records) => shop(`${SHOP}    records: shop.zone\n`, { 'shop.zone': `$TTL 60\n${records}\n` })
const list = ({ problems }, severity) =>
  problems.flatMap(({ position: { file, line }, message, ...rest }) =>
    rest.severity === severity ? `${file}:${line}: ${message}` : [],
  )
const errorsOf = async (written) => list(await readWithTeams(written), 'error')
const edit = (from, to) => shop(SHOP.replace(from, to))
const withCheck = (keys) => shop(`checks: { own: { ${keys} } }\n${SHOP.replace('[open]', '[own]')}`)
const IAD = 'iad: [192.0.2.11]'

test("a team's services, names and records join the platform's", async () => {
  const read = await readWithTeams({
    teams: withRecords('shop MX 10 mail.example.net.\na.shop TXT "x" ; secret'),
    sentBy: 'shop',
  })
  const { configuration, zones, contents } = read
  expect(read.problems).toEqual([])
  expect(configuration.teams).toMatchObject([
    { name: 'shop', services: ['shop'] },
    { name: 'mail', services: [] },
  ])
  expect(['web', 'shop', 'shop/fra'].map((name) => teamOfService(configuration, name)?.name)).toEqual([
    undefined,
    'shop',
    'shop',
  ])
  expect([...zoneRecords(zones[0])].map(formatRr).join()).toMatch(/a\.shop\.example\.org\.\s+60\s+IN\s+TXT/)
  expect([...contents.values()].map((bytes) => Buffer.from(bytes).toString()).join()).not.toContain('; secret')
})

test.each([
  ['is valid', shop()],
  ['has an error', edit('{ shop: shop }', '{ pay: shop }')],
])("a team's file that %s compiles the same from the cache", async (_, teams) => {
  const compile = async (cache) => {
    const { configuration, problems } = await readWithTeams({ teams, cache })
    return { problems, services: configuration?.services, revision: configuration?.revision }
  }
  const cache = new BuildCache()
  const first = await compile(cache)
  expect(await compile(new BuildCache(cache.kept))).toEqual(first)
})

test("the hash of a revision follows a team's files, and the platform's own hash does not", async () => {
  const [none, first, other] = await Promise.all(
    [{}, shop(), edit('.10', '.12')].map((teams) => readWithTeams({ teams })),
  )
  expect(new Set([none, first, other].map(({ configuration }) => configuration.revision)).size).toBe(3)
  expect(first.configuration.platformHashes.revision).toBe(none.configuration.revision)
})

test("the hash of a revision does not depend on the order of a team's files", async () => {
  const { files } = withRecords('shop TXT x').shop
  const orders = [files, Object.fromEntries(Object.entries(files).reverse())]
  const [first, other] = await Promise.all(orders.map((order) => readWithTeams({ teams: { shop: { files: order } } })))
  expect(first.configuration.revision).toBe(other.configuration.revision)
})

test.each([
  ['a section of the platform', shop(`${SHOP}sites: {}\n`), 'team.yaml:9: .*sites'],
  [
    'a name outside its grant',
    edit('{ shop: shop }', '{ pay: shop }'),
    'team.yaml:8: .*pay.example.org. is not a name of team shop',
  ],
  ['a wildcard above its grant', edit('{ shop: shop }', '{ "*": shop }'), 'not a name of team shop'],
  [
    'a template outside its grant',
    edit('steer: { shop: shop }', 'templates: { "*.apps": shop }'),
    'not a name of team shop',
  ],
  [
    'a challenge outside its grant',
    edit('steer: { shop: shop }', 'acme: [www]'),
    '_acme-challenge.www.example.org. is not a name',
  ],
  ['an invalid name', edit('{ shop: shop }', '{ "a..shop": shop }'), 'not a name: '],
  ['a zone that is not served', edit('example.org', 'example.net'), 'no such zone'],
  ['a zone in two spellings', shop(`${SHOP}  EXAMPLE.org.: {}\n`), 'listed twice'],
  ["the platform's service for its name", edit('{ shop: shop }', '{ shop: web }'), 'the team has no service "web"'],
  ["the platform's service in a pool", edit(IAD, 'iad: { service: web/iad }'), 'the team has no service "web"'],
  ["the platform's service as last resort", edit('policy:', 'on_all_down: web\n    policy:'), 'no service "web"'],
  [
    "a guarantee on the platform's service",
    shop(`${SHOP}guarantees: [{ service: web, survives: 1 }]`),
    'no service "web"',
  ],
  [
    "the name of the platform's service",
    shop(SHOP.replace('  shop:', '  web:').replace('shop: shop', 'shop: web')),
    'another one with this name',
  ],
  ['the name of the built-in service', shop(SHOP.replace('  shop:', '  whoami:')), 'taken by the built-in service'],
  [
    'the name of a site',
    shop(SHOP.replace('  shop:', '  fra:').replace('shop: shop', 'shop: fra')),
    'no longer mean the site',
  ],
  ['a site that does not exist', edit('iad:', 'ams:'), 'team.yaml:5: .*there is no site "ams"'],
  ['a check that does not exist', edit('[open]', '[other]'), 'neither the team nor the platform'],
  ['a check with a secret', edit('[open]', '[secret]'), 'is not granted'],
  [
    'a check with a secret for one endpoint',
    edit('192.0.2.11', '{ address: 192.0.2.11, checks: { any: [secret] } }'),
    'is not granted',
  ],
  ['a command', withCheck('type: command, command: [id]'), 'cannot name a command'],
  ['a secret file', withCheck('type: http, auth: { token: token }'), 'cannot name a secret file'],
  ['a source address', withCheck('type: tcp, port: 1, source_address: 10.0.0.1'), 'cannot name a source address'],
  ['a plain secret', withCheck('type: http, headers: { Authorization: x }'), 'cannot hold a secret'],
  ['a file of endpoints', edit(IAD, 'iad: { sources: { a: { file: /etc/hosts } } }'), 'cannot name a source file'],
  ['an address outside its networks', edit('192.0.2.11', '192.0.2.200'), '192.0.2.200 would be contacted'],
  [
    'a check address outside',
    edit('192.0.2.11', '{ address: 192.0.2.11, check_address: 10.0.0.1 }'),
    '10.0.0.1 would be contacted',
  ],
  [
    'a resolver outside',
    edit(IAD, 'iad: { sources: { a: { srv: _a._tcp.example.net, resolver: 10.0.0.1 } } }'),
    '10.0.0.1 would be',
  ],
  ['a CNAME that is probed', edit('192.0.2.11', '{ cname: cdn.example.net }'), 'could reach any address'],
  ['a check that begins late', withCheck('type: tcp, port: 1, initial_delay: 1m'), 'would wait for this check'],
  ['a check with a rate', withCheck('type: tcp, port: 1, max_rate: 0.01'), 'would wait for this check'],
  [
    'a record outside its grant',
    withRecords('www TXT "x"'),
    'shop.zone:2: www.example.org. is not a name of team shop',
  ],
  ['a record outside by $ORIGIN', withRecords('$ORIGIN example.org.\n@ MX 1 a'), 'not a name of team shop'],
  ['a delegation', withRecords('a.shop NS ns.example.net.'), 'cannot have NS records'],
  ['a DNAME', withRecords('a.shop DNAME example.net.'), 'cannot have DNAME records'],
  ['an address beside its steered name', withRecords('shop A 192.0.2.9'), 'is steered, but has records'],
  ['an included file', withRecords('$INCLUDE /etc/hosts'), 'cannot use \\$INCLUDE'],
  ['generated records', withRecords('$GENERATE 1-9 a$.shop A 192.0.2.$'), 'has \\$GENERATE'],
  ["the platform's zone file", shop(`${SHOP}    records: org.zone\n`), "not among the team's files"],
  ['its main file as records', shop(`${SHOP}    records: team.yaml\n`), 'used twice'],
])("%s is an error in the team's own file", async (_, teams, pattern) => {
  const errors = await errorsOf({ teams, sentBy: 'shop' })
  expect(errors[0]).toMatch(new RegExp(`^(?=team:shop/).*${pattern}`))
})

const many = (count, each) => Array.from({ length: count }, (_, i) => each(i)).join(', ')
const poolOf = (endpoints, checks = '[]') => shop(SHOP.replace('[open]', checks).replace(IAD, `iad: [${endpoints}]`))
const servicesOf = (count, each) => shop(`services: { ${many(count, (i) => `s${i}: ${each(i)}`)} }`)

test.each([
  ['5,000 endpoints', poolOf(many(5000, (i) => `10.0.${i >> 8}.${i & 255}`))],
  [
    '10,000 checks of endpoints',
    shop(`checks: { ${many(101, (i) => `c${i}: { type: push, ttl: 1m }`)} }
services: { shop: { policy: all, checks: [${many(101, (i) => `c${i}`)}], pools: { fra: [${many(100, (i) => `192.0.2.${i}`)}] } } }`),
  ],
  ['100 aliases', poolOf(many(101, (i) => `{ alias: a${i}.example.net }`))],
  ['100 SRV names', edit(IAD, `iad: { sources: { ${many(101, (i) => `a${i}: { srv: _a._tcp.example.net }`)} } }`)],

  [
    '2,000 services',
    servicesOf(
      40,
      (i) => `{ policy: weighted, pools: { a: { service: s${(i + 1) % 40} }, b: { service: s${(i + 1) % 40} } } }`,
    ),
  ],
])('a team cannot have more than %s', async (limit, teams) => {
  expect(await errorsOf({ teams, sentBy: 'shop' })).toEqual([expect.stringContaining(`more than ${limit}`)])
})

test('each service of a team may have areas of its own', async () => {
  const teams = servicesOf(
    200,
    (i) =>
      `{ policy: { geo: { areas: { 10.${i}.0.0/16: [fra], default: [iad] } } }, pools: { fra: [10.0.0.1], iad: [10.0.0.2] } }`,
  )
  expect(await errorsOf({ teams, sentBy: 'shop' })).toEqual([])
})

test.each([
  ['a granted check', edit('[open]', '[secret]'), PLATFORM.replace('networks:', 'checks: [secret], networks:')],
  ['an address that is not probed', edit('192.0.2.11', '{ address: 10.0.0.1, checks: [] }'), PLATFORM],
  [
    'a CNAME with a check address',
    edit('192.0.2.11', '{ cname: cdn.example.net, check_address: 192.0.2.11 }'),
    PLATFORM,
  ],
  ['an empty file', shop(''), PLATFORM],
  [
    'a template and a challenge',
    edit('steer: { shop: shop }', 'templates: { "*.apps.shop": shop }\n    acme: [shop]'),
    PLATFORM,
  ],
])('a team may have %s', async (_, teams, platform) => {
  expect(await errorsOf({ teams, platform, sentBy: 'shop' })).toEqual([])
})

test.each([
  ['grants that overlap', ['_dmarc.example.org', 'a.b.shop.example.org'], 'team shop has *.shop.example.org. already'],
  ['one name for two teams', ['_dmarc.example.org', 'SHOP.example.org.'], 'team shop has shop.example.org. already'],
  ['a pattern within a label', ['_dmarc.example.org', '"a*.example.org"'], 'a * must be the whole first label'],
  ['a grant of an unknown check', ['networks:', 'checks: [none], networks:'], 'there is no check "none"'],
  ["a name for a team's service", ['www: web', 'www: shop'], '"shop" belongs to team shop'],
  ["a pool that is a team's service", ['iad: [198.51.100.1]', 'iad: { service: shop }'], '"shop" belongs to team shop'],
  ["a use of a team's check", ['checks: [open]', 'checks: [own]'], '"own" belongs to team shop'],
])("%s is an error in the platform's file", async (_, [from, to], message) => {
  const errors = await errorsOf({ teams: withCheck('type: tcp, port: 1'), platform: PLATFORM.replace(from, to) })
  expect(errors).toEqual([expect.stringMatching(/^windrose\.yaml:/)])
  expect(errors[0]).toContain(message)
})

test('two teams cannot have services of one name, and each finds the error in its own file', async () => {
  const teams = {
    ...shop(),
    mail: { files: { 'team.yaml': 'services: { shop: { policy: all, pools: { fra: [10.0.0.1] } } }' } },
  }
  expect((await errorsOf({ teams })).map((error) => error.split('/')[0]).sort()).toEqual(['team:mail', 'team:shop'])
})

test("a team's service cannot have the name of a host of the platform's template", async () => {
  const platform = PLATFORM.replace('steer: {', 'templates: { "*.apps": web }, steer: {')
  const teams = shop('services: { a.apps.example.org: { policy: all, pools: { fra: [10.0.0.1] } } }')
  expect(await errorsOf({ teams, platform })).toEqual([expect.stringContaining('a host of the template')])
})

test("a team's service cannot be named like a host in another team's grant", async () => {
  const teams = {
    mail: { files: { 'team.yaml': 'services: { a.shop.example.org: { policy: all, pools: { fra: [10.0.0.1] } } }' } },
  }
  expect(await errorsOf({ teams })).toEqual([expect.stringMatching(/^team:mail.*taken by team shop/)])
})

test.each([
  ['CNAME record', { zone: `${PLATFORM_ZONE}a.shop CNAME example.net.\n` }, ['shop.zone:2', 'shop.zone:3']],
  ['steered name', { platform: PLATFORM.replace('www: web', 'a.shop: web') }, ['shop.zone:3']],
])(
  "a team's records that clash with the platform's %s are the team's errors, and can be left out",
  async (_, written, lines) => {
    const teams = withRecords('a.shop TXT x\na.shop A 192.0.2.9\nb.shop TXT x')
    const errors = await errorsOf({ ...written, teams, sentBy: 'shop' })
    expect(errors).toEqual(lines.map((line) => expect.stringContaining(`team:shop/${line}: this does not fit`)))
    const { configuration } = await readWithTeams({ ...written, teams: { shop: { ...teams.shop, isOverruled: true } } })
    expect(configuration.teams[0].leftOut.map(({ entry }) => entry)).toEqual(lines)
  },
)

test('a check that reports load must be granted, and a transferred zone takes no records', async () => {
  const platform = PLATFORM.replace(
    'country: DE',
    'country: DE, capacity: { value: 9, source: { check: open, header: X-Load } }',
  )
  expect(await errorsOf({ teams: shop(), platform })).toEqual([expect.stringContaining('is not granted')])
  const transferred = PLATFORM.replace('records: org.zone', 'records: { primaries: [192.0.2.1] }')
  expect(await errorsOf({ teams: withRecords('a.shop TXT x'), platform: transferred })).toEqual([
    expect.stringContaining('transferred'),
  ])
})

test("a team's record cannot take the name above it away from a wildcard", async () => {
  const platform = PLATFORM.replace('_dmarc.example.org', '_dmarc.news.example.org')
  const teams = {
    mail: { files: { 'team.yaml': 'zones: { example.org: { records: z } }', z: '_dmarc.news 60 TXT x' } },
  }
  const zone = `${PLATFORM_ZONE}* A 192.0.2.80\n`
  expect(await errorsOf({ platform, teams, zone, sentBy: 'mail' })).toEqual([
    expect.stringContaining('no longer answer for news.example.org.'),
  ])
  expect(await errorsOf({ platform, teams, zone: `${zone}news A 192.0.2.80\n`, sentBy: 'mail' })).toEqual([])
})

test('the hosts of a template cannot take the name above them away from a wildcard', async () => {
  const platform = PLATFORM.replace('[shop.example.org, ', '[')
  const zone = `${PLATFORM_ZONE}* A 192.0.2.80\n`
  const teams = edit('steer: { shop: shop }', 'templates: { "*.shop": shop }')
  expect(await errorsOf({ platform, teams, zone, sentBy: 'shop' })).toEqual([
    expect.stringMatching(/team.yaml:8: .*no longer answer for shop.example.org./),
  ])
})

test("the platform's push check must be granted, except in the copy of a service that the platform still has", async () => {
  const platform = PLATFORM.replace('type: tcp, port: 80', 'type: push, ttl: 1m').replace('/25', '/25, 198.51.100.0/24')
  expect(await errorsOf({ teams: shop(), platform })).toEqual([expect.stringContaining('is not granted')])
  expect(await errorsOf({ teams: shop(/^services:\n.*\n/m.exec(PLATFORM)[0]), platform })).toEqual([])
})

test("a team's guarantee does not count while the platform has its service", async () => {
  const copy = `${/^services:\n.*\n/m.exec(PLATFORM)[0]}guarantees: [{ service: web, served_by: [iad] }]`
  const { configuration } = await readWithTeams({
    teams: shop(copy),
    platform: PLATFORM.replace('/25', '/25, 198.51.100.0/24'),
  })
  expect(configuration.guarantees).toBeUndefined()
})

test("the SRV names of teams leave the platform's limit to the platform", async () => {
  const srv = (name, count) =>
    `services:\n  ${name}: { policy: all, pools: { fra: { sources: { ${many(count, (i) => `s${i}: { srv: _a._tcp.example.net }`)} } } } }\n`
  const platform = PLATFORM.replace('services:\n', srv('own', 1000))
  expect(await errorsOf({ teams: shop(srv('shop', 1)), platform })).toEqual([])
})

test("an UPDATE key may name a team's template before the team has it", async () => {
  const withKey = (pattern) =>
    PLATFORM.replace('steer: {', `updates: [{ tsig: update.key, site: fra, templates: ["${pattern}"] }], steer: {`)
  expect(await errorsOf({ teams: shop(), platform: withKey('*.shop') })).toEqual([])
  expect(await errorsOf({ teams: shop(), platform: withKey('*.apps') })).toEqual([
    expect.stringContaining('not listed under'),
  ])
})

test('a fleet has at most 200 teams', async () => {
  const more = Array.from({ length: 199 }, (_, i) => `  t${i}: { names: [t${i}.example.org] }\n`).join('')
  expect(await errorsOf({ teams: {}, platform: PLATFORM + more })).toEqual([
    expect.stringContaining('more than 200 teams'),
  ])
})

describe('a service that moves to a team', () => {
  const SERVICE = '  web: { policy: failover, checks: [open], pools: { fra: [192.0.2.1], iad: [198.51.100.1] } }\n'
  const granting = PLATFORM.replace('names: [shop', 'names: [www.example.org, shop').replace(
    '/25',
    '/25, 198.51.100.0/24',
  )
  const copy = shop(`services:\n${SERVICE}zones: { example.org: { steer: { www: web } } }`)

  test("stays the platform's until the platform removes it, and keeps its endpoints", async () => {
    const both = await readWithTeams({ platform: granting, teams: copy, sentBy: 'shop' })
    const moved = await readWithTeams({ platform: granting.replace(SERVICE, '').replace('www: web', ''), teams: copy })
    expect([both, moved].map(({ configuration }) => teamOfService(configuration, 'web')?.name)).toEqual([
      undefined,
      'shop',
    ])
    expect(list(both, 'warning')).toHaveLength(2)
    expect(moved.configuration.endpoints).toEqual(both.configuration.endpoints)
  })

  test('cannot take its name to another service', async () => {
    const errors = await errorsOf({
      platform: granting,
      teams: edit('{ shop: shop }', '{ www: shop }'),
      sentBy: 'shop',
    })
    expect(errors).toEqual([expect.stringContaining("the platform's file steers this to web")])
  })
})

describe('after a change of the platform', () => {
  const withoutIad = PLATFORM.replace('iad: { country: US }, ', '').replace(', iad: [198.51.100.1]', '')
  const overruled = ({ shop: own }) => ({ shop: { ...own, isOverruled: true } })
  const fenced = edit(
    'policy: failover',
    'policy: { geo: { areas: { 10.0.0.0/8: { sites: [iad], fence: on }, default: [iad, fra] } } }',
  )
  const serviceOf = ({ configuration }) => configuration.services.find(({ name }) => name === 'shop')

  test.each(['failover', '{ failover: [[iad], fra] }', '{ nearest: { bias: { iad: 9 } } }'])(
    'a removed site drops out of the pools and of the policy %s, with a warning',
    async (policy) => {
      const read = await readWithTeams({ platform: withoutIad, teams: edit('failover', policy) })
      expect(serviceOf(read).pools.map(({ siteName }) => siteName)).toEqual(['fra'])
      expect(list(read, 'warning')).toContainEqual(
        expect.stringMatching(/team.yaml:5: .*the platform has no site "iad"/),
      )
    },
  )

  test('a fence that loses its last site is an error, or answers nothing if the team is overruled', async () => {
    expect(await errorsOf({ platform: withoutIad, teams: fenced })).toEqual([
      expect.stringContaining('a fence without sites'),
    ])
    const read = await readWithTeams({ platform: withoutIad, teams: overruled(fenced) })
    expect(serviceOf(read).steps[0].areas[1]).toMatchObject({ tiers: [], fence: true, isClosed: true })
    expect(read.configuration.teams[0].leftOut).toMatchObject([{ entry: 'services.shop, area 10.0.0.0/8' }])
  })

  const TWO = `${SHOP.replace('zones:', '  cart: { policy: all, pools: { fra: [10.0.0.1] } }\nzones:').replace('shop: shop', 'shop: shop, cart.shop: cart')}    records: shop.zone\n`
  const two = shop(TWO, { 'shop.zone': '$TTL 60\na.shop TXT x\nshop TXT y\n' })
  const NAME = 'zones["example.org"].steer'

  test.each([
    ['a smaller network', ['/25]', '/29]'], ['services.shop', `${NAME}.shop`], ['web', 'cart']],
    [
      'a service of the same name',
      ['  web:', '  cart: { policy: all, pools: { sin: [10.0.0.9] } }\n  web:'],
      ['services.cart', `${NAME}["cart.shop"]`],
      ['cart', 'web', 'shop'],
    ],
    [
      'a smaller grant',
      [', "*.shop.example.org"', ''],
      [`${NAME}["cart.shop"]`, 'shop.zone:2'],
      ['web', 'shop', 'cart'],
    ],
    [
      'the removal of its zone',
      ['example.org: {', 'example.net: {'],
      ['zones["example.org"]'],
      ['web', 'shop', 'cart'],
    ],
  ])('%s is an error, or leaves out only what does not fit', async (_, [from, to], entries, services) => {
    const platform = PLATFORM.replace(from, to)
    expect((await errorsOf({ platform, teams: two }))[0]).toMatch(/^team:shop\//)
    const { configuration } = await readWithTeams({ platform, teams: overruled(two) })
    expect(configuration.teams[0].leftOut.map(({ entry }) => entry)).toEqual(entries)
    expect(configuration.services.map(({ name }) => name)).toEqual(services)
  })
})

test('each change is held to the guarantees of the services that its owner answers for', async () => {
  const platform = `${PLATFORM}guarantees: [{ survives: 1 }]\n`
  const teams = shop(`${SHOP}guarantees: [{ served_by: [fra, iad] }]\n`)
  const held = async (changer, isOverruled = false) => {
    const { configuration } = await readWithTeams({ platform, teams: { shop: { ...teams.shop, isOverruled } } })
    return heldGuarantees(configuration, changer).map(({ name, services }) => `${name}: ${services}`)
  }
  expect(await held('platform')).toEqual(['guarantees[0]: 0,1', 'guarantees[0] of team shop: 1'])
  expect(await held({ team: 'shop' })).toEqual(['guarantees[0]: 1', 'guarantees[0] of team shop: 1'])
  expect(await held({ team: 'mail' })).toEqual([])
  expect([await held('server'), await held('platform', true)]).toEqual([['guarantees[0]: 0'], ['guarantees[0]: 0']])
})
