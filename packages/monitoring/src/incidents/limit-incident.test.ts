import { limitIncident } from './limit-incident.ts'

const outage = (seenAt, endedAt?) => ({
  seenAt,
  reason: `reason ${seenAt}`,
  began: { latest: seenAt - 2 },
  ...(endedAt && { ended: { latest: endedAt } }),
})
const WEB = { service: 'web', outages: [outage(5)] }
const seenByShop = (services, upAt?) =>
  limitIncident((service) => service.startsWith('shop'), {
    downAt: 5,
    reason: 'of web',
    upAt,
    services: [WEB, ...services],
  })

test('an incident without an outage of the chosen services is none of theirs', () => {
  expect([seenByShop([]), seenByShop([{ service: 'shop' }])]).toEqual([undefined, undefined])
})

test('a limited incident begins with the last outages of its services that overlap', () => {
  const incident = seenByShop([
    { service: 'shop-early', now: 'over', outages: [outage(10, 20)] },
    { service: 'shop-late', outages: [outage(12, 15), outage(50)] },
    { service: 'shop-first', now: 'over', outages: [outage(11, 14), outage(40, 60)] },
  ])
  expect(incident).toMatchObject({ downAt: 40, firstFailureAt: 38, reason: 'reason 40', upAt: undefined })
  expect(incident.services.map(({ service }) => service)).toEqual(['shop-late', 'shop-first'])
})

test('a limited incident ends when its own services are over, and says how', () => {
  const over = [
    { service: 'shop', now: 'over', outages: [outage(10, 30)] },
    { service: 'shop-old', now: 'over', overAs: 'removed', outages: [outage(15, 20)] },
  ]
  const { upAt, services } = seenByShop(over)
  expect([upAt, services.map(({ now, endedAs }) => [now, endedAs])]).toEqual([
    30,
    [
      [undefined, undefined],
      [undefined, 'removed'],
    ],
  ])
  expect(seenByShop(over, 90).upAt).toBe(90)
})

test('a limited incident is the same object until the incident changes', () => {
  const incident = { services: [WEB] }
  const all = () => true
  expect(limitIncident(all, incident)).toBe(limitIncident(all, incident))
})
