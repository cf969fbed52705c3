import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { hashOctets, installable } from '../folder/file-content.ts'
import { FOLDER_LIMITS, readMachineFolder } from '../folder/machine-folder.ts'
import { readSetupRecord, writeSetupRecord } from '../folder/setup-record.ts'
import { refuseMisplaced } from './check-server.ts'
import { planInstallation } from './plan-files.ts'

let root: string
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'windrose-setup-'))
})
afterEach(() => rmSync(root, { recursive: true }))

function write(folder, files) {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, folder, path)), { recursive: true })
    writeFileSync(join(root, folder, path), text)
  }
}

const server = (name, fleet = 'a') => ({
  'windrose/windrose.yaml': `health: { name: ${name} }\n`,
  'windrose/fleet.key': `key of ${name} in ${fleet}`,
  'windrose/ca.crt': `authority of ${fleet}`,
  'windrose/tokens.yaml': 'one',
})
const AGENT = { 'windrose-agent': 'OPTIONS="--vantage sin"\n', 'windrose/fleet.key': 'key of sin' }
const folder = () => readMachineFolder(join(root, 'folder'))
const etc = () => join(root, 'etc')
const plan = () => planInstallation(folder(), { etc: etc(), example: join(root, 'example') }, readSetupRecord(etc()))
const actions = () =>
  Object.fromEntries(plan().flatMap(({ path, action }) => (action === 'same' ? [] : [[path, action]])))

/** Leaves the machine as a successful run does. */
function setUp(files) {
  write('folder', files)
  const planned = plan()
  write('etc', Object.fromEntries(planned.map(({ path, source }) => [path, readFileSync(source)])))
  writeSetupRecord(etc(), {
    digests: Object.fromEntries(planned.map(({ path, digest }) => [path, digest])),
    toRestart: [],
  })
}

test('the files of a folder show its role, and a record that was copied into it is left out', () => {
  write('folder', {
    ...server('ns1'),
    'redis/redis-windrose.conf': '',
    'windrose/.setup/installed.json': '',
    'NEXT-STEPS.txt': '',
  })
  expect(folder()).toMatchObject({ name: 'ns1', units: ['redis-server@windrose', 'windrose'] })
  expect(folder().files).toHaveLength(5)
  rmSync(join(root, 'folder'), { recursive: true })
  write('folder', AGENT)
  expect(folder()).toMatchObject({ name: 'agent-sin', units: ['windrose-agent'] })
})

test("the package's own files are replaced, unless they were edited", () => {
  write('folder', server('ns1'))
  write('example', { 'windrose.yaml': 'sites: {}' })
  write('etc', { 'windrose/windrose.yaml': 'sites: {}' })
  expect(new Set(Object.values(actions()))).toEqual(new Set(['install']))
  write('etc', { 'windrose/windrose.yaml': 'sites: { mine: {} }' })
  expect(actions()['windrose/windrose.yaml']).toBe('conflict')
})

test.each([
  ['#OPTIONS="--vantage x"\n', 'install'],
  ['TZ=UTC\n', 'conflict'],
])('the options of an agent meet %j: %s', (text, action) => {
  write('folder', AGENT)
  write('etc', { 'default/windrose-agent': text })
  expect(actions()['default/windrose-agent']).toBe(action)
})

test.each([
  ['tokens.yaml', [], undefined],
  ['tokens.yaml', ['folder'], 'install'],
  ['tokens.yaml', ['etc'], 'keep'],
  ['tokens.yaml', ['folder', 'etc'], 'conflict'],
  ['fleet.key', ['folder'], 'conflict'],
  ['fleet.key', ['etc'], 'keep'],
  ['ca.crt', ['folder'], 'install'],
])('after a change of %s in %j, the next run does: %s', (name, places, action) => {
  setUp(server('ns1'))
  for (const place of places) write(place, { [`windrose/${name}`]: place })
  expect(actions()).toEqual({ [`windrose/${name}`]: action })
})

test('on a machine that was set up by hand, only the files that differ are in conflict', () => {
  write('folder', server('ns1'))
  write('etc', { ...server('ns1'), 'windrose/tokens.yaml': 'two' })
  expect(actions()).toEqual({ 'windrose/tokens.yaml': 'conflict' })
})

test.each([
  [server('ns2'), server('ns1'), 'is for ns1, but this machine is ns2.'],
  [server('ns1', 'b'), server('ns1'), 'this machine is ns1 of another fleet'],
  [{ 'default/windrose-agent': 'OPTIONS=--vantage=sin' }, server('ns1'), 'this machine is agent-sin.'],
  [server('ns1'), AGENT, 'is for agent-sin, but this machine is ns1.'],
  [{ 'windrose/windrose.yaml': 'sites: {}' }, AGENT, 'this machine is a name server'],
])('machine %# refuses the folder of another', (installed, files, message) => {
  write('etc', installed)
  write('folder', files)
  expect(plan).toThrow(message)
})

const WITH_STORE = { 'windrose/windrose.yaml': 'health: { name: ns1, stores: ["redis://192.0.2.53"] }' }

