import { countMoves, exposedShare, secondsUntilLeft } from './figures.ts'

const trial = { addresses: ['bad', 'good'] }
const [BOTH, GOOD, SPARE] = [['good', 'bad'], ['good'], ['spare']].map((addresses) => ({ addresses, ttl: 15 }))

test('a bad machine gets its share of the users of each answer, and lost queries do not count', () => {
  expect(exposedShare({ trial }, { visits: [BOTH, undefined, BOTH, GOOD, SPARE] })).toBe(0.25)
})

test('a machine is left between the last look that has it and the first that lacks it', () => {
  const secondsOf = (...looks) => secondsUntilLeft({ trial, lookMs: 1000 }, { looks })
  expect([secondsOf(BOTH, BOTH, GOOD), secondsOf(BOTH, undefined, BOTH)]).toEqual([2.5, undefined])
})

test('a lost query is no move', () => {
  expect(countMoves(trial, [SPARE, undefined, SPARE, BOTH, undefined, BOTH, SPARE])).toEqual({ away: 2, back: 1 })
})
