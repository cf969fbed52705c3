import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { HOSTS_MAX } from '@windrose/config'
import { Rtype, readName } from '@windrose/dns'
import { compileFirst, withSavedState } from '@windrose/server'
import { CONFIG, inlineCompiler, openFixture, type ServerFixture, ZONE } from '@windrose/server/testing/server'
import { steeredNames } from '@windrose/snapshot'
import { linkZones, recordsAt } from '@windrose/zone'
import { findHostProblems, serviceOfHost } from './template-hosts.ts'

const TEMPLATED = CONFIG.replace(
  'checks:\n',
  'checks:\n  page: { type: http }\n  fixed: { type: http, host: fixed.example }\n',
)
  .replace(
    'services:\n',
    `services:
  app: { policy: nearest, checks: [page, fixed, tcp], on_all_down: plain, pools: { fra: [], iad: [192.0.2.9] } }
`,
  )
  .replace('plain: plain }', 'plain: plain, own.apps: web, one.apps: web/fra }\n    templates: { "*.apps": app }')
const SHOP = 'shop.apps.gslb.example.com'
const BLOG = 'blog.apps.gslb.example.com'

let server: ServerFixture
beforeEach(async () => {
  server = await openFixture(TEMPLATED)
})
afterEach(() => server.close())

async function list(hosts, site = 'fra') {
  const lists = new Map(hosts.map((host) => [host, [{ address: '192.0.2.30' }]]))
  const effect = await server.sources.replace({ source: 'k', site, lists, isWhole: true, isForced: true, author: 'a' })
  await server.templateCompiler.settled()
  return effect
}

const configuration = () => server.served.current.compiled.configuration
function endpointsOf(host, { zones, configuration } = server.served.current.compiled) {
  const steered = [...steeredNames(zones)].find(({ name }) => name === `${host}.`)
  return steered && configuration.services[steered.service].pools.flatMap((pool) => pool.endpoints.map(({ id }) => id))
}
const filled = (host) => [`${host}/fra/192.0.2.30`, `${host}/iad/192.0.2.9`]
const writeZone = (more) => writeFileSync(join(server.directory, 'gslb.zone'), ZONE + more)

test('the checks of a copy follow the routed host of an endpoint, and keep their ids', async () => {
  const send = (routedHost) =>
    server.sources.replace({
      source: 'k',
      site: 'fra',
      lists: new Map([[SHOP, [{ address: '192.0.2.30', routedHost }]]]),
      author: 'a',
    })
  const probed = async (routedHost) => {
    await send(routedHost)
    await server.templateCompiler.settled()
    return server.fleet.endpointIndex.targets.filter(({ address }) => address === '192.0.2.30')
  }
  const ids = (await probed(undefined)).map(({ id }) => id)
  for (const host of ['shop.example.com', 'store.example.com', undefined]) {
    const targets = await probed(host)
    expect(targets.map(({ id }) => id)).toEqual(ids)
    const hosts = Object.fromEntries(targets.map(({ check }) => [check.name, check.impliedHosts?.[0]]))
    expect(hosts).toEqual({ page: host, fixed: undefined, tcp: undefined })
  }
  expect(await send('a.example\r\nx: y')).toMatchObject({
    kind: 'invalid',
    problem: expect.stringMatching(/^invalid routedHost .* expected a DNS name/),
  })
})

test('a listed host gets a copy of the template until no source lists it, without a reload', async () => {
  const { revision } = configuration()
  expect(server.served.current.compiled.warnings.map(({ message }) => message).join()).not.toContain('services.app:')
  server.writeConfig('half edited: [')
  await list([SHOP, BLOG])
  expect(endpointsOf(SHOP)).toEqual(filled(SHOP))
  await list([SHOP])
  expect([endpointsOf(SHOP), endpointsOf(BLOG)]).toEqual([filled(SHOP), undefined])
  expect(configuration().revision).toBe(revision)
  expect(server.loadStatus.counts.config).toEqual({ success: 0, failure: 0 })
  expect(server.lines.filter(({ event }) => event === 'endpoint_ignored')).toEqual([])
})

test('HTTP checks without a host ask for the host name, and the last resort serves the copy', async () => {
  await list([SHOP])
  const { endpoints, services } = configuration()
  for (const id of filled(SHOP)) {
    const { targets } = endpoints.find(({ endpoint }) => endpoint.id === id)
    const hosts = targets.map(
      (target) => server.fleet.endpointIndex.targets.find((candidate) => candidate.id === target).check.host,
    )
    expect(hosts).toEqual([SHOP, 'fixed.example', undefined])
  }
  const lastResort = endpoints.find(({ endpoint }) => endpoint.id === 'plain/fra/192.0.2.3')
  expect(lastResort.lastResortOf.map((index) => services[index].name)).toEqual(['app', SHOP])
})

test('hosts survive a reload and new zone contents, but give way to a name of the zone', async () => {
  await list([SHOP, BLOG])
  expect(await server.reloader.reload('api')).toMatchObject({ reloaded: true, changed: false })
  expect(endpointsOf(BLOG)).toEqual(filled(BLOG))
  server.pendingZones.set(
    new Map([[join(server.directory, 'gslb.zone'), Buffer.from(`${ZONE}blog.apps CNAME static\n`)]]),
  )
  await server.pendingZoneCompiler.compilePending()
  expect([endpointsOf(SHOP), endpointsOf(BLOG)]).toEqual([filled(SHOP), undefined])
  expect(findHostProblems(server.served, server.templateCompiler)).toMatchObject([
    { subject: BLOG, message: expect.stringContaining(`${BLOG} has records in the zone gslb.example.com.`) },
  ])
  expect(await server.reloader.reload('api')).toMatchObject({ reloaded: true })
})

