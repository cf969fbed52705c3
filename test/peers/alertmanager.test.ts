import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { Origin } from '../support/origins.ts'
import { eventually, Running } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'

jest.setTimeout(600_000)

const folder = mkdtempSync(join(tmpdir(), 'windrose-alertmanager-'))
const servers: TestServer[] = []
const origins: Origin[] = []
/** What Alertmanager has passed on, such as `prod firing`. */
const pages: string[] = []
let alertmanager: Running
let port: number
const url = () => `http://127.0.0.1:${port}/alertmanager`

async function open(origin: Origin): Promise<Origin> {
  origins.push(origin)
  await origin.open()
  return origin
}

/** The labels of the alerts that fire; undefined while Alertmanager does not answer. */
async function firing(): Promise<Record<string, string>[] | undefined> {
  const alerts = await fetch(`${url()}/api/v2/alerts`).then(
    (response) => response.json() as Promise<{ labels: Record<string, string> }[]>,
    () => undefined,
  )
  return alerts?.map(({ labels }) => labels)
}

const untilFiring = (count: number) => eventually(firing, (alerts) => alerts?.length === count)

async function startAlertmanager(): Promise<void> {
  alertmanager = new Running('prometheus-alertmanager', [
    `--config.file=${folder}/alertmanager.yml`,
    `--storage.path=${folder}/data`,
    `--web.listen-address=127.0.0.1:${port}`,
    `--web.external-url=${url()}`,
    // No cluster: it would gossip on all interfaces.
    '--cluster.listen-address=',
  ])
  await eventually(firing, (alerts) => alerts !== undefined)
}

/** Starts an installation whose clock is ahead. Returns the endpoints of its services at the site fra. */
async function startInstallation(namespace: string, aheadMs: number): Promise<Record<'web' | 'db', Origin>> {
  const web = await freePort()
  const fra = await open(Origin.http('127.0.1.1', web))
  const db = await open(Origin.http('127.0.1.2', web))
  await open(Origin.http('127.0.2.1', web))
  const clock = join(folder, `${namespace}.cjs`)
  writeFileSync(clock, `const { now } = Date; Date.now = () => now() + ${aheadMs}`)
  const files = {
    'windrose.yaml': `
health: { control: [], namespace: ${namespace} }
sites: { fra: { country: DE }, iad: { country: US } }
checks: { web: { type: http, port: ${web}, interval: 1s, timeout: 900ms, rise: 1, fall: 3 } }
services:
  web: { policy: failover, checks: [web], pools: { fra: [127.0.1.1], iad: [127.0.2.1] } }
  db: { policy: failover, checks: [web], pools: { fra: [127.0.1.2], iad: [127.0.2.1] } }
zones: { gslb.example: { records: zone, steer: { www: web, db: db } } }
notify: [{ url: "${url()}", format: alertmanager, labels: { team: dns } }]
server: { udp_threads: 1, stop_delay: 0s }
`,
    zone: '$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n',
  }
  const server = await startServer(files, { node: ['--require', clock] })
  servers.push(server)
  await eventually(
    () => server.running.output,
    (output) => ['web/fra', 'web/iad', 'db/fra'].every((pool) => output.includes(`endpoint up: ${pool}`)),
  )
  return { web: fra, db }
}

beforeAll(async () => {
  const receiver = await open(
    Origin.http('127.0.0.1', await freePort(), async (request, response) => {
      const { status, groupLabels } = (await json(request)) as { status: string; groupLabels: { namespace: string } }
      pages.push(`${groupLabels.namespace} ${status}`)
      response.end()
    }),
  )
  writeFileSync(
    join(folder, 'alertmanager.yml'),
    `route:
  receiver: hook
  group_by: [namespace, update]
  # The namespace "blip" has the default timers.
  routes: [{ matchers: ['namespace != blip'], group_by: [namespace], group_wait: 0s, group_interval: 1s }]
receivers: [{ name: hook, webhook_configs: [{ url: "http://127.0.0.1:${receiver.port}/" }] }]`,
  )
  port = await freePort()
  await startAlertmanager()
})

afterAll(async () => {
  await Promise.all([...servers.map((server) => server.stop()), alertmanager.stop()])
  await Promise.all(origins.map((origin) => origin.close()))
  rmSync(folder, { recursive: true })
})

test('an Alertmanager below a path keeps installations apart, ends alerts despite a wrong clock, and gets them again after a restart', async () => {
  const { web: prod } = await startInstallation('prod', 0)
  const { web: staging } = await startInstallation('staging', 172_800_000)
  const untilPaged = (page: string) =>
    eventually(
      () => pages,
      () => pages.includes(page),
    )
  const labels = { alertname: 'WindroseIncident', site: 'fra', namespace: 'prod', severity: 'page', team: 'dns' }
  prod.status = 503
  await untilPaged('prod firing')
  staging.status = 503
  await untilPaged('staging firing')

  staging.status = 200
  await untilPaged('staging resolved')
  expect(await firing()).toEqual([labels])
  expect(pages).toEqual(['prod firing', 'staging firing', 'staging resolved'])

  await alertmanager.stop()
  await startAlertmanager()
  expect(await untilFiring(1)).toEqual([labels])
  prod.status = 200
  await untilFiring(0)
})

test('an alert ends with its own pool while another stays down, and does not return with the repetition', async () => {
  const { web, db } = await startInstallation('standby', 0)
  web.status = 503
  await untilFiring(1)
  db.status = 503
  await untilFiring(2)
  web.status = 200
  expect(await untilFiring(1)).toMatchObject([{ update: '1' }])

  await alertmanager.stop()
  await startAlertmanager()
  await untilFiring(1)
  expect(await (await fetch(`${url()}/api/v2/alerts`)).json()).toMatchObject([
    { labels: { update: '1' }, annotations: { summary: expect.stringContaining('Ongoing: site fra is down for db') } },
  ])
  db.status = 200
  await untilFiring(0)
})

test('an outage just after a blip is passed on before group_interval has gone by', async () => {
  const { web } = await startInstallation('blip', 0)
  web.status = 503
  await untilFiring(1)
  web.status = 200
  await untilFiring(0)
  // Alertmanager has then flushed the group of the blip, and may still have it.
  await sleep(30_000)
  pages.length = 0
  web.status = 503
  expect(await untilFiring(1)).toMatchObject([{ update: '1' }])
  await eventually(
    () => pages,
    () => pages.includes('blip firing'),
    200_000,
  )
})
