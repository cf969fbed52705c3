import { EMPTY_SET } from '@windrose/store'
import { contactWith } from '../../../../fleet/src/testing/contact.ts'
import { TestServer } from '../../../../fleet/src/testing/fleet.ts'
import { at, recordAt } from '../../testing/incident-records.ts'
import { IncidentArchive, parseKeptRecord } from './archive.ts'
import { IncidentRecorder } from './incident-recorder.ts'
import { EVENTS_MAX } from './record.ts'

const { endpointIndex, verdicts, votes } = new TestServer('ns1', []).fleet
const OUTAGE = recordAt('ns1').incident

/** The recorder of ns1, ten seconds after web has failed at fra. Its archive has these records. */
function open(...records) {
  let seconds = 10
  const done = async () => undefined
  const server = {
    id: 'ns1',
    stateDir: '/state',
    answering: {},
    host: { disk: { list: async () => [], makePrivateFolder: done, replace: done, remove: done } },
    lifecycle: { ownsState: { current: true } },
    stateFile: () => ({ load: () => undefined, save: done, settled: done }),
    fleet: {
      ...{ endpointIndex, verdicts, votes, peers: [], problems: { all: [] }, overrides: { set: EMPTY_SET } },
      vantage: 'fra',
      get contact() {
        return contactWith(this.vantage, this.peers)
      },
      clock: { now: () => seconds * 1000, timeMs: () => at(seconds) },
    },
  }
  const archive = new IncidentArchive(server)
  for (const record of records) archive.put(record)
  const files = { follow: () => undefined, read: () => [] }
  const recorder = new IncidentRecorder(server, archive, { files, lists: { files } })
  const beatAt = (time) => {
    seconds = time
    recorder.beat()
  }
  return { server, archive, recorder, beatAt, saved: () => parseKeptRecord(archive.all[0]) }
}

test('a record is saved at once when its incident begins or ends, and ten seconds after another change', () => {
  const { recorder, beatAt, saved } = open()
  recorder.follow([OUTAGE])
  recorder.follow([{ ...OUTAGE, reason: 'refused' }])
  beatAt(19)
  expect([saved().incident.reason, parseKeptRecord(recorder.open[0]).incident.reason]).toEqual(['timeout', 'refused'])
  beatAt(20)
  expect(saved().incident.reason).toBe('refused')
  recorder.follow([{ ...OUTAGE, upAt: at(20) }])
  expect([saved().incident.upAt, recorder.open]).toEqual([at(20), []])
})

test('an open record gets its counts once a minute, and is saved again after an hour without any change', () => {
  const { recorder, beatAt, saved } = open()
  recorder.follow([OUTAGE])
  const savedAfter = (seconds) => {
    beatAt(seconds)
    return saved().savedAt
  }
  expect([69, 70, 3600, 3671].map(savedAfter)).toEqual([10, 70, 70, 3671].map(at))
})

test('a record keeps the servers that were known during the incident, and that the clock was wrong', async () => {
  const { server, recorder, saved } = open()
  const peer = (kind, name) => ({ kind, vantage: 'iad', name })
  server.fleet.peers = [peer('server', 'ns2'), peer('agent', 'probe')]
  server.fleet.problems.all = [{ kind: 'clock_wrong', subject: '' }]
  recorder.follow([OUTAGE])
  server.fleet.peers = [peer('server', 'ns3')]
  server.fleet.problems.all = []
  await recorder.close()
  expect(saved()).toMatchObject({ fleet: ['iad/ns2', 'iad/ns3'], isClockWrong: true })
})

test('a clock that jumps by years deletes no record', () => {
  const { archive, beatAt } = open(recordAt('ns2'))
  for (const days of [730, -730, 4000, 0]) for (let beat = 0; beat < 30; beat++) beatAt(days * 86_400)
  expect([archive.all.length, archive.horizon]).toEqual([1, 0])
})

test('the beats keep the archive within its limits', () => {
  const reason = 'x'.repeat(1_040_000)
  const { archive, beatAt } = open(...Array.from({ length: 33 }, (_, left) => recordAt('ns2', { left, reason })))
  for (let beat = 0; beat < 30; beat++) beatAt(beat)
  expect(archive.all).toHaveLength(32)
})

