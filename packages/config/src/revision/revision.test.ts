import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { formatProblems } from '@windrose/system'
import fc from 'fast-check'
import { parse } from 'yaml'
import { settingOwner } from '../owners.ts'
import { readConfiguration } from '../read-configuration.ts'
import { configurationSchema } from '../schema/settings.ts'
import { listProblems, ZONE_FILE } from '../testing/written-configuration.ts'
import { blankMachineSettings } from './blank-machine-settings.ts'
import { packFolder, packRevision } from './pack-revision.ts'
import { octetsOfText, readRevisionFiles, revisionIn, textOfOctets } from './revision-files.ts'
import { hasSameSettings } from './same-settings.ts'

const root = mkdtempSync(join(tmpdir(), 'windrose-revision-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))

function write(files) {
  const folder = mkdtempSync(join(root, 'f'))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text, { mode: 0o600 })
  }
  return join(folder, Object.keys(files)[0])
}

const MACHINE = 'listen: 127.0.0.1:5301\nstate_dir: state\nrevisions: on\n'
const FLEET = `sites: { fra: { at: [50, 8] } }
services: { web: { policy: all, pools: { fra: [192.0.2.1] } } }
`
const zone = (keys) => `${FLEET}zones: { example.org: { ${keys} } }\n`
const check = (keys) => `${FLEET}checks: { c: { ${keys} } }\n`

async function errorsOf(text, own = MACHINE, files = {}) {
  const file = write({ 'ns1.yaml': own, 'disk.zone': ZONE_FILE })
  const revision = { files: { 'windrose.yaml': text, z: ZONE_FILE, ...files } }
  const { problems } = await readConfiguration(file, { revision })
  return formatProblems(problems.filter(({ severity }) => severity === 'error')).replaceAll(`${dirname(file)}/`, '')
}

test('every key of the schema is a fleet setting or a machine setting', () => {
  const paths = Object.entries(configurationSchema.shape).flatMap(([key, schema]) =>
    settingOwner([key]) === 'both' ? Object.keys(schema.unwrap().shape).map((inner) => [key, inner]) : [[key]],
  )
  expect(paths.filter((path) => !['fleet', 'machine'].includes(settingOwner(path)))).toEqual([])
})

test('the same content has the same hash as a file and as a revision, and the machine keeps its settings', async () => {
  const file = write({
    'new.yaml': `listen: 127.0.0.1:9\ninclude: conf.d/*.yaml\nserver: { nsid: laptop, ecs: off }\ngeo: { networks: [nets.csv] }\n${FLEET}`,
    'conf.d/zone.yaml': 'zones: { example.org: { records: ../z, steer_file: steer } }',
    'conf.d/steer': 'www web\n',
    z: `${ZONE_FILE}$INCLUDE more\n`,
    more: Buffer.from('t TXT "caf\xe9"\n', 'latin1'),
    'nets.csv': 'prefix,site\n10.0.0.0/8,fra\n',
  })
  const revision = JSON.parse(JSON.stringify(await packRevision(file)))
  expect(Object.keys(revision.files)).toHaveLength(6)
  const own = write({ 'ns1.yaml': `${MACHINE}include: conf.d/*.yaml`, 'conf.d/old.yaml': 'sites: { old: {} }', z: 'x' })
  const { configuration, contents } = await readConfiguration(own, { revision })
  expect(configuration.revision).toBe((await readConfiguration(file)).configuration.revision)
  expect(configuration).toMatchObject({ file: own, listen: [{ port: 5301 }], sites: [{ name: 'fra' }] })
  expect((await readConfiguration(own, { contents })).configuration.revision).toBe(configuration.revision)
})

