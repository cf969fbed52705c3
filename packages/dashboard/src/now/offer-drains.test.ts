import { incidentAt } from '../../../messages/src/testing/incident.ts'
import { offerDrains } from './offer-drains.ts'

const services = [
  { service: 'pay', moved: null, isFlapping: true },
  { service: 'web', moved: null },
]

test.each([
  [['fra'], [], ['site:fra']],
  [['fra'], ['pay/fra'], []],
  [['fra'], ['pay/iad'], ['site:fra']],
  [[], [], ['web/fra', 'pay/fra']],
  [[], ['pay/fra'], ['web/fra']],
])('with the lost sites %j and obstacles for %j, the buttons drain %j', (lost, pools, targets) => {
  const causes = lost.map((subject) => ({ subject }))
  const drainObstacles = pools.map((pool) => pool.split('/')).map(([service, site]) => ({ service, site }))
  const offers = offerDrains(incidentAt('fra', { services }), { sites: [], overrides: [], causes, drainObstacles })
  expect(offers.map(({ target }) => target)).toEqual(targets)
})