test('a server gets its first stores from another init, but only by replacing its key, and only once', () => {
  const { 'windrose/fleet.key': _, ...small } = server('ns1')
  setUp({ ...small, 'windrose/ns1.key': 'small' })
  write('folder', { ...server('ns1', 'b'), ...WITH_STORE, 'windrose/ns1.key': 'large' })
  expect(actions()).toMatchObject({ 'windrose/ns1.key': 'conflict', 'windrose/fleet.key': 'install' })
  setUp({})
  write('folder', { ...server('ns1', 'c'), ...WITH_STORE })
  expect(plan).toThrow('another fleet')
})

test('a server without a store refuses the folder of another init that has none either', () => {
  const { 'windrose/fleet.key': _, ...small } = server('ns1')
  setUp({ ...small, 'windrose/ns1.key': 'small' })
  write('folder', { 'windrose/ca.crt': 'other', 'windrose/ns1.key': 'other' })
  expect(plan).toThrow('another fleet')
})

test('a machine refuses the folder of a second init also if nobody has edited its files', () => {
  setUp(server('ns1'))
  write('folder', server('ns1', 'b'))
  expect(plan).toThrow('another fleet')
})

test.each([
  ['is not the folder of a machine', {}],
  ['is not the folder of a machine', { 'windrose/windrose.yaml': 'sites: {}' }],
  ['copy only one of ns1 and ns2', { 'operator/ca.key': '', 'ns1/windrose/x': '', 'ns2/windrose/x': '' }],
])('"%s" refuses %j', (message, files) => {
  write('folder', files)
  expect(folder).toThrow(message)
})

test('a folder is refused for a broken link, a huge file, or too many files', () => {
  const file = join(root, 'folder/windrose/x')
  write('folder', server('ns1'))
  symlinkSync('nothing', file)
  expect(folder).toThrow('x: expected a regular file')
  rmSync(file)
  writeFileSync(file, '')
  truncateSync(file, FOLDER_LIMITS.megabytes * 2 ** 20 + 1)
  expect(folder).toThrow('at most 256 MiB')
  rmSync(file)
  for (let i = 0; i < 100; i++) {
    write('many', { [i]: '' })
    symlinkSync(join(root, 'many'), `${file}${i}`)
  }
  expect(folder).toThrow('more than 10000 files')
})

test('a damaged record is named', () => {
  write('etc', { 'windrose/.setup/installed.json': '{}' })
  expect(() => readSetupRecord(etc())).toThrow(/installed.json .*: delete it/)
})

test('a server needs one of its addresses on the machine, and a state directory outside its folder', async () => {
  const check = (lines) => {
    write('folder', { 'windrose/windrose.yaml': `health: { name: ns1 }\n${lines}` })
    return refuseMisplaced(folder())
  }
  await check('listen: [192.0.2.53:53, 127.0.0.1:53]')
  await expect(check('listen: [192.0.2.53:53]')).rejects.toThrow('192.0.2.53, which this machine does not have')
  await expect(check('state_dir: state')).rejects.toThrow('as for a trial')
})

test.each([
  ['CRLF', (text) => text.replaceAll('\n', '\r\n')],
  ['a byte order mark', (text) => `\ufeff${text}`],
  ['UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
])('a folder that has got %s is the same folder, and Redis gets plain text', (_, convert) => {
  const files = Object.entries(server('ns1')).map(([path, text]) => [path, `${text} and more\n`.replace('\n ', ' #')])
  setUp(Object.fromEntries(files))
  write('folder', Object.fromEntries(files.map(([path, text]) => [path, convert(text)])))
  expect(actions()).toEqual({})
  const converted = Buffer.from(convert('port 0\n'))
  expect(String(installable('redis/redis-windrose.conf', converted, false))).toBe('port 0\n')
  expect(installable('windrose/request.txt', converted, false)).toEqual(converted)
})

test('a binary key keeps the octets that look like a line end', () => {
  for (const key of [Buffer.of(200, 13, 10, 1), Buffer.of(255, 254, 13, 10)])
    expect(installable('windrose/a.key', key, false)).toEqual(key)
})

test('an edit stays on a machine where 0.5.0 has recorded a file with CRLF', () => {
  setUp({ ...server('ns1'), 'windrose/tokens.yaml': 'one\r\n' })
  writeSetupRecord(etc(), { digests: { 'windrose/tokens.yaml': hashOctets(Buffer.from('one\r\n')) }, toRestart: [] })
  write('etc', { 'windrose/tokens.yaml': 'two' })
  expect(actions()).toEqual({ 'windrose/tokens.yaml': 'keep' })
})

test.each([server('ns1'), AGENT])('the unedited example of 0.4.0 is not in the way', (files) => {
  const example = readFileSync('deploy/debian/windrose.yaml', 'utf8')
    .replace(/addresses, (sites.*then) restart windrose\./, '$1: systemctl reload windrose')
    .replace('the token of the control API', 'the token for changes')
    .replace('"127.0.0.1:53"', '"0.0.0.0:53", "[::]:53"')
  write('folder', files)
  write('etc', { 'windrose/windrose.yaml': example })
  expect(new Set(Object.values(actions()))).toEqual(new Set(['install']))
})

test("a server's own file is read within the limits of the configuration", () => {
  write('folder', { 'windrose/windrose.yaml': `health: { name: ns1 }\na: ${'['.repeat(101)}${']'.repeat(101)}` })
  expect(folder).toThrow('more than 100 nested brackets, at line 2')
})
