import { spawnSync } from 'node:child_process'
import { join } from 'node:path'

test.each([
  ['--write --against other', 'cannot use --write with --against'],
  ['--only cots', 'there is no suite "cots"'],
  ['--rounds many', 'not a number'],
])('the benchmark refuses %s', (args, message) => {
  const program = join(__dirname, '../dist/main.js')
  const { status, stderr } = spawnSync(process.execPath, [program, ...args.split(' ')], { encoding: 'utf8' })
  expect([status, stderr]).toEqual([2, expect.stringContaining(message)])
})
