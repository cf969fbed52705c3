import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readSavedAliases } from './saved-aliases.ts'

test('a damaged file of alias addresses is ignored with a warning', () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-aliases-'))
  writeFileSync(join(folder, 'aliases.json'), 'damaged\n{}')
  const warn = jest.fn()
  const saved = readSavedAliases(folder, { warn })
  rmSync(folder, { recursive: true })
  expect(saved.size).toBe(0)
  expect(warn).toHaveBeenCalledWith(expect.anything(), expect.stringContaining('its checksum is wrong'))
})
