import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { HOSTS_MAX } from '@windrose/config'
import { Rcode } from '@windrose/dns'
import { CONFIG, inlineCompiler, openFixture, type ServerFixture, ZONE } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { TimeShare } from '@windrose/system'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { BRIDGE_MS } from '../endpoints/lists/grace.ts'
import { updateClient } from '../testing/update-client.ts'
import { keyFile } from '../testing/update-messages.ts'
import { ReplayGuard } from './replay-guard.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-keys-'))
for (const name of ['tofu', 'iad', 'plain']) writeFileSync(join(folder, name), keyFile(name), { mode: 0o600 })
afterAll(() => rmSync(folder, { recursive: true }))

const TEMPLATED = `${CONFIG.replace(
  'services:\n',
  `services:
  app: { policy: failover, ttl: 30s, answers: 4, checks: [tcp], pools: { fra: [], iad: [] } }
  named.apps.gslb.example.com: { policy: failover, pools: { fra: [192.0.2.8] } }
`,
).replace(
  'plain: plain }',
  'plain: plain, own.apps: web, "*.any.apps": web, named.apps: named.apps.gslb.example.com }',
)}
    templates: { "*.apps": app, "*.bank.apps": app }
    updates:
      - { tsig: ${folder}/tofu, site: fra, templates: ["*.APPS.gslb.example.com."], networks: [192.0.2.0/24, "2001:db8::/32"] }
      - { tsig: ${folder}/iad, site: iad, templates: ["*.apps"], names: [www] }
      - { tsig: ${folder}/plain, site: fra }
`
const SHOP = 'shop.apps.gslb.example.com'

let server: ServerFixture
let clock: TestClock
let [tofu, iad, plain, anybody]: ReturnType<typeof updateClient>[] = []
beforeEach(async () => {
  clock = new TestClock()
  server = await openFixture(TEMPLATED, { clock })
  ;[tofu, iad, plain] = ['tofu', 'iad', 'plain'].map((name) => updateClient(server, keyFile(name)))
  anybody = updateClient(server)
})
afterEach(() => {
  jest.restoreAllMocks()
  return server.close()
})

const hosts = () => server.served.current.compiled.configuration.hosts
/** Lets time pass, and the compilations that it causes end. */
async function pass(ms = 0) {
  await clock.advance(ms)
  let isSettled = false
  void Promise.all([server.templateCompiler.settled(), server.served.joined()]).then(() => (isSettled = true))
  while (!isSettled) await clock.advance(0)
}
async function withRecords(records: string) {
  writeFileSync(join(server.directory, 'gslb.zone'), ZONE + records)
  expect(await server.reloader.reload('api')).toMatchObject({ reloaded: true })
}

test('a key creates a host, and reads it back while the compilation has not ended', async () => {
  const { everything } = inlineCompiler
  let release: () => void
  const released = new Promise<void>((resolve) => (release = resolve))
  jest.spyOn(inlineCompiler, 'everything').mockImplementation((files) => released.then(() => everything(files)))
  expect(await tofu.send(['add Shop.apps A 192.0.2.30', 'add x.any.apps A 192.0.2.31'])).toBe('NOERROR')
  expect([tofu.read('shop.apps A'), tofu.read('x.any.apps A')]).toEqual([['60 192.0.2.30'], ['60 192.0.2.31']])
  expect(tofu.transfer().flat()).toContain('shop.apps A 60 192.0.2.30')
  expect(anybody.ask('shop.apps A').rcode).toBe(Rcode.NXDOMAIN)
  release()
  await pass()
  expect(anybody.read('shop.apps A')).toEqual([expect.stringContaining('192.0.2.30')])
  expect(tofu.read('shop.apps A')).toEqual(['60 192.0.2.30'])
})

test('an update of hosts is answered and read back while new endpoints wait for their turn, and one of a steered name waits', async () => {
  const joined = jest.spyOn(server.served, 'joined')
  const { ask } = TimeShare.prototype
  // Of all work that shares the time, only that for the response gets a turn.
  const asking = jest.spyOn(TimeShare.prototype, 'ask').mockImplementation(() => undefined)
  const { listed } = server.served
  jest.spyOn(server.served, 'listed').mockImplementation(() => {
    asking.mockImplementationOnce(ask)
    return listed.call(server.served)
  })
  expect(await iad.send(['add shop.apps A 192.0.2.40'])).toBe('NOERROR')
  expect(iad.read('shop.apps A')).toEqual(['60 192.0.2.40'])
  expect(joined).not.toHaveBeenCalled()
  await iad.send(['add shop.apps A 192.0.2.41', 'add www A 192.0.2.41'])
  expect(joined).toHaveBeenCalled()
})

test('a key reads no address of a wildcard or of another key at a host that it could create', async () => {
  await iad.send(['add shop.apps A 192.0.2.40'])
  await pass()
  for (const name of ['shop.apps', 'x.any.apps']) {
    expect(anybody.read(`${name} A`)).toHaveLength(1)
    expect(tofu.ask(`${name} A`)).toMatchObject({ rcode: Rcode.NOERROR, answers: [] })
  }
  await withRecords('fixed.apps A 192.0.2.7\n')
  expect(tofu.read('fixed.apps A')).toEqual(['300 192.0.2.7'])
  expect(tofu.ask('new.apps A', { unheard: { services: [], templates: [] } }).rcode).toBe(Rcode.SERVFAIL)
})