test('a packed file has no secret, keeps its line numbers, and needs no key or database', async () => {
  const text = `x-all:
  store: &store redis://u:SECRET@127.0.0.1
  list: [SECRET, &fra { at: [50, 8] }]
x-unused: SECRET
# notify: https://hooks.example.com/SECRET
notify:
  - url: https://hooks.example.com/SECRET # SECRET
health: { stores: [*store], ramp: 5m, keys: SECRET.yaml, signing_key: SECRET }
server:
  nsid: SECRET
geo: { databases: [missing.mmdb] }
sites: { fra: *fra } # SECRET
zones: { example.org: { records: z, dnssec: { keys: missing } } }
`
  const { files } = await packRevision(write({ 'windrose.yaml': text, z: ZONE_FILE }))
  expect(JSON.stringify(files)).not.toContain('SECRET')
  expect(files['windrose.yaml'].split('\n')[11]).toBe('sites: { fra: *fra }')
  expect(parse(files['windrose.yaml']).health).toEqual({ ramp: '5m' })
})

test('blanking keeps any fleet value, in block and flow style', async () => {
  const property = fc.property(fc.string(), fc.boolean(), (title, isJson) => {
    const sites = { fra: { title } }
    const text = isJson
      ? JSON.stringify({ log: { level: title }, sites, state_dir: title })
      : `log:\n  level: ${JSON.stringify(title)}\nsites: ${JSON.stringify(sites)} # ${title}\n`
    expect(parse(blankMachineSettings(text))).toEqual({ sites })
  })
  await fc.assert(property)
})

test('any octets survive as a text', async () => {
  const property = fc.property(fc.uint8Array(), (octets) => {
    expect([...octetsOfText(JSON.parse(JSON.stringify(textOfOctets(octets))))]).toEqual([...octets])
  })
  await fc.assert(property)
})

/** Compiles files as a server does when they come in a request. */
async function send(files) {
  const file = write({ 'ns1.yaml': MACHINE })
  const { configuration, contents, problems } = await readConfiguration(file, { revision: { files }, isSent: true })
  return { configuration, stored: revisionIn(contents, file), printed: formatProblems(problems, { color: false }) }
}

const BASE = 'x-base: &base { type: http, headers: { Authorization: SECRET }, path: /a }\n'

test.each([
  check('type: http, headers: { Authorization: SECRET }'),
  check('type: http, headers: { X-Auth-Key: SECRET }'),
  check('type: http, headers: { X-Auth-Key: " SECRET" }'),
  check('type: http, path: "/health?password=trueSECRET"'),
  check(`type: http, method: POST, body: '{"password":  "SECRET"}'`),
  check(`type: http, method: POST, body: '{\\"password\\":\\"SECRET\\"}'`),
  check('type: http, method: POST, body: "<password>SECRET</password>"'),
  check('type: http, headers: { x-functions-key: SECRET }'),
  check('type: http, headers: { X-Caller: Bearer SECRET-of-us }'),
  check('type: http, path: "/health?full=1&token=SECRET"'),
  check('type: http, body: "https://u:SECRET@example.com"'),
  check(`type: http, method: POST, body: '{"password": "SECRET"}'`),
  check('type: tcp, port: 80, send: "GET / HTTP/1.0\\r\\nAuthorization: SECRET"'),
  check(`type: tcp, port: 80, send_hex: "${Buffer.from('token=SECRET').toString('hex')}"`),
  BASE + check('<<: *base, headers: { Accept: text/plain }'),
  `${BASE}x-more: &more { <<: [*base], headers: {} }\n${check('<<: *more')}`,
])(
  'the command and the server refuse the secret in %j without showing it, but a stored revision is served',
  async (text) => {
    const files = { 'windrose.yaml': text }
    const packed = await packRevision(write(files))
    const sent = await send(files)
    for (const printed of [formatProblems(packed.problems, { color: false }), sent.printed]) {
      expect(printed).toMatch(/windrose.yaml:\d+:\d+: .*a revision cannot hold a secret/)
      expect(printed).not.toContain('SECRET')
    }
    expect(sent.configuration).toBeUndefined()
    expect(await errorsOf(text)).not.toContain('secret')
  },
)

