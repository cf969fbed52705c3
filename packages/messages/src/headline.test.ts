import type { SiteBody, StatusBody } from '@windrose/api/routes/status'
import { type Headline, statusHeadline, strandedBy } from './headline.ts'
import { incidentAt, movedTo, second } from './testing/incident.ts'

/** A site with two endpoints. */
function site(name: string, down = 0, title: string = name): SiteBody {
  const endpoints = { total: 2, up: 2 - down, flapping: 0, unknown: 0, down, drained: 0, failing: down }
  return { name, title, country: null, latitude: null, longitude: null, capacity: null, load: null, endpoints }
}

function answer(status: Partial<StatusBody>): Headline {
  const calm = {
    ready: true,
    waitingFor: [],
    problems: [],
    notes: [],
    overrides: [],
    incidents: [],
    causes: [],
    basis: 'witnesses',
  }
  const config = { file: '/etc/windrose/windrose.yaml' }
  const services = [{ name: 'web', endpoints: { total: 4, up: 4 } }]
  return statusHeadline({
    ...calm,
    config,
    services,
    now: second(30),
    prober: { targets: 4 },
    ...status,
  } as unknown as StatusBody)
}

const sites = [site('fra'), site('iad')]
const lost = [site('fra', 2), site('iad')]
const incidents = [incidentAt()]
const causes = [{ subject: 'fra', message: 'site fra is lost, with server fra/ns1 and store redis://fra' }]
const neverUp = [{ name: 'api', endpoints: { total: 2, up: 0, unknown: 2 } }] as unknown as StatusBody['services']
const drain = { target: 'site:fra', action: 'drain', author: 'alice', reason: 'new kernel', expiresAt: null }

function problem(kind: string, subject: string): StatusBody['problems'] {
  return [{ level: 'error', kind, subject, about: {}, message: `${subject} is ill`, since: second(0) }]
}

test('a fenced area belongs to the service that its problem names', () => {
  const [ill] = problem('service_unhealthy', 'Europe')
  const problems = ['web', 'other'].map((service) => ({ ...ill!, service }))
  expect(strandedBy([incidentAt()], { problems })).toEqual([{ subject: 'Europe', service: 'web' }])
})

