import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { watchFiles } from './watch-files.ts'

let directory: string
let stop: () => void
let changes: number
let looks: number
const file = (name: string): string => join(directory, name)

/** Waits until the files were polled this many times. */
async function looked(times: number): Promise<void> {
  const enough = looks + times + 1
  while (looks < enough) await sleep(1)
}

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'windrose-watch-'))
  writeFileSync(file('a'), 'one')
  changes = 0
  looks = 0
  const files = (): string[] => {
    looks++
    return [file('a')]
  }
  stop = watchFiles({ files, intervalMs: 1, onChange: () => changes++ })
  await looked(1)
})
afterEach(() => {
  stop()
  rmSync(directory, { recursive: true })
})

test('a file that does not change causes no event', async () => {
  await looked(3)
  expect(changes).toBe(0)
})

test('a file that is replaced by renaming causes one event', async () => {
  writeFileSync(file('new'), 'another')
  renameSync(file('new'), file('a'))
  await looked(5)
  expect(changes).toBe(1)
})

test('a deleted file causes an event only when it exists again', async () => {
  rmSync(file('a'))
  await looked(3)
  expect(changes).toBe(0)
  writeFileSync(file('a'), 'another one')
  await looked(5)
  expect(changes).toBe(1)
})

test('there are no events after the watcher is closed', async () => {
  stop()
  writeFileSync(file('a'), 'another')
  await sleep(20)
  expect(changes).toBe(0)
})
