import { appendFileSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { migrateFolder } from '@windrose/migrations'
import { replaceFileSync } from '@windrose/system'
import { init } from '../init/init-verb.ts'
import { removeMachine } from '../members/remove-verb.ts'
import { ANSWERS, addServer, copy, dir, erase, other, quietly } from '../testing/planned-fleet.ts'
import { derive } from './derived/derive.ts'
import { withFolderTokens } from './derived/folder-tokens.ts'
import { readLeavers } from './leavers.ts'
import { readFolder } from './read-folder.ts'

const read = (path: string): string => readFileSync(join(dir, path), 'utf8')
const put = (path: string, text: string): void => writeFileSync(join(dir, path), text)
const drop = (...paths: string[]): void => {
  for (const path of paths) erase(join(dir, path))
}

function readAll(): Record<string, string> {
  const paths = readdirSync(dir, { recursive: true, encoding: 'utf8' })
  return Object.fromEntries(paths.flatMap((path) => (statSync(join(dir, path)).isFile() ? [[path, read(path)]] : [])))
}

const OLD_KEY = '\n# Our office\ngeo:\n  overrides: [{ prefix: 10.1.0.0/16, sites: [fra] }]\n'
const REVOKED = '# revoked 0123456789abcdef\n'

/** Gives the folder all that format 1 could have or lack. Returns its fleet and its leavers. */
async function makeOld() {
  erase(dir)
  await quietly(init, { ...ANSWERS, servers: ['fra=192.0.2.53/10.0.1.5,fra=2001:db8::53,iad=198.51.100.53'] })
  await addServer()
  await quietly(removeMachine, { machine: 'ns3' })
  const known = [readFolder(dir), readLeavers(dir)]
  drop(
    'operator/format',
    'operator/members.yaml',
    'shared',
    'ns1/sync.json',
    'ns2/sync.json',
    'ns3.removed/member.yaml',
  )
  appendFileSync(join(dir, 'gslb/gslb.yaml'), OLD_KEY)
  for (const name of ['ns1', 'ns2']) {
    put(`${name}/windrose/gslb.yaml`, `# The first copy\n${read('gslb/gslb.yaml')}`)
    appendFileSync(join(dir, name, 'windrose/tokens.yaml'), REVOKED)
  }
  return known
}

test('a folder of format 1 gets its members, its tokens and the keys of today, and a backup', async () => {
  const known = await makeOld()
  const before = readAll()
  expect(migrateFolder(dir)).toMatchObject({ backups: ['operator/format-1'] })
  expect([readFolder(dir), readLeavers(dir)]).toEqual(known)
  expect(read('shared/tokens.yaml')).toBe(before['ns1/windrose/tokens.yaml'])
  expect(read('gslb/gslb.yaml')).toMatch(/# Our office\ngeo:\n {2}networks:/)
  expect(derive(readFolder(dir))).toMatchObject({ differences: [], errors: [] })
  expect(read('ns2/windrose/gslb.yaml')).toBe(read('gslb/gslb.yaml'))
  const after = readAll()
  for (const [path, text] of Object.entries(before))
    expect(after[path] === text ? text : after[`operator/format-1/${path}`]).toBe(text)
  expect(migrateFolder(dir)).toEqual({ changed: [], backups: [], assumptions: [] })
})

test('an edited copy of gslb.yaml keeps its edit, with the keys of today', async () => {
  await makeOld()
  put('ns2/windrose/gslb.yaml', read('ns2/windrose/gslb.yaml').replace('10.1.', '10.2.'))
  migrateFolder(dir)
  expect(derive(readFolder(dir)).differences).toEqual([expect.stringContaining('ns2 keeps its own')])
  expect(read('ns2/windrose/gslb.yaml')).toMatch(/networks:.*10\.2\./s)
})

test('tokens on which the servers disagree are not shared, because one of them may have been revoked', () => {
  drop('operator/format', 'shared')
  appendFileSync(join(dir, 'ns2/windrose/tokens.yaml'), `ci: { role: read, sha256: ${'c'.repeat(64)} }\n`)
  expect(() => withFolderTokens(dir, () => undefined)).toThrow("the servers' folders disagree on the token ci")
  expect(read('ns1/windrose/tokens.yaml')).not.toContain('ci:')
})

test('a folder that lacks only its format gets nothing else', () => {
  const before = readAll()
  drop('operator/format')
  expect(migrateFolder(dir)).toEqual({ changed: [], backups: [], assumptions: [] })
  expect(readAll()).toEqual(before)
})

test('a folder that is not that of a fleet stays as it is', () => {
  drop('operator')
  const before = readAll()
  migrateFolder(dir)
  expect(readAll()).toEqual(before)
})

test('an upgrade that ends at any write, with half a draft on the disk, is finished by the next one', async () => {
  await makeOld()
  erase(other)
  copy(dir, other)
  let writes = 0
  migrateFolder(dir, (...args) => {
    writes++
    replaceFileSync(...args)
  })
  const whole = readAll()
  expect(writes).toBeGreaterThan(10)
  for (let last = 0; last < writes; last++) {
    erase(dir)
    copy(other, dir)
    let left = last
    const failed = migrateFolder(dir, (file, content, access) => {
      if (left-- > 0) return replaceFileSync(file, content, access)
      writeFileSync(`${file}.new-1-0`, content.slice(0, 1))
      throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC' })
    })
    expect(failed).toEqual({ problem: expect.stringMatching(/no space left on device.*run this again/) })
    migrateFolder(dir)
    expect(readAll()).toEqual(whole)
  }
})
