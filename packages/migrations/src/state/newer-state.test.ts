import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { realMachine } from '@windrose/system'
import { FILES_FORMAT } from '../configuration/upgrades.ts'
import { findNewerState } from './newer-state.ts'
import { openStateFile } from './upgrades.ts'

const { disk } = realMachine
let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-newer-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

const checked = (format) => `${'0'.repeat(64)}\n{"format":${format}}\n`
const refusing = (text) => ({ refusal: expect.stringContaining(text) })

test.each([
  [{ 'state.json': checked(1), 'state.2.json': checked(2), 'sources.jsonl': '{"savedAt":1}\n' }, {}],
  [{ 'state.20270105.json': checked(1), 'alarm.json': 'damaged' }, {}],
  [{ 'state.json': checked(1), 'state.9.json': checked(9) }, { warning: expect.stringContaining('state.9.json') }],
  [{ 'state.9.json': checked(9) }, refusing('state.9.json has format 9')],
  [{ 'alarm.json': checked(9) }, refusing('alarm.json has format 9, and this version reads only up to format 1')],
  [{ 'sources.9.jsonl': '' }, refusing('sources.9.jsonl has format 9')],
  [{ 'sources.jsonl': '{"format":9,"savedAt":1}\n' }, refusing('sources.jsonl has format 9')],
])('the state directory %j is judged by its formats', async (files, expected) => {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  expect(await findNewerState(disk, folder)).toEqual(expected)
})

test.each(['revision.json', 'own-settings.json'])('a revision of a newer format in %s stops a start', async (name) => {
  const file = openStateFile(disk, folder, name)
  await file.save(() => ({ files: {}, filesFormat: FILES_FORMAT }))
  expect(await findNewerState(disk, folder)).toEqual({})
  await file.save(() => ({ files: {}, filesFormat: 9 }))
  expect(await findNewerState(disk, folder)).toEqual(refusing(`${name} has format 9`))
})
