import fc from 'fast-check'
import {
  DOWN,
  FORCED_DOWN,
  FORCED_UP,
  FULL_DRAIN,
  PASSIVE,
  RAMP_PERCENTS,
  SHEDDING_PERCENTS,
  UNKNOWN,
  UP,
} from '../health/endpoint-health.ts'
import { healthOf, setHealth } from '../health/health-table.ts'

export const TEAM_DRAIN = { owner: 'team', percent: 100 }
export const HOLD = { owner: 'hold', percent: 100 }
export const FLAPPING = { reason: 'flapping', percent: 0 }

/** Changes some fields of an endpoint's global cell. */
export function markEndpoint(table, row, fields) {
  setHealth(table, row, { ...healthOf(table, row), ...fields })
}

/** A cell with a partial drain, by the owner of the drain that it has. A full drain stays, and 0 percent change nothing. */
export function withPartialDrain(cell, percent) {
  return percent === 0 || cell.drain?.percent === 100
    ? cell
    : { ...cell, drain: { ...FULL_DRAIN, ...cell.drain, percent } }
}

/** The global cells of a table. */
export function globalCells(table) {
  return Array.from({ length: table.endpoints }, (_, row) => healthOf(table, row))
}

const seldom = (odds) => fc.nat(odds).map((drawn) => drawn === odds)
const limitsOf = (reason, percents) => percents.map((percent) => ({ reason, percent }))
const LIMITS = [
  ...limitsOf('warming', RAMP_PERCENTS),
  ...limitsOf('recovering', RAMP_PERCENTS),
  ...limitsOf('shedding', SHEDDING_PERCENTS),
]

const marked = (plain, marks) => fc.record(marks).map((drawn) => ({ ...plain, ...drawn }))

const anyState = fc.oneof(
  {
    weight: 9,
    arbitrary: marked(UP, {
      limit: fc.oneof(
        { weight: 4, arbitrary: fc.constant(undefined) },
        { weight: 2, arbitrary: fc.constant(FLAPPING) },
        { weight: 3, arbitrary: fc.constantFrom(...LIMITS) },
      ),
      isRejoined: seldom(2),
      isSharing: seldom(6),
    }).map((cell) => (cell.limit?.percent > 0 ? { ...cell, isSharing: false } : cell)),
  },
  {
    weight: 5,
    arbitrary: marked(DOWN, {
      isFlapping: seldom(9),
      isDisputed: seldom(4),
      isSilent: seldom(5),
      isOutranked: seldom(2),
    }),
  },
  { weight: 2, arbitrary: marked(PASSIVE, { isSteppingDown: fc.boolean() }) },
  {
    weight: 3,
    arbitrary: marked(UNKNOWN, {
      isFlapping: seldom(9),
      isStale: seldom(4),
      failsWith: fc.constantFrom(undefined, undefined, undefined, undefined, 'silence', 'error', 'life'),
    }),
  },
  { weight: 3, arbitrary: fc.constantFrom(FORCED_UP, FORCED_DOWN) },
)

/** Cells in all states, mostly without a drain. None is unreached, partly drained, or awaits a failover. */
export const anyCell = fc
  .record({
    cell: anyState,
    drain: fc.constantFrom(...Array(9).fill(undefined), FULL_DRAIN, FULL_DRAIN, HOLD, TEAM_DRAIN),
    stability: fc.oneof(fc.nat(400), fc.constant(Number.POSITIVE_INFINITY)),
  })
  .map(({ cell, ...rest }) => ({ ...cell, ...rest }))

/** Like `anyCell`, but also with those marks. */
export const anyMarkedCell = fc
  .tuple(anyCell, fc.boolean(), fc.constantFrom(0, 0, 1, 50))
  .map(([cell, isMarked, percent]) =>
    withPartialDrain({ ...cell, isUnreached: isMarked, isFailoverPending: isMarked }, percent),
  )