test('two keys share a host, which goes when the last address is deleted', async () => {
  await tofu.send(['add shop.apps A 192.0.2.30'])
  await iad.send(['add shop.apps A 192.0.2.40'])
  await pass()
  await tofu.send(['delete shop.apps A 192.0.2.30'])
  await pass()
  expect(anybody.read('shop.apps A')).toEqual([expect.stringContaining('192.0.2.40')])
  await iad.send(['delete shop.apps A 192.0.2.40'])
  await pass()
  expect([hosts(), anybody.ask('shop.apps A').rcode]).toEqual([[], Rcode.NXDOMAIN])
})

test.each([
  ['healthy', Verdict.up, []],
  ['down', Verdict.down, []],
  ['not checked yet', undefined, []],
  ['beside one of IPv6', undefined, ['add shop.apps AAAA 2001:db8::30']],
])('a host whose address is %s is answered between the two updates that change its TTL', async (_, verdict, more) => {
  server.writeConfig(`sources: { grace: 0s }${TEMPLATED}`)
  await withRecords('')
  await tofu.send(['add shop.apps A 192.0.2.30', ...more])
  await pass()
  if (verdict !== undefined) await server.report('192.0.2.30', verdict)
  await tofu.send(['delete shop.apps A'])
  await pass(BRIDGE_MS - 1000)
  expect(tofu.read('shop.apps A')).toEqual([])
  expect(anybody.read('shop.apps A')).toEqual([expect.stringContaining('192.0.2.30')])
  await tofu.send(['add shop.apps A 192.0.2.30'], { ttl: 120 })
  await pass(BRIDGE_MS)
  expect(tofu.read('shop.apps A')).toEqual(['120 192.0.2.30'])
  expect(server.lines.filter(({ event }) => event === 'hosts_updated')).toHaveLength(1)
})

test('a deleted RRset takes its host along after a moment, or after the grace period if it is healthy', async () => {
  await tofu.send(['add shop.apps A 192.0.2.30', 'add blog.apps A 192.0.2.31'])
  await pass()
  await server.report('192.0.2.30', Verdict.up)
  await tofu.send(['delete shop.apps A', 'delete blog.apps'])
  await pass(BRIDGE_MS + 2000)
  expect(hosts()).toEqual([SHOP])
  await pass(300_000)
  expect(hosts()).toEqual([])
})

test.each([
  ['plain', 'shop.apps', 'to create it, the key needs its pattern under "templates"'],
  ['tofu', 'www', 'is not among the "names" of the key, and is not a host of its "templates"'],
  ['tofu', 'a.bank.apps', 'is not a host of its "templates"'],
  ['tofu', '*.apps', 'is not a host of its "templates"'],
  ['tofu', '_acme-challenge.shop.apps', 'is not a host of its "templates"'],
  ['tofu', 'own.apps', 'is steered to web: add it to the "names" of the key'],
  ['tofu', 'named.apps', 'is the name of a service in the configuration'],
  ['tofu', 'text.apps', 'has records in the zone'],
  ['tofu', 'a.sub.apps', 'is delegated'],
])('the key %s may not create %s, and its message changes nothing', async (key, name, reason) => {
  await withRecords('text.apps TXT x\nsub.apps NS ns.example.net.\n')
  const other = key === 'tofu' ? 'blog.apps' : 'www'
  const outcome = await { tofu, plain }[key].send([`add ${other} A 192.0.2.31`, `add ${name} A 192.0.2.30`])
  expect(outcome).toMatch(/^REFUSED /)
  expect(outcome).toContain(reason)
  expect(server.sources.registry.lists).toEqual([])
})

test('the networks of a key hold for its hosts, and its names count beside them', async () => {
  expect(await tofu.send(['add shop.apps A 198.51.100.1'])).toContain('is outside the "networks"')
  expect(await iad.send(['add shop.apps A 192.0.2.40', 'add www A 192.0.2.40'])).toBe('NOERROR')
})

test('a key can only delete a host whose name the zone has taken', async () => {
  await tofu.send(['add shop.apps A 192.0.2.30'])
  await pass()
  await withRecords('shop.apps A 192.0.2.7\n')
  expect(tofu.read('shop.apps A')).toEqual(['60 192.0.2.30'])
  expect(await tofu.send(['add shop.apps A 192.0.2.31'])).toMatch(/^REFUSED .* has records in the zone/)
  expect(await tofu.send(['delete shop.apps A'])).toBe('NOERROR')
  expect(tofu.read('shop.apps A')).toEqual(['300 192.0.2.7'])
})

test('a key that has all the hosts it may have gets no further one, and another key still does', async () => {
  jest.spyOn(inlineCompiler, 'everything').mockResolvedValue({ refusal: 'not now', problems: [] })
  const lists = new Map(Array.from({ length: HOSTS_MAX }, (_, i) => [`h${i}.${SHOP}`, [{ address: '192.0.2.30' }]]))
  await server.sources.replace({ source: 'update:tofu', site: 'fra', lists, author: 'update:tofu' })
  expect(await tofu.send(['add blog.apps A 192.0.2.30'])).toMatch(/^REFUSED .*too many hosts of templates/)
  expect(await iad.send(['add blog.apps A 192.0.2.40'])).toBe('NOERROR')
})

test('the times of a list are forgotten with its tombstone', async () => {
  const forget = jest.spyOn(ReplayGuard.prototype, 'forgetLists')
  await tofu.send(['delete shop.apps A'])
  server.sources.registry.forgetOld(clock.wallMs() + 40 * 86_400_000)
  expect(forget).toHaveBeenLastCalledWith([`${SHOP}/fra/update:tofu`])
})
