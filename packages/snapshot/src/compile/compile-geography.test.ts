import { copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { realMachine } from '@windrose/system'
import { Geographies } from './compile-geography.ts'

// In a server, each copy of the program takes the file beside it for the included one.
jest.mock('@windrose/geo/mmdb/default-database', () => ({
  isDefaultDatabase: (path) => path.endsWith('included.mmdb'),
}))

const folder = mkdtempSync(join(tmpdir(), 'windrose-geography-'))
afterAll(() => rmSync(folder, { recursive: true }))

function compile(name, before?) {
  const file = join(folder, name)
  copyFileSync(join(__dirname, '../../../../geo-data/test.mmdb'), file)
  const mapSpecs = [{ sites: [], preferred: 3, rules: [] }]
  return new Geographies(realMachine).compile({ databases: [file], mapSpecs }, before)
}

test('a client map is kept when the included database is read from the copy of the program, but not for another file', () => {
  const first = compile('installed-included.mmdb')
  const second = compile('copied-included.mmdb', first)
  expect(second.maps[0]).toBe(first.maps[0])
  expect(second.databases).toEqual([{ ...first.databases[0], file: join(folder, 'copied-included.mmdb') }])
  expect(compile('other.mmdb', second).maps[0]).not.toBe(first.maps[0])
})
