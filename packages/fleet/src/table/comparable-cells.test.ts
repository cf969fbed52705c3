import { DOWN, FORCED_DOWN, FORCED_UP, PASSIVE, UNKNOWN, UP } from '@windrose/steering'
import { FLAPPING, HOLD, TEAM_DRAIN } from '@windrose/steering/testing/cells'
import { comparedBits } from './comparable-cells.ts'

test.each([
  [UP, 1],
  [{ ...UP, isRejoined: true, isSharing: true, isUnreached: true }, 1],
  [{ ...UP, limit: { reason: 'warming', percent: 10 } }, 1],
  [{ ...UP, limit: FLAPPING }, 3],
  [{ ...UP, limit: { reason: 'shedding', percent: 75 } }, 3],
  [{ ...UP, drain: TEAM_DRAIN }, 5],
  [{ ...UP, drain: HOLD }, 5],
  [{ ...UP, drain: { owner: 'team', percent: 25 } }, 1],
  [{ ...DOWN, isSilent: true, isOutranked: true, isFailoverPending: true }, 2],
  [{ ...DOWN, isDisputed: true }, 34],
  [{ ...DOWN, isFlapping: true }, 35],
  [{ ...PASSIVE, isSteppingDown: true }, 2],
  [{ ...UNKNOWN, failsWith: 'life' }, 0],
  [{ ...UNKNOWN, isStale: true }, 32],
  [{ ...UNKNOWN, isFlapping: true }, 35],
  [FORCED_UP, 9],
  [FORCED_DOWN, 10],
])('servers of all releases compare the cell %j by the number %d', (cell, bits) => {
  expect(comparedBits(cell)).toBe(bits)
})