test('only the hint for a header names "auth"', async () => {
  const hintOf = async (keys) => (await packRevision(write({ 'windrose.yaml': check(keys) }))).problems[0].hint
  expect(await hintOf('type: http, headers: { Authorization: a }')).toContain('"auth"')
  for (const keys of [
    'type: tcp, port: 80, send: token=a',
    'type: http, path: /?token=a',
    'type: http, body: token=a',
  ]) {
    expect(await hintOf(keys)).not.toContain('"auth"')
  }
})

test('a secret in an included file or in the arguments of a command is refused too', async () => {
  const part = 'checks: { c: { type: command, command: [probe, --password=SECRET] } }'
  const { problems } = await packRevision(write({ 'windrose.yaml': `${FLEET}include: part.yaml`, 'part.yaml': part }))
  expect(problems).toMatchObject([{ position: { file: expect.stringMatching(/part.yaml$/), line: 1, column: 48 } }])
})

test.each([
  'type: http, headers: { X-Cache-Key: SECRET }',
  'type: http, path: "/api/ping?code=SECRET"',
  `type: http, method: POST, body: '{"pageToken": 0}'`,
  'type: http, path: "/health?page_token=SECRET"',
  'type: http, path: "/health?has_token=0"',
  'type: http, path: "/health?token=0"',
  'type: http, path: "/v1/token:health"',
  'type: http, path: /hooks/SECRET4f9a1c77e0b2d8a3',
  'type: tcp, port: 80, send: "AUTH SECRET\\r\\n"',
])('the server takes the check { %s } with a warning that does not show the value', async (keys) => {
  const { configuration, printed } = await send({ 'windrose.yaml': check(keys) })
  expect(configuration).toBeDefined()
  expect(printed).toMatch(/^windrose.yaml:3:\d+: warning: .* may hold a secret.*\n.*a file.*\nwindrose.yaml/)
})

test.each([
  'type: http, path: "/token/health?verbose=1", headers: { Accept: application/json }',
  `type: http, method: POST, body: '{"token": null}'`,
  'type: tcp, port: 80, send: "PING\\r\\n", expect_text: "password:"',
])('the check { %s } is not taken for a secret', async (keys) => {
  const { configuration, printed } = await send({ 'windrose.yaml': check(keys) })
  expect(configuration).toBeDefined()
  expect(printed).not.toContain('secret')
})

const COMMENTED = {
  'windrose.yaml': `${zone('records: z, steer_file: steer')}geo: { networks: [n.yaml, n.csv] } # SECRET\nx-unused: SECRET\n`,
  z: `; SECRET\n${ZONE_FILE}t TXT "a;b" ; SECRET\n$INCLUDE more\n`,
  more: 'u TXT a\\;b ; SECRET\r\n',
  steer: '# SECRET\nwww web # SECRET\n',
  'n.yaml': '# SECRET\n- { prefix: 10.0.0.0/8, sites: [fra] } # SECRET\n',
  'n.csv': '# SECRET\nprefix,site,comment\n# SECRET\n172.16.0.0/12,fra,rack #1\n',
}

test('the command sends the comments of zones, and the server stores the revision without them and unused files', async () => {
  const packed = await packRevision(write(COMMENTED))
  expect(packed.files).toEqual({ ...COMMENTED, 'windrose.yaml': expect.not.stringContaining('SECRET') })
  const { stored, configuration } = await send(packed.files)
  expect(JSON.stringify(stored)).not.toContain('SECRET')
  expect(stored.files).toMatchObject({ more: 'u TXT a\\;b ;\n', 'n.csv': expect.stringContaining('rack #1') })
  expect((await send({ ...COMMENTED, unused: 'SECRET' })).stored).toEqual(stored)
  expect((await send(stored.files)).stored).toEqual(stored)
  const served = await readConfiguration(write({ 'ns1.yaml': MACHINE }), { revision: stored })
  expect(served.configuration.revision).toBe(configuration.revision)
})

