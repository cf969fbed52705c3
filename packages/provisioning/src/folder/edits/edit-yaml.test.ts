import fc from 'fast-check'
import { parse, stringify } from 'yaml'
import { addItem, removeItem, replaceValue } from './edit-yaml.ts'

const TEXT = `# Mine.
list:
  - a # first
  # About b.
  - { b: 1 }
flow: [ x,  y ] # two
`

test('an edit keeps the comments and the spacing of all else', () => {
  expect(addItem(TEXT, ['list'], 'c')).toBe(TEXT.replace('1 }\n', '1 }\n  - c\n'))
  expect(removeItem(TEXT, ['list'], 0)).toBe(TEXT.replace('  - a # first\n', ''))
  expect(addItem(TEXT, ['flow'], 'z')).toBe(TEXT.replace(' y ', ' y, z '))
  expect(replaceValue(TEXT, ['list', 1, 'b'], '2')).toBe(TEXT.replace('b: 1', 'b: 2'))
})

test('a path or an index that leads to nothing changes nothing', () => {
  const edited = [addItem(TEXT, ['none'], 'c'), removeItem(TEXT, ['list'], -1), replaceValue(TEXT, ['flow', 'x'], '1')]
  expect(edited).toEqual([TEXT, TEXT, TEXT])
})

test('an edited text has the edited value, in every style of YAML', async () => {
  const word = fc.constantFrom('a', 'b-c', '- x', '#', 'two\nlines', '::1')
  const item = fc.oneof(
    word,
    fc.dictionary(word, word, { maxKeys: 2, noNullPrototype: true }),
    fc.array(word, { minLength: 1, maxLength: 2 }),
  )
  const style = fc.record({
    collectionStyle: fc.constantFrom('block', 'flow'),
    indentSeq: fc.boolean(),
    indent: fc.constantFrom(2, 4),
  })
  await fc.assert(
    fc.property(
      fc.array(item, { minLength: 1, maxLength: 4 }),
      fc.nat(),
      style,
      fc.constantFrom('\n', '\r\n'),
      (list, n, options, end) => {
        const map = Object.fromEntries(list.map((value, i) => [`k${i}`, value]))
        const whole = { top: { list, map }, last: 1 }
        const i = n % list.length
        const text = stringify(whole, { ...options, aliasDuplicateObjects: false }).replaceAll('\n', end)
        const expectTop = (edited, top) => expect(parse(edited)).toEqual({ ...whole, top: { ...whole.top, ...top } })
        expectTop(addItem(text, ['top', 'list'], '{ n: 1 }'), { list: [...list, { n: 1 }] })
        expectTop(addItem(text, ['top', 'map'], 'n: {}'), { map: { ...map, n: {} } })
        expectTop(removeItem(text, ['top', 'list'], i), { list: list.toSpliced(i, 1) })
        expectTop(removeItem(text, ['top', 'map'], i), { map: { ...map, [`k${i}`]: undefined } })
        expectTop(replaceValue(text, ['top', 'list'], '[n]'), { list: ['n'] })
      },
    ),
  )
})
