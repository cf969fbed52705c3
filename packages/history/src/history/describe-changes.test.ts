import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { affectedServices, describeChanges } from './describe-changes.ts'

let server: ServerFixture
beforeEach(async () => {
  server = await openFixture()
})
afterEach(() => server.close())

async function changesOf(config: string): Promise<readonly string[]> {
  const before = server.served.current.compiled
  server.writeConfig(config)
  await server.reloader.reload('api')
  return describeChanges(before, server.served.current.compiled)
}

test('a reload is described by the settings that it changed', async () => {
  const next = CONFIG.replace('capacity: 3000', 'capacity: 3500')
    .replace('sin: { at', 'nrt: { at: [35.68, 139.69] }\n  sin: { at')
    .replace('interval: 5s', 'interval: 6s')
    .replace('iad: [192.0.2.2]', 'iad: [{ address: 192.0.2.2, weight: 3 }, 192.0.2.7]')
    .replace('ttl: 60s', 'ttl: 20s')
    .replace(', plain: plain', '')
  expect(await changesOf(next)).toEqual([
    'sites.iad.capacity is 3500, was 3000',
    'sites.nrt: { at: [35.68, 139.69] } added',
    'checks.tcp.interval is 6s, was 5s',
    'services.web.pools.iad[0] is { address: 192.0.2.2, weight: 3 }, was 192.0.2.2',
    'services.web.pools.iad[1]: 192.0.2.7 added',
    'services.plain.ttl is 20s, was 60s',
    'zones["gslb.example.com"].steer.plain is not set, was plain',
  ])
})

test('a reload that changes only a comment names the file, and one that changes nothing is empty', async () => {
  expect(await changesOf(`${CONFIG}\n# a comment`)).toEqual([`${server.configFile} changed`])
  expect(await changesOf(`${CONFIG}\n# a comment`)).toEqual([])
})

test.each([
  ['ttl: 60s', 'ttl: 20s', ['plain']],
  [', plain: plain', '', ['plain']],
  ['interval: 5s', 'interval: 6s', ['web']],
  ['sin: { at', 'nrt: { at: [35.68, 139.69] }\n  sin: { at', []],
])('a change of "%s" affects only the services that use it', async (from, to, services) => {
  const before = server.served.current.compiled
  await changesOf(CONFIG.replace(from, to))
  expect(affectedServices(before, server.served.current.compiled)).toEqual(services)
})
