import { CONFIG, openFixture, type ServerFixture } from '../../testing/server.ts'
import { describeChanges } from './describe-changes.ts'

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

test('a reload is described by the sites, checks, services, endpoints and zones that it changed', async () => {
  const next = CONFIG.replace('capacity: 3000', 'capacity: 3500')
    .replace('sin: { at', 'nrt: { at: [35.68, 139.69] }\n  sin: { at')
    .replace('interval: 5s', 'interval: 6s')
    .replace('iad: [192.0.2.2]', 'iad: [{ address: 192.0.2.2, weight: 3 }, 192.0.2.7]')
    .replace('ttl: 60s', 'ttl: 20s')
    .replace(', plain: plain', '')
  expect(await changesOf(next)).toEqual([
    'site iad: capacity is 3500, was 3000',
    'site nrt added',
    'check tcp: interval is 6 s, was 5 s',
    'service web: endpoint iad/192.0.2.7 added',
    'service web: weight of iad/192.0.2.2 is 3, was 1',
    'service plain: ttl is 20 s, was 60 s',
    'zone gslb.example.com.: changed',
  ])
})

test('a reload that changes only a comment names the file, and one that changes nothing is empty', async () => {
  expect(await changesOf(`${CONFIG}\n# a comment`)).toEqual([`${server.configFile} changed`])
  expect(await changesOf(`${CONFIG}\n# a comment`)).toEqual([])
})
