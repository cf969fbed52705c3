import { recordAt } from '../../testing/incident-records.ts'
import { toKeptRecord } from '../records/archive.ts'
import { groupByIncident } from './group-by-incident.ts'

const serversOf = (...records) =>
  groupByIncident(records.map((record) => ({ ...toKeptRecord(record), isLive: false }))).map((group) =>
    group.map(({ server }) => server),
  )
const withId = (id, record) => ({ ...record, incident: { ...record.incident, id } })
const WITNESS = recordAt('ns2', { began: [0, 3], left: 6, ended: [100, 104] })

test('the record of a server that is lost just before the others have their verdict belongs to their incident', () => {
  expect(serversOf(WITNESS, recordAt('ns1', { began: [0, 3], left: 4, saved: 4 }))).toEqual([['ns1', 'ns2']])
})

test('records with the same id are one incident, although one ended before the other began', () => {
  const short = recordAt('ns1', { began: [0, 3], left: 5.1, ended: [5.2, 5.3] })
  const later = recordAt('ns2', { began: [0, 3], left: 5.9, ended: [100, 104] })
  expect(serversOf(withId('fra-5', later), withId('fra-5', short))).toEqual([['ns1', 'ns2']])
})

test.each([
  ['has ended', { began: [0, 3], left: 4, ended: [4, 5] }, 6],
  ['was lost a minute before', { began: [0, 3], left: 4, saved: 4 }, 64],
])('a record that %s does not belong to the next incident', (_, times, left) => {
  const next = recordAt('ns2', { began: [left - 1, left], left, ended: [100, 104] })
  expect(serversOf(next, recordAt('ns1', times))).toEqual([['ns1'], ['ns2']])
})

test('records of other sites, and those of a wrong clock, are other incidents', () => {
  const others = [recordAt('ns1', { site: 'iad', left: 7 }), { ...recordAt('ns3', { left: 8 }), isClockWrong: true }]
  expect(serversOf(WITNESS, ...others)).toEqual([['ns2'], ['ns1'], ['ns3']])
})

test('records that begin together are in the same order on every server', () => {
  const records = ['ns1', 'ns2', 'ns3'].map((server) => recordAt(server))
  expect(serversOf(...records)).toEqual(serversOf(...records.toReversed()))
})
