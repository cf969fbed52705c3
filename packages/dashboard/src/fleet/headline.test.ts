import type { StatusBody } from '@windrose/api'
import { fleetHeadline } from './headline.ts'

test.each<[(boolean | null | string)[], string]>([
  [[true], 'This is the only server.'],
  [[true, true], 'Both servers are in sync.'],
  [[true, true, true], 'All 3 servers are in sync.'],
  [[true, null, true], 'b/ns1 is unreachable.'],
  [[true, true, false], 'c/ns1 is out of sync: endpoint health differs.'],
  [[true, 'new', false], 'b/ns1 and c/ns1 are out of sync: the configuration differs.'],
])('servers that answer alike (%j) are summed up as "%s"', (alike, heading) => {
  const servers = alike.map((reported, index) => {
    const [answersAlike, revision] = typeof reported === 'string' ? [false, reported] : [reported, 'old']
    return { vantage: 'abc'[index], name: 'ns1', answersAlike, revision }
  })
  expect(fleetHeadline({ servers, agents: [], stores: [] } as unknown as StatusBody).heading).toBe(heading)
})

test('a server that is silent is named beside one that differs, and only working stores and agents are counted', () => {
  const server = { vantage: 'a', name: 'ns1', answersAlike: true, revision: 'old' }
  const servers = [
    server,
    { ...server, vantage: 'b', answersAlike: null },
    { ...server, vantage: 'c', answersAlike: false },
  ]
  const agents = [{ state: 'voting' }, { state: 'silent' }]
  const status = { servers, agents, stores: [{ up: true }, { up: true }] } as unknown as StatusBody
  expect(fleetHeadline(status).lead).toBe(
    'c/ns1 is out of sync: endpoint health differs. 2 of 2 stores up, 1 of 2 agents reporting.',
  )
})

test('without any store, the headline names that cause, and blames no other server', () => {
  const servers = [
    { vantage: 'fra', name: 'ns1', answersAlike: true },
    { vantage: 'iad', name: 'ns2', answersAlike: null },
  ]
  expect(fleetHeadline({ servers, agents: [], stores: [{ up: false }] } as unknown as StatusBody)).toEqual({
    heading: 'This server cannot reach any store.',
    lead: 'It cannot see whether iad/ns2 is up. 0 of 1 store up.',
    isHealthy: false,
  })
})
