import { TargetState } from '@windrose/health'
import { Observations } from './observations.ts'

const scored = (failedPercent) => ({ state: TargetState.up, detail: { isUp: true, reason: 'ok', failedPercent } })

test.each([
  ['its score falls', (seen) => seen.set('a', scored(0)), ['b']],
  ['its target is removed', (seen) => seen.change([], ['a']), ['b']],
  ['a new list lacks its target', (seen) => seen.retain(new Map([['b'], ['c']])), ['b']],
  ['all results are cleared', (seen) => seen.forget(), []],
])('a target is no longer listed as unreliable when %s', (_, change, left) => {
  const seen = new Observations()
  seen.change([{ id: 'a' }, { id: 'b' }, { id: 'c' }], [])
  for (const [id, percent] of Object.entries({ a: 40, b: 20, c: 0, unknown: 50 })) seen.set(id, scored(percent))
  expect(seen.unreliable()).toEqual(['a', 'b'])
  change(seen)
  expect(seen.unreliable()).toEqual(left)
})
