import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { realMachine } from '@windrose/system'
import { HistoryFiles, type HistoryLine } from './history-files.ts'

const DAY = 86_400_000
const NOON = Date.parse('2026-03-09T12:00:00Z')
const ALWAYS = { from: 0, to: NOON + DAY }

let folder: string
const lines: string[] = []
const damage = { report: (_: string, reason: string) => void lines.push(reason) }
const server = {
  host: realMachine,
  damage,
  log: { warn: (_: object, message: string) => void lines.push(message) },
} as never
beforeEach(() => {
  folder = join(mkdtempSync(join(tmpdir(), 'windrose-history-')), 'history')
  lines.splice(0)
})
afterEach(() => rmSync(join(folder, '..'), { recursive: true }))

type Numbered = HistoryLine & { readonly n: number }
const line = (n: number, at = NOON + n, kind = 'x'): Numbered => ({ kind, at, n })

async function read(files: HistoryFiles, range = ALWAYS): Promise<readonly number[]> {
  const found: number[] = []
  for await (const { n } of files.read<Numbered>('x', range)) found.push(n)
  return found
}

test('events within a time range are read newest first, across days, kinds and restarts', async () => {
  const files = new HistoryFiles(server, folder)
  for (const entry of [line(1, NOON - DAY), line(2), line(3, NOON + 3, 'y'), line(4)]) files.add(entry)
  expect(await read(files)).toEqual([4, 2, 1])
  const next = new HistoryFiles(server, folder)
  next.add(line(5))
  expect(await read(next)).toEqual([5, 4, 2, 1])
  expect(await read(next, { from: NOON + 2, to: NOON + 4 })).toEqual([4, 2])
  expect(statSync(join(folder, '2026-03-09.jsonl')).mode & 0o777).toBe(0o600)
})

test('a truncated last line or a damaged one does not affect other lines', async () => {
  const files = new HistoryFiles(server, folder)
  for (const n of [1, 2]) files.add(line(n))
  await files.flush()
  const file = join(folder, '2026-03-09.jsonl')
  writeFileSync(file, `${readFileSync(file, 'utf8').replace('"n":1', '"n\0')}{"kind":"x","at":17`)
  const next = new HistoryFiles(server, folder)
  next.add(line(3))
  expect(await read(next)).toEqual([3, 2])
  expect(lines).toEqual(['it has invalid lines'])
})

/** Adds one event on each of these days, counted from NOON, with the day as its number. */
async function addOnDays(files: HistoryFiles, days: readonly number[], reason = '') {
  for (const day of days) {
    files.add({ ...line(day, NOON + day * DAY), reason } as HistoryLine)
    await files.flush()
  }
}
const daysFrom = (first: number, length: number) => Array.from({ length }, (_, i) => first + i)
const THE_WEEK = { from: NOON - 7 * DAY, to: NOON }

test.each([
  ['is ahead', [730]],
  ['is behind', [-20_000]],
  ['jumps many times', daysFrom(1, 20).flatMap((i) => [i * 100, i * -100 - 200])],
])('a clock that %s deletes no event of the week, also if the folder is full', async (_, jumps) => {
  const files = new HistoryFiles(server, folder)
  await addOnDays(files, [...daysFrom(-110, 110), ...jumps, 0])
  expect(await read(files, THE_WEEK)).toEqual(daysFrom(-7, 8).reverse())
  expect(readdirSync(folder)).toHaveLength(100)
})

test('the oldest files are deleted when the folder has the size of ten full days, and other files stay', async () => {
  mkdirSync(folder)
  writeFileSync(join(folder, 'notes.txt'), 'not ours')
  const files = new HistoryFiles(server, folder, 1000)
  await addOnDays(files, daysFrom(-14, 15), 'x'.repeat(930))
  expect(await read(files)).toEqual(daysFrom(-9, 10).reverse())
  expect(readdirSync(folder)).toContain('notes.txt')
})

test('files that a clock has left in the future make room for the week', async () => {
  const files = new HistoryFiles(server, folder, 1000)
  await addOnDays(files, [...daysFrom(500, 10), ...daysFrom(-7, 8)], 'x'.repeat(930))
  expect(await read(files, THE_WEEK)).toEqual(daysFrom(-7, 8).reverse())
  expect(readdirSync(folder)).toHaveLength(10)
})

test('a day whose file is full gets no more events, and this is logged once', async () => {
  const files = new HistoryFiles(server, folder)
  const reason = 'x'.repeat(1024 * 1024)
  for (let n = 0; n < 6; n++) {
    files.add({ ...line(n), reason } as HistoryLine)
    await files.flush()
  }
  expect(await read(files)).toEqual([2, 1, 0])
  expect(lines).toEqual(['history of 2026-03-09 is full: some events are missing'])
})

test('an outage of 50,000 endpoints leaves room for the other events of the day, and its missing lines are logged once', async () => {
  const files = new HistoryFiles(server, folder)
  const reason = 'connection timed out after 2 seconds; last seen up 3 minutes ago'
  for (const first of [0, 50_000]) {
    for (let n = first; n < first + 50_000; n++) files.add({ ...line(n, NOON, 'transition'), reason } as HistoryLine)
    files.add(line(first))
    await files.flush()
  }
  expect(await read(files)).toEqual([50_000, 0])
  expect(lines).toEqual(['history of 2026-03-09 is full: some verdict changes are missing'])
})

test('if nothing can be written, this is logged once, and nothing fails', async () => {
  writeFileSync(folder, 'a file, not a folder')
  const files = new HistoryFiles(server, folder)
  for (const n of [1, 2]) {
    files.add(line(n))
    await files.flush()
  }
  expect(await read(files)).toEqual([])
  expect(lines).toEqual([expect.stringMatching(/^history not written: EEXIST/)])
})

test('a long read ends when its caller has left', async () => {
  let time = 0
  const clock = { ...realMachine.clock, monotonicMs: () => time++ }
  const files = new HistoryFiles({ ...server, host: { ...realMachine, clock } }, folder)
  for (let n = 0; n < 20; n++) files.add(line(n))
  expect(await read(files)).toHaveLength(20)
  await expect(read(files, { ...ALWAYS, signal: AbortSignal.abort(new Error('gone')) })).rejects.toThrow('gone')
})

test('sent notices are flushed to the disk, and other events are not', async () => {
  const flush = jest.fn(async () => undefined)
  const files = new HistoryFiles({ ...server, host: { ...realMachine, disk: { ...realMachine.disk, flush } } }, folder)
  const counts = []
  for (const kind of ['transition', 'incident', 'told']) {
    files.add(line(1, NOON, kind))
    await files.flush()
    counts.push(flush.mock.calls.length)
  }
  expect(counts).toEqual([0, 0, 1])
})

test('an object inside an event is not read as an event of its own, even if a crash has cut off the end of the line', async () => {
  const files = new HistoryFiles(server, folder)
  files.add(line(1))
  await files.flush()
  const cut = JSON.stringify({ ...line(2, NOON, 'y'), inner: line(3) }).slice(0, -1)
  appendFileSync(join(folder, '2026-03-09.jsonl'), `${cut}\n${JSON.stringify(line(4))}`)
  expect(await read(files)).toEqual([4, 1])
  expect(lines).toEqual([])
})
