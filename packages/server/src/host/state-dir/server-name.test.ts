import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'

import { isMemberName } from '@windrose/system'
import { obtainServerName } from './server-name.ts'

let directory: string
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'windrose-name-'))
})
afterEach(() => rmSync(directory, { recursive: true }))

describe("a server's name", () => {
  test("a server's name is the same at every start, and valid in keys", () => {
    const name = obtainServerName(directory)
    expect(obtainServerName(directory)).toBe(name)
    expect(name.startsWith(hostname().slice(0, 3))).toBe(true)
    expect(isMemberName(name)).toBe(true)
  })

  test('differs between two servers on one machine', () => {
    const other = mkdtempSync(join(tmpdir(), 'windrose-name-'))
    expect(obtainServerName(other)).not.toBe(obtainServerName(directory))
    rmSync(other, { recursive: true })
  })

  test("a server's name is replaced if the file holds something else", () => {
    writeFileSync(join(directory, 'server-id'), 'nonsense')
    const name = obtainServerName(directory)
    expect(name).toMatch(/-[0-9a-f]{8}$/)
    expect(obtainServerName(directory)).toBe(name)
  })
})
