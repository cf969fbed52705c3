import type { ClientsBody } from '@windrose/api'
import { drainHeadline } from './headline.ts'

function load(site: string, before: number, after: number | null): ClientsBody['loads'][number] {
  return { site, before, after, limit: 1000, unit: 'queries' }
}

const moved: Partial<ClientsBody> = {
  moved: 0.4,
  before: [{ site: 'fra', share: 0.4 }],
  moves: [
    { from: 'fra', to: 'iad', share: 0.3 },
    { from: 'fra', to: 'sin', share: 0.1 },
  ],
}

function judged(loads: ClientsBody['loads'], some: Partial<ClientsBody>, more = {}): ReturnType<typeof drainHeadline> {
  const clients = {
    service: 'web',
    before: [],
    after: [],
    moves: [],
    moved: 0,
    loads,
    ...some,
  } as unknown as ClientsBody
  return drainHeadline({
    site: 'fra',
    sites: [],
    clients: { weighted: { ...clients, by: 'queries' }, ...clients },
    ...more,
  })
}

test.each<[string, ClientsBody['loads'], Partial<ClientsBody>, string]>([
  [
    'where its users go',
    [load('fra', 400, 0), load('iad', 100, 400), load('sin', 1200, 1200)],
    moved,
    'Draining fra sends 40 % of recent queries to iad and sin.',
  ],
  [
    'that another site would be too full',
    [load('fra', 400, 0), load('iad', 820, 1120), load('sin', 899, 999)],
    moved,
    'Draining fra would put iad 12 % over its limit.',
  ],
  [
    'that another site would be too full of the clients of other services',
    [load('fra', 400, 0), load('iad', 820, 1120)],
    { after: [{ site: 'iad', share: 1 }] },
    'Draining fra would put iad 12 % over its limit.',
  ],
  [
    'the same without loads',
    [load('iad', 100, null)],
    moved,
    'Draining fra sends 40 % of recent queries to iad and sin.',
  ],
  [
    'that there is no other site',
    [],
    { after: [{ site: 'fra', share: 1 }] },
    'Do not shut fra down: web has no other healthy site.',
  ],
  [
    'how many networks move if the site has no recent queries',
    [],
    { ...moved, weighted: { by: 'queries', after: [], moves: [], moved: 0 } },
    'Draining fra sends 40 % of client networks to iad and sin.',
  ],
  [
    'that it weighs by population',
    [],
    {
      ...moved,
      weighted: { by: 'population', after: [], moves: [{ from: 'fra', to: 'sin', share: 0.1 }], moved: 0.1 },
    },
    'Draining fra sends 10 % of clients (by population) to sin.',
  ],
  ['that nobody is there', [], { after: [{ site: 'iad', share: 1 }] }, 'Draining fra moves no traffic.'],
])('the preview of a drain says %s', (_, sites, clients, heading) => {
  expect(judged(sites, clients).heading).toBe(heading)
})

test('the preview of a drain warns of clients that stay at the site', () => {
  const after = [{ site: 'fra', share: 0.21 }]
  const warning = 'Do not shut fra down: a fifth of recent queries have no other healthy site and stay there.'
  expect(judged([], { ...moved, after }).lead).toBe(warning)
  expect(judged([load('iad', 820, 1120)], { ...moved, after }).lead).toContain(warning)
})

test('the preview names the service that is drained, and does not let one service speak for a whole site', () => {
  const services = ['api', 'shop'].map((service) => ({ service, weighted: { ...moved, after: [] } }))
  const there = [{ site: 'fra', share: 1 }]
  const tax = { service: 'tax', weighted: { before: there, after: there, moved: 0, moves: [] } }
  expect(judged([], moved, { isOneService: true }).heading).toMatch(/^Draining web at fra sends 40 %/)
  expect(judged([], { services: [...services, tax] })).toEqual({
    heading: 'Draining fra sends clients of 2 services to iad and sin.',
    lead: 'Do not shut fra down: clients of tax have no other healthy site and stay there.',
  })
})

test('the preview of a partial drain does not take the clients that it leaves for stranded', () => {
  expect(judged([], { ...moved, after: [{ site: 'fra', share: 0.4 }] }, { percent: 50 })).toEqual({
    heading: 'Draining 50 % of fra sends 40 % of recent queries to iad and sin.',
    lead: 'Do not shut fra down: it keeps its other clients.',
  })
})