test.each([[`;; purposes ONLY and MUST be edited\n${ZONE_FILE}a 1 IN A 192.0.2.1\n`, 'an export of Cloudflare']])(
  'a revision of the zone %j keeps its warning',
  async (z, warning) => {
    const { files } = await packRevision(write({ 'windrose.yaml': zone('records: z'), z }))
    expect((await send(files)).printed).toContain(warning)
  },
)

test('own files and a revision have the same settings if only comments differ', async () => {
  const { configuration: applied } = await send(COMMENTED)
  const isSame = async (changed) =>
    hasSameSettings(applied, (await readConfiguration(write({ ...COMMENTED, ...changed }))).configuration)
  expect(await isSame({})).toBe(true)
  expect(await isSame({ more: '; new\n\nu TXT a\\;b\n', steer: 'www web\n# new\n\n# new' })).toBe(true)
  expect(await isSame({ 'n.csv': `${COMMENTED['n.csv']}# new\n`, 'n.yaml': `# new\n${COMMENTED['n.yaml']}` })).toBe(
    true,
  )
  expect(await isSame({ more: 'u TXT a\\;c\n' })).toBe(false)
  expect(await isSame({ more: 'u TXT a\\;b\\;\n' })).toBe(false)
  expect(await isSame({ steer: 'ww web\n' })).toBe(false)
})

test('packing follows a link within the folder, and refuses one that leads out of it', async () => {
  const file = write({ 'windrose.yaml': zone('records: z, steer_file: steer'), 'data/z': ZONE_FILE, 'data/steer': '' })
  const folder = dirname(file)
  const outside = write({ key: 'SECRET' })
  symlinkSync('data/z', join(folder, 'z'))
  symlinkSync('data/steer', join(folder, 'steer'))
  expect((await packRevision(file)).files.z).toBe(ZONE_FILE)
  rmSync(join(folder, 'steer'))
  symlinkSync(outside, join(folder, 'steer'))
  expect((await packRevision(file)).problems).toMatchObject([{ message: expect.stringContaining('which is outside') }])
})

test.each([
  [zone('records: missing'), 'cannot read'],
  [zone('records: ../outside.zone'), 'is outside'],
  [zone('records: windrose.yaml'), "the name of a revision's main file"],
  [`state_dir: &a fra\nsites: { fra: { title: *a } }`, 'cannot be separated'],
  [MACHINE, 'has no fleet settings'],
  [`${FLEET}sits: {}`, 'sits'],
])('packing refuses %j', async (text, message) => {
  writeFileSync(join(root, 'outside.zone'), ZONE_FILE)
  const printed = formatProblems((await packRevision(write({ 'new.yaml': text, 'windrose.yaml': ZONE_FILE }))).problems)
  expect(printed).toContain(message)
  expect(printed).not.toContain('SECRET')
})

test.each([
  ['TSIG key file k', zone('records: { primaries: [127.0.0.1], tsig: k }')],
  ['TSIG key file k', zone('records: z, secondaries: { tsig: k }')],
  ['TSIG key file k', zone('records: z, updates: [{ tsig: k, site: fra }]')],
  ['DNSSEC key folder keys', zone('records: z, dnssec: { keys: keys }')],
  ['geo database a.mmdb', 'geo: { databases: [included, a.mmdb] }'],
  ['learnt map a.csv', 'geo: { learnt: a.csv }'],
  ['source file a', FLEET.replace('[192.0.2.1]', '{ sources: { s: { file: a } } }')],
  ['command ["run","a"]', check('type: command, command: [run, a]')],
  ['environment variable HOME', check('type: command, command: [run], env: [HOME]')],
  ['secret file a', check('type: redis, password: a')],
  ['secret file a', check('type: http, auth: { token: a }')],
  ['secret file a', check('type: http, auth: { user: u, password: a }')],
  ['certificate file a', check('type: https, tls: { ca: a }')],
  ['source address 127.0.0.2', check('type: http, source_address: 127.0.0.2')],
])("a revision names the %s only if the server's own file does", async (thing, text) => {
  expect(await errorsOf(text)).toContain(`the server's local configuration does not name the ${thing}`)
  expect(await errorsOf(text, MACHINE + text)).not.toContain('does not name')
})

