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

for (const name of ['installed-included.mmdb', 'copied-included.mmdb', 'other.mmdb']) {
  copyFileSync(join(__dirname, '../../../../geo-data/test.mmdb'), join(folder, name))
}

function compile(name, before?) {
  const file = join(folder, name)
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

test('a plan in the copy of the program uses the maps of the start, also for services in another order', () => {
  const mapSpecs = [3, 2].map((preferred) => ({ sites: [], preferred, rules: [] }))
  const [installed, copied] = ['installed', 'copied'].map((name) => [join(folder, `${name}-included.mmdb`)])
  const served = new Geographies(realMachine).compile({ databases: installed, mapSpecs })
  const planning = new Geographies(realMachine)
  planning.know(served)
  const { maps } = planning.compile({ databases: copied, mapSpecs: mapSpecs.toReversed() })
  expect(maps[0]).toBe(served.maps[1])
  expect(maps[1]).toBe(served.maps[0])
})
