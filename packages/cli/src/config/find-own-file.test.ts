import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findServerOf } from './find-own-file.ts'

test('without a note, the path of the asked server counts only on a machine that has a server', () => {
  const stateDir = mkdtempSync(join(tmpdir(), 'windrose-own-'))
  const file = join(stateDir, 'windrose.yaml')
  try {
    writeFileSync(file, 'sites: {}')
    expect(findServerOf(file, { file, stateDir })).toBeUndefined()
    writeFileSync(join(stateDir, 'token'), '')
    expect(findServerOf(file, { file, stateDir })).toEqual({ since: 0, isCopy: false })
    expect(findServerOf(join(stateDir, 'new.yaml'), { file, stateDir })).toBeUndefined()
  } finally {
    rmSync(stateDir, { recursive: true })
  }
})
