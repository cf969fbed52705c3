import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { addresses, dig } from '../support/dig.ts'
import { eventually, Running, windrose } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

/** Too many for a UDP response. */
const NODES = Array.from({ length: 60 }, (_, i) => `198.51.100.${i + 1}`)

let folder: string
let knot: Running
let server: TestServer

const ask = (name: string, ...more: string[]) => dig('127.0.0.1', server.port, `${name}.gslb.example`, 'A', ...more)

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-knot-'))
  const port = await freePort()
  const records = NODES.map((address, i) => `_web._tcp SRV 1 1 80 node${i}\nnode${i} A ${address}\n`).join('')
  const head = '$TTL 1\n@ SOA ns hostmaster 1 1h 15m 1w 1\n@ NS ns\nns A 127.0.0.1\n_web._tcp SRV 2 1 80 ns\n'
  writeFileSync(join(folder, 'registry.example.zone'), head + records)
  writeFileSync(
    join(folder, 'knot.conf'),
    `server:\n  listen: 127.0.0.1@${port}\n  rundir: "${folder}"\ndatabase:\n  storage: "${folder}"
zone:\n  - domain: registry.example\n    storage: "${folder}"\n`,
  )
  knot = new Running('knotd', ['-c', join(folder, 'knot.conf')])
  server = await startServer({
    'gslb.example.zone': ZONE.replace('1w 30s', '1w 1h'),
    'windrose.yaml': `
sites: { fra: { country: DE } }
services:
  app: { policy: failover, pools: { fra: [] } }
  api: { policy: failover, pools: { fra: { sources: { asg: { file: targets.json } } } } }
  web:
    policy: failover
    pools: { fra: { sources: { knot: { srv: _web._tcp.registry.example, resolver: "127.0.0.1:${port}" } } } }
zones:
  gslb.example:
    records: gslb.example.zone
    steer: { www: web, api: api }
    templates: { "*.apps": app }
    secondaries: { allow: [127.0.0.0/8] }
`,
  })
})

afterAll(async () => {
  await Promise.all([server?.stop(), knot?.stop()])
  rmSync(folder, { recursive: true, force: true })
})

test('a service without endpoints answers NODATA with a short TTL, until its file comes and reaches secondaries', async () => {
  const { status, answer, authority } = await ask('api')
  expect([status, answer]).toEqual(['NOERROR', []])
  expect(Number(authority[0]!.split(' ')[1])).toBeLessThanOrEqual(30)
  server.write('targets.json', '[{ "targets": ["192.0.2.20:9100"] }]')
  await eventually(
    () => dig('127.0.0.1', server.port, 'gslb.example', 'AXFR'),
    ({ text }) => /^api\.gslb\.example\..*192\.0\.2\.20$/m.test(text),
  )
  expect(addresses(await ask('api'))).toEqual(['192.0.2.20'])
})

test('the SRV records of Knot become endpoints, which a start has at once together with the hosts of templates', async () => {
  const served = async () => addresses(await ask('www', '+tcp'))
  expect(await eventually(served, ({ length }) => length > 0)).toEqual(NODES.toSorted())
  await Promise.all([knot.stop(), server.halt()])
  const endpoints = [{ address: '192.0.2.30' }]
  const list = { service: 'shop.apps.gslb.example', site: 'fra', source: 'k', endpoints, at: 1, server: '', author: '' }
  server.write('state/sources.jsonl', `${server.read('state/sources.jsonl')}${JSON.stringify(list)}\n`)
  await server.start()
  expect(addresses(await ask('shop.apps'))).toEqual(['192.0.2.30'])
  expect(await served()).toEqual(NODES.toSorted())
  expect(server.running.output).not.toContain('hosts_updated')
  const { output } = await windrose('zone', 'export', 'gslb.example', '-c', join(server.folder, 'windrose.yaml'))
  expect(output).toMatch(/^shop\.apps\.gslb\.example\..*192\.0\.2\.30$/m)
  expect(output).toMatch(/^www\.gslb\.example\..*198\.51\.100\.60$/m)
})
