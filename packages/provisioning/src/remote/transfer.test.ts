import { execFileSync } from 'node:child_process'
import fc from 'fast-check'
import { packTar } from 'modern-tar'
import { parse } from 'yaml'
import { repeatEdits } from '../sync/files/inherited-files.ts'
import { quoteForShell } from './ssh-session.ts'
import { unpackFiles } from './transfer.ts'

const entry = (name, more = {}) => ({ header: { name, size: 0, ...more }, body: '' })

test('a quoted name reaches a program as it is, also through two shells', async () => {
  const unit = fc.constantFrom(...'a \'"\\$`(){};*\n#-é')
  await fc.assert(
    fc.property(fc.array(fc.string({ unit }), { minLength: 20 }), (names) => {
      const script = `sh -c ${quoteForShell(`printf '%s\\0' ${names.map(quoteForShell).join(' ')}`)}`
      expect(String(execFileSync('sh', ['-c', script])).split('\0')).toEqual([...names, ''])
    }),
    { numRuns: 10 },
  )
})

test('a machine can send only plain files at the paths that were asked for', async () => {
  const names = ['windrose/a', 'windrose/../../.ssh/config', '/etc/passwd', 'redis/a', 'redis/b']
  const archive = await packTar([
    ...names.map((name) => entry(name)),
    entry('windrose/b', { type: 'symlink', linkname: '/' }),
  ])
  expect([...(await unpackFiles(archive, ['windrose/', 'redis/a'])).keys()]).toEqual(['windrose/a', 'redis/a'])
  await expect(unpackFiles(archive.subarray(0, 700), ['windrose/'])).rejects.toThrow('damaged')
})

test('a machine with too many files is refused', async () => {
  const header = (await packTar([entry('windrose/a')])).subarray(0, 512)
  const archive = Buffer.concat([...Array(10_001).fill(header), Buffer.alloc(1024)])
  await expect(unpackFiles(archive, ['windrose/'])).rejects.toThrow('more than 10000 files')
})

test('a new server gets the edits of the running one, but keeps those of its own folder', () => {
  const merged = repeatEdits(
    '# mine\na: { b: 9, c: 1 }\nd: 1\n',
    'a: { b: 1, c: 1 }\nd: 1',
    'a: { b: 2, c: 2 }\ne: [{ f: 1 }]',
  )
  expect([merged.split('\n')[0], parse(merged)]).toEqual(['# mine', { a: { b: 9, c: 2 }, e: [{ f: 1 }] }])
})
