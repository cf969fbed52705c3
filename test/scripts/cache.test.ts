import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { evaluate } from '../support/scripts.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-cache-'))
afterAll(() => rmSync(folder, { recursive: true }))

test('a step of the setup runs again only after a change, an interruption, or the loss of its output', () => {
  const output = join(folder, 'output')
  const isMade = (input: string, then = '') => {
    const make = `() => { process.getBuiltinModule('fs').writeFileSync('${output}', ''); console.log('made'); ${then} }`
    return evaluate(['cache'], `await makeIfChanged('${output}', ['${input}'], ${make})`).stdout.includes('made')
  }
  expect([isMade('a'), isMade('a'), isMade('b')]).toEqual([true, false, true])
  expect([isMade('c', 'process.exit(1)'), isMade('b')]).toEqual([true, true])
  rmSync(output)
  expect(isMade('b')).toBe(true)
})

test.each([
  ['its end', '0', 0],
  ['Ctrl-C', "process.kill(process.pid, 'SIGINT'), void setInterval(() => {}, 1000)", 130],
])('the temporary files of a run are gone after %s', (_, ending, status) => {
  const TMPDIR = mkdtempSync(join(folder, 'tmp-'))
  const ended = evaluate(['run', 'temporary-folder'], `[useTemporaryFolder(), run('mktemp', []), ${ending}]`, {
    TMPDIR,
  })
  expect(ended).toMatchObject({ status, stdout: expect.stringContaining(TMPDIR) })
  expect(readdirSync(TMPDIR)).toEqual([])
})
