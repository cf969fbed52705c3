import type { ClientsBody } from '@windrose/api'
import { drainHeadline } from './drain-headline.ts'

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
    preview: { stranded: [], detours: [] },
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

const detour = (kind, more) => ({ service: 'api', family: 'ipv4', kind, sites: [], ...more })

test.each([
  [[detour('stays', { sites: ['fra'], share: 1 })], 'Do not shut fra down: all clients of api stay at fra.'],
  [[detour('stays', { sites: ['fra'], share: 0.1 })], 'Do not shut fra down: 10 % of the clients of api stay at fra.'],
  [
    [detour('drained', { sites: ['iad'], share: 0.25 })],
    'A quarter of the clients of api go to iad, which is drained.',
  ],
  [[detour('down', { sites: ['iad', 'sin'] })], 'Some clients of api go to iad and sin, which are down.'],
  [[detour('down', { sites: ['iad'], family: 'ipv6' })], 'Some IPv6 clients of api go to iad, which is down.'],
  [[detour('no_address', { family: 'ipv6' })], 'Some clients of api lose their IPv6 address.'],
  [
    [
      detour('drained', { sites: ['iad'], share: 1 }),
      detour('drained', { sites: ['iad'], share: 1, family: 'ipv6' }),
      detour('drained', { sites: ['sin'], share: 0.5, service: 'web' }),
    ],
    'Some clients of api and web go to iad and sin, which are drained.',
  ],
])('the preview of a drain of any share begins with its harm: %j', (detours, heading) => {
  for (const percent of [100, 25]) {
    const told = judged([load('iad', 820, 1120)], moved, { preview: { detours }, percent })
    expect(told).toEqual({ heading, lead: expect.stringContaining('iad 12 % over its limit'), isRisky: true })
  }
})

test('IPv6 has a sentence of its own if more of its clients are harmed', () => {
  const detours = [
    detour('stays', { sites: ['fra'], share: 0.1 }),
    detour('stays', { sites: ['fra'], share: 1, family: 'ipv6' }),
  ]
  expect(judged([], moved, { preview: { detours } }).heading).toContain(', and all IPv6 clients of api stay at fra.')
})

test('a partial drain says only once that its site must stay on, and not at all if it moves nobody', () => {
  const preview = { detours: [detour('stays', { sites: ['fra'] })] }
  expect(judged([], moved, { percent: 50, preview }).lead).not.toContain('Do not shut')
  expect(judged([], {}, { percent: 30 })).toMatchObject({ heading: 'Draining 30 % of fra moves no traffic.', lead: '' })
})

test('a lower share is told as a return', () => {
  expect(judged([], { moved: 0.3, moves: [{ from: 'iad', to: 'fra', share: 0.3 }] }, { percent: 20 }).heading).toBe(
    'Lowering the drain of fra to 20 % sends 30 % of recent queries back to fra.',
  )
})

test('a drain without a preview is not called harmless', () => {
  expect(judged([], moved, { preview: undefined }).lead).toBe('')
})

test('a harm that begins with a booking makes a drain risky, and is not told as present', () => {
  const preview = { stranded: ['api'], detours: [detour('stays', { from: '2027-01-10T02:00:00Z' })] }
  expect(judged([], moved, { preview })).toMatchObject({
    heading: expect.stringMatching(/^Draining fra sends/),
    isRisky: true,
  })
})

test('the preview names the service that is drained, and does not let one service speak for a whole site', () => {
  const services = ['api', 'shop'].map((service) => ({ service, weighted: moved }))
  const tax = { service: 'tax', moves: [], weighted: { moved: 0, moves: [] } }
  expect(judged([], moved, { service: 'web' }).heading).toMatch(/^Draining web at fra sends 40 %/)
  expect(judged([], { services: [...services, tax] }).heading).toBe(
    'Draining fra sends clients of 2 services to iad and sin.',
  )
})

test('a drain that a server has not confirmed is not called done', () => {
  expect(judged([], moved, { isInForce: true, missing: ['iad/ns2'] })).toMatchObject({
    heading: 'Do not shut fra down: iad/ns2 has not confirmed the drain.',
    lead: expect.stringMatching(/^fra is drained on this server\./),
  })
})

test('a partial drain in force is told with its effect', () => {
  expect(judged([], moved, { percent: 25, isInForce: true })).toMatchObject({
    heading: 'fra is drained for 25 %.',
    lead: 'The drain sends 40 % of recent queries to iad and sin. Do not shut fra down: it keeps its other clients.',
  })
})

test('the preview of a partial drain does not take the clients that it leaves for stranded', () => {
  expect(judged([], { ...moved, after: [{ site: 'fra', share: 0.4 }] }, { percent: 50 })).toMatchObject({
    heading: 'Draining 50 % of fra sends 40 % of recent queries to iad and sin.',
    lead: 'Do not shut fra down: it keeps its other clients.',
  })
})
