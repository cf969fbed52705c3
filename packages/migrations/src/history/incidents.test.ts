import { upgradeIncident } from './incidents.ts'

const moved = [{ to: 'iad', share: 0.2 }]

test('moves without weights count by networks, and those that are not computed stay absent', () => {
  expect(upgradeIncident({ isRemoved: false, services: [{ moved }, {}] }).services).toStrictEqual([
    { moved, weighted: { by: 'networks', units: 0, moved } },
    {},
  ])
})

test('the removal of a whole incident is that of each service', () => {
  expect(upgradeIncident({ isRemoved: true, services: [{}] }).services).toEqual([{ endedAs: 'removed' }])
})

test("an incident in today's form stays as it is", () => {
  const weighted = { by: 'queries', units: 7, moved: [{ to: 'iad', share: 0.5 }] }
  const incident = {
    id: 'a',
    isRemoved: false,
    services: [
      { moved, weighted, endedAs: 'forced' },
      { moved, weighted },
    ],
  }
  expect(upgradeIncident(incident)).toStrictEqual(incident)
})
