import type { ServiceBody } from '@windrose/api'
import { titlesOf } from '@windrose/messages'
import { describeRest, serviceHeadline } from './headline.ts'

const endpoint = (site: string, verdict: string, disagreeing: object[] = []) =>
  ({ site, target: '192.0.2.1', verdict, disagreeing, flags: [] }) as unknown as ServiceBody['endpoints'][number]

test('a service with thousands of endpoints is judged by all of them, though the list has only some', () => {
  const sites = [
    { site: 'fra', endpoints: 330, up: 0, down: 330 },
    { site: 'iad', endpoints: 330, up: 328, down: 2 },
    { site: 'sin', endpoints: 330, up: 330, down: 0 },
  ]
  const endpoints = Array.from({ length: 100 }, () => endpoint('fra', 'down'))
  expect(serviceHeadline({ service: 'web', sites, endpoints }, String)).toEqual({
    heading: 'web is served from iad and sin.',
    lead: '332 endpoints at fra and iad are down.',
  })
})

test('an endpoint that one vantage cannot reach is named', () => {
  const sites = [{ site: 'sin', endpoints: 1, up: 1, down: 0 }]
  const titleOf = titlesOf([{ name: 'sin', title: 'Singapore' }])
  const endpoints = [endpoint('sin', 'up', [{ vantage: 'eu-west' }])]
  expect(serviceHeadline({ service: 'web', sites, endpoints }, titleOf).lead).toBe(
    'No endpoint is down. Singapore 192.0.2.1 cannot be reached from eu-west, but still counts as up.',
  )
})

test('a table does not call the rows that it leaves out up when some are not', () => {
  expect(describeRest('9,000 more endpoints', 1230, 'not up')).toBe('9,000 more endpoints, 1,230 of them not up.')
  expect(describeRest('900 more endpoints', 0, 'not up')).toBe('900 more endpoints, all up.')
})

test('a service whose only endpoint is drained is not called unhealthy', () => {
  const sites = [{ site: 'fra', endpoints: 1, up: 0, down: 0 }]
  const endpoints = [{ ...endpoint('fra', 'up'), flags: ['drained'] }]
  expect(serviceHeadline({ service: 'admin', sites, endpoints }, String).heading).toBe(
    'admin has only drained endpoints.',
  )
})

test('a service without endpoints says so', () => {
  expect(serviceHeadline({ service: 'web', sites: [], endpoints: [] }, String).heading).toContain('has no endpoints')
})

test('the page of a service says that its pools share their clients', () => {
  const body = { service: 'web', sites: [{ site: 'fra', endpoints: 1, up: 1, down: 0 }], endpoints: [] }
  const notes = ['api', 'web'].map((service) => ({
    kind: 'clients_shared',
    service,
    message: `pools of ${service} share`,
  }))
  expect(serviceHeadline(body, String, [], notes).lead).toBe('No endpoint is down. Pools of web share.')
})

test('the lead counts the degraded and the disputed endpoints that it does not name', () => {
  const sites = [{ site: 'sin', endpoints: 5, up: 5, down: 0 }]
  const endpoints = Array(5).fill({ ...endpoint('sin', 'up', [{ vantage: 'eu-west' }]), flags: ['degraded'] })
  const { lead } = serviceHeadline({ service: 'web', sites, endpoints }, String)
  expect(lead).toContain('Also degraded: 3 more endpoints.')
  expect(lead).toContain('Also unreachable from some vantages: 3 more endpoints.')
})

test('a service is served from the sites that clients get, and names its fallbacks in their order', () => {
  const sites = Object.entries({ fra: 2, sin: 1, iad: undefined, ord: null }).map(([site, standby]) => {
    return { site, endpoints: 1, up: 1, down: 0, standby }
  })
  expect(serviceHeadline({ service: 'api', sites, endpoints: [] }, String)).toEqual({
    heading: 'api is served from iad.',
    lead: 'Fallback: sin, then fra. No endpoint is down.',
  })
})
