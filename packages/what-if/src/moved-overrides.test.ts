import type { Override } from '@windrose/overrides'
import { noteMovedOverrides } from './moved-overrides.ts'

const at = (id: string, ...sites: readonly string[]): Override[] =>
  sites.map((site) => ({ id, target: { kind: 'site', site }, action: 'down', reason: '', author: 'al', createdAt: 0 }))

test('an override that stays, loses a target, begins or ends gets no note', () => {
  const before = [...at('a', 'fra'), ...at('b', 'fra', 'muc'), ...at('c', 'fra')]
  expect(noteMovedOverrides(before, [...at('a', 'fra'), ...at('b', 'muc'), ...at('d', 'iad')])).toEqual([])
})

test('the notes name ten overrides, each with three targets', () => {
  const ids = [...'abcdefghijkl']
  const notes = noteMovedOverrides(
    ids.flatMap((id) => at(id, 'fra')),
    ids.flatMap((id) => at(id, ...'vwxyz')),
  )
  expect(notes.slice(9)).toEqual([
    'override j (down site:fra) follows its addresses, and applies to site:v, site:w, site:x and 2 more',
    'and 2 more overrides follow their addresses',
  ])
})