test.each<[string, Headline, boolean, string, string]>([
  ['all is well', answer({ sites }), false, 'All users reach a healthy site.', 'All 4 endpoints at 2 sites are up.'],
  [
    'one endpoint is down',
    answer({ sites: [site('fra', 1), site('iad')] }),
    false,
    'New connections reach a healthy site.',
    '3 of 4 endpoints are up, 1 down.',
  ],
  [
    'nobody can check a site',
    answer({ sites, problems: problem('endpoints_unconfirmed', 'fra') }),
    true,
    'Status unknown: endpoints at fra cannot be checked.',
    'Fra is ill.',
  ],
  [
    'a server cannot run its checks',
    answer({ sites, problems: problem('checks_not_running', 'ns1') }),
    false,
    'Users reach a healthy site, but some checks cannot run.',
    'Ns1 is ill.',
  ],
  [
    'a clock is wrong',
    answer({ sites, problems: problem('clock_wrong', 'ns1') }),
    false,
    'Users reach a healthy site, but a clock is wrong.',
    'Ns1 is ill.',
  ],
  [
    'this server is cut off and hears nobody',
    answer({ sites: lost, basis: 'own', problems: problem('cut_off', '') }),
    true,
    'Status unknown: this server is isolated.',
    'Use another server',
  ],
  [
    'no name server is reachable',
    answer({ sites, problems: problem('name_servers_unreachable', 'example.com.') }),
    true,
    'The name servers cannot be reached.',
    '.',
  ],
  [
    'a delegation is gone',
    answer({ sites, problems: problem('zone_unresolvable', 'example.com.') }),
    true,
    'A zone does not resolve.',
    '.',
  ],
  [
    'a site is drained',
    answer({ sites, overrides: [drain] as unknown as StatusBody['overrides'] }),
    false,
    'All users reach a healthy site.',
    'fra is drained by alice: new kernel.',
  ],
  [
    'resolvers may still have the addresses of a lost site',
    answer({ sites: lost, incidents }),
    true,
    'fra is down: new connections may fail until 11:12:44 UTC.',
    'until then',
  ],
  [
    'a site with a title is down',
    answer({
      sites: [site('fra', 2, 'Frankfurt'), site('iad', 0, 'Ashburn')],
      incidents,
      now: second(90),
      problems: problem('site_full', 'iad'),
    }),
    true,
    'Frankfurt is down: new connections go to other sites (a quarter of client networks), and Ashburn is over capacity.',
    'DNS now sends its web traffic to Ashburn and sin. Cached answers have expired.',
  ],
  [
    'two sites are down, with the time and the reason of the one that failed last',
    answer({
      sites: [site('fra', 2), site('iad', 2), site('sin')],
      incidents: [incidentAt('iad', { reason: 'refused', downAt: second(20) }), incidentAt()],
    }),
    true,
    'iad and fra are down: new connections may fail until 11:12:44 UTC.',
    'iad went down at 11:12:20: refused. ',
  ],
  [
    'a lost site comes before one that failed later for one service, and the share is that of one service',
    answer({
      sites: [site('fra', 2), site('ams', 1), site('iad')],
      incidents: [incidentAt('ams', { services: [{ service: 'billing', ...movedTo([]) }] }), incidentAt()],
      now: second(90),
    }),
    true,
    'fra is down; ams is down for billing: new connections go to other sites (a quarter of client networks of web).',
    'fra went down at 11:12:14',
  ],
  [
    'two lost sites move the clients of both',
    answer({ sites: [...lost, site('ams', 2)], incidents: [incidentAt('ams'), incidentAt()], now: second(90) }),
    true,
    'ams and fra are down: new connections go to other sites (half of client networks).',
    'ams went down at 11:12:14',
  ],
  [
    'nobody is sent to a lost site any more',
    answer({ sites: lost, incidents, now: second(90) }),
    true,
    'fra is down: new connections go to other sites (a quarter of client networks).',
    'DNS now sends its web traffic to iad and sin.',
  ],
  [
    'the site that took the clients is too full',
    answer({ sites: lost, incidents, now: second(90), problems: problem('site_full', 'iad') }),
    true,
    'fra is down: new connections go to other sites (a quarter of client networks), and iad is over capacity.',
    'web',
  ],
  [
    'a site fails for one service only',
    answer({ sites: [site('fra', 1), site('iad')], incidents, now: second(90) }),
    true,
    'fra is down for web: new connections go to other sites (a quarter of client networks).',
    'no answer in 2 s. DNS now sends its web traffic to iad and sin. Cached answers have expired.',
  ],
  [
    'a site fails in part, and keeps its clients',
    answer({
      sites: [site('fra', 1)],
      incidents: [incidentAt('fra', { services: [{ service: 'web', ...movedTo([]) }] })],
      now: second(90),
    }),
    true,
    'fra is down for web: no client networks go to other sites.',
    'no answer in 2 s. Cached answers have expired.',
  ],
  [
    'the clients behind a fence have nothing healthy',
    answer({
      sites: lost,
      incidents,
      problems: [{ ...problem('service_unhealthy', 'web in continent:EU')[0]!, service: 'web' }],
    }),
    true,
    'fra is down: users of web in continent:EU reach no healthy site.',
    'Web in continent:EU is ill.',
  ],
  [
    'a service has nothing healthy, whatever else there is',
    answer({ sites: lost, incidents, problems: problem('service_unhealthy', 'web') }),
    true,
    'fra is down: users reach no healthy site.',
    'Web is ill.',
  ],
  [
    'a site is lost with its server and its store, before it says who is affected',
    answer({ sites: lost, incidents, causes, now: second(90), problems: problem('service_unhealthy', 'web') }),
    true,
    'fra is down: users reach no healthy site.',
    'Site fra is lost, with server fra/ns1 and store redis://fra. fra went down at 11:12:14: no answer in 2 s. DNS now sends its web traffic to iad and sin. Web is ill.',
  ],
  [
    'a site is down, without blaming it for a service that is not there',
    answer({ sites: lost, incidents, problems: problem('service_unhealthy', 'api') }),
    true,
    'fra is down, and users of api reach no healthy site.',
    'Api is ill.',
  ],
  [
    'a site is lost although nobody can confirm it',
    answer({ sites, causes, problems: problem('endpoints_unconfirmed', 'fra') }),
    true,
    'fra is unreachable: endpoints at fra cannot be checked.',
    'with server fra/ns1',
  ],
  [
    'a zone has expired',
    answer({ sites, problems: problem('zone_not_refreshed', 'example.org.') }),
    true,
    'Zone example.org. is missing or has expired.',
    'is ill',
  ],
  [
    'a drained site is still answered',
    answer({ sites, problems: problem('service_drained', 'web') }),
    false,
    'Users reach a healthy site, but a drained site still gets traffic.',
    'Web is ill.',
  ],
  [
    'a service has only an alias without addresses',
    answer({ sites, problems: problem('service_unresolved', 'web') }),
    true,
    'Users reach no healthy site.',
    'Web is ill.',
  ],
  [
    'two sites are full',
    answer({ sites, problems: [...problem('site_full', 'iad'), ...problem('site_full', 'fra')] }),
    true,
    'iad and fra are over capacity.',
    'Iad is ill. Fra is ill.',
  ],
  [
    'a service was never up',
    answer({ sites, services: neverUp, problems: problem('service_unhealthy', 'api') }),
    true,
    'Users of api may get errors: no endpoint has ever been up.',
    'health checks are right',
  ],
  [
    'a new server has a broken network',
    answer({ sites, services: neverUp, problems: problem('service_unhealthy', 'api'), basis: 'nobody' }),
    true,
    'Status unknown: no health check reaches any endpoint.',
    'Check the network of this server',
  ],
  [
    'nobody checks',
    answer({ sites, basis: 'nobody' }),
    true,
    'Status unknown: no health check reaches any endpoint.',
    'last known health',
  ],
  [
    'there are no checks',
    answer({ sites, basis: 'nobody', prober: { targets: 0 } as StatusBody['prober'] }),
    false,
    'Status unknown: no health checks are configured.',
    'whether it works or not',
  ],
  [
    'the server starts',
    answer({ sites, ready: false, waitingFor: ['the first verdicts'] }),
    false,
    'This server is starting.',
    'It is waiting for the first verdicts.',
  ],
  ['nothing is configured', answer({ sites: [] }), false, 'There are no sites yet.', '/etc/windrose/windrose.yaml'],
])('the heading says that %s', (_, { isHurt, heading, lead }, hurt, sentence, part) => {
  expect([isHurt, heading]).toEqual([hurt, sentence])
  expect(lead).toContain(part)
})

