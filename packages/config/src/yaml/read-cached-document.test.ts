import { BuildCache } from '@windrose/zone'
import { readCachedDocument } from './read-cached-document.ts'
import { readDocument } from './read-document.ts'
import { entriesInOrder, positionOf, scalarSource } from './source-document.ts'

/** All that a compilation can learn from a document. */
function describeRead({ document, problems }) {
  const visit = (value, path) => {
    const own = [
      path,
      positionOf(document, path, 'key'),
      positionOf(document, path, 'value'),
      scalarSource(document, path),
    ]
    if (typeof value !== 'object' || value === null) return own
    return [own, entriesInOrder(document, path, value).map(([key, inner]) => visit(inner, [...path, key]))]
  }
  return { problems, value: document?.value, entries: document && visit(document.value, []) }
}

test.each([
  ['nothing', '', true],
  ['mappings and lists', 'a:\n  - b: [1, x, { c: d }, e: f]\n  -\ng: { h, i: }\n', true],
  ['keys that look like numbers', 'pools: { b: 1, 20: 2, 3: 3 }', true],
  ['all kinds of scalars', 'a: [4.000, 0x10, true, ~, "ü\\ud800", 1e3]\nb: |\n  text\n', true],
  ['a mapping that is parsed in slices', Array.from({ length: 2000 }, (_, i) => `key${i}: [${i}]\n`).join(''), true],
  ['an infinite number', 'a: .inf', false],
  ['a negative zero', 'a: -0.0', false],
  ['an alias', 'a: &a { b: 1 }\nc: { <<: *a }', false],
  ['a tag', 'a: !!str 1', false],
  ['a key twice', 'a: 1\na: 2', false],
  ['a syntax error', 'a: [', false],
])('a text with %s reads the same in later compilations', (_, text, isCached) => {
  let cache = new BuildCache()
  for (const file of ['first.yaml', 'second.yaml', 'third.yaml']) {
    cache = new BuildCache(cache.kept)
    expect(describeRead(readCachedDocument(file, text, cache))).toEqual(describeRead(readDocument(file, text)))
    expect(cache.kept.size).toBe(isCached ? 1 : 0)
  }
})

test('a changed text is parsed again, and replaces the earlier one in the cache', () => {
  const before = new BuildCache()
  readCachedDocument('team.yaml', 'a: 1', before)
  const cache = new BuildCache(before.kept)
  expect(readCachedDocument('team.yaml', 'a: 2', cache).document.value).toEqual({ a: 2 })
  expect(cache.kept.size).toBe(1)
})