test('hosts that cannot be compiled are a problem, and do not make a reload fail', async () => {
  await list([SHOP])
  const { everything } = inlineCompiler
  const failing = jest.spyOn(inlineCompiler, 'everything')
  failing.mockImplementation(async (files) =>
    files.hosts.includes(BLOG) ? { refusal: 'out of memory', problems: [], thread: 'ended' } : everything(files),
  )
  const lists = new Map([[BLOG, [{ address: '192.0.2.30' }]]])
  await server.sources.replace({ source: 'k', site: 'fra', lists, author: 'a' })
  expect(await server.reloader.reload('api')).toMatchObject({ reloaded: true })
  while (server.templateCompiler.failure === undefined) await new Promise((resolve) => setTimeout(resolve, 10))
  failing.mockRestore()
  expect([endpointsOf(SHOP), endpointsOf(BLOG)]).toEqual([filled(SHOP), undefined])
  expect(findHostProblems(server.served, server.templateCompiler)[0].message).toContain('not updated: out of memory')
})

test('the first compilation of a start has the hosts of the saved lists, and copies have their addresses', async () => {
  await list([SHOP])
  server.writeConfig(`${TEMPLATED}    secondaries: { allow: [127.0.0.1/32] }\n`)
  const options = { host: server.host, configFile: server.configFile, log: server.log }
  const compiled = await withSavedState(await compileFirst(options), options)
  expect(endpointsOf(SHOP, compiled)).toEqual([`${SHOP}/iad/192.0.2.9`])
  const copy = linkZones([{ apex: readName('gslb.example.com.'), image: compiled.copies[0].image }])
  const addresses = recordsAt(copy, readName(`${SHOP}.`), Rtype.A).map(({ rdata }) => rdata.join('.'))
  expect(addresses.sort()).toEqual(['192.0.2.30', '192.0.2.9'])
})

test('a host name leads to the service that it is steered to, or to its own', async () => {
  writeZone('text.apps TXT x\n_dmarc.shop.apps TXT x\nsub.apps NS ns.example.net.\n')
  await server.reloader.reload('api')
  const of = (name) => Object.values(serviceOfHost(server, name))[0]
  expect(['WWW.gslb.example.com.', 'own.apps.gslb.example.com', 'Shop.apps.gslb.example.com.'].map(of)).toEqual([
    'web',
    'web',
    SHOP,
  ])
  for (const [label, problem] of [
    ['text.apps', 'has records in the zone'],
    ['a.sub.apps', 'is delegated'],
    ['one.apps', 'is steered to the single pool web/fra'],
    ...['apps', 'other', 'xapps', '*.apps', '_acme-challenge.a.apps', '-a.apps'].map((label) => [label, 'no template']),
    ['a b.apps', 'invalid host name'],
    ['a..apps', 'invalid host name'],
  ]) {
    const host = `${label}.gslb.example.com`
    expect(of(host)).toContain(problem)
    expect((await list([host])).refused).toHaveLength(1)
  }
  expect(of('shop.apps.example.net')).toContain('is in none of the zones')
  expect((await list(['own.apps.gslb.example.com'])).refused[0].problem).toContain('is steered to the service web')
  expect((await list([SHOP], 'sin')).refused[0].problem).toContain('add "sin: []" to the pools of app')
  expect(configuration().hosts).toEqual([])
})

test('hosts that come together are compiled together, up to the limit', async () => {
  server.writeConfig(TEMPLATED.replace('checks: [page, fixed, tcp], ', '').replace('[192.0.2.9]', '[]'))
  await server.reloader.reload('api')
  const { refused } = await list(Array.from({ length: HOSTS_MAX + 1 }, (_, i) => `h${i}.apps.gslb.example.com`))
  expect(refused.map(({ problem }) => problem)).toEqual([
    expect.stringMatching(/too many hosts of templates.*limit is 10000$/),
  ])
  expect(server.lines.filter(({ event }) => event === 'hosts_updated').map(({ hosts }) => hosts)).toEqual([HOSTS_MAX])
  // Another caller still has its part, and its host pushes out none that is later by name.
  const lists = new Map([[BLOG, [{ address: '192.0.2.31' }]]])
  await server.sources.replace({ source: 'other', site: 'fra', lists, author: 'b' })
  await server.templateCompiler.settled()
  expect(configuration().hosts).toHaveLength(HOSTS_MAX + 1)
})

test.each([
  ['"apps": app', 'not a pattern of host names'],
  ['"a.*.apps": app', 'not a pattern of host names'],
  ['"*.example.net.": app', 'is outside the zone'],
  ['"*.apps": ap', 'there is no service "ap"'],
  ['"*.apps": app, "*.APPS": web', 'has a template already'],
])('the template %s is refused', async (entry, message) => {
  server.writeConfig(TEMPLATED.replace('"*.apps": app', entry))
  const { failure } = await server.reloader.reload('api')
  expect(failure.problems.map((problem) => problem.message)).toContainEqual(expect.stringContaining(message))
})

test('hosts that are compiled while the server leaves are not served', async () => {
  const { compiler } = server.host
  const { everything } = compiler
  const compiled = new Promise((resolve) => {
    jest.spyOn(compiler, 'everything').mockImplementationOnce((files) => {
      server.lifecycle.leave()
      return everything(files).finally(resolve)
    })
  })
  void list([SHOP])
  await compiled
  await server.host.clock.sleep(0)
  jest.restoreAllMocks()
  expect(endpointsOf(SHOP)).toBeUndefined()
})
