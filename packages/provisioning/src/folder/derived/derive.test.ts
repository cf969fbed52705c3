import { execFileSync } from 'node:child_process'
import { appendFileSync, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { init } from '../../init/init-verb.ts'
import { ANSWERS, addServer, dir, erase, quietly } from '../../testing/planned-fleet.ts'
import { parseSettings } from '../edits/edits.ts'
import { fileDigest } from '../file-content.ts'
import { readFolder } from '../read-folder.ts'
import { derive } from './derive.ts'
import { withFolderTokens } from './folder-tokens.ts'
import { formatTokenList, NO_TOKEN_LIST, readTokenList, withoutToken } from './token-list.ts'

const CI = { name: 'ci', role: 'operate', sha256: 'c'.repeat(64) }
const FILES = ['shared/tokens.yaml', 'ns1/windrose/tokens.yaml', 'ns2/windrose/tokens.yaml']
const read = (path) => readFileSync(join(dir, path), 'utf8')
const put = (path, text) => writeFileSync(join(dir, path), text)
const run = (options) => derive(readFolder(dir), options)
const edit = (file, change) => writeFileSync(file, formatTokenList(change(readTokenList(file))))
const addCi = (file) => edit(file, (list) => ({ ...list, tokens: [...list.tokens, CI] }))
const names = () =>
  FILES.map((path) =>
    readTokenList(join(dir, path))
      .tokens.map(({ name }) => name)
      .join(),
  )
const receiversOf = (name) => parseSettings(join(dir, name, 'windrose/windrose.yaml')).notify

test('a new folder needs no change', () => {
  expect(run()).toEqual({ written: [], differences: [], notes: [], errors: [] })
})

test.each(FILES)('a token that is added to %s reaches all files, and so does its revocation', (path) => {
  addCi(join(dir, path))
  expect([run().errors, names()]).toEqual([[], Array(3).fill('admin,ci')])
  const before = read('ns2/windrose/tokens.yaml')
  edit(join(dir, path), (list) => withoutToken(list, 'ci'))
  expect([run().errors, names()]).toEqual([[], Array(3).fill('admin')])
  put('ns2/windrose/tokens.yaml', before)
  run()
  expect(names()).toEqual(Array(3).fill('admin'))
})

test.each(FILES)('a token that is deleted by hand from %s is an error, and stays', (path) => {
  const before = read(path)
  withFolderTokens(dir, addCi)
  put(path, before)
  expect(run().errors).toEqual([expect.stringContaining(`${path} had lost the token ci, which still works`)])
  expect(names()).toEqual(Array(3).fill('admin,ci'))
})

test('a shared secret is readable only by its owner, and its loss deletes nothing until it is named', () => {
  put('shared/fra.key', 'secret')
  expect(run().written).toEqual(['ns1/windrose/fra.key', 'ns2/windrose/fra.key'])
  expect(statSync(join(dir, 'ns1/windrose/fra.key')).mode & 0o777).toBe(0o600)
  erase(join(dir, 'shared/fra.key'))
  expect(run().errors).toEqual([expect.stringMatching(/^shared\/fra.key is missing.*--remove shared\/fra.key$/)])
  expect(read('ns1/windrose/fra.key')).toBe('secret')
  expect(run({ isRemoved: () => true, dryRun: true }).errors).toEqual([])
  expect(read('ns1/windrose/fra.key')).toBe('secret')
  expect(run({ isRemoved: () => true }).errors).toEqual([])
  expect(read('operator/replaced/ns1/windrose/fra.key')).toBe('secret')
  expect(existsSync(join(dir, 'ns1/windrose/fra.key'))).toBe(false)
})

test('a revocation by name also ends another token of that name', () => {
  withFolderTokens(dir, addCi)
  edit(join(dir, FILES[2]), (list) => ({ ...list, tokens: [list.tokens[0], { ...CI, sha256: 'd'.repeat(64) }] }))
  withFolderTokens(dir, (file) => edit(file, (list) => withoutToken(list, 'ci')))
  expect(names()).toEqual(Array(3).fill('admin'))
})

test('a zone whose key is missing gets no other one', () => {
  const keyFilePath = (tag) => `shared/Kgslb.example.+015+${tag}.private`
  put(keyFilePath(1), 'old')
  run()
  erase(join(dir, keyFilePath(1)))
  put(keyFilePath(2), 'new')
  expect(run()).toMatchObject({ written: [], errors: [expect.stringContaining('is missing')] })
})

test('a receiver whose secret is missing is an error, and reaches no server', () => {
  put('shared/receivers.yaml', 'notify: [{ url: "http://a/", auth: { token_file: pager }, labels: { file: a } }]')
  expect(run()).toMatchObject({ written: [], errors: [expect.stringContaining('names pager, which shared/ lacks')] })
})

test('an empty file of receivers is an error, and removes none', () => {
  put('shared/receivers.yaml', 'notify: [{ url: "http://a/" }]')
  run()
  put('shared/receivers.yaml', '')
  expect([run().errors, receiversOf('ns1')]).toEqual([
    [expect.stringContaining('is missing or empty')],
    [{ url: 'http://a/' }],
  ])
})

test('an edited copy stays, and is named', () => {
  put('shared/fra.key', 'first')
  run()
  put('ns2/windrose/fra.key', 'own')
  put('shared/fra.key', 'second')
  expect(run().differences).toEqual([expect.stringContaining('ns2/windrose/fra.key differs from shared/fra.key')])
  expect([read('ns1/windrose/fra.key'), read('ns2/windrose/fra.key')]).toEqual(['second', 'own'])
})

test("the shared receivers come and go in each server's file, and its heartbeat stays", () => {
  const heartbeat = { url_file: 'beat', format: 'heartbeat' }
  appendFileSync(join(dir, 'ns1/windrose/windrose.yaml'), `notify:\n  - ${JSON.stringify(heartbeat)}\n`)
  for (const urls of [['http://a/'], ['http://b/', 'http://c/'], []]) {
    const shared = urls.map((url) => ({ url }))
    put('shared/receivers.yaml', JSON.stringify({ notify: shared }))
    expect(run().differences).toEqual([])
    expect([receiversOf('ns1'), receiversOf('ns2') ?? []]).toEqual([[heartbeat, ...shared], shared])
  }
})

test.each([
  ['receivers.yaml', 'notify: [{ url: "http://a/", format: heartbeat }]', 'has a heartbeat'],
  ['receivers.yaml', 'listen: []', 'expected only "notify"'],
  ['receivers.yaml', 'notify: [a]', 'expected only "notify"'],
  ['tokens.yaml', 'a: [', 'shared/tokens.yaml: '],
  ['fleet.key', 'x', "would replace a server's own"],
  ['gslb.yaml', 'x', "would replace a server's own"],
])('shared/%s with "%s" is refused', (name, text, message) => {
  put(`shared/${name}`, text)
  expect(run).toThrow(message)
})

test('a server that is added follows the shared files, and gets no heartbeat', async () => {
  put('shared/receivers.yaml', 'notify: [{ url: "http://a/" }]')
  run()
  appendFileSync(join(dir, 'ns1/windrose/windrose.yaml'), '  - { url_file: beat, format: heartbeat }\n')
  put('ns1/windrose/beat', 'http://c/')
  await addServer()
  expect(existsSync(join(dir, 'ns3/windrose/beat'))).toBe(false)
  put('shared/receivers.yaml', 'notify: [{ url: "http://b/" }]')
  expect([run().differences, receiversOf('ns3')]).toEqual([[], [{ url: 'http://b/' }]])
  expect(read('ns3/windrose/gslb.example.zone')).toContain('ns3')
})

test('a folder without shared/ gets its tokens back, and loses only the copies of gslb/ that came from a machine', () => {
  erase(join(dir, 'shared'))
  addCi(join(dir, FILES[2]))
  const zone = 'windrose/gslb.example.zone'
  const agreed = { [zone]: fileDigest(Buffer.from(read(`ns1/${zone}`))) }
  for (const name of ['ns1', 'ns2']) put(`${name}/sync.json`, JSON.stringify({ agreed }))
  appendFileSync(join(dir, 'gslb/gslb.example.zone'), 'applied TXT "1"\n')
  appendFileSync(join(dir, 'ns2', zone), 'own TXT "1"\n')
  expect(() => withFolderTokens(dir, addCi)).toThrow("the servers' folders disagree on the token ci")
  expect(names()).toEqual(['', 'admin', 'admin,ci'])
  expect(run({ found: NO_TOKEN_LIST })).toMatchObject({
    errors: [],
    differences: [expect.stringContaining('ns2 keeps its own')],
  })
  expect(read(`operator/replaced/ns1/${zone}`)).not.toContain('applied')
  expect(read('shared/.gitignore')).toContain('*')
  expect([names(), read(`ns1/${zone}`)]).toEqual([Array(3).fill('admin,ci'), read('gslb/gslb.example.zone')])
})

test("git takes no secret of a new folder, and a repository's own rules stay", async () => {
  erase(dir)
  execFileSync('git', ['init', '--quiet', dir])
  put('.gitignore', '/notes')
  put('notes', '')
  await quietly(init, { ...ANSWERS, notify: 'slack=https://example.com/secret' })
  expect(execFileSync('git', ['ls-files', '--others', '--exclude-standard'], { cwd: dir, encoding: 'utf8' })).toBe(
    '.gitignore\nNEXT-STEPS.txt\ngslb/gslb.example.zone\ngslb/gslb.yaml\n',
  )
})
