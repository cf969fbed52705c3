import fc from 'fast-check'
import { SourceRegistry } from './source-registry.ts'
import { SteadyClock } from './steady-clock.ts'
import { readWatermarks } from './tombstone-watermarks.ts'

const DAY = 86_400_000
const open = (...lists) => {
  const registry = new SourceRegistry(new SteadyClock({ wallMs: () => 0, monotonicMs: () => 0 }))
  for (const list of lists) registry.merge([list], 'received')
  return registry
}
const listOf = (source, at, more = {}) => {
  return {
    service: 'web',
    site: 'fra',
    source,
    endpoints: [{ address: '192.0.2.1' }],
    at,
    writtenAt: at,
    server: 'a/a',
    author: '',
    ...more,
  }
}
const sourcesOf = ({ current }) => current.map(({ source }) => source).sort()
const hear = (registry, other) => {
  registry.merge(other.lists, 'received', other.watermarks.marks)
  if (registry.watermarks.isBehind(other.watermarks.marks)) registry.catchUp(other.watermarks.marks, other.lists)
}

test('a backup from before a forgotten removal brings nothing back, and a new server gets the lists that are merely old', () => {
  const backup = [listOf('old', 1), listOf('removed', 2)]
  const fleet = open(...backup, listOf('removed', 3, { endpoints: [] }))
  fleet.forgetOld(32 * DAY)
  expect(fleet.lists).toEqual([backup[0]])
  const restored = open(...backup)
  const added = open()
  for (const [first, other] of [
    [fleet, restored],
    [added, restored],
    [restored, fleet],
    [added, fleet],
  ])
    hear(first, other)
  expect([fleet, restored, added].map(sourcesOf)).toEqual([['old'], ['old'], ['old']])
})

test('a server that has forgotten a removal covers no list of a server that it has not heard since', () => {
  const shared = listOf('shared', 1)
  const first = open(shared, listOf('own', 2))
  const other = open(shared, listOf('gone', 3, { endpoints: [], server: 'b/b' }))
  other.forgetOld(32 * DAY)
  hear(first, other)
  hear(other, first)
  expect([first, other].map(sourcesOf)).toEqual([
    ['own', 'shared'],
    ['own', 'shared'],
  ])
})

test('leases are forgotten after two days, and that covers no other list', () => {
  const lease = listOf('leased', 2, { expiresAt: 1000, isLeasedOnly: true })
  const fleet = open(lease, { ...lease, hasLapsed: true })
  fleet.forgetOld(2 * DAY)
  expect(fleet.lists).toHaveLength(1)
  fleet.forgetOld(3 * DAY)
  hear(fleet, open(lease, listOf('late', 1)))
  expect(fleet.lists.map(({ source }) => source)).toEqual(['late'])
  expect(fleet.nextAt('web/fra/new')).toBe(3)
})

test('marks of any form are read as numbers', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), (body) => Object.values(readWatermarks(body)).every(Number.isSafeInteger)),
  )
})

test('a backup that has marks of its own brings nothing back either, and equal marks repair a damaged disk', () => {
  const fleet = open(listOf('x', 1), listOf('y', 2), listOf('first', 3, { endpoints: [] }))
  fleet.forgetOld(32 * DAY)
  const restored = open(...fleet.lists)
  const damaged = open()
  for (const { watermarks } of [restored, damaged]) watermarks.adopt(fleet.watermarks.marks)
  hear(damaged, fleet)
  fleet.merge([listOf('x', 33 * DAY, { endpoints: [], server: 'b/b' })], 'received')
  fleet.forgetOld(65 * DAY)
  hear(fleet, restored)
  hear(restored, fleet)
  expect([fleet, restored, damaged].map(sourcesOf)).toEqual([['y'], ['y'], ['x', 'y']])
})

test('a mark that would leave no time for new lists is skipped', () => {
  expect(readWatermarks({ 'list a/a': 9e15, 'list b/b': 5 })).toEqual({ 'list b/b': 5 })
})
