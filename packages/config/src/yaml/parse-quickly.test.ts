import assert from 'node:assert'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { isAlias, isCollection, isMap, isPair, stringify } from 'yaml'
import { findComments } from './find-comments.ts'
import { parseInSlices } from './parse-in-slices.ts'
import { parseQuickly } from './parse-quickly.ts'

/** Everything that a compilation takes from a node. */
function shape(node) {
  if (isPair(node)) return [shape(node.key), shape(node.value)]
  if (isCollection(node)) return [isMap(node), node.range[0], node.anchor, node.tag, node.items.map(shape)]
  return node && [isAlias(node), node.range[0], node.anchor, node.tag, node.source, node.value]
}

/** Whether the text was parsed quickly. Throws if the full parser reads it in another way. */
function compare(text) {
  const quick = parseQuickly(text)
  if (quick === undefined) return false
  const [full] = parseInSlices(text)
  assert.deepStrictEqual([...full.errors, ...full.warnings], [])
  assert.deepStrictEqual(shape(quick.yaml.contents), shape(full.contents))
  assert.deepStrictEqual(quick.comments, findComments(text))
  return true
}

const ORDINARY = [
  '# the sites\nsites:\n  fra: { at: [50.11, 8.68], country: DE } # first\n\n  20: {}\nzones:\n',
  '---\na:\n  - b: [1, x, { c: d }]\n    e: f\n  - - g\nh:\n- i\n- "j"\n',
  "a: [4.000, 0x10, 0o7, true, Null, ~, \"ü\\u00e4\\n\", 'it''s', 1e3, -.inf, -0.0, 2001:db8::1, http://a/#b]\n",
  'x-a: &a { b: 1 }\nc:\n  <<: *a\n  d: &d\n    - &e 1\n  f: [*d, *e]\n',
  'a:\n  b: [\n    c, # d\n    { e: f,\n      g: h },\n   ]\n  i: j\n',
  '{\n  "a": [1, null],\n  "b": { "c":"d" }\n}\n',
  'a: 1 # b\r\nc:\r\n  "*.d": e\r\n  f:   # g\r\n',
]

test.each(ORDINARY)('an ordinary text is parsed quickly, and as the full parser reads it: %j', (text) => {
  expect(compare(text)).toBe(true)
})

test.each(['a:\n- "q"b: 1', 'a:\n- [a]b: 1', 'a: {b: x\n# c\n }'])(
  'a text that the full parser refuses is left to it: %j',
  (text) => {
    expect(parseQuickly(text)).toBeUndefined()
  },
)

const PIECES = [
  ...['"q"', '[a]', 'b: ', '\n# c\n', '\n- '],
  ...['\n', '\n', '\n ', '\n  ', '\n    ', ' ', '  ', ': ', ':', '- ', '-', ', ', ',', ' #', '#', '\r\n', '\t', '? '],
  ...['[', ']', '{', '}', '"', "'", '\\', '&a ', '&', '*a', '*', '!', '|', '>', '%', '@', '`', '---', '...', '\n---\n'],
  ...['a', '1', '.', '_', 'x', 'u', 'U', '0', '~', 'é', '\u00a0', '\u0085', '\u2028', '\ufeff', '😀', '\ud800', ''],
]
const piece = fc.constantFrom(...PIECES)
const printed = fc
  .tuple(fc.dictionary(fc.string(), fc.jsonValue({ maxDepth: 2 })), fc.constantFrom('any', 'flow'), fc.boolean())
  .map(([value, collectionStyle, indentSeq]) => stringify(value, { collectionStyle, indentSeq }))
const edited = fc
  .tuple(fc.constantFrom(...ORDINARY), fc.array(fc.tuple(fc.nat(), fc.nat(3), piece), { maxLength: 4 }))
  .map(([text, edits]) =>
    edits.reduce((all, [n, cut, added]) => {
      const at = n % (all.length + 1)
      return all.slice(0, at) + added + all.slice(at + cut)
    }, text),
  )
const joined = fc.array(piece, { maxLength: 10 }).map((pieces) => `a:${pieces.join('')}`)

test('any text is read as the full parser reads it, or is left to that parser', async () => {
  let quick = 0
  await fc.assert(
    fc.property(fc.oneof(printed, edited, edited, edited, joined), (text) => {
      quick += Number(compare(text))
    }),
    { numRuns: 5000 },
  )
  expect(quick).toBeGreaterThan(300)
})

test('the configurations among the examples are parsed quickly', () => {
  const folder = join(__dirname, '../../../../examples')
  const files = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith('windrose.yaml'))
  expect(files.length).toBeGreaterThan(3)
  expect(files.filter((name) => !compare(readFileSync(join(folder, name), 'utf8')))).toEqual([])
})
