import { mkdtempSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { changedSince } from './changed-since.ts'

test('a file that was replaced by an older one, or a new file in an included folder, is a change; a missing file is none', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-changed-'))
  const file = (name: string): string => join(folder, name)
  writeFileSync(file('old'), '')
  utimesSync(file('old'), 1, 1)
  const before = Date.now() - 1000
  const later = Date.now() + 1000
  renameSync(file('old'), file('zone'))
  expect(await changedSince([file('missing'), file('zone')], before)).toBe(true)
  expect(await changedSince([file('*.yaml')], before)).toBe(true)
  expect(await changedSince([file('missing'), file('zone'), file('*.yaml')], later)).toBe(false)
  rmSync(folder, { recursive: true })
})
