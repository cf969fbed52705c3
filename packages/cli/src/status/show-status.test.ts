import type { EndpointBody, StatusBody } from '@windrose/api'
import { withSurroundings } from '@windrose/terminal'
import { incidentAt, movedTo } from '../../../messages/src/testing/incident.ts'
import { capture } from '../../../terminal/src/testing/capture.ts'
import { ControlClient } from '../client/control-client.ts'
import { showStatus } from './show-status.ts'
import { lossLines } from './status-summary.ts'
import { formatShortStatus, formatStatus } from './status-text.ts'

const API = 'http://127.0.0.1:1'
const NOW = '2026-03-01T10:00:00.000Z'
const ENDPOINT: EndpointBody = {
  id: 'web/fra/192.0.2.10',
  service: 'web',
  site: 'fra',
  target: '192.0.2.10',
  weight: 1,
  verdict: 'up',
  checks: 'up',
  flags: [],
  since: '2026-03-01T09:00:00.000Z',
  reason: 'status 200',
  latencyMs: 12.4,
  disagreeing: [],
  stabilitySeconds: 30,
  override: null,
}
const HEALTHY: StatusBody = {
  ready: true,
  waitingFor: [],
  causes: [],
  problems: [],
  notes: [],
  incidents: [],
  losses: [
    { of: 'fra', missing: [] },
    { of: 'all stores', missing: [] },
  ],
  servers: [],
  agents: [],
  stores: [],
  basis: 'witnesses',
  endpoints: [ENDPOINT],
  endpointsLeftOut: 0,
  overrides: [],
  planned: [],
  unconfirmed: [],
  sites: [],
  services: [],
  zones: [],
  version: '1.2.3',
  pid: 1,
  startedAt: NOW,
  now: NOW,
  config: { file: 'windrose.yaml', revision: 'abc', loadedAt: NOW, restartNeeded: [] },
  stateDir: '/state',
  tokenFile: '/state/token',
  listen: ['127.0.0.1:53'],
  control: '127.0.0.1:8053',
  transport: { name: 'mmsg', reason: 'self-test passed' },
  threads: [],
  geo: { databases: [], networks: [] },
  prober: {
    targets: 1,
    running: 0,
    results: { success: 1, failure: 0, inconclusive: 0 },
    skipped: { still_running: 0, too_many_running: 0, max_concurrent: 0, max_rate: 0 },
    checks: [],
  },
}

const firstLines = (status: StatusBody): readonly string[] => formatStatus(status).split('\n\n')[0]!.split('\n')

test('status begins with "all healthy" where nothing is wrong, and with the losses that would be survived', () => {
  expect(firstLines(HEALTHY)).toEqual(['all healthy', 'survives the loss of fra or all stores'])
})

test('status names a server with another configuration at once, and only once', () => {
  const own = { vantage: 'fra', name: 'ns1', revision: 'abc', sameConfig: true }
  const servers = [own, { vantage: 'iad', name: 'ns2', revision: 'def', sameConfig: false }]
  const message = 'server iad/ns2 has configuration def, this one abc'
  expect(firstLines({ ...HEALTHY, servers })[0]).toBe(message)
  const problems = [{ kind: 'servers_differ', level: 'warn', since: NOW, message, about: {} }]
  expect(firstLines({ ...HEALTHY, servers, problems }).filter((line) => line.includes(message))).toHaveLength(1)
})

test('status says that a failover moves only new connections, and warns instead if the site responds with errors', () => {
  const incidents = [incidentAt('fra', { services: [{ service: 'web', moved: null, leftAt: NOW }] })]
  const site = { name: 'fra', title: 'Frankfurt', load: null, endpoints: { total: 1, up: 0, down: 1, failing: 1 } }
  const about = (more): readonly string[] =>
    firstLines({ ...HEALTHY, incidents, sites: [{ ...site, ...more }] }).filter((line) => /connect/.test(line))
  expect(about({})).toEqual(['DNS moves only new connections'])
  expect(about({ respondsWithErrors: true })).toEqual([expect.stringMatching(/^Frankfurt still responds with errors/)])
})

test.each([
  ['receivers_differ', ['all healthy', 'note: text']],
  ['failing_addresses', ['note: text']],
])('with the note %s, status begins with %j', (kind, lines) => {
  expect(firstLines({ ...HEALTHY, notes: [{ kind, message: 'text' }] }).slice(0, -1)).toEqual(lines)
})

