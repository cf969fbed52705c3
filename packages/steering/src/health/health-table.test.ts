import { FLAPPING, HOLD } from '../testing/cells.ts'
import { table } from '../testing/fixtures.ts'
import { DOWN, FORCED_DOWN, FORCED_UP, isDrained, PASSIVE, UNKNOWN, UP } from './endpoint-health.ts'
import { createHealthTable, healthOf, isSameState, packHealth, setHealth, unpackHealth } from './health-table.ts'

/** All combinations of the values of some fields. */
const combine = (plain, fields) =>
  Object.entries(fields).reduce(
    (cells, [name, values]) => cells.flatMap((cell) => values.map((value) => ({ ...cell, [name]: value }))),
    [plain],
  )
const BOTH = [false, true]
const LIMITS = [
  undefined,
  FLAPPING,
  ...combine({}, { reason: ['warming', 'recovering'], percent: [10, 25, 50] }),
  ...combine({ reason: 'shedding' }, { percent: [25, 50, 75] }),
]
const STATES = [
  ...combine(UP, { limit: LIMITS, isRejoined: BOTH, isSharing: BOTH, isUnreached: BOTH }),
  ...combine(DOWN, { isFlapping: BOTH, isDisputed: BOTH, isSilent: BOTH, isOutranked: BOTH, isFailoverPending: BOTH }),
  ...combine(PASSIVE, { isSteppingDown: BOTH }),
  ...combine(UNKNOWN, { isFlapping: BOTH, isStale: BOTH, failsWith: [undefined, 'silence', 'error', 'life'] }),
  FORCED_UP,
  FORCED_DOWN,
]
const DRAINS = [undefined, HOLD, ...combine({}, { owner: ['platform', 'team'], percent: [1, 50, 99, 100] })]

test('every state with every drain and stability is read as it was written', () => {
  const cells = STATES.flatMap((state) => combine(state, { drain: DRAINS, stability: [0, 15, 65_534, Infinity] }))
  const health = table(cells, cells.length)
  expect(cells.map((_, row) => healthOf(health, row))).toEqual(cells)
})

test.each([
  [1.9, 1],
  [-5, 0],
  [65_535, Number.POSITIVE_INFINITY],
  [1e9, Number.POSITIVE_INFINITY],
])('a cell with a stability of %d s promises %d s', (stability, read) => {
  expect(unpackHealth(packHealth({ ...UP, stability })).stability).toBe(read)
})

test('cells have the same state if only their stability differs', () => {
  expect(
    [{ stability: 5 }, { isRejoined: true }, { drain: HOLD }].map((other) => isSameState(UP, { ...UP, ...other })),
  ).toEqual([true, false, false])
})

test('a write says whether it has changed the cell', () => {
  const health = createHealthTable(1, ['eu'])
  expect([setHealth(health, 0, UP, 1), setHealth(health, 0, UP, 1), setHealth(health, 0, UP)]).toEqual([
    true,
    false,
    true,
  ])
})

test.each([
  ['the global view', 0, 1, DOWN],
  ['another view', 1, 0, PASSIVE],
  ['a view that the table does not have reads the global one', 2, 1, DOWN],
  ['an endpoint that the table does not have is unknown', 0, 4, { ...UNKNOWN, stability: 0 }],
  ['an endpoint beyond its view is not one of the next view', 0, 3, { ...UNKNOWN, stability: 0 }],
])('healthOf: %s', (_, view, row, cell) => {
  expect(healthOf(table([UP, DOWN, PASSIVE, FORCED_UP], 2), row, view)).toEqual(cell)
})

test('a partial drain counts as a drain only for the cohorts that it moves', () => {
  const health = table([{ ...UP, drain: { owner: 'team', percent: 25 } }], 1)
  const drained = [undefined, 26, 25].map((drainedFrom) => isDrained(healthOf({ ...health, drainedFrom }, 0)))
  expect(drained).toEqual([false, false, true])
})
