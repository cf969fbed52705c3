import { incidentAt, second } from '../../../messages/src/testing/incident.ts'
import { userImpact } from './user-impact.ts'

const rerouted = { service: 'web', periods: [{ from: second(14), to: null, moved: [{ to: 'iad', share: 0.25 }] }] }
const rows = (now: number, incident = {}, status = {}): readonly string[] =>
  userImpact(incidentAt('fra', { rerouted, ...incident }), {
    sites: [],
    problems: [],
    servers: [],
    now: second(now),
    ...status,
  }).map(({ name, verdict, detail }) => `${name}: ${verdict} ${detail}`.trim())

test('an incident is described by its effect on users, then by the reaction of DNS', () => {
  expect(rows(30)).toEqual([
    'Errors: Ongoing for 26 s. Up to 25.3 % of client networks of web',
    'Rerouted: Ongoing for 16 s. 25.3 % of client networks of web',
    'DNS: First failover at 11:12:14, caches expire in 14 s',
  ])
  expect(rows(434, { full: [{ site: 'iad', since: second(50), until: null }] })).toEqual([
    'Errors: Ended for new connections by 11:12:44. Up to 25.3 % of client networks of web',
    'Rerouted: Ongoing for 7 min. 25.3 % of client networks of web',
    'iad over capacity: Ongoing for 6 min.',
    'DNS: First failover at 11:12:14, caches expired',
  ])
})

test('errors go on after caches have expired while a service of the site has no healthy endpoint', () => {
  const problems = [{ kind: 'service_unhealthy', subject: 'web' }]
  const services = [
    { service: 'web', moved: null, leftAt: null, keptAt: second(14) },
    { service: 'api', moved: null, leftAt: second(14) },
  ]
  const shown = rows(64, { services, errors: [{ from: second(4), to: null }] }, { problems })
  expect([shown[0], shown.at(-1)]).toEqual([
    'Errors: Ongoing for 60 s. Users of web',
    'DNS: Last change at 11:12:14, still in the answers of web',
  ])
})

test('errors go on while a server still answers with the site, unless that server is lost too', () => {
  const incident = { servers: [{ server: 'fra/ns1', answersChangedAt: null }] }
  const errors = (state) => rows(64, incident, { servers: [{ vantage: 'fra', name: 'ns1', state }] })[0]
  expect(errors('voting')).toMatch(/^Errors: Ongoing/)
  expect(errors('silent')).toMatch(/^Errors: Ended/)
})

test('a site that was over capacity several times has one row with a bar for each time', () => {
  const full = [50, 60, 70].map((at) => ({ site: 'iad', since: second(at), until: second(at + 2) }))
  const status = { sites: [], problems: [], servers: [], now: second(90) }
  const row = userImpact(incidentAt('fra', { full }), status).find(({ name }) => name === 'iad over capacity')
  expect([row?.bars.length, row?.verdict]).toEqual([3, 'Lasted 6 s.'])
})

test('the reaction of DNS has the time of the slowest service, and none if no client had a better site', () => {
  const dns = (...times) =>
    rows(50, { services: times.map((leftAt) => ({ service: 'web', moved: null, leftAt })) }).at(-1)
  expect(dns(second(34), second(14), null)).toMatch(/^DNS: Last failover at 11:12:34/)
  expect(dns(null)).toBe('DNS: In the answers: no client has a better site')
})

test('errors that begin again get a bar of their own, and end when the clients have a healthy site', () => {
  const services = [{ service: 'tax', moved: null, unserved: ['tax'] }]
  const until = (to) => ({
    services,
    errors: [
      { from: second(4), to: second(44) },
      { from: second(90), to },
    ],
  })
  const status = { sites: [], problems: [], servers: [], now: second(100) }
  const [{ bars, verdict }] = userImpact(incidentAt('fra', until(null)), status)
  expect([bars.map(({ from, to }) => (to - from) / 1000), verdict]).toEqual([[40, 10], 'Ongoing for 10 s.'])
  expect(rows(400, until(second(120)))[0]).toBe(
    'Errors: Ended for new connections by 11:14:00. Users of tax had no healthy site',
  )
})
