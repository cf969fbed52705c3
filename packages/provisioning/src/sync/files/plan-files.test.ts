import { appendFileSync, chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { derive } from '../../folder/derived/derive.ts'
import { formatTokenList, readTokenList, withoutToken } from '../../folder/derived/token-list.ts'
import { readFolder } from '../../folder/read-folder.ts'
import { copy, dir, erase, etc, made, plan } from '../../testing/planned-fleet.ts'
import { readChoices } from './choices.ts'
import { refuseUnknown } from './fetch-chosen.ts'

const OWN = 'windrose/windrose.yaml'
const KEY = 'dnssec-keys/Kgslb.example.+015+00001.key'
const CI = { name: 'ci', role: 'operate', sha256: 'c'.repeat(64) }

function put(where, path, text = 'x') {
  mkdirSync(dirname(join(where, path)), { recursive: true })
  writeFileSync(join(where, path), text)
}
function editTokens(where, path, edit) {
  put(where, path, formatTokenList(edit(readTokenList(join(where, path)))))
}
const adding = (token) => (list) => ({ ...list, tokens: [...list.tokens, token] })

/** `changes` has a line for each machine that gets or loses files or tokens. */
async function look(options = {}) {
  derive(readFolder(dir), { isRemoved: (name) => options.remove?.includes(name) })
  const planned = await plan(options)
  const changes = planned.steps.flatMap(({ task }) => {
    const { member, paths, added, removed } = task?.update ?? {}
    return member ? [member.name, ...(paths ?? added), ...removed.map((path) => `-${path}`)].join(' ') : []
  })
  return { ...planned, changes }
}
async function syncAll() {
  await look()
  copy(dir, etc)
  ;(await look()).remember()
}
beforeEach(syncAll)

test('a shared file goes to all servers, and to no agent', async () => {
  put(dir, 'shared/fra.key')
  expect(await look()).toMatchObject({ changes: ['ns1 windrose/fra.key', 'ns2 windrose/fra.key'], notes: '' })
})

test("an edit is installed only over the file that it was made to, and the machine's own edit is named until it is settled", async () => {
  appendFileSync(join(etc, 'ns2', OWN), '# machine\n')
  ;(await look()).remember()
  for (const name of ['ns1', 'ns2']) appendFileSync(join(dir, name, OWN), '# folder\n')
  expect(await look()).toMatchObject({
    changes: [`ns1 ${OWN}`],
    notes: expect.stringMatching(/^ns2 keeps its own \/etc\/windrose\/windrose.yaml.*--fetch ns2\/.*--send ns2\//),
    findings: { differences: 1 },
  })
  expect(await look({ send: ['ns2'] })).toMatchObject({ changes: [`ns1 ${OWN}`, `ns2 ${OWN}`], notes: '' })
  expect((await look({ send: ['shared', 'gslb'] })).changes).toEqual([`ns1 ${OWN}`])
})

test('a machine that was set up by hand gets a new receiver at its first sync', async () => {
  copy(made, dir)
  for (const url of ['http://a/', 'http://b/']) {
    put(dir, 'shared/receivers.yaml', `notify: [{ url: "${url}" }]`)
    expect(await look()).toMatchObject({ changes: [`ns1 ${OWN}`, `ns2 ${OWN}`], notes: '' })
  }
})

test('a folder that has gone back to an earlier state does not undo a change, and names it', async () => {
  appendFileSync(join(dir, 'ns1', OWN), '# later\n')
  await syncAll()
  copy(made, dir)
  expect(await look()).toMatchObject({ changes: [], notes: expect.stringContaining('ns1 keeps its own') })
})

test('a file that only a machine has is named, and deleted only by its name', async () => {
  put(etc, 'ns1/windrose/old.key')
  expect(await look()).toMatchObject({ changes: [], notes: expect.stringContaining('--remove ns1/windrose/old.key') })
  expect((await look({ remove: ['ns1/windrose/old.key'] })).changes).toEqual(['ns1 -windrose/old.key'])
})

test('a file that a machine has lost is named, and sent again only by its name', async () => {
  put(dir, 'shared/fra.key')
  await syncAll()
  erase(join(etc, 'ns2/windrose/fra.key'))
  expect(await look()).toMatchObject({ changes: [], notes: expect.stringContaining('ns2 lacks /etc/windrose/fra.key') })
  expect((await look({ send: ['shared'] })).changes).toEqual(['ns2 windrose/fra.key'])
})

test('the litter of editors and desktops is no difference', async () => {
  for (const path of ['ns1/redis/.DS_Store', 'shared/.tokens.yaml.swp', 'shared/a.key~', 'ns2/windrose/Thumbs.db'])
    put(dir, path)
  const hashes = new Map([['windrose/windrose.yaml.bak', 'a']])
  expect(await look({ states: { ns2: { hashes } } })).toMatchObject({ changes: [], notes: '' })
})

test('a script that gets its execute bit is installed again', async () => {
  put(dir, 'shared/page')
  await syncAll()
  chmodSync(join(dir, 'shared/page'), 0o700)
  expect((await look()).changes).toEqual(['ns1 windrose/page', 'ns2 windrose/page'])
})

test('a server that has other keys of a zone gets no new one', async () => {
  put(etc, `ns1/windrose/${KEY}`)
  put(dir, `shared/${KEY.replace('00001', '00002')}`)
  expect(await look()).toMatchObject({
    changes: [expect.stringMatching(/^ns2 /)],
    errors: expect.stringContaining('ns1 gets no DNSSEC key'),
  })
})

test('a server gets a copy of gslb/ only if that names a new command, and the unapplied edit is named', async () => {
  appendFileSync(join(dir, 'gslb/gslb.example.zone'), 'new TXT "1"\n')
  expect(await look()).toMatchObject({
    changes: [],
    notes: expect.stringContaining('gslb/ differs from the configuration in force'),
  })
  const text = readFileSync(join(dir, 'gslb/gslb.yaml'), 'utf8')
  put(dir, 'gslb/gslb.yaml', text.replace('\nchecks:\n', '\nchecks:\n  own: { type: command, command: [own] }\n'))
  expect((await look()).changes[0]).toContain('windrose/gslb.yaml')
})

test('a token that was made on one server reaches the other and the folder', async () => {
  editTokens(etc, 'ns1/windrose/tokens.yaml', adding(CI))
  const planned = await look()
  expect(planned).toMatchObject({ changes: ['ns2 ci'], notes: expect.stringContaining('ns1 has the token ci') })
  planned.remember()
  expect(readTokenList(join(dir, 'shared/tokens.yaml')).tokens).toContainEqual(CI)
})

test.each([
  [
    'in the folder',
    () => editTokens(dir, 'shared/tokens.yaml', (list) => withoutToken(list, 'ci')),
    ['ns1 -ci', 'ns2 -ci'],
  ],
  ['on a server', () => editTokens(etc, 'ns1/windrose/tokens.yaml', (list) => withoutToken(list, 'ci')), ['ns2 -ci']],
])('a token that is revoked %s leaves all servers', async (_, revoke, changes) => {
  editTokens(dir, 'shared/tokens.yaml', adding(CI))
  await syncAll()
  revoke()
  expect((await look()).changes).toEqual(changes)
})

test('a token that a server has revoked does not come back from the folder', async () => {
  editTokens(dir, 'shared/tokens.yaml', adding(CI))
  const tokenMemory = { revocations: { [CI.sha256]: 'id' } }
  expect((await look({ states: { ns2: { tokenMemory } } })).changes).toEqual([])
})

test('a server keeps the rights that it has given a token, until that is settled', async () => {
  editTokens(etc, 'ns1/windrose/tokens.yaml', (list) => ({ ...list, tokens: [{ ...list.tokens[0], role: 'read' }] }))
  expect(await look()).toMatchObject({ changes: [], notes: expect.stringContaining('ns1 keeps its own token admin') })
  expect((await look({ send: ['shared/tokens.yaml'] })).changes).toEqual(['ns1 admin'])
})

test('a damaged file of tokens on a server is replaced only by its name', async () => {
  put(etc, 'ns1/windrose/tokens.yaml', 'admin: [')
  expect(await look()).toMatchObject({
    changes: [],
    errors: expect.stringContaining('--send ns1/windrose/tokens.yaml'),
  })
  expect((await look({ send: ['ns1/windrose/tokens.yaml'] })).changes).toEqual(['ns1 admin'])
})

test.each([
  [{ send: ['../x'] }, 'expected a path inside'],
  [{ fetch: ['/etc/windrose'] }, 'expected a path inside'],
  [{ send: ['ns1/none'] }, 'the folder has no such file'],
  [{ fetch: ['ns1/none'] }, 'no machine that was reached'],
  [{ remove: ['shared/none'] }, 'no machine that was reached'],
  [{ remove: [`ns1/${OWN}`] }, 'the folder still has it'],
])('sync refuses the choice %j', async (choices, message) => {
  const seen = await look()
  expect(() => refuseUnknown(seen, readChoices(dir, choices))).toThrow(message)
})
