import { dirname, join } from 'node:path'
import type { CheckRule } from '@windrose/health'
import type { Configuration } from '../configuration.ts'
import { listProblems, readWritten } from '../testing/written-configuration.ts'
import { ROOT_SERVERS } from './root-servers.ts'

/** A configuration with one service and the given `health` section. */
const withHealth = (health: string, service = 'checks: [page]') => `zones: {}
health: ${health}
sites: { fra: { at: [50.11, 8.68] }, iad: { at: [38.95, -77.45] } }
checks: { page: { type: http, interval: 20s }, port: { type: tcp, port: 80 }, deep: { type: http, path: /deep } }
services:
  web:
    policy: failover
    ${service}
    pools: { fra: [192.0.2.1, "2001:db8::1"], iad: [192.0.2.2, { address: 192.0.2.3, weight: 0 }] }
`

async function compile(text: string): Promise<Configuration> {
  const { configuration, problems } = await readWritten(text)
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  return configuration!
}

/** The errors and hints, without their lines. */
async function errorsOf(text: string): Promise<readonly string[]> {
  const { problems } = await readWritten(text)
  return problems
    .filter(({ severity }) => severity === 'error')
    .map(
      ({ position, message, hint }) =>
        `${position.line}:${position.column} ${message}${hint === undefined ? '' : ` (${hint})`}`,
    )
}

