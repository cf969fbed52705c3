import { detectionMs, markUnready, TargetState } from '@windrose/health'
import { plainHealth, setHealth, Verdict } from '@windrose/steering'
import { BEAT_MS } from '@windrose/system'
import { indexEndpoints } from '../table/endpoint-index.ts'
import { createTable } from '../table/table.ts'
import { configurationFor, TCP } from '../testing/fleet.ts'
import { AbsentEndpoints } from './absent-endpoints.ts'
import { HealthRecords } from './records/records.ts'

const SILENT = { isUp: false, reason: 'no connection within 500 ms', isSilent: true }
const REFUSED = { isUp: false, reason: 'connection refused' }
const MARGIN = BEAT_MS + detectionMs(TCP)

/** Each step is a time and what is seen of the endpoint at fra, while iad is up. Returns whether fra is then absent. */
function isAbsentAfter(steps, check = TCP) {
  const configuration = configurationFor({ check })
  const index = indexEndpoints(configuration, createTable(configuration))
  const absent = new AbsentEndpoints()
  const { rows } = new HealthRecords(configuration)
  const [fra, iad] = index.endpoints
  const rowOf = (state) => new Uint8Array(2).fill(TargetState[state])
  for (const [
    now,
    { verdict = 'down', vote = verdict, failure, seen = 'none', seenAt = now, other = 'up', phase, isUnready },
  ] of steps) {
    setHealth(index.table.health, 1, plainHealth(Verdict[other]))
    const endpoints = [isUnready ? { ...fra, rule: markUnready(fra.rule, 'not ready') } : fra, iad]
    rows[0].memory = { verdict: TargetState[verdict] }
    absent.note(fra, rows[0], now)
    absent.update({ ...index, endpoints }, rows, {
      now,
      contact: { phase },
      states: [rowOf(vote)],
      seenUp: rowOf(seen),
      seenUpAt: () => seenAt,
      failureOf: () => failure,
    })
  }
  return rows[0].absence !== undefined
}

const silent = (more = {}) => ({ failure: SILENT, ...more })
const ALL_DOWN = silent({ other: 'down' })
const OUTVOTED = [1000, silent({ seen: 'up' })]
const BURNT = [
  [1000, silent()],
  [1000 + MARGIN, silent()],
]

test.each([
  ['has given no packet back for a check time', 'is absent', BURNT, true],
  ['has just fallen silent while another is up', 'is absent', [[0, silent()]], true],
  [
    'has been silent for 30 s while another only responds',
    'is absent',
    [
      [0, ALL_DOWN],
      [30_000, ALL_DOWN],
    ],
    true,
  ],
  [
    'has been silent for less time while another only responds',
    'is not absent',
    [
      [0, ALL_DOWN],
      [29_999, ALL_DOWN],
    ],
    false,
  ],
  [
    'is silent while nothing is known to respond',
    'is not absent',
    [
      [0, silent({ other: 'unknown' })],
      [60_000, silent({ other: 'unknown' })],
    ],
    false,
  ],
  [
    'has refused a connection between two silences',
    'is not absent',
    [
      [0, ALL_DOWN],
      [1, { failure: REFUSED }],
      [30_000, ALL_DOWN],
    ],
    false,
  ],
  [
    'is silent while this server is cut off',
    'is not absent',
    [
      [0, silent({ phase: 'cut' })],
      [MARGIN, silent({ phase: 'cut' })],
    ],
    false,
  ],
  [
    'is down for no known reason',
    'is not absent',
    [
      [0, {}],
      [MARGIN, {}],
    ],
    false,
  ],
  ['was absent, and has no reason now', 'stays absent', [...BURNT, [90_000, {}]], true],
  ['was absent, and is seen up somewhere', 'is no longer absent', [...BURNT, [90_000, silent({ seen: 'up' })]], false],
  ['is seen up somewhere while another is up', 'is not absent', [OUTVOTED], false],
  [
    'was seen up only before the other failed',
    'is absent',
    [OUTVOTED, [2000, { ...ALL_DOWN, seen: 'up', seenAt: 900 }]],
    true,
  ],
  [
    'is still seen up after the other has failed',
    'is not absent',
    [OUTVOTED, [2000, { ...ALL_DOWN, seen: 'up' }]],
    false,
  ],
  ['loses its last "up" just as the other fails', 'is absent', [OUTVOTED, [2000, ALL_DOWN]], true],
  ['was absent, and is up', 'is no longer absent', [...BURNT, [90_000, { verdict: 'up' }]], false],
  ['has failed every probe', 'is absent', [[0, { verdict: 'none', failure: REFUSED }]], true],
  ['has not been probed', 'is not absent', [[0, { verdict: 'none' }]], false],
  [
    'has failed every probe, and is not ready',
    'is absent',
    [[0, { vote: 'none', failure: REFUSED, isUnready: true }]],
    true,
  ],
  ['refuses connections, and is not ready', 'is not absent', [[0, { failure: REFUSED, isUnready: true }]], false],
  ['was up once, and has lost its votes', 'is not absent', [[0, { vote: 'none', failure: REFUSED }]], false],
])('an endpoint that %s %s', (_, __, steps, isAbsent) => {
  expect(isAbsentAfter(steps)).toBe(isAbsent)
})

test('an endpoint that has never pushed is absent after its ttl', () => {
  const isAbsentAt = (now) =>
    isAbsentAfter(
      [
        [1000, { verdict: 'none' }],
        [now, { verdict: 'none' }],
      ],
      { ...TCP, type: 'push', ttlMs: 60_000 },
    )
  expect([isAbsentAt(60_999), isAbsentAt(61_000)]).toEqual([false, true])
})
