import { basename } from 'node:path'
import { realCompression } from '@windrose/server/host/real-host'
import { compressRevision, RevisionCache, revisionHash, unpackRevision } from './revision-cache.ts'

const pack = (text) => compressRevision(realCompression, { files: { 'windrose.yaml': text } })

function open(files = new Map()) {
  const disk = {
    list: async () => [...files.keys()],
    read: jest.fn(async (path) => files.get(basename(path)) ?? Promise.reject(new Error('no such file'))),
    makePrivateFolder: async () => undefined,
    replace: jest.fn(async (path, octets) => files.set(basename(path), octets)),
    remove: async (path) => files.delete(basename(path)),
  }
  const report = jest.fn()
  return { cache: new RevisionCache({ disk, compression: realCompression }, '/state', report), files, disk, report }
}

test('the hash of a revision does not depend on the order of its files', () => {
  expect(revisionHash({ files: { b: '', c: '', a: '' } })).toBe(revisionHash({ files: { c: '', a: '', b: '' } }))
})

test('a revision of a megabyte is unpacked', async () => {
  const { hash, gzipped } = await pack('#'.repeat(1 << 20))
  expect((await unpackRevision(realCompression, hash, gzipped))?.hash).toBe(hash)
})

test('revisions in use stay in memory, those to go back to are written once, and only their files are removed', async () => {
  const { cache, files, disk } = open(
    new Map([
      ['notes.txt', ''],
      ['gone.json.gz', ''],
    ]),
  )
  const [used, earlier, other] = await Promise.all(['used', 'earlier', 'other'].map(pack))
  for (const packed of [used, earlier, other]) cache.add(packed)
  for (const _ of [1, 2]) await cache.keep(new Set([used.hash, earlier.hash]), new Set([used.hash]))
  expect([...files.keys()]).toEqual(['notes.txt', `${used.hash}.json.gz`, `${earlier.hash}.json.gz`])
  expect(disk.replace).toHaveBeenCalledTimes(2)
  expect([cache.peek(used.hash), cache.peek(earlier.hash)]).toEqual([used, undefined])
  expect([await cache.get(earlier.hash), cache.peek(earlier.hash)]).toEqual([earlier, earlier])
})

test('the disk is not asked again for a revision that it lacks, until revisions are saved', async () => {
  const { cache, disk } = open()
  for (const _ of [1, 2]) await cache.get('a')
  expect(disk.read).toHaveBeenCalledTimes(1)
  await cache.keep(new Set(), new Set())
  await cache.get('a')
  expect(disk.read).toHaveBeenCalledTimes(2)
})

test('a damaged revision is reported, and a missing one is not', async () => {
  const { cache, report } = open(new Map([['a.json.gz', Buffer.from('damaged')]]))
  expect([await cache.get('a'), await cache.get('b')]).toEqual([undefined, undefined])
  expect(report.mock.calls).toEqual([['/state/a.json.gz', 'it is not that revision']])
})
