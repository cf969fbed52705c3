import type { StatusBody } from '@windrose/api'
import { fleetHeadline } from './headline.ts'

test.each<[(boolean | null | string)[], string]>([
  [[true], 'This server knows no other server.'],
  [[true, true, true], 'All 3 servers give the same answers.'],
  [[true, null, true], 'Not known: b/ns1 is silent.'],
  [[true, null, false], 'c/ns1 sees other endpoints up than this server.'],
  [[true, 'new', false], 'b/ns1 and c/ns1 have another configuration than this server.'],
])('servers that answer alike (%j) are summed up as "%s"', (alike, heading) => {
  const servers = alike.map((one, index) => {
    const [answersAlike, revision] = typeof one === 'string' ? [false, one] : [one, 'old']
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
  expect(fleetHeadline(status).lead).toBe('b/ns1 is silent. They share 2 stores with 1 of 2 agents.')
})