test('a revision cannot give a known command other arguments', async () => {
  const own = MACHINE + check('type: command, command: [run, a]')
  expect(await errorsOf(check('type: command, command: [run, b]'), own)).toContain('add it to ns1.yaml')
})

test.each(['listen: 127.0.0.1:1', 'health: { namespace: other }', 'server: { nsid: a }', 'revisions: on'])(
  'a revision with %s is refused',
  async (line) => {
    expect(await errorsOf(FLEET + line)).toMatch(/^windrose.yaml:3:.*a revision cannot have machine settings/)
  },
)

test.each([
  [zone('records: disk.zone'), {}],
  [zone('records: z'), { z: '$INCLUDE disk.zone\n' }],
  [zone('records: z, steer_file: disk.zone'), {}],
  [`${FLEET}geo: { networks: [disk.zone] }`, {}],
  [`${FLEET}include: ns1.yaml`, {}],
])('a revision reads no file of the fleet from the disk: %j %j', async (text, files) => {
  expect(await errorsOf(text, MACHINE, files)).toContain('it is not in the revision')
})

test("a mistake in a machine setting is shown in the server's own file", async () => {
  expect(await errorsOf(FLEET, 'revisions: on\nlisten: nowhere')).toMatch(/^ns1.yaml:2:9/)
})

test('a server takes revisions only if its file says so, and with stores only signed ones', async () => {
  expect(await errorsOf(FLEET, FLEET)).toContain('this server takes no revisions')
  expect(await listProblems(`${MACHINE}health: { stores: [redis://127.0.0.1] }`)).toContain('needs "health.keys"')
})

test.each([
  [null, 'invalid revision'],
  [{ files: {} }, 'has no windrose.yaml'],
  [{ files: { 'windrose.yaml': 1 } }, 'expected a text'],
  ...['../a', '/a', 'a/./b', 'a*', 'a\n', 'a'.repeat(1025)].map((path) => [{ files: { [path]: '' } }, 'invalid path']),
  [{ files: { 'windrose.yaml': 'a'.repeat(16 << 20) } }, 'larger than 16 MiB'],
  [{ files: Object.fromEntries(Array.from({ length: 50_001 }, (_, i) => [i, ''])) }, 'at most 50000'],
])('an invalid revision is refused (%#)', (value, problem) => {
  expect(readRevisionFiles(value).problem).toContain(problem)
})

test('a hoster with 5,000 zone files can make a revision, and a server takes it', async () => {
  const names = Array.from({ length: 5000 }, (_, i) => `z${i}.example`)
  const main = `${FLEET}zones:\n${names.map((name) => `  ${name}: { records: zones/${name} }\n`).join('')}`
  const zones = Object.fromEntries(names.map((name) => [`zones/${name}`, ZONE_FILE]))
  const revision = await packRevision(write({ 'fleet.yaml': main, ...zones }))
  expect(Object.keys(revision.files)).toHaveLength(5001)
  const { configuration } = await readConfiguration(write({ 'ns1.yaml': MACHINE }), { revision, isSent: true })
  expect(configuration.zones).toHaveLength(5000)
})

test.each([
  ['nothing changes', {}, true],
  ['a zone file changes', { z: `${ZONE_FILE}a A 192.0.2.9\n` }, false],
  ['a pattern matches a new file', { 'parts/b.yaml': 'checks: { c: { type: tcp, port: 1 } }' }, false],
])('a packed folder tells whether its files are unchanged after %s', (_, changes, isUnchanged) => {
  const main = `include: "parts/*.yaml" # a\n${zone('records: z')}`
  const file = write({ 'fleet.yaml': main, z: ZONE_FILE, 'parts/a.yaml': '' })
  const packed = packFolder(file)
  for (const [path, text] of Object.entries(changes)) writeFileSync(join(dirname(file), path), text)
  expect(packed.isUnchanged()).toBe(isUnchanged)
})
