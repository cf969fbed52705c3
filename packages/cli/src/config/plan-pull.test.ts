import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { layOutRevision } from '@windrose/config'
import { pulledContentOf } from '@windrose/provisioning'
import { planPull } from './plan-pull.ts'
import { writePull } from './write-pull.ts'

const ZONE = '$TTL 60\n@ SOA ns1 h 1 2h 15m 1w 30\n@ NS ns1\nns1 A 192.0.2.53\n'
const MAIN = 'include: d/*.yaml\nzones: { example.org: { records: zones/org } }\n'
const FILES = { 'windrose.yaml': MAIN, 'd/a.yaml': 'sites: { fra: {} }\n', 'zones/org': ZONE }
let dir: string
const read = (name) => readFileSync(join(dir, name), 'utf8')

function write(name, text) {
  mkdirSync(dirname(join(dir, name)), { recursive: true })
  writeFileSync(join(dir, name), text)
}

function pull(files = FILES, content = 'a'.repeat(64)) {
  const plan = planPull(dir, layOutRevision({ files }), { head: 'r1', content })
  return { ...plan, backup: writePull(dir, plan, { server: 'fra/ns1', rollout: null }) }
}

beforeEach(() => {
  dir = join(mkdtempSync(join(tmpdir(), 'windrose-pull-')), 'gslb')
})
afterEach(() => rmSync(dirname(dir), { recursive: true }))

test('a pull writes all files, a second one none, and a later one replaces and removes its own without copies', () => {
  pull()
  expect(read('gslb.yaml')).toMatch(/^# Pulled from rollout r1, .*\ninclude:/)
  expect(read('zones/org')).toBe(ZONE)
  expect(pull().writes.size).toBe(0)
  const later = pull({ 'windrose.yaml': MAIN, 'zones/org': `${ZONE}a TXT b\n` }, 'b'.repeat(64))
  expect(later).toMatchObject({ removals: ['d/a.yaml'], backup: undefined })
  expect(pulledContentOf(read('gslb.yaml'))).toBe('b'.repeat(12))
  expect(readdirSync(dir).sort()).toEqual(['.windrose-base', '.windrose-pulled.json', 'd', 'gslb.yaml', 'zones'])
})

test('edited files and files that a pattern would add are saved, and files with the same settings keep their comments', () => {
  pull()
  write('zones/org', `${ZONE}mine TXT edit\n`)
  write('d/mine.yaml', 'sites: { iad: {} }\n')
  write('d/a.yaml', '# why\nsites: { fra: {} }\n')
  write('gslb.yaml', `# mine\n${read('gslb.yaml')}`)
  const { saves, backup } = pull(FILES, 'b'.repeat(64))
  expect(saves).toEqual(['zones/org', 'd/mine.yaml'])
  expect(readFileSync(join(backup, 'zones/org'), 'utf8')).toContain('mine')
  expect([read('zones/org'), existsSync(join(dir, 'd/mine.yaml'))]).toEqual([ZONE, false])
  expect(read('d/a.yaml')).toContain('# why')
  expect(read('gslb.yaml')).toMatch(/^# Pulled .*bbb.*\n# mine\ninclude/)
  // The comments are somebody's work, too.
  expect(pull({ ...FILES, 'windrose.yaml': `${MAIN}checks: {}\n` }).saves).toEqual(['gslb.yaml'])
})

test("in a server's folder, a pull replaces the copy that the own file includes, with its mode", () => {
  write('windrose.yaml', 'revisions: on\ninclude: fleet.yml\n')
  write('fleet.yml', 'sites: { old: {} }\n')
  chmodSync(join(dir, 'fleet.yml'), 0o640)
  expect(pull()).toMatchObject({ main: 'fleet.yml', saves: ['fleet.yml'] })
  expect(read('windrose.yaml')).toBe('revisions: on\ninclude: fleet.yml\n')
  expect(['fleet.yml', 'zones/org'].map((name) => statSync(join(dir, name)).mode & 0o777)).toEqual([0o640, 0o640])
})

test("a pull restores a server's copy that is missing or is not valid YAML", () => {
  write('windrose.yaml', 'revisions: on\ninclude: gslb.yaml\n')
  expect(pull().saves).toEqual([])
  write('gslb.yaml', 'sites: {')
  expect(pull().saves).toEqual(['gslb.yaml'])
  expect(read('gslb.yaml')).toContain(MAIN)
})

test('a revision that has a gslb.yaml of its own keeps it', () => {
  const part = { 'gslb.yaml': 'sites: { fra: {} }\n' }
  expect(pull({ 'windrose.yaml': 'include: gslb.yaml\nchecks: {}\n', ...part }).main).toBe('windrose.yaml')
  rmSync(dir, { recursive: true })
  expect([...pull({ 'windrose.yaml': 'include: gslb.yaml\n', ...part }).writes.keys()]).toEqual(['gslb.yaml'])
})

test.each([
  ['does not include all its fleet settings', () => write('windrose.yaml', 'revisions: on\nsites: {}\n')],
  ['has machine settings, such as "revisions"', () => write('gslb.yaml', 'revisions: on\n')],
  ['zones/org is in the way', () => write('zones/org', 'a key')],
  [
    'gslb.yaml cannot be read, so it is not known whether zones/org',
    () => [write('zones/org', ''), write('gslb.yaml', 'a: [')],
  ],
  ['d/other.yaml is in the way', () => write('d/other.yaml', 'sites: {}')],
  ['zones is a link', () => symlinkSync('..', join(dir, 'zones'))],
  ['gslb.yaml is a link', () => symlinkSync('../outside', join(dir, 'gslb.yaml'))],
  ['cannot read', () => write('zones', '')],
  ['uses the name part', () => write('windrose.yaml', 'include: part') ?? write('part', 'sites: {}')],
])('a pull writes nothing, and reports "%s"', (message, prepare) => {
  mkdirSync(dir)
  prepare()
  const before = readdirSync(dirname(dir))
  const inside = readdirSync(dir)
  expect(() => pull({ ...FILES, part: '' })).toThrow(message)
  expect([readdirSync(dirname(dir)), readdirSync(dir)]).toEqual([before, inside])
})
