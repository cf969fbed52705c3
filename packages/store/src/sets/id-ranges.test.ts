import fc from 'fast-check'
import { formatIdRange, hasId, idOfNumber, mergeIdRanges, readIdRanges } from './id-ranges.ts'
import { foldCleared, isCleared, listInForce, mergeSets } from './two-phase-set.ts'

const DAY = 86_400_000
const numbers = (count, step = 1) => Array.from({ length: count }, (_, i) => i * step)
const setOf = (made, cleared, more = {}) => ({
  made: new Map(made.map(idOfNumber).map((id) => [id, { id, createdAt: 1, ...more }])),
  cleared: new Map(cleared.map(idOfNumber).map((id) => [id, { id, by: 'me', at: 1 }])),
})

test('ranges have exactly the ids that were merged, in whatever order, also after they were printed', async () => {
  const range = fc.tuple(fc.nat(40), fc.nat(4)).map(([first, more]) => ({ first, last: first + more, until: 1 + more }))
  await fc.assert(
    fc.property(fc.array(fc.array(range)), (lists) => {
      const merged = lists.reduce(mergeIdRanges, [])
      const isListed = (number) => lists.flat().some(({ first, last }) => first <= number && number <= last)
      expect(numbers(50).filter((number) => hasId(merged, idOfNumber(number)))).toEqual(numbers(50).filter(isListed))
      expect(readIdRanges(lists.flat().toReversed().map(formatIdRange))).toEqual(merged)
      expect(mergeIdRanges(merged, lists.flat())).toBe(merged)
    }),
  )
})

test('malformed ranges are dropped', () => {
  const texts = [null, 7, '', '0000000009-0000000001', '000000000g', '0000000001@x', '0000000005']
  expect(readIdRanges(texts).map(formatIdRange)).toEqual(['0000000005'])
})

test('after eight days cleared overrides are one range, with a gap for one in force, and no backup brings them back', () => {
  const set = setOf(
    numbers(100),
    numbers(100).filter((number) => number !== 16),
  )
  expect(foldCleared(set, 8 * DAY)).toBe(set)
  const folded = foldCleared(set, 9 * DAY)
  expect(folded.gone.map(formatIdRange)).toEqual(['0000000000-000000000f', '0000000011-0000000063'])
  const restored = mergeSets(setOf(numbers(100), []), folded)
  expect(listInForce(restored, 9000 * DAY).map(({ id }) => id)).toEqual(['0000000010'])
  expect(foldCleared(restored, 9000 * DAY)).toEqual(folded)
})

test('only the last 1000 cleared overrides keep their text, also if they would expire in a year', () => {
  const folded = foldCleared(setOf(numbers(3000), numbers(3000), { expiresAt: 365 * DAY }), 2)
  expect([folded.made.size, folded.cleared.size, folded.gone.length]).toEqual([1000, 1000, 1])
  expect(numbers(3000).every((number) => isCleared(folded, idOfNumber(number)))).toBe(true)
})

test('ranges that have expired go, except the last 1000, because the clock may be wrong', () => {
  const folded = foldCleared(setOf(numbers(1500, 2), numbers(1500, 2), { expiresAt: 20 * DAY }), 9 * DAY)
  expect([20, 21].map((days) => foldCleared(folded, days * DAY).gone.length)).toEqual([1500, 1000])
})
