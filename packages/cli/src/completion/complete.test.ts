import fc from 'fast-check'
import { createProgram } from '../program.ts'
import { complete } from './complete.ts'

const program = createProgram()

test.each([
  ['un', 'words undrain'],
  ['help dr', 'words drain drill'],
  ['keys dnssec r', 'words rollover'],
  ['nothing ', 'words'],
  ['simulate --c', 'words --current --candidate --ca-file'],
  ['simulate --type ', 'words A AAAA'],
  ['simulate --type=AA', 'words --type=AAAA'],
  ['simulate --type = AA', 'words AAAA'],
  ['simulate --type =', 'words A AAAA'],
  ['simulate --candidate ', 'files'],
  ['serve -c ', 'files'],
  ['check ', 'files'],
  ['learn a.log ', 'files'],
  ['import gdnsd ', 'files'],
  ['drain ', 'words'],
  ['override set --reason list --json fra d', 'words down drain'],
  ['override set site : fra u', 'words up'],
  ['completion ', 'words bash zsh fish'],
])('"windrose %s" completes to: %s', (line, expected) => {
  expect(complete(program, line.split(' ')).replace(/\t.*/g, '').replaceAll('\n', ' ')).toBe(expected)
})

test('any words get an answer that the scripts can read', async () => {
  const word = fc.oneof(fc.string(), fc.constantFrom('keys', 'simulate', '--type', '--type=', '=', ':', '--', 'help'))
  await fc.assert(
    fc.property(fc.array(word), (words) => /^(files|words(\n[\w=-]+(\t.*)?)*)$/.test(complete(program, words))),
  )
})