test('a record has each page, but only the first of the failed attempts to send one', () => {
  const { recorder, saved } = open()
  recorder.follow([OUTAGE])
  const pages = [
    'slack down refused',
    'mail down refused',
    'slack down timeout',
    'slack up timeout',
    'slack up',
    'slack up',
    'slack up refused',
  ]
  for (const text of pages) {
    const [receiver, status, error = null] = text.split(' ')
    for (const id of [OUTAGE.id, 'unknown']) recorder.addPage(id, { at: at(10), receiver, status, text, error })
  }
  expect(saved().pages.map(({ text }) => text)).toEqual(pages.toSpliced(2, 1))
})

test('a record with too many pages has the first ones and the last', async () => {
  const page = (text) => ({ at: at(10), receiver: 'slack', status: 'down', text, error: null })
  const pages = Array.from({ length: EVENTS_MAX }, (_, i) => page(`${i}`))
  const { recorder, saved } = open({ ...recordAt('ns1'), pages })
  await recorder.recall()
  recorder.addPage(OUTAGE.id, page('last'))
  expect(saved().pages.slice(EVENTS_MAX - 2)).toEqual([pages.at(-2), page('last')])
})

test('a new process goes on with the latest open incident of each site, and knows if it was away for long', async () => {
  const { recorder } = open(
    recordAt('ns1', { left: -90 }),
    recordAt('ns1', { left: -6 }),
    recordAt('ns1', { left: -80, ended: [-71, -70] }),
    recordAt('ns1', { left: -5, id: 'iad', site: 'iad' }),
    recordAt('ns2'),
  )
  expect((await recorder.recall()).map(({ id, resumedAt }) => [id, resumedAt])).toEqual([
    ['iad', undefined],
    ['fra--6', at(10)],
    ['fra--80', undefined],
  ])
})

test.each([
  [
    'the first end that another server has watched',
    [recordAt('ns2', { ended: [70, 80] }), recordAt('ns3', { ended: [50, 60] })],
    at(60),
  ],
  ['no end at another site', [recordAt('ns2', { ended: [50, 60], site: 'iad' })], undefined],
  ['no end of its own', [recordAt('ns1', { ended: [50, 60] })], undefined],
  ['no end from a server that was away too', [recordAt('ns2', { ended: [50, 60], resumedAt: at(60) })], undefined],
  ['no end before the incident', [recordAt('ns2', { left: 3, ended: [3, 4] })], undefined],
  ['no end since its return', [recordAt('ns2', { ended: [90, 100] }), recordAt('ns3')], undefined],
])('a server that was away takes %s', (_, records, upAt) => {
  const { findMissedEnd } = open(...records).recorder
  expect([findMissedEnd({ ...OUTAGE, resumedAt: at(100) }), findMissedEnd(OUTAGE)]).toEqual([upAt, undefined])
})

test('a server finds the last record of an incident by its id, unless its own clock is wrong', () => {
  const { server, recorder } = open(recordAt('ns2'), recordAt('ns3', { ended: [100, 104] }))
  expect([recorder.find('fra-4').upAt, recorder.find('fra-5')]).toEqual([at(104), undefined])
  server.fleet.problems.all = [{ kind: 'clock_wrong', subject: '' }]
  expect(recorder.find('fra-4')).toBeUndefined()
})

test('the record of an isolated server gets the servers that have watched all the time, when contact is back', () => {
  const { server, recorder, beatAt, saved } = open()
  const peer = (vantage, ageMs, steady) => ({
    kind: 'server',
    vantage,
    name: 'ns',
    ageMs,
    isAlive: ageMs === 0,
    body: { steady },
  })
  server.fleet.peers = [peer('ams', 9000, 1e6), peer('ord', 9000, 1e6)]
  recorder.follow([OUTAGE])
  for (let second = 12; second < 40; second += 2) beatAt(second)
  expect(saved().watchers).toBeUndefined()
  server.fleet.peers = [peer('ams', 0, 1e6), peer('ord', 0, 5000)]
  for (let second = 40; second < 50; second += 2) beatAt(second)
  expect(saved().watchers).toEqual(['ams/ns'])
})
