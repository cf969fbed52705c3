import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text as readText } from 'node:stream/consumers'
import { PROBLEM_KINDS } from '@windrose/api'
import { openFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { ENDPOINT_METRICS } from './endpoint-metrics.ts'
import { streamMetrics } from './format-metrics.ts'

const ROOT = join(__dirname, '../../../..')
const RULES = join(ROOT, 'deploy/prometheus/windrose.rules.yml')

/** Series in the format of promtool, each with its values minute by minute. */
type Series = Readonly<Record<string, string>>

const ALWAYS = (value: number): string => `${value}+0x30`
const RISING = '0+60x30'
const problem = (kind: string): Series => ({ [`windrose_problems{kind="${kind}"}`]: ALWAYS(1) })
const FRA_DOWN: Series = { 'windrose_site_down{site="fra"}': ALWAYS(1) }
const SOURCE_FAILING = ['WindroseProblem', problem('source_failing')] as const
const WEB = 'service="web"'

/** The metrics during each fault of docs/what-happens-when.md and its corner cases, and the alert that must fire. */
const FAULTS: Readonly<Record<string, readonly [alert: string, metrics: Series]>> = {
  'an endpoint': ['WindroseEndpointDown', { [`windrose_service_endpoints{${WEB},verdict="down"}`]: ALWAYS(1) }],
  'a site': ['WindroseSiteDown', FRA_DOWN],
  'more than half of a pool': [
    'WindroseEndpointDown',
    { [`windrose_service_endpoints{${WEB},verdict="down"}`]: ALWAYS(2) },
  ],
  'a pool has fewer endpoints up than its `min_healthy`': ['WindroseProblem', problem('pool_too_small')],
  'thousands of endpoints at once': [
    'WindroseEndpointDown',
    { [`windrose_service_endpoints{${WEB},verdict="down"}`]: ALWAYS(5000) },
  ],
  'all endpoints of a service': ['WindroseUsersAffected', problem('service_unhealthy')],
  'all endpoints inside a fence, or of one address family': ['WindroseUsersAffected', problem('service_unhealthy')],
  'an endpoint that you have forced up': ['WindroseUsersAffected', problem('answers_failing')],
  'the server that endpoints push to': ['WindroseCannotCheck', problem('endpoints_unconfirmed')],
  'a pool, repeatedly': [
    'WindroseEndpointFlapping',
    { [`windrose_service_endpoints{${WEB},verdict="flapping"}`]: ALWAYS(3) },
  ],
  'an endpoint, repeatedly': [
    'WindroseEndpointFlapping',
    { [`windrose_service_endpoints{${WEB},verdict="flapping"}`]: ALWAYS(1) },
  ],
  'one of three vantages reports wrong results': [
    'WindroseWitnessesDisagree',
    { windrose_witnesses_disagreeing: ALWAYS(1) },
  ],
  'one of two vantages reports wrong results': [
    'WindroseEndpointDown',
    { [`windrose_service_endpoints{${WEB},verdict="down"}`]: ALWAYS(1) },
  ],
  'the network of a server or agent': ['WindroseAgentCutOff', { windrose_agent_cut_off: ALWAYS(1) }],
  'a server or agent has too little processor time for its checks': [
    'WindroseProbesSkipped',
    { 'windrose_agent_probes_skipped_total{check="https",reason="too_many_running"}': RISING },
  ],
  'the path between two vantages loses packets': [
    'WindroseNote',
    { 'windrose_notes{kind="path_unreliable"}': ALWAYS(1) },
  ],
  'one store': ['WindroseStoreDown', { 'windrose_store_up{store="redis.fra"}': ALWAYS(0) }],
  'a share of the requests to a site, as with packet loss': ['WindrosePoolsUnreliable', problem('pool_unreliable')],
  'a share of the requests to some machines of a pool': ['WindroseRequestsFailing', problem('requests_failing')],
  'a site under too many users': ['WindrosePoolsUnreliable', problem('pool_unreliable')],
  'all stores': ['WindroseProblem', problem('stores_lost')],
  'a store takes seconds for each command': ['WindroseProblem', problem('stores_lost')],
  'the host names of the stores do not resolve': [
    'WindroseStoreDown',
    { 'windrose_store_up{store="redis.fra"}': ALWAYS(0) },
  ],
  'a store comes back empty or old': ['WindroseStoreDown', { 'windrose_store_up{store="redis.fra"}': ALWAYS(0) }],
  'an entry is damaged or has a wrong signature': [
    'WindroseEntryRefused',
    { windrose_store_entries_refused_total: RISING },
  ],
  'no server or agent can check an endpoint': ['WindroseCannotCheck', problem('endpoints_unconfirmed')],
  'the link between two vantages': ['WindroseProblem', problem('witness_lost')],
  'the uplink of a server, so that it reaches no other server or agent': ['WindroseProblem', problem('cut_off')],
  'one vantage is isolated, with `failback: manual`': ['WindroseProblem', problem('witness_lost')],
  'several servers see one incident, and one of them is cut off or restarts': ['WindroseProblem', problem('cut_off')],
  'a site, while `status` said that it could be lost': ['WindroseSiteDown', FRA_DOWN],
  'a server restarts, is killed, or returns after a long time': [
    'WindroseRestarted',
    { process_start_time_seconds: '100+0x10 700+0x20' },
  ],
  'a server starts, and reaches a store': ['WindroseRestarted', { process_start_time_seconds: '100+0x10 700+0x20' }],
  'a server starts with saved state, and reaches no store': ['WindroseProblem', problem('stores_lost')],
  'a server starts with an empty disk, and reaches no store': ['WindroseProblem', problem('fleet_not_heard')],
  'a server starts with an empty disk, and refuses the revision that others serve': [
    'WindroseProblem',
    problem('fleet_not_heard'),
  ],
  'a server starts with an empty disk, and the stores that it reaches have no data from other servers': [
    'WindroseProblem',
    problem('stores_lost'),
  ],
  'one resolver is wrong about an alias': ['WindroseProblem', problem('alias_failing')],
  'a reload has errors': ['WindroseReloadRefused', { windrose_config_last_reload_successful: ALWAYS(0) }],
  'two servers have different configurations': ['WindroseProblem', problem('servers_differ')],
  'two servers have the same name': ['WindroseProblem', problem('name_in_use')],
  'a query meets a bug in windrose': [
    'WindroseQueriesMeetBug',
    { 'windrose_dns_exceptions_total{thread="tcp"}': RISING },
  ],
  'the main thread is stuck': ['WindroseDown', { up: ALWAYS(0) }],
  'a thread crashes': ['WindroseThreadsCrash', { 'windrose_thread_restarts_total{thread="udp-0"}': RISING }],
  'an unexpected error in windrose': ['WindroseProblem', problem('unexpected_error')],
  '[AF_XDP](how-to/xdp.md) cannot be used on an interface': ['WindroseProblem', problem('xdp_unused')],
  'the disk hangs': ['WindroseProblem', problem('state_not_saved')],
  'the disk is full': ['WindroseProblem', problem('state_not_saved')],
  'an address is missing': ['WindroseProblem', problem('address_missing')],
  'the port is in use': ['WindroseDown', { up: ALWAYS(0) }],
  'a certificate or token is not renewed': ['WindroseCredentialExpires', { windrose_credentials_expiring: ALWAYS(1) }],
  'the clock is wrong': ['WindroseClockWrong', { windrose_time_seconds: '100+60x30' }],
  'a geo database is broken': ['WindroseGeoDatabaseRefused', { windrose_geo_last_reload_successful: ALWAYS(0) }],
  'a lease expires while a server is unreachable or cut off': SOURCE_FAILING,
  'the leases of all endpoints that a client may use expire': [
    'WindroseLastEndpoints',
    problem('lapsed_endpoints_answered'),
  ],
  'a list drops most of its endpoints': SOURCE_FAILING,
  'a list replaces its healthy endpoints': SOURCE_FAILING,
  'a source cannot be read, or its list is refused': SOURCE_FAILING,
  'an SRV target does not resolve': SOURCE_FAILING,
  'one resolver is wrong about an SRV name': SOURCE_FAILING,
  'the servers have different files of endpoints': SOURCE_FAILING,
  'two servers take writes to one list without hearing each other': ['WindroseProblem', problem('witness_lost')],
  'a server loses its disk before it has shared a new list': ['WindroseProblem', problem('witness_lost')],
  'a server is restored from a backup of any age': ['WindroseProblem', problem('witness_lost')],
  'the dead endpoints of a site leave their source': ['WindroseSiteDown', FRA_DOWN],
  'a process pauses for seconds, again and again': ['WindroseProblem', problem('witness_lost')],
  'several things at once': ['WindroseProblem', problem('witness_lost')],
  'the first server of a rollout dies before its checks have passed': ['WindroseProblem', problem('witness_lost')],
  'another server dies or is cut off': ['WindroseProblem', problem('witness_lost')],
  'both sides of a network split finish a rollout': ['WindroseProblem', problem('revision_lost')],
  'a server that was away refuses the revision': ['WindroseProblem', problem('revision_not_served')],
  'all stores are gone': ['WindroseProblem', problem('stores_lost')],
  'a revision or a reload removes something that an override, a list or a token refers to': [
    'WindroseProblem',
    problem('orphaned'),
  ],
  'the server that gave out the greatest serial is lost': ['WindroseProblem', problem('witness_lost')],
  'a server has given out serials that it no longer knows: its disk was full, lost or restored': [
    'WindroseRestarted',
    { process_start_time_seconds: '100+0x10 700+0x20' },
  ],
  'an isolated server gives a secondary a new version, and never returns': ['WindroseProblem', problem('witness_lost')],
  'somebody floods the server': [
    'WindroseQueriesDropped',
    { 'windrose_udp_kernel_drops_total{thread="udp-0"}': RISING },
  ],
}

/** That is how machines leave a pool that shrinks. */
const NO_FAULT = ['a machine stops renewing its lease']

/** The fleet ends on a good revision by itself, and the person who applies is told. Nobody else has to get up. */
const ENDED_BY_ROLLOUT = [
  'the first rollout of a fleet is aborted or rolled back',
  'a server refuses the revision',
  '`windrose apply` is killed',
]

test.each(['what-happens-when', 'sources', 'how-to/apply-a-change'])(
  'every fault of docs/%s.md has an alert',
  (page) => {
    const document = readFileSync(join(ROOT, `docs/${page}.md`), 'utf8')
    const tables = document.match(/^\| what fails \|.*(?:\n\|.*)+/gm).join('\n')
    const faults = [...tables.matchAll(/^\| ([^|]+) \|/gm)].map(([, fault]) => fault!)
    const rows = faults.filter((fault) => fault !== 'what fails')
    expect(rows.filter((fault) => !(fault in FAULTS) && ![...NO_FAULT, ...ENDED_BY_ROLLOUT].includes(fault))).toEqual(
      [],
    )
  },
)

test('each alert fires for its fault, and none on a fresh installation', async () => {
  const fresh = await freshSeries()
  const tests = [
    { name: 'fresh', series: fresh, expression: 'ALERTS{alertstate="firing"}', samples: [] },
    ...Object.entries(FAULTS).map(([name, [alert, metrics]]) => ({
      name,
      series: { ...fresh, ...Object.fromEntries(Object.entries(metrics).map(([key, values]) => [ofJob(key), values])) },
      expression: `count(ALERTS{alertname="${alert}",alertstate="firing"}) > bool 0`,
      samples: [{ labels: '{}', value: 1 }],
    })),
  ]
  expect(runPromtool(tests)).toBe('')
})

test('an alert fires for every kind of problem', () => {
  const tests = PROBLEM_KINDS.map((kind) => ({
    name: kind,
    // Only agents have this problem, and they have no windrose_problems.
    series: {
      [ofJob(kind === 'nothing_to_probe' ? 'windrose_agent_info' : `windrose_problems{kind="${kind}"}`)]: ALWAYS(1),
    },
    expression: 'count(ALERTS{alertstate="firing"})',
    samples: [{ labels: '{}', value: 1 }],
  }))
  expect(runPromtool(tests)).toBe('')
})

const DEAD = { up: '1x4 0x25', 'windrose_server_info{vantage="fra"}': '1x4 stale' }
const drain = (values: string, labels = 'site="fra"', instance = 'ns2'): Series => ({
  [`windrose_site_drained{${labels},job="windrose",instance="${instance}"}`]: values,
})

test('WindroseDown is a ticket only while the other servers of the fleet report that the site is drained', () => {
  const agent = { up: DEAD.up, 'windrose_agent_info{agent="probe",vantage="fra"}': '1x4 stale' }
  const cases = [
    ['a server at a drained site', DEAD, drain(ALWAYS(1)), 'ticket'],
    ['an agent at a drained site', agent, drain(ALWAYS(1)), 'ticket'],
    ['the drain begins after the loss', DEAD, drain('0x9 1x20'), 'ticket'],
    ['the drain has ended', DEAD, drain('1x9 0x20'), 'page'],
    ['another site is drained', DEAD, drain(ALWAYS(1), 'site="iad"'), 'page'],
    ['another fleet has drained the site', DEAD, drain(ALWAYS(1), 'site="fra",namespace="staging"'), 'page'],
    ['the servers disagree', DEAD, { ...drain(ALWAYS(1)), ...drain(ALWAYS(0), 'site="fra"', 'ns3') }, 'page'],
    ['no other server is left', DEAD, drain('1x9 stale'), 'page'],
    ['the server was never scraped', { up: ALWAYS(0) }, drain(ALWAYS(1)), 'page'],
  ]
  const tests = cases.map(([name, own, others, severity]) => ({
    name,
    series: { ...Object.fromEntries(Object.entries(own).map(([key, values]) => [ofJob(key), values])), ...others },
    expression: 'count by (severity) (ALERTS{alertname="WindroseDown",alertstate="firing"})',
    samples: [{ labels: `{severity="${severity}"}`, value: 1 }],
  }))
  expect(runPromtool(tests)).toBe('')
})

test.each([
  ['as a whole', {}, 1],
  ['for a share of its clients', { share: 0.5 }, 0],
  ['for a drill', { drill: true }, 0],
  ['for one service', { target: { kind: 'pool', service: 'web', site: 'fra' } }, 0],
])('the metrics say whether a site that is drained %s may be switched off', async (_, more, value) => {
  const server = await openFixture()
  const createdAt = server.fleet.clock.timeMs()
  const drain = { id: 'a', target: { kind: 'site', site: 'fra' }, action: 'drain', reason: 'power', author: 'ann' }
  await server.fleet.override({ ...drain, createdAt, expiresAt: createdAt + 600_000, ...more })
  const text = await readText(streamMetrics(server.metrics.collect(), server.host.clock))
  await server.close()
  expect(server.fleet.overrides.inForce).toHaveLength(1)
  expect(text).toContain(`windrose_site_drained{site="fra"} ${value}\nwindrose_site_drained{site="iad"} 0\n`)
  expect(text).toContain(`windrose_server_info{vantage="${server.self.vantage}"} 1\n`)
})

test('no alert needs a series that endpoints=off leaves out', () => {
  const rules = readFileSync(RULES, 'utf8')
  expect(ENDPOINT_METRICS.map(({ name }) => name).filter((name) => rules.includes(name))).toEqual([])
})

interface RuleTest {
  readonly name: string
  readonly series: Series
  readonly expression: string
  readonly samples: readonly { labels: string; value: number }[]
}

/** The metrics of a newly installed server, after half an hour. */
async function freshSeries(): Promise<Series> {
  const server = await openFixture()
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await server.report(address, Verdict.up)
  const lines = (await readText(streamMetrics(server.metrics.collect(), server.host.clock))).split('\n')
  await server.close()
  const samples = lines.filter((line) => line !== '' && !line.startsWith('#'))
  const series = samples.map((line) => {
    const [, key, value] = /^(.*) (\S+)$/.exec(line)!
    return [ofJob(key!), ALWAYS(Number(value))]
  })
  // Time in promtool begins at 0.
  return { ...Object.fromEntries(series), [ofJob('up')]: ALWAYS(1), [ofJob('windrose_time_seconds')]: RISING }
}

/** Adds the labels that Prometheus adds to a series. */
function ofJob(key: string): string {
  const [, name, labels] = /^(\w+)(?:\{(.*)\})?$/s.exec(key)!
  return `${name}{${labels === undefined ? '' : `${labels},`}job="windrose",instance="ns1"}`
}

/** Runs promtool and returns its complaints; empty if the alerts after 20 minutes are as expected. */
function runPromtool(tests: readonly RuleTest[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-alerts-'))
  const file = join(folder, 'tests.json')
  const document = {
    rule_files: [RULES],
    evaluation_interval: '1m',
    tests: tests.map(({ name, series, expression, samples }) => ({
      name,
      interval: '1m',
      input_series: Object.entries(series).map(([key, values]) => ({ series: key, values })),
      promql_expr_test: [{ expr: expression, eval_time: '20m', exp_samples: samples }],
    })),
  }
  writeFileSync(file, JSON.stringify(document))
  const { status, stdout, stderr } = spawnSync('promtool', ['test', 'rules', file], { encoding: 'utf8' })
  rmSync(folder, { recursive: true })
  return status === 0 ? '' : `${stdout}${stderr}`
}