test('the status is healthy only without any problem and with every endpoint up', () => {
  const storeLost = answer({ sites, problems: problem('stores_lost', 'redis://fra') })
  const oneDown = answer({ sites: [site('fra', 1)] })
  expect([answer({ sites }), storeLost, oneDown].map(({ isHealthy }) => isHealthy)).toEqual([true, false, false])
  expect(storeLost.lead).toContain('1 problem needs attention.')
})

test.each([
  [{ leftAt: second(14) }, /^fra went down for web at .*\. fra passes its checks now/],
  [{}, /^fra passes its checks now/],
])(
  'the headline says of a flapping pool with %j that it works now, and that it went down only if it did',
  (more, lead) => {
    const services = [{ service: 'web', moved: null, isFlapping: true as const, ...more }]
    expect(answer({ sites, incidents: [incidentAt('fra', { services })] })).toMatchObject({
      heading: expect.stringMatching(/^fra is flapping for web: /),
      lead: expect.stringMatching(lead),
    })
  },
)

test('a server that is stopping says so, and does not hide an outage', () => {
  const stopping = { ready: false, waitingFor: ['stopping'] }
  expect(answer({ sites, ...stopping }).heading).toBe('This server is stopping.')
  expect(answer({ sites, ready: false, waitingFor: ['the first verdicts', 'stopping'] }).heading).toBe(
    'This server is stopping.',
  )
  expect(answer({ sites: lost, incidents, ...stopping })).toMatchObject({
    isHurt: true,
    heading: expect.stringMatching(/^fra is down: /),
    lead: expect.stringMatching(/ This server is stopping\.$/),
  })
})

test('the headline does not say that connections may fail at a site that works again', () => {
  const services = [{ service: 'web', moved: null, isFlapping: true as const }]
  const errors = [{ from: second(4), to: second(25) }]
  const { heading, lead } = answer({ sites, incidents: [incidentAt('fra', { services, errors })] })
  expect(heading).toBe('fra is flapping for web: new connections go to other sites.')
  expect(lead).not.toMatch(/have expired/)
})

test('the lead does not say that all endpoints are up while some fail their probes', () => {
  const notes = [{ kind: 'failing_addresses', message: 'service web answers with addresses that fail their probes' }]
  expect(answer({ sites, notes }).lead).toBe('Service web answers with addresses that fail their probes.')
})

test('the lead counts the drains and the lost sites that it does not name', () => {
  expect(answer({ sites, overrides: Array(5).fill(drain) }).lead).toMatch(/ Also in force: 3 more drains\.$/)
  expect(answer({ sites: lost, incidents, causes: Array(3).fill(causes[0]) }).lead).toContain('Also lost: 1 more site.')
})

test('of the services without a healthy endpoint, the one with most queries comes first', () => {
  const queries = { canary: 100, web: 1000 }
  const services = Object.entries(queries).map(([service, units]) => {
    return { service, moved: [], weighted: { by: 'queries', units, moved: [] } }
  })
  const problems = Object.keys(queries).map((subject) => ({ kind: 'service_unhealthy', subject }))
  expect(strandedBy([incidentAt('fra', { services })], { problems })[0].subject).toBe('web')
})
