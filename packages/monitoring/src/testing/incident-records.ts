import { createIncidentRecord } from '../incidents/records/record.ts'

export const T = Date.parse('2026-12-17T11:00:00Z')

/** Seconds after T, as epoch milliseconds. */
export const at = (seconds) => (seconds == null ? seconds : T + seconds * 1000)

const boundsOf = ([earliest, latest]) => ({ earliest: at(earliest), latest: at(latest) })

/** The record of a server that has seen web fail at fra. All times are in seconds after T. */
export function recordAt(server, { began = [0, 2], left = 4, ended = undefined, saved = undefined, ...more } = {}) {
  const period = { seenAt: at(left), began: boundsOf(began), ...(ended && { ended: boundsOf(ended) }) }
  const outage = {
    ...period,
    reason: 'timeout',
    isPartial: false,
    isDown: true,
    reach: 0,
    leftAt: at(left),
    ttlMs: 10_000,
  }
  const incident = {
    id: `fra-${left}`,
    site: 'fra',
    services: [{ service: 'web', outages: [outage] }],
    reason: 'timeout',
    firstFailureAt: at(began[1]),
    downAt: at(left),
    worseAt: at(left),
    cachesExpireAt: at(left + 10),
    servers: [],
    full: [],
    upAt: at(ended?.[1]),
    isRemoved: false,
    ...more,
  }
  const record = createIncidentRecord(server, incident, at(saved ?? ended?.[1] ?? left))
  return { ...record, fleet: ['ns1', 'ns2', 'ns3'], traffic: [{ service: 'web', answers: 100 }] }
}
