import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { openLocalFiles, readLocalSecret } from './local-files.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-local-'))
const local = join(folder, 'local')
afterAll(() => rmSync(folder, { recursive: true }))
writeFileSync(join(folder, 'signing-key'), 'precious')
mkdirSync(join(local, '..data'), { recursive: true })
writeFileSync(join(local, '..data', 'token'), 'mounted\n')
writeFileSync(join(local, 'empty'), '\n')
symlinkSync('..data/token', join(local, 'token'))
symlinkSync('../signing-key', join(local, 'stolen'))

const find = openLocalFiles(local)

test('a secret is found by its name, also through a link as in Kubernetes volumes', () => {
  expect(readLocalSecret(find, 'token')).toBe('mounted')
})

test.each([
  ['../signing-key', 'invalid file name "../signing-key": expected the name of a file in the local directory'],
  [join(folder, 'signing-key'), /^invalid file name "\//],
  ['..', /^invalid file name/],
  ['.', /^invalid file name/],
  ['', /^invalid file name/],
  ['stolen', 'the file stolen is a link that leads out of the local directory'],
  ['..data', '..data is not a regular file'],
  ['missing', 'cannot read missing: ENOENT'],
  ['empty', 'the secret in empty is empty'],
])('a check that names the file %j gets an error', (name, problem) => {
  expect(() => readLocalSecret(find, name)).toThrow(problem)
})

test('without a local directory no check gets a file', () => {
  expect(() => openLocalFiles(undefined)('token')).toThrow('no local directory is configured (local_dir, --local-dir)')
})
