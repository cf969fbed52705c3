import { TargetState } from '@windrose/health'
import { FORCED_DOWN, setHealth } from '@windrose/steering'
import { NO_END } from '@windrose/system'
import { fixture } from '../../../../steering/src/testing/fixtures.ts'
import { createEndpointRecord } from './endpoint-record.ts'
import { createPoolRecord, isPoolExcused } from './pool-record.ts'
import { updatePool } from './update-pool.ts'

/** The record after each list of verdicts. They are a second apart, from 1000 on. */
function play(lists, { minHealthy, change = () => {} } = {}) {
  const record = createPoolRecord('web/fra', 'fra')
  return lists.map((fra, i) => {
    const { service, health } = fixture({ fra })
    const pool = { ...service.pools[0], minHealthy }
    const rows = pool.endpoints.map((endpoint) => createEndpointRecord(endpoint, record))
    change(rows, i, health)
    updatePool(
      record,
      { service: { ...service, pools: [pool] }, position: 0, health, rows, now: 1000 * (i + 1) },
      i === 0,
    )
    return { ...record }
  })
}

test.each([
  ['all its endpoints are up', ['U', 'U v6'], false],
  ['it is down', ['D', 'D'], false],
  ['an endpoint without a verdict decides', ['U', 'D', 'D', '?'], true],
  ['it is empty', [], true],
  ['one family has no verdict', ['U', '? v6'], true],
])('whether a server may have missed the fall of a pool if %s', (_, fra, expected) => {
  expect(play([fra])[0].unknownUntil === NO_END).toBe(expected)
})

test('a new pool that has never had enough up fails when it loses all that were up', () => {
  const records = play([[], ['D', 'D', 'D'], ['U', 'D', 'D'], ['D', 'D', 'D'], ['D']])
  expect(
    records.map(({ failure, ipv4: { state, since, servedUntil } }) => [failure, state, since, servedUntil]),
  ).toEqual([
    [undefined, 'empty', 1000, -NO_END],
    [undefined, 'starting', 2000, -NO_END],
    [undefined, 'starting', 2000, NO_END],
    ['down', 'down', 4000, 4000],
    ['down', 'down', 4000, 4000],
  ])
})

test('a pool that is too small from its first step on is undersized, until it has once been large enough', () => {
  const records = play([['U'], ['U'], ['U', 'U'], ['U']], { minHealthy: 2 })
  expect(records.map(({ failure }) => failure)).toEqual(['undersized', 'undersized', undefined, 'small'])
})

test.each([
  ['all its endpoints are kept out', ['U', 'U'], { keptOutUntil: NO_END }, 2, true],
  ['only one is kept out', ['U', 'U'], { keptOutUntil: NO_END }, 1, false],
  ['its dead endpoint is in maintenance', ['D', 'U'], { maintenanceUntil: 9000 }, 1, true],
  ['another one is dead too', ['D', 'D'], { maintenanceUntil: 9000 }, 1, false],
  ['it is empty', [], {}, 0, false],
])('whether a pool is excused if %s', (_, fra, fields, count, expected) => {
  const change = (rows) => rows.slice(0, count).map((row) => Object.assign(row, fields))
  expect(isPoolExcused(play([fra], { change })[0])).toBe(expected)
})

test('a pool remembers that an operator has ended its service, until it serves again', () => {
  const change = ([row], step, health) => {
    if (step !== 1) return
    row.memory = { verdict: TargetState.up }
    setHealth(health, 0, FORCED_DOWN)
  }
  const records = play([['U'], ['U'], ['D'], ['U'], ['D']], { change })
  expect(records.map(({ ipv4 }) => ipv4.wasForcedDown)).toEqual([false, true, true, false, false])
})