test.each([
  [undefined, 'web, shop'],
  ['shop', 'shop'],
  ['mail', undefined],
])('status --check for service %s names the clients that a view has moved, and succeeds', async (name, named) => {
  const moved = ['web', 'shop'].map((service) => ({ service, vantage: 'eu', from: ['fra'], to: ['iad'] }))
  const services = [{ name, endpoints: { total: 1, up: 1 } }]
  const body = { ...HEALTHY, services, views: { moved, servicesLeftOut: 0 } }
  const send = jest
    .spyOn(ControlClient.prototype, 'send')
    .mockImplementation(async ({ path }) => (path.includes('/services/') ? { endpoints: [], sites: [] } : body))
  const [given, captured] = capture()
  const code = await withSurroundings(given, () => showStatus({ api: API, check: true, name })).finally(() =>
    send.mockRestore(),
  )
  expect([code, /^the view of eu has moved clients from fra to iad: (.*)/m.exec(captured.stdout)?.[1]]).toEqual([
    0,
    named,
  ])
})

test('status says how many moves and services it leaves out', () => {
  const moved = [...'abcdefg'].map((vantage) => ({ service: 'web', vantage, from: ['fra'], to: ['iad'] }))
  expect(firstLines({ ...HEALTHY, views: { moved, servicesLeftOut: 3 } }).slice(6, 8)).toEqual([
    'and 2 more moves: --json lists all',
    'views were not compared yet for 3 services: run this again',
  ])
})

test('status counts the expiring networks that it does not list', () => {
  expect(formatStatus({ ...HEALTHY, geo: { ...HEALTHY.geo, networksLeftOut: 3 } })).toContain('network  and 3 more')
})

test('status begins with a lost site, and lists its consequences under it', () => {
  const problem = (kind, message) => ({ level: 'warn', kind, subject: '', message, since: NOW }) as const
  const times = { downAt: NOW, upAt: null }
  const incident = {
    id: 'ams-1',
    site: 'ams',
    services: [{ service: 'web', moved: null }],
    reason: 'timeout',
    ...times,
  }
  const lines = firstLines({
    ...HEALTHY,
    causes: [{ ...problem('site_lost', 'site ams is lost'), problems: [1], incident: 'ams-1' }],
    problems: [problem('clock_wrong', 'the clock is wrong'), problem('witness_lost', 'server ams/ns1 lost')],
    incidents: [incident as never],
  })
  expect(lines.slice(0, -1).map((line) => line.replace(/warn for .*?: /, ''))).toEqual([
    'site ams is lost',
    '  server ams/ns1 lost',
    '  site ams is down for web: timeout',
    'the clock is wrong',
    'what to do: see site_lost, clock_wrong, witness_lost, site_down in docs/how-to/troubleshooting.md',
  ])
})

test.each([
  { causes: [{ level: 'warn', subject: 'fra', message: 'site fra is lost', since: NOW, problems: [] }] },
  { sites: [{ name: 'fra', load: null, endpoints: { total: 1, up: 0, down: 1, failing: 1 } }] },
])('status does not say that it would survive the loss of a site that is already lost (%#)', (lost) => {
  expect(firstLines({ ...HEALTHY, ...lost }).at(-1)).toBe('survives the loss of all stores')
})

test('the status of a site says what its loss would cost, but claims no survival while users are affected', () => {
  const problems = [{ level: 'error', kind: 'service_unhealthy', subject: 'api', message: '', since: NOW }]
  const losses = [...HEALTHY.losses, { of: 'iad', missing: ['no other site has a name server'] }]
  expect(lossLines({ ...HEALTHY, problems, losses })).toEqual([
    'would not survive the loss of iad: no other site has a name server',
  ])
})

test('status does not claim that the loss of a site is survived while that is not known', () => {
  const unknown = 'set health.vantage'
  const losses = [{ of: 'fra', missing: [], unknown }, { of: 'iad', missing: [], unknown }, HEALTHY.losses[1]!]
  expect(firstLines({ ...HEALTHY, losses }).slice(1)).toEqual([
    'survives the loss of all stores',
    'may not survive the loss of fra or iad: set health.vantage',
  ])
})

test('status begins with problems and their duration, and predicts no further loss during an outage', () => {
  const lines = firstLines({
    ...HEALTHY,
    ready: false,
    waitingFor: ['stopping'],
    problems: [
      {
        level: 'error',
        kind: 'service_unhealthy',
        subject: 'api',
        message: 'service api has no ...',
        since: '2026-03-01T09:48:00.000Z',
      },
    ],
    incidents: [
      {
        id: 'fra-1',
        site: 'fra',
        services: [
          { service: 'web', ...movedTo([{ to: 'iad', share: 0.21 }]) },
          { service: 'api', moved: null },
        ],
        reason: 'timeout',
        firstFailureAt: '2026-03-01T09:56:50.000Z',
        downAt: '2026-03-01T09:57:00.000Z',
        servers: [],
        cachesExpireAt: NOW,
        full: [],
        upAt: null,
        isRemoved: false,
      },
    ],
    losses: [{ of: 'fra', missing: ['no other site has a name server'] }],
    services: [
      {
        name: 'web',
        ttl: { max: 30, min: 15 },
        policy: ['nearest'],
        endpoints: { total: 2, up: 1, flapping: 0, unknown: 0, down: 1, drained: 0, failing: 1 },
      },
    ],
    config: {
      ...HEALTHY.config,
      lastError: { at: NOW, message: 'the configuration has 1 error', problems: [] },
      restartNeeded: ['listen', 'health.stores'],
    },
  })
  expect(lines).toEqual([
    'not ready: stopping',
    'error for 12 min: service api has no ...',
    'warn for 3 min: site fra is down for web, api: timeout; 21 % of the client networks of web go to iad',
    'reload failed 0 s ago: the configuration has 1 error',
    'restart needed to apply listen, health.stores',
    '1 of 2 endpoints are not up',
    'what to do: see service_unhealthy, site_down in docs/how-to/troubleshooting.md',
    'report: windrose incident show fra-1',
  ])
})

