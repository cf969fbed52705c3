import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { followFile } from './follow-file.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-'))
const file = join(folder, 'key')
afterAll(() => rmSync(folder, { recursive: true }))

test('a file that becomes readable without a new write is used, and its error is reported once', () => {
  let now = 0
  jest.spyOn(performance, 'now').mockImplementation(() => now)
  let isReadable = true
  const problems: string[] = []
  const read = (text: string) => (isReadable ? { text } : { problem: 'permission denied' })
  writeFileSync(file, 'old')
  const current = followFile(file, read, (problem) => problems.push(problem))
  writeFileSync(file, 'new key')
  isReadable = false
  for (; now < 5000; now += 1000) expect(current()).toEqual({ text: 'old' })
  isReadable = true
  now += 1000
  expect(current()).toEqual({ text: 'new key' })
  expect(problems).toEqual([`${file}: permission denied`])
})

test('a pipe instead of the file is a problem, and does not block the process', () => {
  const pipe = join(folder, 'pipe')
  execFileSync('mkfifo', [pipe])
  expect(() =>
    followFile(
      pipe,
      (text) => ({ text }),
      () => undefined,
    ),
  ).toThrow(`${pipe}: not a regular file`)
})
