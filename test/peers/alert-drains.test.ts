import { join } from 'node:path'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { eventually, Running, windrose } from '../support/processes.ts'
import { startServer } from '../support/server.ts'

jest.setTimeout(300_000)

const FILES = {
  'windrose.yaml': `
health: { control: [] }
sites: { fra: { country: DE }, iad: { country: US } }
services: { web: { policy: failover, pools: { fra: [127.0.1.1], iad: [127.0.2.1] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
server: { udp_threads: 1, stop_delay: 0s }
`,
  zone: '$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n',
  'tokens.yaml': '{}',
}

test('alerts of a real Alertmanager move users away from a site, until the last one ends', async () => {
  const server = await startServer(FILES, { control: (own) => `listen: ${own}, tokens: tokens.yaml` })
  const limits = ['--role', 'alert', '--site', 'fra', '--file', join(server.folder, 'tokens.yaml')]
  const { output } = await windrose('keys', 'token', 'alertmanager', ...limits)
  server.write('alert.token', `${/^[\w-]{43}$/m.exec(output)![0]}\n`)
  server.write(
    'alertmanager.yml',
    `route: { receiver: windrose, group_by: [windrose_target], group_wait: 0s, group_interval: 1s, repeat_interval: 1s }
receivers:
  - name: windrose
    webhook_configs:
      - url: ${server.api}/api/v1/alerts?for=2h
        http_config: { authorization: { credentials_file: ${server.folder}/alert.token } }`,
  )
  const address = `127.0.0.1:${await freePort()}`
  const alertmanager = new Running('prometheus-alertmanager', [
    `--config.file=${server.folder}/alertmanager.yml`,
    `--storage.path=${server.folder}/alertmanager`,
    `--web.listen-address=${address}`,
    // No cluster: it would gossip on all interfaces.
    '--cluster.listen-address=',
  ])
  const startsAt = new Date(Date.now() - 60_000).toISOString()
  const tell = (alertname: string, target: string, end = {}) => {
    const body = JSON.stringify([{ labels: { alertname, windrose_target: target }, startsAt, ...end }])
    const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body }
    return eventually(
      () => fetch(`http://${address}/api/v2/alerts`, request).catch(() => undefined),
      (response) => response?.ok === true,
    )
  }
  const get = async (path: string) => (await fetchApi(`${server.api}/api/v1/${path}`)).json()
  const untilDrains = (wanted: string) =>
    eventually(
      async () => (await get('overrides')).overrides.map(({ reason }) => reason).sort(),
      (reasons) => reasons.join() === wanted,
    )
  const answer = async () => (await get('explain?name=www.gslb.example')).response.answers.join()
  try {
    for (const name of ['Errors', 'Latency']) await tell(name, 'fra')
    await tell('Elsewhere', 'iad')
    await untilDrains('alert Errors (and 1 more)')
    expect(await answer()).toContain('127.0.2.1')
    await tell('Errors', 'fra', { endsAt: new Date().toISOString() })
    await untilDrains('alert Latency')
    await tell('Latency', 'fra', { endsAt: new Date().toISOString() })
    await untilDrains('')
    expect(await answer()).toContain('127.0.1.1')
    const made = (await get('audit')).actions.filter(({ action }) => action === 'made')
    expect(made.map(({ override }) => override.reason)).toEqual(
      expect.arrayContaining(['alert Errors (and 1 more)', 'alert Latency']),
    )
    expect(server.running.output).toContain('alert Elsewhere refused')
  } finally {
    await Promise.all([alertmanager.stop(), server.stop()])
  }
})
