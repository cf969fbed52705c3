import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { realDisk } from './host/disk.ts'
import { StateFile } from './state-file.ts'

let folder: string
let file: string
let state: StateFile
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-checked-'))
  file = join(folder, 'kept.json')
  state = new StateFile(realDisk, file, 1)
})
afterEach(() => rmSync(folder, { recursive: true }))

test('a state file is read as it was written, is private to its owner, and leaves no other file behind', async () => {
  await state.save(() => ({ word: 'first' }))
  await state.save(() => ({ word: 'second' }))
  expect(state.read()).toEqual({ content: { format: 1, word: 'second' } })
  expect(statSync(file).mode & 0o777).toBe(0o600)
  expect(readdirSync(folder)).toEqual(['kept.json'])
})

test('a large state file is written in pieces, so that the thread can do other work in between', async () => {
  let turns = 0
  const countSoon = (): void => {
    turns++
    next = setImmediate(countSoon)
  }
  let next = setImmediate(countSoon)
  const endpoints = Object.fromEntries(
    Array.from({ length: 20_000 }, (_, i) => [`web/fra/${i}`, [1, i, null, '\u00e4"']]),
  )
  const content = {
    endpoints,
    none: undefined,
    empty: {},
    last: Object.defineProperty({}, 'turn', { enumerable: true, get: () => turns }),
  }
  await state.save(() => content)
  clearImmediate(next)
  const read = state.read() as { readonly content: { readonly last: { readonly turn: number } } }
  expect(read.content).toEqual({ format: 1, endpoints, empty: {}, last: { turn: expect.any(Number) } })
  expect(read.content.last.turn).toBeGreaterThan(5)
})

test('a state file that does not exist gives undefined', () => {
  expect(state.read()).toBeUndefined()
})

test('a state file with a wrong or missing octet is not used', async () => {
  await state.save(() => ({ word: 'first' }))
  const text = readFileSync(file, 'utf8')
  for (const wrong of [text.replace('first', 'worst'), text.slice(0, -20), '', text.slice(1)]) {
    writeFileSync(file, wrong)
    expect(state.read()).toEqual({ problem: 'its checksum is wrong' })
  }
})

test('a state file with another format version is not used', () => {
  const body = '{"format":2}'
  writeFileSync(file, `${createHash('sha256').update(body).digest('hex')}\n${body}\n`)
  expect(state.read()).toEqual({ problem: 'it has format 2, expected 1' })
})

test('a state file that cannot be read gives a reason', () => {
  mkdirSync(file)
  expect(state.read()).toEqual({ problem: expect.stringContaining('EISDIR') })
})

test('calls during a write share the next one, which has the content of the last call', async () => {
  const first = state.save(() => ({ word: 'first' }))
  await new Promise((resolve) => setImmediate(resolve))
  const skipped = jest.fn()
  const later = [state.save(skipped), state.save(() => ({ word: 'last' }))]
  await Promise.all([first, ...later])
  expect(skipped).not.toHaveBeenCalled()
  expect(state.read()).toEqual({ content: { format: 1, word: 'last' } })
})

test('a failed write rejects and does not hold up the next one, and no content removes the file', async () => {
  mkdirSync(file)
  const failed = state.save(() => ({}))
  await expect(failed).rejects.toThrow('EISDIR')
  rmSync(file, { recursive: true })
  void state.save(() => ({}))
  await state.settled()
  expect(readdirSync(folder)).toEqual(['kept.json'])
  await state.save(() => undefined)
  expect(readdirSync(folder)).toEqual([])
})

test('a damaged state file is logged with what is lost, and counts as missing', () => {
  const log = { warn: jest.fn(), error: jest.fn() }
  expect(state.load(log)).toBeUndefined()
  writeFileSync(file, 'damaged')
  expect(state.load(log, { level: 'error', loss: 'drains are lost' })).toBeUndefined()
  const message = `state file ${file} ignored: its checksum is wrong; drains are lost`
  expect([log.warn.mock.calls, log.error.mock.calls]).toEqual([[], [[{ event: 'state_unreadable', file }, message]]])
})
