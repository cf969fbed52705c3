import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { at, recordAt } from '../../testing/incident-records.ts'
import { toKeptRecord } from '../records/archive.ts'
import { addReportRoutes } from './report-routes.ts'

/** The routes of ns1. The servers in `writing` still write their open records. */
function routesOf(records, { writing = [], unheard = [], peers = [], gaps = [], archive = {} } = {}) {
  const routes = new Map()
  const configuration = { services: [{ name: 'web' }], sites: [{ name: 'iad' }, { name: 'fra', title: 'Frankfurt' }] }
  const all = records.map(toKeptRecord)
  addReportRoutes(
    {
      id: 'ns1',
      routes: { add: (route, handle) => routes.set(route, handle) },
      served: { current: { compiled: { configuration } } },
      host: { clock: new TestClock() },
      fleet: { peers: peers.map((kind) => ({ kind })) },
    },
    {
      archive: { all, ...archive },
      recorder: {
        open: all.filter(({ server }) => server === 'ns1' && writing.includes(server)),
        saveShown: () => undefined,
      },
      exchange: { unheard, isWritten: ({ server }) => server !== 'ns1' && writing.includes(server) },
      costs: {},
      history: { running: { gaps: async () => gaps } },
    },
  )
  return {
    list: (query = {}) => routes.get('GET /api/v1/incidents')(query, { signal: new AbortController().signal }),
    report: (id) => routes.get('GET /api/v1/incidents/{id}')({ id }, {}),
  }
}

const ENDED = { ended: [100, 104] }
const LATE = { began: [null, 2] }

test.each([
  ['its own record, if both are whole', ENDED, ENDED, [], undefined],
  ["another's record, if its own lacks the start", { ...LATE, ...ENDED }, ENDED, [], 'ns2'],
  ["another's record with the end, if its own has only the start", {}, { ...LATE, ...ENDED }, [], 'ns2'],
  ["another's record that is still written, if its own broke off", {}, LATE, ['ns2'], 'ns2'],
  ['its own record while it writes that', LATE, ENDED, ['ns1'], undefined],
])('a server lists an incident by %s', async (_, own, other, writing, recordedBy) => {
  const { incidents } = await routesOf([recordAt('ns2', { ...other, left: 3 }), recordAt('ns1', own)], {
    writing,
  }).list()
  expect(incidents.map((incident) => incident.recordedBy)).toEqual([recordedBy])
})

test('a record that broke off ends when it was last saved, and says so', async () => {
  const listed = async (writing) => (await routesOf([recordAt('ns2', { saved: 50 })], { writing }).list()).incidents
  expect(await listed([])).toMatchObject([{ isEndUnknown: true, upAt: new Date(at(50)).toISOString() }])
  expect((await listed(['ns2'])).map(({ isEndUnknown, upAt }) => [isEndUnknown, upAt])).toEqual([[undefined, null]])
})

test.each([
  ['ns2', ['ams', 'iad'], 'timeout (seen from ams, iad only)'],
  ['ns2', [], 'timeout'],
  ['ns1', ['ams'], 'timeout'],
])('a record of %s that was seen from %j is listed as "%s"', async (server, seenFrom, reason) => {
  expect((await routesOf([{ ...recordAt(server), seenFrom }]).list()).incidents).toMatchObject([{ reason }])
})

test('the list has the newest incidents that lasted until the time asked for', async () => {
  const { list } = routesOf([100, 300, 200].map((left) => recordAt('ns1', { left, ended: [left + 9, left + 10] })))
  const idsOf = async (query) => (await list(query)).incidents.map(({ id }) => id)
  expect([await idsOf({ limit: 1 }), await idsOf({ from: at(210) })]).toEqual([['fra-300'], ['fra-300', 'fra-200']])
})

test('a service that neither the configuration nor a record has is noted', async () => {
  const { list } = routesOf([recordAt('ns1', { services: [{ service: 'gone' }] })])
  const notesOf = async (service) => (await list({ service })).notes
  expect(await Promise.all(['wbe', 'web', 'gone'].map(notesOf))).toEqual([
    ['The configuration has no service "wbe".'],
    [],
    [],
  ])
})

