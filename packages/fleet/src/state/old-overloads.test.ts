import { dropOldOverloads } from './old-overloads.ts'

test.each([
  ['a restart', 60_000, true],
  ['a start of a server that has never read a store', undefined, true],
  ['some hours', 3 * 3_600_000, false],
])('saved overloads after %s', (_, awayMs, isKept) => {
  const saved = { currentAt: awayMs && 1e12 - awayMs, unreliable: { moves: {}, overloads: { web: {} } } }
  expect(dropOldOverloads(saved, 1e12).unreliable).toEqual({ moves: {}, overloads: isKept ? { web: {} } : undefined })
})
