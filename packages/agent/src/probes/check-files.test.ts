import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { realDisk } from '@windrose/system'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { openCheckFiles } from './check-files.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-local-'))
const local = join(folder, 'local')
afterAll(() => rmSync(folder, { recursive: true }))
writeFileSync(join(folder, 'signing-key'), 'precious')
mkdirSync(join(local, '..data'), { recursive: true })
writeFileSync(join(local, '..data', 'token'), 'mounted\n')
writeFileSync(join(local, 'empty'), '\n')
symlinkSync('..data/token', join(local, 'token'))
symlinkSync('../signing-key', join(local, 'stolen'))

async function secretOf(name, files = openCheckFiles(local)) {
  await files.load({ type: 'redis', passwordFile: name })
  return files.secretOf(name)
}

test('a secret is found by its name, also through a link as in Kubernetes volumes', async () => {
  expect(await secretOf('token')).toBe('mounted')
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
])('a check that names the file %j gets an error', async (name, problem) => {
  await expect(secretOf(name)).rejects.toThrow(problem)
})

test('without a local directory no check gets a file', async () => {
  await expect(secretOf('token', openCheckFiles(undefined))).rejects.toThrow(
    'no local directory is configured (local_dir, --local-dir)',
  )
})

test('while the disk hangs, probes use the last secret, and afterwards the new one', async () => {
  const clock = new TestClock()
  let hang: Promise<void> | undefined
  let end: () => void
  const realPath = async (path) => (await hang) ?? realDisk.realPath(path)
  const files = openCheckFiles(local, { clock, disk: { ...realDisk, realPath } })
  writeFileSync(join(local, 'changing'), 'old')
  await secretOf('changing', files)
  hang = new Promise((resolve) => {
    end = resolve
  })
  writeFileSync(join(local, 'changing'), 'new')
  for (const ms of [250, 0, 10_000, 0]) {
    const [secret] = await Promise.all([secretOf('changing', files), clock.advance(ms)])
    expect(secret).toBe('old')
  }
  end()
  while (clock.pending > 0) await clock.advance(0)
  expect(await secretOf('changing', files)).toBe('new')
})
