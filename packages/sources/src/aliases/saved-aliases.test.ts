import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { realDisk, StateFile } from '@windrose/system'
import { restoreAliases } from './saved-aliases.ts'

test('a damaged file of alias addresses is ignored with a warning', () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-aliases-'))
  writeFileSync(join(folder, 'aliases.json'), 'damaged\n{}')
  const warn = jest.fn()
  const saved = restoreAliases({
    stateFile: (name) => new StateFile(realDisk, join(folder, name)),
    log: { warn },
  }).addresses
  rmSync(folder, { recursive: true })
  expect(saved.size).toBe(0)
  expect(warn).toHaveBeenCalledWith(expect.anything(), expect.stringContaining('its checksum is wrong'))
})
