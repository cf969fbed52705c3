import fc from 'fast-check'
import { at, recordAt, T } from '../../../testing/incident-records.ts'
import { printIncident } from '../incident.ts'
import { keep } from '../records/archive.ts'
import { readRecord } from '../records/record.ts'
import { buildReport } from './build-report.ts'

const reportOf = (...records) =>
  buildReport(
    records.map((one) => ({ ...keep(one), isLive: false })),
    'fra',
    at(9999),
  )
const seconds = (time) => time && (Date.parse(time) - T) / 1000
const pair = (bounds) => bounds && [seconds(bounds.earliest), seconds(bounds.latest)]
const timesOf = ({ services: [{ outages }] }) => outages.map(({ began, left, ended }) => [began, left, ended].map(pair))
const WITNESS = recordAt('ns2', { began: [0, 3], left: 5, ended: [100, 104] })

test('a report narrows the bounds of the probes, spans the times of the servers, and adds their answers', () => {
  const report = reportOf(WITNESS, recordAt('ns3', { began: [1, 4], left: 6, ended: [102, 105] }))
  expect(timesOf(report)).toEqual([
    [
      [1, 3],
      [5, 6],
      [102, 104],
    ],
  ])
  const [{ answers, outages }] = report.services
  expect([answers, seconds(outages[0].cachesExpireAt)]).toEqual([200, 16])
  expect(report.servers.map(({ record }) => record)).toEqual(['none', 'whole', 'whole'])
})

test.each([
  ['comes late', { began: [null, 90], left: 90, ended: [90, 104] }],
  ['returns long after the end', { began: [0, 3], left: 5, ended: [3, 5000], resumedAt: at(5000) }],
  ['is lost for good', { began: [0, 3], left: 5, saved: 50 }],
])('a server that %s changes no time of the report, and is marked', (_, times) => {
  const report = reportOf(WITNESS, recordAt('ns1', times))
  expect(timesOf(report)).toEqual(timesOf(reportOf(WITNESS)))
  expect([seconds(report.upAt), report.servers[0].record]).toEqual([104, 'partial'])
})

test('a time that no server has watched has an open bound', () => {
  const report = reportOf(recordAt('ns1', { began: [null, 90], left: 90, saved: 120 }))
  expect(timesOf(report)).toEqual([
    [
      [null, 90],
      [null, 90],
      [120, null],
    ],
  ])
  expect(report).toMatchObject({ upAt: null, notes: ['No server has a record of the end.'] })
})

test('bounds cover both servers if they disagree', () => {
  const [[began]] = timesOf(reportOf(WITNESS, recordAt('ns3', { began: [40, 42], left: 44, ended: [100, 104] })))
  expect(began).toEqual([0, 42])
})

test('a short outage is listed once, although one server has seen its end before another its start', () => {
  const early = recordAt('ns2', { began: [0, 1], left: 1, ended: [2, 3] })
  expect(timesOf(reportOf(early, recordAt('ns3', { began: [1, 4], left: 4, ended: [5, 6] })))).toHaveLength(1)
})

test('an action that several servers have seen is listed once', () => {
  const drain = (second) => ({ at: at(second), by: 'alice', text: 'drain' })
  const report = reportOf(
    { ...WITNESS, actions: [drain(10), drain(20)] },
    { ...recordAt('ns3'), actions: [drain(11), drain(90)] },
  )
  expect(report.actions.map((action) => seconds(action.at))).toEqual([10, 20, 90])
})

test('a record with any one value replaced is refused, or makes a report', () => {
  const value = fc.oneof(fc.jsonValue({ maxDepth: 1 }), fc.constantFrom(undefined, -1, 8.64e15))
  fc.assert(
    fc.property(fc.nat(50), value, (position, other) => {
      let left = position
      const record = readRecord(JSON.stringify(WITNESS, (_, own) => (left-- === 0 ? other : own)))
      if (record !== undefined) expect(reportOf(record, WITNESS).id).toBe(printIncident(record.incident).id)
    }),
    { numRuns: 500 },
  )
  expect([readRecord(JSON.stringify(WITNESS)), readRecord('{'), readRecord('{}')]).toEqual([
    WITNESS,
    undefined,
    undefined,
  ])
})
