import type { Override } from '@windrose/overrides'
import { drainAfterFall } from '@windrose/overrides'
import fc from 'fast-check'
import { EMPTY_SET, listInForce, listPlanned, mergeSets, type TwoPhaseSet, tidySet } from './two-phase-set.ts'

const DAY = 86_400_000
const made = (id: string, expiresAt?: number): Override => {
  const end = expiresAt === undefined ? {} : { expiresAt }
  return {
    id,
    target: { kind: 'site', site: 'fra' },
    action: 'drain',
    reason: 'work',
    author: 'me',
    createdAt: 0,
    ...end,
  }
}
const setOf = (ids: readonly string[], cleared: readonly string[] = []): TwoPhaseSet<Override> => ({
  made: new Map(ids.map((id) => [id, made(id)])),
  cleared: new Map(cleared.map((id) => [id, { id, by: 'me', at: 1 }])),
})
const inForce = (set: TwoPhaseSet<Override>, at = 10): string =>
  listInForce(set, at)
    .map(({ id }) => id)
    .join()

test('a second drain does not replace the first: both are in force until the last one expires', () => {
  const both: TwoPhaseSet<Override> = {
    made: new Map([
      ['a', made('a')],
      ['b', made('b', 5)],
    ]),
    cleared: new Map(),
  }
  expect([inForce(both, 4), inForce(both, 5)]).toEqual(['a,b', 'a'])
})

test('an override that starts later is planned until then, unless it is cleared before', () => {
  const later = { ...made('a', 50), startsAt: 20 }
  const set: TwoPhaseSet<Override> = { made: new Map([['a', later]]), cleared: new Map() }
  const planned = (at: number, known = set) => listPlanned(known, at).length
  expect([19, 20, 50].map((at) => [planned(at), inForce(set, at)])).toEqual([
    [1, ''],
    [0, 'a'],
    [0, ''],
  ])
  expect(planned(19, mergeSets(set, setOf([], ['a'])))).toBe(0)
})

test('a cleared override never comes back, in whatever order sets are merged', async () => {
  const ids = fc.subarray(['a', 'b', 'c', 'd'])
  const sets = fc.array(
    fc.tuple(ids, ids).map(([live, gone]) => setOf(live, gone)),
    { maxLength: 5 },
  )
  await fc.assert(
    fc.property(sets, fc.gen(), (all, draw) => {
      const merged = all.reduce(mergeSets, EMPTY_SET)
      const shuffled = [...all, ...all].sort(() => draw(fc.nat, 1) - 0.5).reduce(mergeSets, EMPTY_SET)
      expect(inForce(shuffled)).toBe(inForce(merged))
      const cleared = new Set(all.flatMap(({ cleared: gone }) => [...gone.keys()]))
      expect(listInForce(merged, 10).some(({ id }) => cleared.has(id))).toBe(false)
    }),
  )
})

test('a merge that adds nothing returns the same object', () => {
  const set = setOf(['a'], ['b'])
  expect(mergeSets(set, setOf(['a']))).toBe(set)
})

test('an override and its clearing are removed when 1000 later ones have expired a day ago; without an expiry they are kept', () => {
  const set: TwoPhaseSet<Override> = {
    made: new Map([
      ['a', made('a', 100)],
      ['b', made('b')],
    ]),
    cleared: setOf([], ['a', 'b']).cleared,
  }
  expect(tidySet(set, 100 + 1000 * DAY)).toBe(set)
  const later = Array.from({ length: 1000 }, (_, i) => [`later${i}`, made(`later${i}`, 101)] as const)
  const many = { ...set, made: new Map([...set.made, ...later]) }
  expect(tidySet(many, 100 + DAY)).toBe(many)
  const tidied = tidySet(many, 101 + DAY)
  expect([tidied.made.size, tidied.made.has('a'), [...tidied.cleared.keys()]]).toEqual([1001, false, ['b']])
})

test('of cleared overrides without an expiry only the last 1000 keep their text, and a tidied set still clears the others', () => {
  const ids = Array.from({ length: 1200 }, (_, i) => `${i}`)
  const full: TwoPhaseSet<Override> = {
    made: setOf([...ids, 'live']).made,
    cleared: new Map(ids.map((id, at) => [id, { id, by: 'me', at }])),
  }
  const tidied = tidySet(full, DAY)
  expect([...tidied.made.keys()]).toEqual([...ids.slice(200), 'live'])
  expect([...tidied.cleared.keys()]).toEqual(ids)
  expect(tidied.cleared.get('199')).toEqual({ id: '199', by: '', at: 0 })
  expect(tidySet(tidied, DAY)).toBe(tidied)
  // A server that was offline still has one of the others.
  const merged = mergeSets(setOf(['7']), tidied)
  expect(inForce(merged)).toBe('live')
  expect(tidySet(merged, DAY).made).toEqual(tidied.made)
})

test('all servers that see a pool fail create the same drain, and a new one after that was cleared', () => {
  const pool = { service: 'db', site: 'fra' }
  const first = drainAfterFall(pool, EMPTY_SET, 1)!
  expect(drainAfterFall(pool, EMPTY_SET, 2)!.id).toBe(first.id)
  const fallen = { made: new Map([[first.id, first]]), cleared: new Map() }
  expect(drainAfterFall(pool, fallen, 3)).toBeUndefined()
  const cleared = { ...fallen, cleared: new Map([[first.id, { id: first.id, by: 'me', at: 4 }]]) }
  expect(drainAfterFall(pool, cleared, 5)!.id).not.toBe(first.id)
  expect(drainAfterFall({ ...pool, site: 'iad' }, EMPTY_SET, 1)!.id).not.toBe(first.id)
})
