import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { ROOT } from '../source-files.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'
import { UdpClient } from '../support/udp-client.ts'

const installed = mkdtempSync(join(tmpdir(), 'windrose-installed-'))
const program = join(installed, 'dist/bundle')
const zone = (address: string): string =>
  `@ 60 IN SOA ns hostmaster 1 1h 15m 1w 30s\n  60 IN NS ns\nns 60 IN A ${address}\n`
let server: TestServer
const copies = (): string[] => readdirSync(join(server.folder, 'state')).filter((name) => name.startsWith('program-'))

beforeAll(async () => {
  for (const part of ['bin', 'dist/bundle', 'package.json']) {
    cpSync(join(ROOT, 'packages/cli', part), join(installed, part), { recursive: true })
  }
  const files = {
    'windrose.yaml': `
sites: { fra: { country: DE } }
services: { web: { policy: failover, pools: { fra: [192.0.2.1] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
`,
    zone: zone('192.0.2.53'),
  }
  const preload = ['--import', pathToFileURL(join(ROOT, 'test/support/fatal-name.mjs')).href]
  server = await startServer(files, { program: join(installed, 'bin/windrose.js'), node: preload })
})
afterAll(async () => {
  expect(await server.halt()).toBe(0)
  expect(copies()).toEqual([])
  await server.stop()
  rmSync(installed, { recursive: true })
})

test('a server keeps using its own copy after the installed program was replaced: for reloads, simulations, restarted threads and the dashboard', async () => {
  await eventually(copies, ([name]) => /^program-\d+$/.test(name ?? ''))
  const names = readdirSync(program)
  rmSync(program, { recursive: true })
  cpSync(join(installed, 'bin'), program, { recursive: true })
  for (const name of names) writeFileSync(join(program, name), 'throw new Error("this is another version")')

  const client = new UdpClient('127.0.0.1', server.port)
  const { restarts } = (await statusOf(server)).threads.find(({ name }) => name === 'udp-0')!
  void client.ask({ name: 'fatal.gslb.example' })
  await eventually(
    async () => (await statusOf(server)).threads.find(({ name }) => name === 'udp-0')!.restarts,
    (now) => now > restarts,
  )
  server.write('zone', zone('192.0.2.54'))
  expect(await server.verb('reload')).toMatchObject({ code: 0 })
  const answer = await eventually(
    () => client.ask({ name: 'ns.gslb.example' }),
    (answered) => answered !== undefined,
  )
  expect(answer?.addresses).toBe('192.0.2.54')
  client.close()
  expect(await server.verb('simulate', '--kill', 'fra')).toMatchObject({ code: 0 })
  expect((await fetch(server.api)).status).toBe(200)
  expect(server.running.output).not.toContain('another version')
})
