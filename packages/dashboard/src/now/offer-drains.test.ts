import { incidentAt } from '../../../api/src/testing/incident.ts'
import { offerDrains } from './offer-drains.ts'

const incident = incidentAt('fra', { services: ['pay', 'web'].map((service) => ({ service, moved: null })) })

test.each([
  [['fra'], [], ['site:fra']],
  [['fra'], ['pay'], []],
  [['fra'], ['pay in continent:EU'], []],
  [[], [], ['pay/fra', 'web/fra']],
  [[], ['pay in continent:EU'], ['web/fra']],
])('with the lost sites %j and no address for %j, the buttons drain %j', (lost, unserved, targets) => {
  const causes = lost.map((subject) => ({ subject }))
  const problems = unserved.map((subject) => ({ kind: 'service_unhealthy', subject }))
  const offers = offerDrains(incident, { sites: [], overrides: [], incidents: [incident], causes, problems })
  expect(offers.map(({ target }) => target)).toEqual(targets)
})
