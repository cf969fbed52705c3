import { formatFirst, formatList } from './lists.ts'

test.each([
  ['', '', ''],
  ['a', 'a', 'a'],
  ['abc', 'a, b and c', 'a, b, c'],
  ['abcd', 'a, b and 2 more', 'a, b, c and 1 more'],
])('with room for three, the items %p are listed as %p, and the first of them as %p', (items, list, first) => {
  expect([formatList([...items], 3), formatFirst([...items], 3)]).toEqual([list, first])
})

test('a list can have another conjunction', () => {
  expect(formatList(['a', 'b', 'c'], 3, 'or')).toBe('a, b or c')
})