test('an endpoint shows at most three disagreeing agents after its reason', () => {
  const disagreeing = ['a', 'b', 'c', 'd'].map(
    (name) => ({ vantage: 'eu', name, verdict: 'down', reason: 'connection refused' }) as const,
  )
  const text = formatStatus({ ...HEALTHY, endpoints: [{ ...ENDPOINT, disagreeing }] })
  expect(text.split('\n').at(-1)).toBe(
    'web/fra/192.0.2.10  up      60 min  12 ms    status 200; down at eu/a: connection refused; ' +
      'down at eu/b: connection refused; down at eu/c: connection refused; and at 1 more',
  )
})

test('a status that leaves out endpoints shows how many, and how to see them', () => {
  expect(formatStatus({ ...HEALTHY, endpointsLeftOut: 99_000 })).toMatch(/\n99000 more endpoints: .* --json /)
})

const SITES = [{ site: 'fra', up: 1, endpoints: 2, answersPerSecond: [0, 12.5] }]
const SEEN = [{ vantage: 'fra', name: 'ns1', beats: '+--' }]

test('with a service or --down only such endpoints are asked for and shown', async () => {
  const asked: string[] = []
  const written = jest.spyOn(process.stdout, 'write').mockReturnValue(true)
  jest.spyOn(ControlClient.prototype, 'send').mockImplementation(async ({ path }) => {
    if (path === '/api/v1/services/web') return { endpoints: [{ ...ENDPOINT, seen: SEEN }], sites: SITES }
    if (path.endsWith('endpoints=off')) return { ...HEALTHY, services: [{ name: 'web' }] }
    asked.push(path)
    return { ...HEALTHY, endpoints: path.includes('down') ? [] : [ENDPOINT] }
  })
  await showStatus({ api: API, name: 'web' })
  await showStatus({ api: API, name: 'web', down: true })
  const text = written.mock.calls.join('')
  written.mockRestore()
  expect(text.match(/.*fra\/ns1 .*/g)).toEqual(Array(2).fill(`web/fra/192.0.2.10  fra/ns1       ${'.'.repeat(37)}+--`))
  expect(text.match(/^fra .*/gm)).toEqual(['fra   1 of 2  12.5'])
  expect(asked).toEqual(['/api/v1/status?service=web', '/api/v1/status?service=web&verdict=down'])
  expect(text).toMatch(/^ENDPOINT +STATUS.*\nweb\/fra\/192.0.2.10 +up .*\n(?:.*\n)+no endpoints down\n/)
})

const counts = (total, up, drained = 0) => ({
  total,
  up,
  down: total - up,
  failing: total - up,
  flapping: 0,
  unknown: 0,
  drained,
})
const site = (name, endpoints) => ({ name, endpoints, load: null, capacity: null })
const down = (i) => ({ ...ENDPOINT, id: `web/iad/198.51.100.${i}`, site: 'iad', verdict: 'down' })
const OUTAGE = {
  ...HEALTHY,
  sites: [
    site('fra', counts(1, 1, 1)),
    site('web', counts(0, 0)),
    site('sin', counts(2, 1)),
    site('iad', counts(12, 0)),
  ],
  services: [{ name: 'web', endpoints: counts(13, 1) }],
  endpoints: [ENDPOINT, ...Array.from({ length: 12 }, (_, i) => down(i))],
}

test('the short status has the worst site first, no healthy endpoint, and at most ten others', () => {
  const text = formatShortStatus(OUTAGE)
  expect(text).toMatch(/\niad +down +0 of 12\nsin +degraded +1 of 2\nfra +up, drained +1 of 1\n\n/)
  expect(text).not.toContain(ENDPOINT.id)
  expect(text.match(/^web\/iad/gm)).toHaveLength(10)
  expect(text).toMatch(/\nand 2 more\n.*status --all$/s)
})

