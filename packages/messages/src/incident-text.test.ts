import { formatIncident, formatIncidentEnd, largestMove } from './incident-text.ts'
import { incidentAt, movedTo } from './testing/incident.ts'

const [web] = incidentAt().services
const moved = [{ to: 'iad', share: 0.6 }]

test.each([
  [{ by: 'queries', moved }, '60 % of the recent queries of web go to iad'],
  [{ by: 'population', moved }, '60 % of the clients (by population) of web go to iad'],
  [web.weighted, '25 % of the client networks of web go to iad, sin'],
])('an incident says what its share is a share of', (weighted, words) => {
  const incident = incidentAt('fra', { services: [{ ...web, weighted }] })
  expect(formatIncident(incident)).toBe(`site fra is down for web: no answer in 2 s; ${words}`)
})

test('the service that loses most queries speaks for incidents, not the one that loses the largest share', () => {
  const services = [
    { ...web, service: 'api', weighted: { by: 'queries', units: 300, moved: [{ to: 'iad', share: 0.9 }] } },
    { ...web, weighted: { by: 'queries', units: 5000, moved } },
  ]
  expect(largestMove(incidentAt(), incidentAt('sin', { services }))).toMatchObject({ by: 'queries', share: 0.6 })
})

test('an incident does not count clients that get no answer as rerouted', () => {
  const services = [{ ...web, ...movedTo([...moved, { to: null, share: 0.1 }]) }]
  expect(formatIncident(incidentAt('fra', { services }))).toMatch(/; 60 % of .* go to iad; 10 % of .* get no answer$/)
})

test('an incident calls every site by its title if it is given titles', () => {
  const titleOf = (site) => ({ fra: 'Frankfurt', iad: 'Ashburn' })[site] ?? site
  expect(formatIncident(incidentAt(), titleOf)).toMatch(/^site Frankfurt is down for web: .* go to Ashburn, sin$/)
})

test('the end of an incident calls only those services up that were seen up', () => {
  const services = [{ ...web, service: 'old', endedAs: 'removed' }, web, { ...web, service: 'api', endedAs: 'emptied' }]
  expect(formatIncidentEnd(incidentAt('fra', { services }))).toBe(
    'is up again for web, and has no endpoints left for api, and was removed from the configuration of old',
  )
})
