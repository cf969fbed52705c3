import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { cellVerdict, decide, healthOf, UNPLACED, Verdict } from '@windrose/steering'
import { globalCells } from '@windrose/steering/testing/cells'

let server: ServerFixture
beforeEach(async () => {
  server = await openFixture()
})
afterEach(() => server.close())

async function setAll(endpoints, source = 'asg') {
  for (const site of ['fra', 'iad']) {
    const lists = new Map()
    for (const endpoint of endpoints)
      if (endpoint.site === site) lists.set(endpoint.service, [...(lists.get(endpoint.service) ?? []), endpoint])
    await server.sources.replace({ source, site, lists, isWhole: true, isForced: true, author: 'a' })
  }
}

const ADDED = { service: 'plain', site: 'fra', address: '192.0.2.30' }
const served = (): readonly string[] =>
  server.published.at(-1)!.services[1]!.pools[0]!.endpoints.map(({ label }) => label)

test('an endpoint of a source is up at once where nothing is checked, and touches no other service or verdict', async () => {
  await server.report('192.0.2.1', Verdict.down)
  const before = server.served.current.snapshot
  await setAll([ADDED])
  const after = server.published.at(-1)!
  expect(served()).toEqual(['192.0.2.3', '192.0.2.30'])
  expect(globalCells(after.health).map(cellVerdict)).toEqual([2, 0, 0, 1, 1, 1])
  expect(after.services[0]).toBe(before.services[0])
  expect(after.zones).toBe(before.zones)
})

test('an endpoint of a source is served without reading the endpoints of other services', async () => {
  const read: string[] = []
  for (const row of server.served.current.compiled.configuration.endpoints) {
    const { endpoint } = row
    if (endpoint.id.startsWith('plain/')) continue
    Object.defineProperty(row, 'endpoint', { get: () => read.push(endpoint.id) && endpoint })
  }
  const untilServed = new Promise((resolve) => server.served.follow(() => resolve([...read])))
  await setAll([ADDED])
  expect(served()).toEqual(['192.0.2.3', '192.0.2.30'])
  expect(await untilServed).toEqual([])
})

test('an endpoint of a source gets the checks of its service', async () => {
  await setAll([{ service: 'web', site: 'iad', address: '192.0.2.31' }])
  const { configuration } = server.served.current.compiled
  expect(configuration.endpoints[5]!.targets).toEqual([server.fleet.endpointIndex.targets.at(-1)!.id])
  expect(server.fleet.endpointIndex.targets.at(-1)).toMatchObject({ address: '192.0.2.31', check: { name: 'tcp' } })
  await server.report('192.0.2.31', Verdict.up)
  expect(cellVerdict(healthOf(server.published.at(-1)!.health, 5))).toBe(Verdict.up)
})

test('an endpoint of a source stays after a reload, and goes when its source removes it', async () => {
  await setAll([ADDED])
  await server.reloader.reload('api')
  expect(served()).toEqual(['192.0.2.3', '192.0.2.30'])
  await setAll([])
  expect(served()).toEqual(['192.0.2.3'])
})

test('an endpoint of a source can be removed without an effect on the verdicts, rows and epochs of others', async () => {
  const added = (address: string) => ({ service: 'web', site: 'iad', address })
  await setAll([added('192.0.2.31'), ADDED, added('192.0.2.32'), added('192.0.2.33')])
  await server.report('192.0.2.31', Verdict.up)
  await server.report('192.0.2.33', Verdict.down)
  const before = server.served.current
  const rows = (): Record<string, number> =>
    Object.fromEntries(
      server.served.current.compiled.configuration.endpoints.map(({ endpoint: { id, index } }) => {
        return [id, cellVerdict(healthOf(server.served.current.snapshot.health, index))]
      }),
    )
  const known = rows()
  const turns = server.transitions.count
  await setAll([added('192.0.2.31'), { ...ADDED, weight: 2 }, added('192.0.2.33')])
  const { 'web/iad/192.0.2.32': _gone, ...left } = known
  expect(rows()).toEqual(left)
  expect(rows()['web/iad/192.0.2.33']).toBe(Verdict.down)
  expect(server.transitions.count).toBe(turns)
  const { snapshot, compiled } = server.served.current
  expect(snapshot.epochs).toBe(before.snapshot.epochs)
  expect(compiled.configuration.endpoints[5]).toMatchObject({ endpoint: { weight: 2, index: 5 } })
  expect(compiled.configuration.endpoints[7]).toMatchObject({ endpoint: { label: '192.0.2.33', index: 7 } })
  expect(snapshot.services[0]!.pools[1]!.endpoints.map(({ label }) => label)).toEqual([
    '192.0.2.2',
    '192.0.2.31',
    '192.0.2.33',
  ])
})

test('a pool may be empty in the file, and is answered when a source fills it', async () => {
  server.writeConfig(CONFIG.replace('fra: [192.0.2.3]', 'fra: []'))
  expect(await server.reloader.reload('api')).toMatchObject({ reloaded: true })
  const answered = () => {
    const { services, health } = server.served.current.snapshot
    return decide(services[1], 'ipv4', UNPLACED, health).variants.flatMap(({ endpoints }) =>
      endpoints.map(({ id }) => id),
    )
  }
  expect(answered().join()).not.toContain('plain/fra')
  await setAll([ADDED])
  expect(answered()).toEqual(['plain/fra/192.0.2.30'])
})

test('an address is in a service once: the configuration wins, then the source that listed it first', async () => {
  const at = (site, address, weight = 1) => ({ service: 'web', site, address, weight })
  await setAll([at('fra', '192.0.2.40'), at('fra', '192.0.2.41', 3)], 'b')
  await setAll(
    [at('iad', '192.0.2.1'), at('iad', '192.0.2.2', 9), at('iad', '192.0.2.40'), at('fra', '192.0.2.41', 5)],
    'a',
  )
  const added = () =>
    server.served.current.compiled.configuration.endpoints
      .slice(5)
      .map(({ endpoint: e }) => `${e.id} ${e.source} ${e.weight}`)
      .sort()
  expect(added()).toEqual(['web/fra/192.0.2.40 b 1', 'web/fra/192.0.2.41 b 3'])
  expect(server.lines.filter(({ event }) => event === 'endpoint_ignored').map(({ msg }) => msg)).toEqual([
    'endpoint web/iad/192.0.2.1 of source a ignored: the configuration has it at fra',
    'endpoint web/iad/192.0.2.40 of source a ignored: it is web/fra/192.0.2.40',
  ])
  await setAll([], 'b')
  expect(added()).toEqual(['web/fra/192.0.2.41 a 5', 'web/iad/192.0.2.40 a 1'])
})

test('of lists with equal seniority the first by name keeps an address, also when it is renewed', async () => {
  const list = {
    service: 'web',
    endpoints: [{ address: '192.0.2.40' }],
    since: [0],
    at: 1,
    writtenAt: 1,
    server: 'a/b',
    author: '',
  }
  const lists = ['iad', 'fra'].map((site) => ({ ...list, site, source: 'b' }))
  server.sources.registry.merge(lists, 'received', Date.now())
  for (const source of ['a', 'b']) {
    await server.sources.replace({ source, site: 'fra', author: '', lists: new Map([['web', list.endpoints]]) })
  }
  const added = server.served.current.compiled.configuration.endpoints.slice(5)
  expect(added.map(({ endpoint }) => endpoint)).toMatchObject([{ id: 'web/fra/192.0.2.40', source: 'b' }])
})
