import { createCipheriv } from 'node:crypto'
import { mkdirSync, mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { realCompression } from '@windrose/server/host/real-host'
import { realDisk } from '@windrose/system'
import { KeptConfigurations } from './kept-configurations.ts'

const HOST = { disk: realDisk, compression: realCompression }
const DAY = 86_400_000
const NOW = Date.parse('2026-03-09T12:00:00Z')

let folder: string
beforeEach(() => {
  folder = join(mkdtempSync(join(tmpdir(), 'windrose-kept-')), 'configurations')
})
afterEach(() => rmSync(join(folder, '..'), { recursive: true }))

/** Octets that cannot be compressed, the same in every run. */
const noise = (length: number): Uint8Array =>
  createCipheriv('aes-128-ctr', new Uint8Array(16), new Uint8Array(16)).update(new Uint8Array(length))

test('the files of a configuration are read as they were, in their order, whatever their octets', async () => {
  const contents = new Map([
    ['/etc/windrose/windrose.yaml', new TextEncoder().encode('sites: {}\n')],
    ['/etc/windrose/größe.zone', noise(1000)],
    ['/etc/windrose/empty', new Uint8Array()],
  ])
  const kept = new KeptConfigurations(HOST, folder)
  await kept.keep('a', contents, NOW)
  expect([...(await kept.read('a'))!].map(([path, octets]) => [path, [...octets]])).toEqual(
    [...contents].map(([path, octets]) => [path, [...octets]]),
  )
  expect(await kept.read('b')).toBeUndefined()
})

test("a configuration that was kept without a format gets today's keys, and one of a newer format is not read", async () => {
  const kept = new KeptConfigurations(HOST, folder)
  mkdirSync(folder)
  writeFileSync(join(folder, 'earlier.gz'), gzipSync('[["/windrose.yaml",22]]\ngeo: { overrides: [] }'))
  writeFileSync(join(folder, 'newer.gz'), gzipSync('[["/windrose.yaml",2],["*format",1]]\n{}\x7f'))
  expect(String((await kept.read('earlier')).get('/windrose.yaml'))).toBe('geo: { networks: [] }')
  expect(await kept.read('newer')).toBeUndefined()
})

test('a clock that jumps deletes no configuration', async () => {
  const kept = new KeptConfigurations(HOST, folder)
  for (const day of [0, 730, -730, 1]) await kept.keep(`${day}`, new Map([['a', noise(10)]]), NOW + day * DAY)
  expect(readdirSync(folder)).toHaveLength(4)
})

test('of more than 2,000 configurations the oldest goes, but not the one in use while the clock is behind', async () => {
  mkdirSync(folder)
  for (let i = 0; i < 2000; i++) writeFileSync(join(folder, `${i}.gz`), '')
  utimesSync(join(folder, '7.gz'), 0, 1000)
  await new KeptConfigurations(HOST, folder).keep('in-use', new Map([['a', noise(10)]]), 0)
  const names = readdirSync(folder)
  expect([names.length, names.includes('7.gz'), names.includes('in-use.gz')]).toEqual([2000, false, true])
})

test('the oldest configurations are deleted before they fill 32 MB', async () => {
  const kept = new KeptConfigurations(HOST, folder)
  await kept.keep('old', new Map([['a', noise(10)]]), NOW)
  for (const i of [1, 2, 3, 4]) {
    const file = join(folder, `large-${i}.gz`)
    writeFileSync(file, new Uint8Array(10 << 20))
    utimesSync(file, 0, (NOW + 10 * DAY) / 1000 + i)
  }
  await kept.keep('last', new Map([['a', noise(10)]]), NOW + 11 * DAY)
  expect(readdirSync(folder).sort()).toEqual(['large-2.gz', 'large-3.gz', 'large-4.gz', 'last.gz'])
})