const GAPS = [{ from: at(10), to: at(20) }]

test.each([
  ['a gap of its own while it is alone', { gaps: GAPS, peers: ['agent'] }, 20, ['no record of its own']],
  ['no gap that has ended before', { gaps: GAPS }, 21, []],
  ['no gap that another server fills', { gaps: GAPS, peers: ['server'] }, 0, []],
  ['a server that is not heard', { gaps: GAPS, peers: ['server'], unheard: ['ns2'] }, 0, ['from ns2', 'of its own']],
  ['that records had to make room', { archive: { isFull: true, horizon: at(20) } }, 20, ['lack of room']],
  ['no lack of room before that time', { archive: { isFull: true, horizon: at(20) } }, 21, []],
])('the list notes %s', async (_, state, from, notes) => {
  expect((await routesOf([], state).list({ from: at(from) })).notes).toEqual(
    notes.map((note) => expect.stringContaining(note)),
  )
})

test('a report is found by the id of any server, and has the title of its site', async () => {
  const { report } = routesOf([
    recordAt('ns1', ENDED),
    recordAt('ns2', { ...ENDED, left: 5 }),
    recordAt('ns1', { site: 'ams', id: 'ams-4' }),
  ])
  expect([await report('fra-5'), await report('ams-4')]).toMatchObject([
    { id: 'fra-4', title: 'Frankfurt' },
    { title: 'ams' },
  ])
})

describe('a server that returns while a slow check is still down', () => {
  const fire = (times) => {
    const record = recordAt('ns2', times)
    const [web] = record.incident.services
    return { ...record, incident: { ...record.incident, services: [{ ...web, service: 'api' }, web] } }
  }
  const rest = (times) => recordAt('ns1', { began: [85, 90], left: 90, watchingSince: at(70), ...times })

  test.each([
    ['after its end', ENDED, ENDED, [], at(104), undefined],
    ['while it lasts', {}, {}, ['ns1', 'ns2'], null, undefined],
    ['while only its own record is open', ENDED, {}, ['ns1'], null, 'over'],
    ['whose witness was paused in it', { ended: [100, 104], resumedAt: at(30) }, ENDED, [], at(104), undefined],
  ])('a server that came late lists the whole incident %s', async (_, other, own, writing, upAt, now) => {
    const { incidents } = await routesOf([fire(other), rest(own)], { writing }).list()
    const leftAt = new Date(at(4)).toISOString()
    expect(incidents).toMatchObject([
      {
        id: 'fra-4',
        downAt: leftAt,
        upAt: upAt && new Date(upAt).toISOString(),
        services: [{ service: 'api' }, { service: 'web', leftAt }],
      },
    ])
    expect(incidents[0].services.map((service) => service.now)).toEqual([now, undefined])
  })

  test('the report calls the record of a server that came late incomplete', async () => {
    const { servers } = await routesOf([fire(ENDED), rest(ENDED)]).report('fra-90')
    expect(servers.map(({ record }) => record)).toEqual(['partial', 'whole', 'none'])
  })
})

test.each([
  ['no watching server has a record', ['ns1', 'ns2'], [], true],
  ['no other server was watching', [], [], undefined],
  ['a watching server has a record too', ['ns1', 'ns2'], [{ ...recordAt('ns2', ENDED), watchers: ['ns1'] }], undefined],
  ['a server with contact has a record too', ['ns1'], [recordAt('ns2', ENDED)], undefined],
])(
  'the incident of an isolated server is contradicted only if the others saw none: %s',
  async (_, watchers, others, is) => {
    const { list, report } = routesOf([{ ...recordAt('ns3', ENDED), watchers }, ...others])
    expect((await list()).incidents[0].isContradicted).toBe(is)
    expect((await report('fra-4')).notes.some((note) => note.includes('contradicts'))).toBe(is === true)
  },
)