describe('health', () => {
  test('fills in every default of the health section', async () => {
    const { health } = await compile(`listen: 0.0.0.0:53\n${withHealth('{}')}`)
    expect(health).toEqual({
      stores: [],
      namespace: 'default',
      vantage: undefined,
      name: undefined,
      control: ROOT_SERVERS,
      rampMs: 0,
      vantages: [],
      views: 'off',
    })
  })

  test('accepts every key of the health section', async () => {
    const text = `{ stores: [redis://db, { url: "rediss://db.example.net:6380/2", username: windrose, password_file: secret,
  ca_file: /etc/ca.pem, cert_file: a.pem, key_file: a.key, server_name: db }], namespace: prod, vantage: eu, name: ns1,
  vantages: { eu: { at: [53.3, -6.2] }, us: { at: [39, -77], areas: [US, CA, south-america] }, sg: {} }, views: nearest,
  signing_key: ns1.pem, local_dir: local, ramp: 5m, control: ["192.0.2.250:53", "[2001:db8::53]:53"] }`
    const { health, file } = await compile(withHealth(text))
    const beside = (name: string) => join(dirname(file), name)
    expect(health).toEqual({
      stores: [
        { url: 'redis://db' },
        {
          url: 'rediss://db.example.net:6380/2',
          username: 'windrose',
          passwordFile: beside('secret'),
          caFile: '/etc/ca.pem',
          certFile: beside('a.pem'),
          keyFile: beside('a.key'),
          serverName: 'db',
        },
      ],
      namespace: 'prod',
      vantage: 'eu',
      name: 'ns1',
      control: ['192.0.2.250:53', '[2001:db8::53]:53'],
      signingKeyFile: beside('ns1.pem'),
      localDir: beside('local'),
      rampMs: 300_000,
      vantages: [
        { name: 'eu', latitude: 53.3, longitude: -6.2, areas: [] },
        { name: 'us', latitude: 39, longitude: -77, areas: ['US', 'CA', 'south-america'] },
        { name: 'sg', areas: [] },
      ],
      views: 'nearest',
    })
  })

  test.each([
    ['["127.0.0.1:53", "[::1]:53"]', '{}', []],
    ['["127.0.0.1:53", 192.0.2.1:53]', '{}', ROOT_SERVERS],
    ['["127.0.0.1:53"]', '{ control: ["192.0.2.1:53"] }', ['192.0.2.1:53']],
    ['["192.0.2.1:53"]', '{ control: [] }', []],
  ])('a server that listens on %s, and has %s, queries %j outside', async (listen, health, control) => {
    expect((await compile(`listen: ${listen}\n${withHealth(health)}`)).health.control).toEqual(control)
  })

  test.each([
    ['{ vantages: { a: { at: [1, 2] }, b: {} } }', 'off'],
    ['{ vantages: { a: { areas: [US] } } }', 'areas'],
    ['{ vantages: { a: { areas: [US] } }, views: off }', 'off'],
  ])('the health settings %s give the views %s', async (text, views) => {
    expect((await compile(withHealth(text))).health.views).toBe(views)
  })

  test.each(['off', 'false'])('there is no ramp if it is %s', async (ramp) => {
    expect((await compile(withHealth(`{ ramp: ${ramp} }`))).health.rampMs).toBe(0)
  })

  test.each<[string, ...string[]]>([
    [
      '{ stores: [5] }',
      '2:20 health.stores[0]: expected a store (for example rediss://redis.example.net, or { url: ..., password_file: FILE })',
    ],
    [
      '{ stores: [{ url: rediss://a, cert_file: c }] }',
      '2:39 health.stores[0].cert_file: "cert_file" needs "key_file" as well',
    ],
    [
      '{ stores: [{ url: rediss://a, key_file: k }] }',
      '2:39 health.stores[0].key_file: "key_file" needs "cert_file" as well',
    ],
    [
      '{ stores: [{ url: redis://a, sentinel_password_file: f }] }',
      '2:27 health.stores[0].url: "sentinel_password_file" is for Sentinels (redis+sentinel://HOST:PORT,HOST:PORT/MASTER)',
    ],
    [
      '{ stores: [{ url: "redis+sentinel://a/m", sentinel_username: u }] }',
      '2:51 health.stores[0].sentinel_username: "sentinel_username" needs "sentinel_password_file" as well',
    ],
    [
      '{ stores: [{ url: "redis://:pw@a", password_file: f }] }',
      '2:27 health.stores[0].url: holds a password, and there is a "password_file" too (remove it from the URL)',
    ],
    [
      '{ vantages: { a: { areas: [USA, US, noth-america] }, b: { areas: [US] } } }',
      '2:36 health.vantages.a.areas[0]: there is no area "USA" (a country code (US, DE) or one of africa, antarctica, asia, europe, north-america, oceania, south-america)',
      '2:45 health.vantages.a.areas[2]: there is no area "noth-america" (did you mean "north-america"?)',
      '2:75 health.vantages.b.areas[0]: US is an area of "a" already',
    ],
    [
      '{ vantages: { a: {} }, views: nearest }',
      '2:39 health.views: no vantage has a location (give vantages an "at": [LATITUDE, LONGITUDE])',
    ],
    ['{ ramp: 5 }', '2:17 health.ramp: expected a duration (for example 5m, or off)'],
    [
      '{ control: ["192.0.2.1", "192.0.2.1:0"] }',
      '2:21 health.control[0]: needs a port (write 192.0.2.1:53)',
      '2:34 health.control[1]: needs a port other than 0',
    ],
    [
      '{ keys: /dev/null }',
      '2:11 health.keys: "keys" needs "signing_key" as well: other servers would ignore this one (windrose keys fleet makes both)',
      '2:17 health.keys: cannot read /dev/null: it is a device, expected a regular file (the server needs this file)',
    ],
    [
      '{ signing_key: /dev/null }',
      '2:24 health.signing_key: cannot read /dev/null: it is a device, expected a regular file (the server needs this file)',
    ],
  ])('a health section with %s is refused', async (text, ...errors) => {
    expect(await errorsOf(withHealth(text))).toEqual(errors)
  })

  test('refuses a store that is not a Redis URL, and does not print its password', async () => {
    const listing = await listProblems(withHealth('{ stores: ["http://me:s3cret@a"] }'))
    expect(listing).toMatch(/^windrose\.yaml:2:20: health\.stores\[0\]: .*http/m)
    expect(listing).not.toContain('s3cret')
  })

  test('warns of a password in a URL, and does not print it', async () => {
    const listing = await listProblems(withHealth('{ stores: ["redis://me:s3cret@db"] }'))
    expect(listing).toContain('health.stores[0]: holds a password')
    expect(listing).toContain('redis://me:******@db')
    expect(listing).toContain('put it into a file, and name that in "password_file"')
    expect(listing).not.toContain('s3cret')
  })

  test('refuses unusable keys, and warns of a missing private key', async () => {
    const text = withHealth('{ keys: fleet.yaml, signing_key: ns1.pem }')
    const missing = await listProblems(text)
    expect(missing).toMatch(/:2:17: health\.keys: cannot read \S*fleet\.yaml: no such file/)
    expect(missing).toMatch(/warning: health\.signing_key: cannot read \S*ns1\.pem: no such file/)
    const wrong = await listProblems({ 'windrose.yaml': text, 'fleet.yaml': 'servers: { ns1: 5 }', 'ns1.pem': 'a key' })
    expect(wrong).toMatch(/:2:17: health\.keys: fleet\.yaml: .*ns1/)
    expect(wrong).toMatch(/:2:42: health\.signing_key: ns1\.pem: /)
  })

  test('secrets do not change the revision, which all servers share', async () => {
    const text = withHealth('{ stores: [{ url: redis://a, password_file: secret }] }')
    const revisions = await Promise.all(
      ['one', 'two'].map(
        async (secret) => (await readWritten({ 'windrose.yaml': text, secret })).configuration?.revision,
      ),
    )
    expect(revisions[0]).toBeDefined()
    expect(revisions[1]).toBe(revisions[0])
  })
})

