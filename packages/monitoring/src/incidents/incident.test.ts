import { at, recordAt } from '../testing/incident-records.ts'
import { toIncidentBody } from './incident.ts'

const time = (seconds) => new Date(at(seconds)).toISOString()

test('a printed incident has its times as text, and null for those that have not come', () => {
  const { incident } = recordAt('ns1', {
    resumedAt: at(9),
    servers: [{ server: 'ns2', answersChangedAt: at(5) }, { server: 'ns3' }],
    full: [
      { site: 'iad', since: at(6), until: at(7) },
      { site: 'ams', since: at(8) },
    ],
    services: [
      { service: 'web', outages: [{ leftAt: at(4) }], unserved: [{ clients: 'web' }, { clients: 'web' }] },
      { service: 'api', joinedAt: at(70), partialUntil: null, outages: [{}], overAs: 'forced', periodsLeftOut: 0 },
      { service: 'db', partialUntil: at(80), moved: [] },
    ],
  })
  expect(toIncidentBody(incident)).toEqual({
    id: 'fra-4',
    site: 'fra',
    reason: 'timeout',
    firstFailureAt: time(2),
    downAt: time(4),
    cachesExpireAt: time(14),
    upAt: null,
    isRemoved: false,
    servers: [
      { server: 'ns2', answersChangedAt: time(5) },
      { server: 'ns3', answersChangedAt: null },
    ],
    full: [
      { site: 'iad', since: time(6), until: time(7) },
      { site: 'ams', since: time(8), until: null },
    ],
    services: [
      { service: 'web', moved: null, leftAt: time(4), unserved: ['web'] },
      { service: 'api', moved: null, joinedAt: time(70), partialUntil: null, leftAt: null },
      { service: 'db', moved: [], partialUntil: time(80) },
    ],
  })
})
