import fc from 'fast-check'
import { listProblems, type WrittenFiles } from '../testing/written-configuration.ts'
import { readDocument } from './read-document.ts'
import { entriesInOrder, positionOf } from './source-document.ts'

/** Each configuration with the exact output. */
const MISTAKES: readonly (readonly [mistake: string, files: WrittenFiles, listing: string])[] = [
  [
    'a key that is listed twice',
    `control: {}
server: {}
control: {}
`,
    `windrose.yaml:3:1: the key "control" is given twice
    control: {}
    ^^^^^^^`,
  ],
  [
    'a bracket that is not closed',
    `sites:
  fra: { at: [50.11, 8.68]
  iad: { at: [38.95, -77.45] }
`,
    `windrose.yaml:3:3: not valid YAML: flow map in block collection must be sufficiently indented and end with a }
    iad: { at: [38.95, -77.45] }
    ^^^`,
  ],
  [
    'a tab in the indentation',
    `sites:
	fra: {}
`,
    `windrose.yaml:2:1: a tab in the indentation
     fra: {}
    ^
    indent with spaces`,
  ],
  [
    'a wildcard without quotes',
    `zones:
  example.org:
    records: org.zone
    steer: { *.app: web }
`,
    `windrose.yaml:4:14: reads as an alias
    steer: { *.app: web }
             ^^^^^
    put it in quotes`,
  ],
  [
    'an at sign without quotes',
    `zones:
  example.org:
    steer:
      @: web
`,
    `windrose.yaml:4:7: an unquoted string cannot start with "@"
    @: web
    ^
    put the text in quotes`,
  ],
  [
    'a text with a colon',
    `state_dir: a: b
`,
    `windrose.yaml:1:12: a mapping inside a line
    state_dir: a: b
               ^
    put a string that contains ": " in quotes`,
  ],
  [
    'a key without its colon',
    `listen
control: {}
`,
    `windrose.yaml:1:1: a line without a key
    listen
    ^^^^^^
    a key is followed by ": ", with a space`,
  ],
  [
    'an alias to nothing',
    `state_dir: *here
`,
    `windrose.yaml:1:12: unknown anchor "here"
    state_dir: *here
               ^^^^^
    "&here" must come before it; a string that starts with "*" needs quotes`,
  ],
  [
    'an anchor inside itself',
    `listen: &all [*all]
`,
    `windrose.yaml:1:15: the anchor "all" contains itself
    listen: &all [*all]
                  ^^^^`,
  ],
  [
    'a tag',
    `state_dir: !path x
`,
    `windrose.yaml:1:12: the tag "!path" is not known
    state_dir: !path x
               ^^^^^`,
  ],
  [
    'a second document',
    `control: {}
---
server: {}
`,
    `windrose.yaml:2:1: a second document
    ---
    ^^^
    one file holds one document: remove the "---"`,
  ],
  [
    'YAML 1.1',
    `%YAML 1.1
---
control: {}
`,
    `windrose.yaml:1:1: YAML 1.1 is not supported
    %YAML 1.1
    ^^^^^
    remove the line`,
  ],
  [
    'a bad escape',
    `state_dir: "\\q"
`,
    `windrose.yaml:1:13: not valid YAML: invalid escape sequence \\q
    state_dir: "\\q"
                ^^^`,
  ],
  [
    'a key that is a list',
    `[a, b]: c
`,
    `windrose.yaml:1:1: a key must be a string
    [a, b]: c
    ^
    put it in quotes`,
  ],
  [
    '__proto__ as a key',
    `__proto__: { a: 1 }
`,
    `windrose.yaml:1:1: "__proto__" cannot be a key
    __proto__: { a: 1 }
    ^^^^^^^^^`,
  ],
  [
    'nothing at all',
    `# nothing
`,
    `windrose.yaml:1:1: the file holds no configuration
    # nothing
    ^`,
  ],
  [
    'a list instead of a mapping',
    `- a
`,
    `windrose.yaml:1:1: expected a mapping (KEY: VALUE)
    - a
    ^`,
  ],
]

