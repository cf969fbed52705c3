import fc from 'fast-check'
import { at, recordAt, T } from '../../testing/incident-records.ts'
import { toIncidentBody } from '../incident.ts'
import { toKeptRecord } from '../records/archive.ts'
import { readIncidentRecord } from '../records/record.ts'
import { buildReport } from './build-report.ts'
import { joinPeriods } from './join-periods.ts'

const reportOf = (...records) =>
  buildReport(
    records.map((record) => ({ ...toKeptRecord(record), isLive: false })),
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

test.each(['watchingSince', 'resumedAt'])(
  'the downtime of a server is not counted as time in which it answered with the failed site (%s)',
  (field) => {
    const late = (second) => recordAt('ns1', { began: [85, 90], left: 90, ended: [90, 104], [field]: at(second) })
    expect(timesOf(reportOf(WITNESS, late(70)))).toEqual(timesOf(reportOf(WITNESS)))
    // This one was running at the time of the other's verdict, and did answer.
    expect(timesOf(reportOf(WITNESS, late(4)))[0][1]).toEqual([5, 90])
  },
)

test('a time that no server has watched has an open bound', () => {
  const report = reportOf(recordAt('ns1', { began: [null, 90], left: 90, saved: 120 }))
  expect(timesOf(report)).toEqual([
    [
      [null, 90],
      [null, 90],
      [120, null],
    ],
  ])
  expect(report).toMatchObject({
    upAt: null,
    notes: ['The records break off before the end, so the site may have been down for longer.'],
  })
})

test('bounds cover both servers if they disagree', () => {
  const [[began]] = timesOf(reportOf(WITNESS, recordAt('ns3', { began: [40, 42], left: 44, ended: [100, 104] })))
  expect(began).toEqual([0, 42])
})

test('a short outage is listed once, although one server has seen its end before another its start', () => {
  const early = recordAt('ns2', { began: [0, 1], left: 1, ended: [2, 3] })
  expect(timesOf(reportOf(early, recordAt('ns3', { began: [1, 4], left: 4, ended: [5, 6] })))).toHaveLength(1)
})

test('a site that fails twice within one joined outage has left the answers only after the second failure', () => {
  const twice = (server, earliest) => [
    recordAt(server, { began: [0, 1], left: 3, ended: [6, 7] }),
    recordAt(server, { began: [earliest, 9], left: 15, ended: [48, 49] }),
  ]
  // ns3 cannot probe the site itself, so its bounds reach back into the first failure.
  const [{ outages }] = reportOf(...twice('ns2', 8), ...twice('ns3', 2)).services
  expect(outages.map(({ left, cachesExpireAt }) => [pair(left), seconds(cachesExpireAt)])).toEqual([[[3, 15], 25]])
})

test('an action that several servers have seen is listed once', () => {
  const drain = (second) => ({ at: at(second), by: 'alice', text: 'drain' })
  const report = reportOf(
    { ...WITNESS, actions: [drain(10), drain(20)] },
    { ...recordAt('ns3'), actions: [drain(11), drain(90)] },
  )
  expect(report.actions.map((action) => seconds(action.at))).toEqual([10, 20, 90])
})

test('a record with any one value replaced is refused, or makes a report', async () => {
  const value = fc.oneof(fc.jsonValue({ maxDepth: 1 }), fc.constantFrom(undefined, -1, 8.64e15))
  await fc.assert(
    fc.property(fc.nat(50), value, (position, other) => {
      let left = position
      const record = readIncidentRecord(JSON.stringify(WITNESS, (_, own) => (left-- === 0 ? other : own)))
      if (record !== undefined) expect(reportOf(record, WITNESS).id).toBe(toIncidentBody(record.incident).id)
    }),
    { numRuns: 500 },
  )
  expect([readIncidentRecord(JSON.stringify(WITNESS)), readIncidentRecord('{'), readIncidentRecord('{}')]).toEqual([
    WITNESS,
    undefined,
    undefined,
  ])
})

const withServices = (record, services, traffic = []) => ({
  ...record,
  incident: { ...record.incident, services },
  traffic,
})
const [OUTAGE] = WITNESS.incident.services[0].outages
const unserved = (clients, from, to?) => ({
  clients,
  seenAt: at(from),
  began: { earliest: at(from - 1), latest: at(from) },
  ...(to && { ended: { earliest: at(to - 1), latest: at(to) } }),
})

test('outages are in the order of their beginnings, whichever server has seen them', () => {
  const late = recordAt('ns3', { began: [200, 203], left: 205, ended: [300, 304] })
  expect(timesOf(reportOf(late, WITNESS)).map(([began]) => began)).toEqual([
    [0, 3],
    [200, 203],
  ])
})

test('services come by their time without an address, then by their answers, then by name', () => {
  const services = [
    { service: 'b' },
    { service: 'short', unserved: [unserved('short', 5000, 5010)] },
    { service: 'c' },
    { service: 'a' },
    { service: 'twice', unserved: [unserved('twice', 10, 18), unserved('twice', 50, 58)] },
    { service: 'busy' },
    { service: 'still', unserved: [unserved('still', 9000)] },
  ]
  const report = reportOf(withServices(WITNESS, services, [{ service: 'busy', answers: 1 }]))
  expect(report.services.map(({ service }) => service)).toEqual(['still', 'twice', 'short', 'busy', 'a', 'b', 'c'])
  expect(report.services.at(-1)).toEqual({
    service: 'c',
    reason: 'timeout',
    outages: [],
    unserved: [],
    periodsLeftOut: 0,
    moved: null,
    destinations: [],
    answers: null,
  })
})

test('a service has its last three reasons, its largest move, and its clients in the order of their loss', () => {
  const move = (share) => ({ moved: [{ to: 'iad', share }] })
  const outages = ['a', 'b', 'c', 'd', 'd'].map((reason) => ({ ...OUTAGE, reason }))
  const first = {
    service: 'web',
    outages,
    endedAs: 'forced',
    weighted: move(0.2),
    unserved: [unserved('in EU', 50, 60)],
  }
  const second = { service: 'web', periodsLeftOut: 4, weighted: move(0.1), unserved: [unserved('in US', 10, 20)] }
  const { services } = reportOf(
    withServices(WITNESS, [first]),
    withServices(recordAt('ns3'), [second], [{ service: 'web', answers: 0, moved: move(0.5) }]),
  )
  expect(services).toMatchObject([
    {
      reason: 'b; c; d',
      moved: move(0.5),
      endedAs: 'forced',
      periodsLeftOut: 4,
      unserved: [{ clients: 'in US' }, { clients: 'in EU' }],
    },
  ])
})

test('an outage is partial only if all servers have seen it so', () => {
  const seen = (server, isPartial) =>
    withServices({ ...WITNESS, server }, [{ service: 'web', outages: [{ ...OUTAGE, isPartial }] }])
  const isPartial = (other) => reportOf(seen('ns2', true), seen('ns3', other)).services[0].outages[0].isPartial
  expect([isPartial(true), isPartial(false)]).toEqual([true, false])
})

test('the pages of all servers are listed by time', () => {
  const paged = (record, second) => ({ ...record, pages: [{ at: at(second), receiver: 'slack' }] })
  const { pages } = reportOf(paged(WITNESS, 20), paged(recordAt('ns3'), 10))
  expect(pages.map((page) => [page.server, seconds(page.at)])).toEqual([
    ['ns3', 10],
    ['ns2', 20],
  ])
})

test('an incident has no end while one server still writes its record', () => {
  const group = [
    { ...toKeptRecord(WITNESS), isLive: false },
    { ...toKeptRecord(recordAt('ns3')), isLive: true },
  ]
  expect(buildReport(group, 'fra', at(9999))).toMatchObject({
    upAt: null,
    notes: [],
    services: [{ outages: [{ ended: null }] }],
    servers: [{ record: 'none' }, { record: 'whole' }, { record: 'whole' }],
  })
})

const events = (length) => Array.from({ length }, (_, i) => ({ at: at(i), by: '', text: `${i}` }))

test.each([
  ['all servers saw it from few places', { seenFrom: ['iad'] }, { seenFrom: ['ams'] }, ['from ams and iad only']],
  ['only one saw it from few places', { seenFrom: ['iad'] }, {}, []],
  ['a clock was wrong', { isClockWrong: true }, {}, ['clock']],
  ['a record is full of pages', { pages: events(200) }, {}, ['too many']],
  ['a record is full of actions', { actions: events(100) }, {}, ['too many']],
  ['a record has room left', { pages: events(199), actions: events(99) }, {}, []],
])('a report has these notes if %s', (_, first, other, notes) => {
  const report = reportOf({ ...WITNESS, ...first }, { ...WITNESS, server: 'ns3', ...other })
  expect(report.notes).toEqual(notes.map((note) => expect.stringContaining(note)))
})

test.each([
  ['after the end that another saw leaves the end open', [105], [105, null]],
  ['at that end does not', [104], [100, 104]],
  ['between the ends that two others saw does not', [105, [102, 106]], [102, 104]],
])('a record that breaks off %s', (_, [saved, ended], bounds) => {
  const lost = recordAt('ns1', { began: [0, 3], left: 5, saved })
  const others = ended === undefined ? [] : [recordAt('ns3', { began: [0, 3], left: 5, ended })]
  expect(timesOf(reportOf(WITNESS, lost, ...others))[0][2]).toEqual(bounds)
})

test('a server that has seen two outages where another has seen one gives the start of the first and the end of the last', () => {
  const parts = [
    { began: [1, 2], left: 4, ended: [40, 42] },
    { began: [50, 52], left: 54, ended: [101, 103] },
  ]
  const outages = parts.map((times) => recordAt('ns3', times).incident.services[0].outages[0])
  const twice = withServices(recordAt('ns3', parts[1]), [{ service: 'web', outages }])
  expect(timesOf(reportOf(WITNESS, twice))).toEqual([
    [
      [1, 2],
      [4, 54],
      [101, 103],
    ],
  ])
})

test('servers that find a pool unreliable some seconds apart report one outage', () => {
  const seen = [0, 8000].map((seenAt) => ({
    server: `ns${seenAt}`,
    awayUntil: [],
    seenAt,
    began: { earliest: null, latest: seenAt },
    ended: { earliest: seenAt, latest: 300_000 },
    isUnreliable: true,
  }))
  expect(joinPeriods(seen)).toHaveLength(1)
})

test('a report takes the destinations from a whole record, or else from each record in turn', () => {
  const wentTo = (record, ...periods) => {
    record.incident.services[0].destinations = periods.map(([from, to, site]) => {
      return { from: at(from), to: at(to), by: 'networks', units: 1, moved: [{ to: site, share: 1 }] }
    })
    return record
  }
  const lost = wentTo(recordAt('ns1', { saved: 40 }), [4, undefined, 'iad'])
  const late = wentTo(
    recordAt('ns2', { began: [null, 30], left: 30, ended: [100, 104] }),
    [30, 50, 'iad'],
    [50, 104, 'sin'],
  )
  const whole = wentTo(recordAt('ns3', { ended: [100, 104] }), [5, 90, 'iad'], [90, 104, 'sin'])
  const read = (...records) => {
    const [{ destinations, moved }] = reportOf(...records).services
    return [
      ...destinations.map((period) => `${seconds(period.from)}-${seconds(period.to)} ${period.moved[0].to}`),
      moved.moved[0].to,
    ]
  }
  expect(read(lost, late)).toEqual(['4-50 iad', '50-104 sin', 'sin'])
  expect(read(lost, late, whole)).toEqual(['5-90 iad', '90-104 sin', 'iad'])
  whole.incident.services[0].destinations[0].moved = []
  expect(reportOf(whole).services[0].moved.moved).toEqual([{ to: 'sin', share: 1 }])
})

test('a stored record without periods still has its largest move', () => {
  const moved = { by: 'queries', units: 9, moved: [{ to: 'iad', share: 0.5 }] }
  const [service] = reportOf({ ...WITNESS, traffic: [{ service: 'web', answers: 1, moved }] }).services
  expect(service).toMatchObject({ moved, destinations: [] })
})
