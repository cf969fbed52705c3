import fc from 'fast-check'
import { isAlias, isCollection, isPair, isScalar, parseDocument, stringify, visit } from 'yaml'
import { parseInSlices } from './parse-in-slices.ts'
import { readDocument, readList } from './read-document.ts'

/** Everything that the readers take from a node. */
function shape(node) {
  if (isPair(node)) return [shape(node.key), shape(node.value)]
  if (isCollection(node)) return { at: node.range[0], anchor: node.anchor, items: node.items.map(shape) }
  return isScalar(node) || isAlias(node) ? [node.range[0], node.anchor, node.source, node.value] : node
}

/** The library's reading. A value that it parsed and then left out counts as an error. */
function whole(text) {
  const document = parseDocument(text, { version: '1.2', uniqueKeys: false, stringKeys: true, keepSourceTokens: true })
  visit(document, {
    Pair(_, pair) {
      if (pair.value === null && pair.srcToken?.value) document.errors.push('a value is left out')
    },
  })
  return document
}

const printed = fc
  .tuple(fc.array(fc.jsonValue({ maxDepth: 3 }), { minLength: 3 }), fc.boolean(), fc.boolean())
  .map(([values, isList, indentSeq]) => stringify(isList ? values : { a: values, b: { ...values } }, { indentSeq }))

const LINES = [
  '- a',
  '-',
  '- a: 1',
  '- - b',
  '- &x [1]',
  '- *x',
  'a:',
  'b: 1',
  'c: |',
  'd: &x',
  '? e',
  ': g',
  '# f',
  '',
  '---',
  '[',
]
const written = fc
  .array(
    fc.tuple(fc.constantFrom('', '', '  ', '  ', '    '), fc.constantFrom(...LINES), fc.integer({ min: 1, max: 4 })),
  )
  .map((lines) => lines.map(([indent, line, times]) => `${indent}${line}\n`.repeat(times)).join(''))

test('a text has the same nodes and positions in slices as in one piece, or is invalid in both', async () => {
  await fc.assert(
    fc.property(fc.oneof(printed, written), fc.integer({ min: 1, max: 40 }), (text, sliceLength) => {
      const expected = whole(text)
      const [sliced] = parseInSlices(text, { sliceLength })
      const parts = [...parseInSlices(text, { sliceLength, yieldsList: true })]
      expect(sliced.errors.length > 0).toBe(expected.errors.length > 0)
      expect(parts.some(({ errors }) => errors.length > 0)).toBe(expected.errors.length > 0)
      if (expected.errors.length > 0) return
      expect(shape(sliced.contents)).toEqual(shape(expected.contents))
      expect(parts.flatMap(({ contents }) => shape(contents)?.items ?? [])).toEqual(
        shape(expected.contents)?.items ?? [],
      )
    }),
    { numRuns: 400, examples: [['? e\n- a: 1\n  - a\n- a\n- a\n', 1]] },
  )
})

test('a list may be longer than the limit, but no entry and no other document', () => {
  const isRead = (text) => {
    const slices = parseInSlices(text, { yieldsList: true, sliceLength: 10, keptMax: 100 })
    for (;;) {
      const { done, value } = slices.next()
      if (done) return value
    }
  }
  expect(['- a\n'.repeat(99), `- ${'a'.repeat(101)}\n`, 'a: 1\n'.repeat(99)].map(isRead)).toEqual([true, false, false])
})

const FILLER = `- ${'x'.repeat(1000)}\n`.repeat(40)

test('an alias finds its anchor in an earlier slice', () => {
  const slices = [...readList('f', `- &a [1]\n- &b [*a]\n${FILLER}- *b\n`)]
  expect(slices.length).toBeGreaterThan(1)
  expect(slices.at(-1).document.value.at(-1)).toEqual([[1]])
})

test('the limit on aliases holds for all slices together', () => {
  const anchors = `- &a [${'1,'.repeat(1000)}]\n`
  const problems = [...readList('f', anchors + `- [${'*a,'.repeat(300)}]\n${FILLER}`.repeat(2))].flatMap(
    (read) => read.problems,
  )
  expect(problems.map(({ message }) => message)).toEqual(['aliases stand for more than 500000 values'])
})

test('a syntax error in an early slice is reported at its line', () => {
  const text = `${FILLER}- @\n${FILLER}`
  for (const { problems } of [readDocument('f', text), [...readList('f', text)].at(-1)]) {
    expect(problems).toMatchObject([{ position: { line: 41, column: 3 } }])
  }
})

test.each([
  ['at the top', '? listen\n- 127.0.0.1:53\n', 1, 1],
  ['in a mapping', 'a:\n  ? "b"\n    [c]\n', 2, 3],
  ['in an early slice', `${FILLER}- ? a\n  - b\n${FILLER}`, 41, 3],
  ['that is cut into slices', `? a\n${FILLER}`, 1, 1],
])('after "? key", a value without its colon is refused: one %s', (_, text, line, column) => {
  const message = 'not valid YAML: the value of a key with "?" must start with ": "'
  for (const { document, problems } of [readDocument('f', text), [...readList('f', text)].at(-1)]) {
    expect(problems).toMatchObject([{ message, position: { line, column } }])
    expect(document).toBeUndefined()
  }
})

test('"? key" is read with a value after a colon, and without a value', () => {
  const { document, problems } = readDocument('f', '? a\n: - 1\n? b\n# c\n? d\n')
  expect([document.value, problems]).toEqual([{ a: [1], b: null, d: null }, []])
})