test('the short status lists servers and stores only if one of them needs attention', () => {
  const server = {
    vantage: 'fra',
    name: 'ns1',
    state: 'voting',
    answersAlike: true,
    heardSecondsAgo: 1,
    version: '1',
    revision: 'a',
  }
  const fleet = {
    ...HEALTHY,
    servers: [server, server],
    stores: [{ store: 'redis://a', up: true, since: NOW, reason: '' }],
  }
  expect(formatShortStatus(fleet)).toMatch(/^all healthy\n.*\n\n2 servers, 1 store, revision abc\n.*$/)
  expect(formatStatus(fleet)).toMatch(/^SERVER.*^STORE/ms)
  const lost = formatShortStatus({ ...fleet, servers: [server, { ...server, name: 'ns2', state: 'silent' }] })
  expect(lost).toMatch(/^fra\/ns2 +unreachable/m)
  expect(lost).not.toContain('STORE')
})

test('without a store, status shows the state of a silent server as unknown', () => {
  const servers = [{ vantage: 'fra', name: 'ns2', state: 'silent', heardSecondsAgo: 9, version: '1', revision: 'a' }]
  const stores = [{ store: 'redis://a', up: false, since: NOW, reason: 'timeout' }]
  expect(formatShortStatus({ ...HEALTHY, servers, stores })).toMatch(/^fra\/ns2 +unknown/m)
})

async function run(status, options) {
  const written = jest.spyOn(process.stdout, 'write').mockReturnValue(true)
  jest.spyOn(ControlClient.prototype, 'send').mockResolvedValue(status)
  try {
    return { code: await showStatus({ api: API, ...options }), text: written.mock.calls.join('') }
  } finally {
    written.mockRestore()
  }
}

test.each([
  [0, {}, OUTAGE],
  [0, { check: true }, HEALTHY],
  [1, { check: true }, OUTAGE],
  [1, { check: true, json: true }, OUTAGE],
  [1, { check: true }, { ...HEALTHY, ready: false }],
  [0, { check: true, name: 'fra' }, OUTAGE],
  [1, { check: true, name: 'iad' }, OUTAGE],
])('status exits with %i for %j', async (code, options, status) => {
  expect((await run(status, options)).code).toBe(code)
})

test('status of a site shows only that site, and "site:" distinguishes it from a service of the same name', async () => {
  expect((await run(OUTAGE, { name: 'fra' })).text).not.toContain('iad')
  expect(JSON.parse((await run(OUTAGE, { name: 'iad', json: true })).text).endpoints).toHaveLength(12)
  expect((await run(OUTAGE, { name: 'site:web' })).text).toBe('no endpoints\n')
})

test('status of an unknown name lists the services and sites', async () => {
  await expect(run(OUTAGE, { name: 'ams' })).rejects.toThrow(
    'no service or site "ams"; services: web; sites: fra, web, sin, iad',
  )
})

test('the line on a lost site shows once where the clients of all its services go', () => {
  const services = ['a', 'b', 'c'].map((service, i) => ({
    service,
    ...movedTo([{ to: i ? 'ord' : 'sin', share: 0.23 + i / 100 }]),
  }))
  const incident = { id: '1', site: 'ams', services, reason: 'timeout', downAt: NOW, upAt: null }
  expect(firstLines({ ...HEALTHY, incidents: [incident] })[0]).toBe(
    'warn for 0 s: site ams is down for a, b, c: timeout; clients are sent to sin, ord instead',
  )
})

describe('a dead endpoint that has failed repeatedly', () => {
  const dead: EndpointBody = { ...ENDPOINT, id: 'web/fra/dead', verdict: 'flapping', checks: 'down' }
  const endpoints = [{ ...dead, id: 'web/fra/back', checks: 'up' }, dead]

  test('reads "down", and comes before one that is up again', () => {
    expect(formatShortStatus({ ...HEALTHY, endpoints })).toMatch(/dead +down .*\n.*back +flapping /)
  })

  test.each([
    [false, endpoints, ['web/fra/dead'], 1],
    [true, endpoints, ['web/fra/dead'], 1],
    [false, endpoints.slice(0, 1), null, 0],
  ])(
    'is listed by --down and fails --check, unlike one that is up again (%#)',
    async (json, endpoints, listed, code) => {
      const send = jest.spyOn(ControlClient.prototype, 'send').mockImplementation(async ({ path }) => ({
        ...HEALTHY,
        sites: [site('fra', { flapping: 2 })],
        endpoints: path.includes('verdict=flapping') ? endpoints : [],
      }))
      const [given, captured] = capture()
      expect(await withSurroundings(given, () => showStatus({ api: API, down: true, check: true, json }))).toBe(code)
      send.mockRestore()
      expect(captured.output.match(/web\/fra\/\w+/g)).toEqual(listed)
    },
  )
})
