import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { frozenReleases } from './releases/release.ts'
import { packagesInOrder, ROOT, sourcesOf } from './source-files.ts'

const COMMITS = frozenReleases().map((name) => name.slice(0, 7))
const NAMES_RELEASE = new RegExp(
  [
    String.raw`(?<![\w.])0\.[1-9]\d*\.\d+(?!\.?\d)`,
    String.raw`\b(earlier|older?|former|previous|first) releases?\b`,
    String.raw`\b(earlier|older) (server|agent|command|controller|chart)s?\b`,
    ...COMMITS,
  ].join('|'),
  'i',
)
const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))
const STATES_OWN_VERSION = new RegExp(`(VERSION: string = '|ersion: |windrose:)${version}`)

test.each([
  ['// Version 0.4.0 does not send it.', true],
  ['// A server of an earlier release refuses it.', true],
  ['// Older agents skip it.', true],
  ['/** Release 8ff3baa kept it. */', true],
  ['// A later release may add fields.', false],
  ["const any = '0.0.0.0', other = '10.1.2.3'", false],
])('whether %j names a release is %s', (line, names) => {
  expect(NAMES_RELEASE.test(line)).toBe(names)
})

test('no source file outside the package migrations names an earlier release', () => {
  const deployed = execFileSync('git', ['ls-files', 'deploy', 'bin'], { cwd: ROOT, encoding: 'utf8' })
    .trim()
    .split('\n')
    .map((path) => ({ path, text: readFileSync(join(ROOT, path), 'utf8') }))
  const sources = packagesInOrder().flatMap((name) => (name === 'migrations' ? [] : sourcesOf(name)))
  const found = [...sources, ...deployed].flatMap(({ path, text }) =>
    text
      .split('\n')
      .flatMap((line, i) =>
        NAMES_RELEASE.test(line.replace(STATES_OWN_VERSION, '')) ? `${path}:${i + 1}: ${line.trim()}` : [],
      ),
  )
  expect(found).toEqual([])
})

test.each(['api', 'cli', 'dashboard'])('%s reads nothing that was stored, so it does not import migrations', (name) => {
  expect(sourcesOf(name).filter(({ imports }) => imports.includes('@windrose/migrations'))).toEqual([])
})