describe('what may be lost together with a site', () => {
  const TWO = 'stores: [redis://a, redis://b]'

  test.each([
    [`{ stores: [redis://a] }`, /a single store.*\n.*\n.*\n.*add a second one at another site/],
    [`{ ${TWO} }`, /two vantages \(fra, iad\) cannot tell.*\n.*\n.*\n.*run "windrose agent" at any third location/],
    [`{ ${TWO}, vantages: { eu: {}, us: {} } }`, /two vantages \(eu, us\)/],
    [`{ ${TWO}, vantage: iad }`, /two vantages \(fra, iad\)/],
    [`{ ${TWO} }`, /health.vantage is missing: each server gets its own vote/],
    [`{ ${TWO}, vantage: fra }`, /health.keys is missing: anyone who can write to a store/],
  ])('%s is a warning', async (health, warning) => {
    expect(await listProblems(withHealth(health))).toMatch(warning)
    expect(await listProblems(`listen: 127.0.0.1:53\n${withHealth(health)}`)).not.toMatch(warning)
  })

  test.each([
    '{}',
    `{ ${TWO}, vantage: sin }`,
    `{ ${TWO}, vantages: { fra: {}, iad: {}, sin: {} } }`,
    '{ stores: ["redis+sentinel://a,b,c/main"], vantage: sin }',
  ])('%s is fine', async (health) => {
    expect(await listProblems(withHealth(health))).not.toMatch(/single store|two vantages/)
  })

  test.each([
    ['sin/probe', /^$/],
    ['fra/probe', /two vantages \(fra, iad\)/],
  ])('the agent %s in health.keys counts for its vantage', async (agent, warning) => {
    const key = `[${Buffer.alloc(32, 1).toString('base64')}]`
    const { problems } = await readWritten({
      'windrose.yaml': withHealth(`{ ${TWO}, vantage: fra, keys: fleet.yaml, signing_key: ns1.pem }`),
      'fleet.yaml': `{ servers: { fra/ns1: ${key}, iad/*: ${key} }, agents: { ${agent}: ${key} } }`,
    })
    const messages = problems.map(({ message }) => message)
    expect(messages.filter((message) => message.startsWith('health.stores')).join()).toMatch(warning)
  })
})

