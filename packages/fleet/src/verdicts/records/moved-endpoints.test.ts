import { healthOf } from '@windrose/steering'
import { indexEndpoints, reindexChanged } from '../../table/endpoint-index.ts'
import { createTable } from '../../table/table.ts'
import { configurationFor, EPOCH, TCP, TestServer } from '../../testing/fleet.ts'

const AVOIDING = { check: { ...TCP, whenUnreliable: 'avoid' } }

/** A layout has the numbers of the addresses, from 1 to 4, by site. Clients prefer the sites in its order. */
async function open(first, { source, ...more } = {}) {
  const settings = { sites: ['a', 'b', 'c', 'd'], ...more }
  const server = new TestServer('ns1', [], settings)
  const base = configurationFor(settings)
  const configure = (layout) => {
    const endpoints = []
    const pools = Object.entries(layout).map(([siteName, numbers], site) => {
      for (const moved of numbers.map((number) => base.endpoints[number - 1])) {
        const id = `web/${siteName}/${moved.endpoint.label}`
        endpoints.push({ ...moved, site, endpoint: { ...moved.endpoint, index: endpoints.length, id, source } })
      }
      return { site, siteName, endpoints: endpoints.flatMap((moved) => (moved.site === site ? moved.endpoint : [])) }
    })
    const steps = [{ kind: 'failover', tiers: pools.map((_, i) => [i]), trickle: 0 }]
    const sites = Object.keys(layout).map((name) => ({ name, riskGroups: [] }))
    return { ...base, endpoints, sites, services: [{ ...base.services[0], pools, steps }] }
  }
  const { fleet } = server
  const reload = (layout) => fleet.adopt(indexEndpoints(configure(layout), createTable(configure(layout))))
  const list = (layout, rows) => fleet.adopt(reindexChanged(fleet.endpointIndex, configure(layout), rows), rows)
  reload(first)
  server.see('up', 'up', 'up', 'up')
  await server.pass(20)
  return { server, reload, list }
}

test('a site that is renamed while it is drained and down awaits no failback', async () => {
  const { server, reload } = await open({ fra: [1], iad: [2] }, { manualFailback: true })
  const target = { kind: 'site', site: 'fra' }
  await server.fleet.override({ id: 'work', target, action: 'drain', reason: '', author: 'ci', createdAt: EPOCH })
  server.see('down')
  await server.pass(2)
  reload({ muc: [1], iad: [2] })
  await server.pass(30)
  server.see('up')
  expect(server.answeredSite()).toBe('iad')
  await server.fleet.clear({ id: 'work', by: 'ci', at: EPOCH })
  expect(server.answeredSite()).toBe('muc')
})

test('a flapping address that moves to an empty pool gets no clients', async () => {
  const { server, reload } = await open({ muc: [], fra: [1], iad: [2] })
  for (const state of ['down', 'up', 'down', 'up']) server.see(state)
  reload({ muc: [1], iad: [2] })
  expect(server.answeredSite()).toBe('iad')
})

test('a good machine that leaves an unreliable pool for a new site gets all its clients at once', async () => {
  const { server, reload } = await open({ fra: [1, 2, 3], iad: [4] }, { ...AVOIDING, rampMs: 120_000 })
  server.score(30, 30, 0)
  await server.pass(60)
  expect(server.answeredSite()).toBe('iad')
  reload({ muc: [3], fra: [1, 2], iad: [4] })
  await server.pass(4)
  expect([server.answeredSite(), healthOf(server.fleet.endpointIndex.table.health, 0).limit]).toEqual([
    'muc',
    undefined,
  ])
})

test.each([
  [0, ['avoided']],
  [4, []],
])('an unreliable pool that is empty for %d s has then the reactions %j', async (seconds, reactions) => {
  const { server, list } = await open({ iad: [4], fra: [1] }, { ...AVOIDING, source: 'k8s' })
  server.score(30)
  await server.pass(60)
  list({ iad: [4], fra: [] }, [1])
  await server.pass(seconds)
  list({ iad: [4], fra: [2] }, [1])
  await server.pass(10)
  expect(server.fleet.verdicts.unreliable.pools.map(({ reaction }) => reaction)).toEqual(reactions)
})
