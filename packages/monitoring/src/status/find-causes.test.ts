import { findCauses } from './find-causes.ts'

const second = (n: number) => new Date(Date.UTC(2026, 2, 1, 10) + n * 1000).toISOString()
const problem = (kind: string, subject: string, at = 8, level = 'warn') => {
  return { level, kind, subject, about: { services: [subject] }, message: '', since: second(at) }
}
const site = (name: string, up: number) => ({ name, endpoints: { up } })
const server = (vantage: string, state: string) => ({ vantage, name: 'ns', state })
const SILENCE = problem('witness_lost', 'ams/ns')

function causes(facts: object) {
  return findCauses({
    problems: [SILENCE],
    incidents: [{ id: 'ams-1', site: 'ams', downAt: second(5), services: [{ service: 'billing' }] }],
    sites: [site('ams', 0), site('ord', 2)],
    servers: [server('ord', 'voting'), server('ams', 'silent')],
    agents: [],
    ...facts,
  } as never)
}

test('a site that is lost with its server and its store is one cause, and other problems stay apart', () => {
  const problems = [
    problem('service_unhealthy', 'billing', 5, 'error'),
    problem('service_unhealthy', 'shop', 5, 'error'),
    problem('site_full', 'ord', 20),
    problem('stores_lost', 'redis://10.1.0.6', 3),
    problem('key_ends', 'example.com'),
    SILENCE,
  ]
  expect(causes({ problems })).toEqual([
    {
      level: 'error',
      kind: 'site_lost',
      subject: 'ams',
      message: 'site ams is lost, with server ams/ns and store redis://10.1.0.6',
      since: second(5),
      problems: [0, 2, 3, 5],
      incident: 'ams-1',
    },
  ])
})

test.each([
  ['redis://10.1.0.6', -3600, false],
  ['redis://redis.ord.example.com', 8, false],
  ['redis://redis.ams.example.com', -3600, true],
])('whether the store %s, lost at second %i, belongs to ams: %s', (store, at, belongs) => {
  const [cause] = causes({ problems: [SILENCE, problem('stores_lost', store, at)] })
  expect(cause!.problems.includes(1)).toBe(belongs)
})

test('a site whose only peer is silent is lost, although nobody can call it down', () => {
  const problems = [SILENCE, problem('endpoints_unconfirmed', 'ams', 40, 'error')]
  expect(causes({ problems, incidents: [] })).toMatchObject([{ problems: [0, 1], incident: null }])
})

test.each([
  ['an endpoint is up there', { sites: [site('ams', 1)] }],
  ['an agent votes there', { agents: [server('ams', 'voting')] }],
  ['it has no server', { servers: [server('ord', 'voting')] }],
  ['only its server is known to fail', { incidents: [] }],
  ['this server is cut off', { servers: [server('ord', 'cut off'), server('ams', 'silent')] }],
])('a site is not called lost if %s', (_, facts) => {
  expect(causes(facts)).toEqual([])
})

test('another site without health data belongs to the cause only if it lacks the vote of a peer of the lost site', () => {
  const unconfirmed = problem('endpoints_unconfirmed', 'ord', 40)
  const problems = [SILENCE, { ...unconfirmed, notVoting: ['ams/ns'] }, { ...unconfirmed, notVoting: ['ams/ns2'] }]
  expect(causes({ problems })).toMatchObject([{ problems: [0, 1] }])
})

const lastStore = (at: number, store = 'redis://10.1.0.6') => problem('stores_lost', store, at, 'error')

test('a site that fails together with the only store is lost, although no problem calls its server lost', () => {
  expect(causes({ problems: [lastStore(3)], agents: [server('sin', 'silent')] })).toMatchObject([
    { message: 'site ams is lost, with server ams/ns and store redis://10.1.0.6', since: second(3), problems: [0] },
  ])
})

test.each([
  ['the store was lost long before the endpoints', { problems: [lastStore(-3600, 'redis://redis.ams.example.com')] }],
  ['the store was lost long after them', { problems: [lastStore(3600)] }],
  ['the store is at another site', { problems: [lastStore(3, 'redis://redis.ord.example.com')] }],
  ['nobody sees its endpoints', { problems: [lastStore(3), problem('endpoints_unconfirmed', 'ams')], incidents: [] }],
  ['it has no server', { problems: [lastStore(3)], servers: [server('ord', 'voting')] }],
])('without a store, a site is not called lost if %s', (_, facts) => {
  expect(causes(facts)).toEqual([])
})