describe('a document', () => {
  test.each(MISTAKES)('refuses %s, at its position', async (_mistake, files, listing) => {
    expect(await listProblems(files)).toBe(listing)
  })

  test('lists one mistake for each line', () => {
    const { problems } = readDocument('f', 'a: @x\nb: @y\nc: 1\n')
    expect(problems.map(({ position }) => [position.line, position.column])).toEqual([
      [1, 4],
      [2, 4],
    ])
  })

  test('accepts JSON, a byte order mark, and Windows line ends', () => {
    expect(readDocument('f', '{"a": [1, "b"]}').document?.value).toEqual({ a: [1, 'b'] })
    expect(readDocument('f', '\ufeffa: b\r\nc: d\r\n').document?.value).toEqual({ a: 'b', c: 'd' })
  })

  test('reads every key as text, as written', () => {
    expect(readDocument('f', '1.10: a\n0x1f: b\ntrue: c\n').document?.value).toEqual({
      '1.10': 'a',
      '0x1f': 'b',
      true: 'c',
    })
  })

  test('reads words like no, on and 1:30 as text', () => {
    expect(readDocument('f', '[NO, on, yes, 1:30]').document?.value).toEqual(['NO', 'on', 'yes', '1:30'])
  })

  test('accepts aliases, up to a limit', () => {
    expect(readDocument('f', 'a: &x [1, 2]\nb: *x\n').document?.value).toEqual({ a: [1, 2], b: [1, 2] })
    const bomb = [
      'a0: &a0 [x]',
      ...Array.from({ length: 9 }, (_, i) => `a${i + 1}: &a${i + 1} [${`*a${i}, `.repeat(9)}]`),
    ]
    const { document, problems } = readDocument('f', bomb.join('\n'))
    expect(document).toBeUndefined()
    expect(problems.map(({ message }) => message)).toEqual(['aliases stand for more than 500000 values'])
  })

  test('merges entries with "<<": own entries win, then those of the first mapping, in file order', () => {
    const text = 'a: &a { x: 1, y: [2] }\nb: &b { <<: *a, y: 3, z: 4 }\nc: { first: 0, <<: [*b, *a], x: 5 }\n'
    const { document, problems } = readDocument('f', text)
    expect(problems).toEqual([])
    expect(document!.value).toMatchObject({ b: { x: 1, y: 3, z: 4 }, c: { first: 0, x: 5, y: 3, z: 4 } })
    expect(entriesInOrder(document!, ['c'], { x: 5, y: 3, z: 4, first: 0 }).map(([key]) => key)).toEqual([
      'first',
      'y',
      'z',
      'x',
    ])
    // A problem in a merged value is shown where the value is written.
    expect(positionOf(document!, ['c', 'y'], 'value')).toMatchObject({ line: 2, column: 20 })
    expect(positionOf(document!, ['b', 'x'], 'key')).toMatchObject({ line: 1, column: 9 })
  })

  test.each([
    ['a: &a { <<: *a }', 13, 'the anchor "a" contains itself'],
    ['a: { <<: *b }', 10, 'unknown anchor "b"'],
    ['a: &a [1]\nb: { <<: *a }', 10, '"<<" needs an alias of a mapping'],
    ['b: { <<: { x: 1 } }', 10, '"<<" needs an alias of a mapping'],
  ])('refuses %j, at its position', (text, column, message) => {
    const { document, problems } = readDocument('f', text)
    expect(document).toBeUndefined()
    expect(problems.map((problem) => [problem.position.column, problem.message])).toEqual([[column, message]])
  })

  test('reads tens of thousands of names quickly, and finds a duplicate', () => {
    const lines = Array.from({ length: 50_000 }, (_, i) => `n${i}: web`)
    const { document, problems } = readDocument('f', [...lines, 'n7: web'].join('\n'))
    expect(Object.keys(document?.value as object)).toHaveLength(50_000)
    expect(problems.map(({ position, message }) => [position.line, message])).toEqual([
      [50_001, 'the key "n7" is given twice'],
    ])
  })

  test('counts no brackets in texts when it looks for nested ones', () => {
    const texts = Array.from({ length: 200 }, (_, i) => `a${i}: ['{"b": ', "[x"] # [\n`).join('')
    expect(readDocument('f', texts)).toMatchObject({ problems: [], document: {} })
    const { problems } = readDocument('f', `${texts}b: ${'['.repeat(300)}`)
    expect(problems.map(({ position, message }) => [position.line, position.column, message])).toEqual([
      [201, 104, 'more than 100 nested brackets'],
    ])
  })

  test.each([
    ['brackets', '['.repeat(300_000)],
    ['closed brackets', `a: ${'{b: '.repeat(5_000)}${'}'.repeat(5_000)}`],
    ['lists', '- '.repeat(300_000)],
    ['explicit keys', '? '.repeat(300_000)],
  ])('refuses endless %s, and the process survives', (_, text) => {
    const { document, problems } = readDocument('f', text)
    expect(document).toBeUndefined()
    expect(problems).toHaveLength(1)
  })

  test('any text gives a value or a problem, never an exception', async () => {
    const yamlish = fc.array(fc.constantFrom(...'ab1:-[]{},&*!|>\'"%@`#?~ \n\t\\.<='), { maxLength: 60 })
    const text = fc.oneof(
      yamlish.map((characters) => characters.join('')),
      fc.array(fc.nat(0x10ffff), { maxLength: 60 }).map((codes) => String.fromCodePoint(...codes)),
    )
    await fc.assert(
      fc.property(text, (any) => {
        const { document, problems } = readDocument('f', any)
        expect(document !== undefined || problems.length > 0).toBe(true)
        for (const { position } of problems) {
          expect(position.line).toBeGreaterThanOrEqual(1)
          expect(position.line).toBeLessThanOrEqual(any.split('\n').length)
          expect(position.column).toBeGreaterThanOrEqual(1)
        }
      }),
      { numRuns: 1000 },
    )
  })
})
