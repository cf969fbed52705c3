import { type Keys, route53, set } from './testing/hosted-zone.ts'
import { type Imported, imported } from './testing/imported.ts'

const FRA = '192.0.2.1'
const IAD = '198.51.100.1'
const SIN = '203.0.113.1'

const routed = (name: string, sets: Readonly<Record<string, [value: string | string[], routing: Keys]>>): Keys[] =>
  Object.entries(sets).map(([SetIdentifier, [value, routing]]) => set(name, 'A', value, { SetIdentifier, ...routing }))
const failover = (name: string, first: string | string[], second: string): Keys[] =>
  routed(name, { a: [first, { Failover: 'PRIMARY' }], b: [second, { Failover: 'SECONDARY' }] })
const weighted = (name: string, weights: Readonly<Record<string, number>>): Keys[] =>
  Object.entries(weights).map(([value, Weight], i) => set(name, 'A', value, { SetIdentifier: `s${i}`, Weight }))
const GEO = routed('geo.', {
  eu: [FRA, { GeoLocation: { ContinentCode: 'EU' } }],
  rest: [IAD, { GeoLocation: { CountryCode: '*' } }],
})
const LATENCY = routed('fast.', { a: [FRA, { Region: 'eu-central-1' }], b: [IAD, { Region: 'us-east-1' }] })

/** The sites of each service, in the order of its pools. */
const listSites = ({ services }: Imported): Record<string, string> =>
  Object.fromEntries(Object.entries(services).map(([name, { pools }]) => [name, Object.keys(pools).join(' ')]))

test('record sets with the same address get one site, which is named after its region', async () => {
  const result = await route53([...GEO, ...LATENCY, ...failover('admin.', FRA, IAD), ...failover('db.', IAD, FRA)])
  const eu = 'eu-central-1'
  const us = 'us-east-1'
  expect(Object.keys(result.sites).sort()).toEqual([eu, us])
  expect(listSites(result)).toEqual({
    geo: `${eu} ${us}`,
    fast: `${eu} ${us}`,
    admin: `${eu} ${us}`,
    db: `${us} ${eu}`,
  })
  expect(result.services['geo'].policy[0].geo.areas).toEqual({ 'continent:EU': [eu, us], default: [us] })
  expect(await result.warnings()).toEqual([])
})

test.each<[string, Keys[], Record<string, string>]>([
  ['a role gives way to another name', failover('a.', FRA, SIN), { a: 'eu secondary' }],
  ['one shared address is enough', failover('a.', [FRA, SIN], IAD), { a: 'eu rest' }],
  [
    'a pool with the addresses of two rivals joins neither',
    failover('a.', [FRA, IAD], SIN),
    { a: 'primary secondary' },
  ],
  ['weighted records go to their sites', weighted('a.', { [FRA]: 1, [IAD]: 2, [SIN]: 3 }), { a: 'eu rest main' }],
  ['a standby stays in the pool that it stands by for', weighted('a.', { [FRA]: 1, [IAD]: 0 }), { a: 'main' }],
  [
    'the same role at other addresses joins nothing',
    [...failover('a.', FRA, SIN), ...failover('b.', IAD, SIN)],
    { a: 'eu secondary', b: 'rest secondary' },
  ],
])('%s', async (_, sets, expected) => {
  expect(listSites(await route53([...GEO, ...sets]))).toEqual({ geo: 'eu rest', ...expected })
})

test('a site is not named after a role that is untrue for one of its pools', async () => {
  const result = await route53([
    ...failover('api.', FRA, IAD),
    ...failover('db.', IAD, FRA),
    ...failover('x.', SIN, FRA),
  ])
  expect(listSites(result)).toEqual({ api: 'site-1 site-2', db: 'site-2 site-1', x: 'primary site-1' })
})

test('weighted records that stay in one pool with addresses of other sites are reported', async () => {
  const listNotices = async (weights: Record<string, number>): Promise<string[]> =>
    (await route53([...GEO, ...weighted('a.', weights)])).findings.filter((finding) => finding.includes('its pool at'))
  expect(await listNotices({ [FRA]: 9, [IAD]: 1, [SIN]: 0 })).toEqual([
    expect.stringContaining('to do: service a: its pool at "main" has addresses of "eu", "rest"'),
  ])
  expect(await listNotices({ [FRA]: 9, [IAD]: 1, [SIN]: 1 })).toEqual([])
})

test('an address that two records locate at different places stays at two sites', async () => {
  const far = routed('far.', { a: [FRA, { Region: 'ap-southeast-1' }], b: [IAD, { Region: 'us-east-1' }] })
  expect(listSites(await route53([...LATENCY, ...far]))).toEqual({
    fast: 'eu-central-1 us-east-1',
    far: 'ap-southeast-1 us-east-1',
  })
})

test('aliases of the same load balancer get one site', async () => {
  const blue = '->blue.example.net'
  const green = '->green.example.net'
  const sets = [...failover('a.', blue, green), ...weighted('b.', { [green]: 1, [blue]: 3 })]
  expect(listSites(await route53(sets))).toEqual({ a: 'primary secondary', b: 'secondary primary' })
})

test('the pools of octoDNS with the same address get one site', async () => {
  const record = (first: string, second: string): string =>
    `{ type: A, ttl: 60, value: ${SIN}, dynamic: { rules: [{ pool: ${first} }], pools: {
      ${first}: { fallback: ${second}, values: [{ value: ${FRA} }] }, ${second}: { values: [{ value: ${IAD} }] } } } }`
  const result = await imported('octodns', { 'example.com.yaml': `a: ${record('fra', 'iad')}\nb: ${record('x', 'y')}` })
  expect(listSites(result)).toEqual({ a: 'fra iad default', b: 'fra iad default' })
})

test('the resources of gdnsd with the same address get one site', async () => {
  const config = `plugins => {
    simplefo => { a => { primary => ${IAD}, secondary => ${FRA} } }
    metafo => { resources => { b => { datacenters => [fra, iad], dcmap => { fra => ${FRA}, iad => ${IAD} } } } } }`
  expect(listSites(await imported('gdnsd', { config }))).toEqual({ a: 'iad fra', b: 'fra iad' })
})

test('the LUA records of PowerDNS with the same address get one site', async () => {
  const record = (first: string, second: string): string => `60 LUA A "ifportup(443, {{'${first}'}, {'${second}'}})"`
  const zone = `$ORIGIN example.com.\n@ 60 SOA a b 1 1 1 1 1\na ${record(FRA, IAD)}\nb ${record(IAD, FRA)}\n`
  const { a, b } = listSites(await imported('powerdns', { 'example.com.zone': zone }))
  expect(b.split(' ')).toEqual(a.split(' ').toReversed())
})

test("an import names mail that depends on the provider's name servers", async () => {
  const { findings } = await route53([set('', 'MX', '10 eforward1.registrar-servers.com')])
  expect(findings).toEqual([expect.stringContaining("to do: example.com: mail goes to Namecheap's forwarding")])
})
