import { readFileSync } from 'node:fs'
import { fillBlocks, formatTable, markCode } from '../scripts/reference/blocks.ts'
import { generatePages } from '../scripts/reference/pages.ts'

test('the generated parts of the manual are current: if not, run npm run reference', async () => {
  for (const [file, text] of await generatePages()) expect(readFileSync(file, 'utf8')).toBe(text)
})

const block = (name, text = '') => `<!-- generated: ${name} -->\n${text}<!-- end -->`

test('a block is replaced, and the text around it stays', () => {
  expect(fillBlocks('a.md', `one\n${block('x', 'old\n')}\ntwo`, { x: '$& new' })).toBe(
    `one\n${block('x', '\n$& new\n\n')}\ntwo`,
  )
})

test.each([
  ['lacks a block', '', 'a.md: add the lines "<!-- generated: x -->"'],
  ['has an unknown block', `${block('x')}\n${block('y')}`, 'a.md: the block "y" is unknown or repeated'],
  ['has a block twice', `${block('x')}\n${block('x')}`, 'a.md: the block "x" is unknown or repeated'],
  ['has a block without its end', `<!-- generated: x -->\nprose\n${block('y')}`, 'a.md: the block "x" lacks'],
])('a page that %s is refused', (_, page, message) => {
  expect(() => fillBlocks('a.md', page, { x: '' })).toThrow(message)
})

test('a help text keeps its meaning in a table of Markdown', () => {
  const help = 'with --names: a|b or *, as in geo.max_rate of "windrose fleet sync", not /a_b/c'
  expect(formatTable(['a', 'b'], [['', markCode(help)]]).split('\n')[2]).toBe(
    '| | with `--names`: a\\|b or `*`, as in `geo.max_rate` of `windrose fleet sync`, not /a_b/c |',
  )
})