describe('views', () => {
  const VANTAGES = 'vantages: { eu: { at: [53.3, -6.2], areas: [europe] }, us: { at: [39, -77], areas: [US, GB] } }'
  const withNetwork = (network: string, health = `{ ${VANTAGES} }`) =>
    `geo: { networks: [{ prefix: 10.0.0.0/8, sites: [fra], ${network} }] }\n${withHealth(health)}`

  test('views give every service a client map, and its classes list sites only if the policy needs them', async () => {
    const { services, geo } = await compile(withHealth(`{ ${VANTAGES} }`))
    expect(services.map(({ clientMap }) => clientMap)).toEqual([0])
    expect(geo.mapSpecs[0]).toMatchObject({ sites: [], preferred: 0, views: { nearest: [] } })
    expect((await compile(withHealth('{}'))).services[0]!.clientMap).toBe(-1)
  })

  test('the view of a country takes precedence over that of its continent', async () => {
    const { geo } = await compile(withHealth(`{ ${VANTAGES} }`))
    const { countries } = geo.mapSpecs[0]!.views!
    const viewOf = new Map(countries)
    expect(['DE', 'GB', 'US', 'JP'].map((code) => viewOf.get(code))).toEqual([1, 2, 2, undefined])
  })

  test('clients get the nearest view only if that is configured', async () => {
    const { geo } = await compile(withHealth(`{ ${VANTAGES}, views: nearest }`))
    expect(geo.mapSpecs[0]!.views!.nearest.map(({ view }) => view)).toEqual([1, 2])
  })

  test('a vantage in geo.networks sets the view of a prefix, and turns views on', async () => {
    const { geo, health } = await compile(withNetwork('vantage: us', '{ vantages: { eu: {}, us: {} } }'))
    expect([geo.rules[0]!.view, health.views]).toEqual([2, 'areas'])
  })

  test('a vantage in a file of networks sets the view of a prefix, too', async () => {
    const health = '{ vantages: { eu: {}, us: {} } }'
    const files = {
      'windrose.yaml': `geo: { networks: [office.yaml] }\n${withHealth(health)}`,
      'office.yaml': '[{ prefix: 10.0.0.0/8, sites: [fra], vantage: eu }]\n',
    }
    const { configuration } = await readWritten(files)
    expect([configuration!.geo.rules[0]!.view, configuration!.health.views]).toEqual([1, 'areas'])
  })

  test('refuses a vantage that does not exist', async () => {
    expect(await errorsOf(withNetwork('vantage: usa'))).toEqual([
      '1:64 geo.networks[0].vantage: there is no vantage "usa" (did you mean "us"?)',
    ])
  })
})

/** `all(page, any(port, deep!))`: `!` is critical, `~` observed. */
function format(rule: CheckRule): string {
  if (rule.kind === 'check') return `${rule.check}${rule.critical ? '!' : ''}${rule.observe ? '~' : ''}`
  const word = rule.word === 'at_least' ? `${rule.least}_of` : rule.word
  return `${word}(${rule.of.map(format).join(', ')})`
}

describe('the checks of a service', () => {
  test.each([
    ['[page, port]', 'all(page, port)'],
    ['[]', 'all()'],
    ['{ any: [page, port] }', 'any(page, port)'],
    ['{ all: [page, { any: [port, deep] }] }', 'all(page, any(port, deep))'],
    ['{ at_least: 2, of: [page, port, deep] }', '2_of(page, port, deep)'],
    ['[{ check: page, critical: true }, { check: port, observe: on }]', 'all(page!, port~)'],
    ['{ check: page, critical: on }', 'all(page!)'],
    ['[{ any: [page, port] }]', 'any(page, port)'],
  ])('%s are %s', async (checks, expected) => {
    const { endpoints } = await compile(withHealth('{}', `checks: ${checks}`))
    expect(format(endpoints[0]!.rule)).toBe(expected)
    expect(endpoints[0]!.targets).toHaveLength(new Set(checks.match(/page|port|deep/g)).size)
  })

  test.each<[string, ...string[]]>([
    ['{ any: [page, prot] }', '8:27 services.web.checks.any[1]: there is no check "prot" (did you mean "port"?)'],
    ['[{ check: pgae }]', '8:23 services.web.checks[0].check: there is no check "pgae" (did you mean "page"?)'],
    [
      '{ at_least: 2, of: [page, { check: port, observe: on }] }',
      '8:25 services.web.checks.at_least: there are only 1 that count, so the endpoint could never be up',
    ],
    [
      '{ at_least: 2 }',
      '8:13 services.web.checks: "at_least" and "of" must be used together (for example { at_least: 2, of: [a, b, c] })',
    ],
    [
      '{ all: [page], any: [port] }',
      '8:13 services.web.checks: has exactly one of "check", "all", "any" and "at_least"',
    ],
    [
      '{ any: [page], critical: on }',
      '8:13 services.web.checks: "critical" and "observe" apply to a single check (for example { check: NAME, critical: true })',
    ],
    [
      '[{ check: page, critical: on, observe: on }]',
      '8:14 services.web.checks[0]: a check that never counts cannot be critical (keep "critical" or "observe")',
    ],
    ['[{ chekc: page }]', '8:16 services.web.checks[0]: unknown key "chekc" (did you mean "check"?)'],
    ['{ any: [] }', '8:20 services.web.checks.any: needs at least one entry'],
  ])('%s are refused', async (checks, ...errors) => {
    expect(await errorsOf(withHealth('{}', `checks: ${checks}`))).toEqual(errors)
  })
})
