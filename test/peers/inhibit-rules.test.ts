import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse } from 'yaml'
import { ALERTMANAGER } from '../../packages/monitoring/src/notifications/formats/alertmanager.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { ROOT } from '../source-files.ts'
import { eventually, Running } from '../support/processes.ts'

jest.setTimeout(120_000)

const read = (name) => readFileSync(join(ROOT, 'deploy/prometheus', name), 'utf8')
const RULES = parse(read('windrose.rules.yml')).groups[0].rules
const folder = mkdtempSync(join(tmpdir(), 'windrose-inhibit-'))
let alertmanager
let url
let fleets = 0

/** The labels of the page that windrose sends for a kind. */
function sent(kind, subject = '', more = {}) {
  const message = { kind, subject, severity: 'page', update: 0, incident: { upAt: null } }
  const [[{ labels }]] = ALERTMANAGER.compose(message, { target: {}, tickets: [], ourTime: 0 })
  const { namespace: _, ...others } = labels
  return { ...others, ...more }
}

/** The labels of the page that a rule for Prometheus fires for a kind, or for a site. */
function fired(labels) {
  const metric = labels.site ? /^windrose_site_down/ : new RegExp(`^windrose_problems\\{kind=.*\\b${labels.kind}\\b`)
  const rule = RULES.find(({ expr }) => metric.test(expr))
  return { alertname: rule.alert, ...rule.labels, job: 'windrose', instance: 'ns1:9153', ...labels }
}

const list = () => fetch(url).then((response) => response.json())

/** Posts alerts as those of a new fleet. Returns the names of those that Alertmanager passes on. */
async function passedOn(...alerts) {
  const namespace = `fleet${++fleets}`
  // Alertmanager takes in alerts in their order, so it knows all others once this last pair has had its effect.
  const pair = [sent('site_down', 'last'), fired({ site: 'last' })]
  for (const labels of [...alerts, ...pair]) {
    const body = JSON.stringify([{ labels: { namespace, ...labels }, annotations: { namespace } }])
    const response = await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body })
    expect(response.status).toBe(200)
  }
  const isLast = ({ labels }) => labels.site === 'last'
  const own = async () => (await list()).filter(({ annotations }) => annotations.namespace === namespace)
  await eventually(own, (all) => all.some((alert) => isLast(alert) && alert.status.state === 'suppressed'))
  return (await own()).flatMap((alert) =>
    isLast(alert) || alert.status.state === 'suppressed' ? [] : alert.labels.alertname,
  )
}

beforeAll(async () => {
  const config = `route: { receiver: nobody }\nreceivers: [{ name: nobody }]\n${read('windrose.inhibit.yml')}`
  writeFileSync(join(folder, 'alertmanager.yml'), config)
  const address = `127.0.0.1:${await freePort()}`
  url = `http://${address}/api/v2/alerts`
  alertmanager = new Running('prometheus-alertmanager', [
    `--config.file=${folder}/alertmanager.yml`,
    `--storage.path=${folder}/data`,
    `--web.listen-address=${address}`,
    // No cluster: it would gossip on all interfaces.
    '--cluster.listen-address=',
  ])
  await eventually(() => list().catch(() => undefined), Array.isArray)
})

afterAll(async () => {
  await alertmanager.stop()
  rmSync(folder, { recursive: true })
})

const FAILOVER = sent('site_down', 'fra')
const NO_ADDRESS = sent('site_down', 'fra', { harm: 'no_address' })
const FRA_DOWN = fired({ site: 'fra' })
const UNHEALTHY = fired({ kind: 'service_unhealthy' })

test('a failover is one page', async () => {
  expect(await passedOn(FRA_DOWN, { ...FRA_DOWN, instance: 'ns2:9153' }, FAILOVER)).toEqual(['WindroseIncident'])
})

test('an outage that leaves users without an address is one page', async () => {
  const alerts = [NO_ADDRESS, FRA_DOWN, UNHEALTHY, fired({ kind: 'answers_failing' })]
  expect(await passedOn(...alerts)).toEqual(['WindroseIncident'])
})

test.each([
  'answers_failing',
  'requests_failing',
  'zone_unresolvable',
  'name_servers_unreachable',
  'endpoints_unconfirmed',
  'pool_unreliable',
  'lapsed_endpoints_answered',
  'dropped_endpoints_answered',
])('%s is one page, and Prometheus pages for it if windrose does not', async (kind) => {
  expect(await passedOn(sent(kind), fired({ kind }))).toEqual([sent(kind).alertname])
  expect(await passedOn(fired({ kind }), fired({ kind, instance: 'ns2:9153' }))).toHaveLength(2)
})

test.each([
  ['another site', FAILOVER, fired({ site: 'iad' })],
  ['the same site of another fleet', FAILOVER, { ...FRA_DOWN, namespace: 'staging' }],
  ['the users of another fleet', NO_ADDRESS, { ...UNHEALTHY, namespace: 'staging' }],
  ['a fleet whose targets have no namespace', FAILOVER, { ...FRA_DOWN, namespace: undefined }],
  ['users without an address, if it only tells of a failover', FAILOVER, UNHEALTHY],
  ['a zone that does not resolve', NO_ADDRESS, fired({ kind: 'zone_unresolvable' })],
  ['the page of Prometheus, if it is a ticket', { ...FAILOVER, severity: 'ticket' }, FRA_DOWN],
  ['the page of the platform, if it goes to a team', { ...FAILOVER, team: 'shop' }, FRA_DOWN],
  ['the page of the platform, if it is for some services', { ...NO_ADDRESS, services: 'web' }, UNHEALTHY],
  ['its own update', FAILOVER, { ...NO_ADDRESS, update: '1' }],
])('the alert of an incident does not hide %s', async (_, incident, other) => {
  expect(await passedOn(incident, other)).toHaveLength(2)
})
