import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { replaceFile, replaceFileSync } from './replace-file.ts'

let folder: string
let file: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-replace-'))
  file = join(folder, 'state')
  writeFileSync(file, 'old')
})
afterEach(() => rmSync(folder, { recursive: true }))

const found = () => [readdirSync(folder), readFileSync(file, 'utf8'), statSync(file).mode & 0o777]

test('readers find the old content until all of the new one is written', async () => {
  const write = async (draft) => {
    await draft.writeFile('ne')
    expect(readFileSync(file, 'utf8')).toBe('old')
    await draft.writeFile('w')
  }
  await replaceFile(file, write, 0o600)
  expect(found()).toEqual([['state'], 'new', 0o600])
})

test('a write that fails leaves the old file, and no draft', async () => {
  const before = found()
  await expect(replaceFile(file, () => Promise.reject(new Error('disk full')))).rejects.toThrow('disk full')
  expect(found()).toEqual(before)
})

test('a file that a command replaces keeps its mode', () => {
  chmodSync(file, 0o640)
  replaceFileSync(file, 'new')
  expect(found()).toEqual([['state'], 'new', 0o640])
})

test('a command that cannot replace a file leaves no draft', () => {
  mkdirSync(join(folder, 'taken'))
  expect(() => replaceFileSync(join(folder, 'taken'), 'new')).toThrow('EISDIR')
  expect(readdirSync(folder)).toEqual(['state', 'taken'])
})

test('a file stays as it is if the signal is aborted while its draft is flushed', async () => {
  const own = mkdtempSync(join(tmpdir(), 'windrose-replace-'))
  const path = join(own, 'lists')
  const leaving = new AbortController()
  await replaceFile(path, (draft) => draft.writeFile('old'), 0o600, leaving.signal)
  const write = async (draft) => {
    await draft.writeFile('new')
    jest.spyOn(draft, 'sync').mockImplementation(async () => leaving.abort())
  }
  await expect(replaceFile(path, write, 0o600, leaving.signal)).rejects.toThrow('aborted')
  expect([readFileSync(path, 'utf8'), readdirSync(own)]).toEqual(['old', ['lists']])
  rmSync(own, { recursive: true })
})
