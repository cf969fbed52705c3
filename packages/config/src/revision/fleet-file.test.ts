import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { FILES_FORMAT } from '@windrose/migrations'
import { formatProblems } from '@windrose/system'
import { readConfiguration } from '../read-configuration.ts'
import { listProblems, readWritten, ZONE_FILE } from '../testing/written-configuration.ts'
import { layOutRevision } from './lay-out-revision.ts'
import { outlineFile } from './outline-file.ts'
import { packBareRevision, packRevision } from './pack-revision.ts'

const MACHINE = 'listen: [127.0.0.1:5300]\nrevisions: on\nstate_dir: state\n'
const OWN = `${MACHINE}include: gslb.yaml\n`
const NAMED = `sites: { fra: {} }
services: { web: { policy: failover, pools: { fra: [192.0.2.1] } } }
zones: { example.org: { records: zone, steer: { www: web } } }
`
const GEO = `geo: { databases: [${join(__dirname, '../../../../geo-data/test.mmdb')}] }\n`
const FLEET = `${NAMED}${GEO}server: { edns_payload: 1400 }\n`
const root = mkdtempSync(join(tmpdir(), 'windrose-fleet-file-'))
afterAll(() => rmSync(root, { recursive: true }))

/** Returns the path of a file in a new folder. */
function write(files) {
  const folder = mkdtempSync(join(root, 'a'))
  for (const [name, text] of Object.entries({ zone: ZONE_FILE, ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return (name) => join(folder, name)
}

test.each([
  ['all kinds of fleet settings', FLEET],
  ['only sites, services and zones', NAMED],
])('an own file that includes %s is served and packed like one file with both', async (_, fleet) => {
  const path = write({ 'windrose.yaml': OWN, 'gslb.yaml': fleet, 'one.yaml': MACHINE + fleet })
  const two = await readConfiguration(path('windrose.yaml'))
  const single = await readConfiguration(path('one.yaml'))
  expect(two.problems).toEqual([])
  const { revision, bareRevision, listen, server, stateDir } = single.configuration
  expect(two.configuration).toMatchObject({ revision, bareRevision, listen, server, stateDir })
  const packed = await packRevision(path('windrose.yaml'))
  expect(packed).toEqual({ files: { 'windrose.yaml': fleet, zone: ZONE_FILE }, filesFormat: FILES_FORMAT })
  expect(await packRevision(path('gslb.yaml'))).toEqual(packed)
  const applied = await readConfiguration(path('windrose.yaml'), { revision: packed, isSent: true })
  expect(applied.configuration).toMatchObject({ revision, listen, stateDir })
})

test('the included fleet file may include others, and a file in a subfolder is an ordinary included one', async () => {
  const nested = write({
    'windrose.yaml': OWN,
    'gslb.yaml': `include: "d/*"\n${GEO}`,
    'd/a': NAMED.replace(': zone', ': ../zone'),
  })
  expect(Object.keys((await packRevision(nested('windrose.yaml'))).files)).toEqual(['windrose.yaml', 'd/a', 'zone'])
  const below = write({ 'windrose.yaml': `${MACHINE}include: d/a\n`, 'd/a': NAMED, 'd/zone': ZONE_FILE })
  expect(Object.keys((await packRevision(below('windrose.yaml'))).files)).toEqual(['windrose.yaml', 'd/a', 'd/zone'])
})

test('a setting in the wrong one of the two files is refused, and other problems name their own file', async () => {
  const problems = (own, fleet) => listProblems({ 'windrose.yaml': own, 'gslb.yaml': fleet, zone: ZONE_FILE })
  expect(await problems(OWN, `health: { name: ns1 }\n${FLEET}`)).toMatch(
    /^gslb.yaml:1:11: health.name: a machine setting cannot be in an included file.*move it to windrose.yaml$/s,
  )
  expect(await problems(`${OWN}checks: {}`, FLEET)).toMatch(/^gslb.yaml:4:1: geo: cannot be.*has all fleet settings/s)
  expect(await problems(`${OWN}control: { listen: [127.0.0.1:1, x] }`, FLEET)).toMatch(
    /^windrose.yaml:5:34: control.listen\[1\]/,
  )
  expect(await problems(`${OWN}lisen: 1`, FLEET)).toMatch(/^windrose.yaml:5:1: unknown key/)
  expect(await problems(OWN, FLEET.replace('www: web', 'www: wbe'))).toMatch(/^gslb.yaml:3:/)
})

test('under a revision, a problem of a machine setting is in the own file, and a sent one is refused', async () => {
  const path = write({ 'windrose.yaml': `${OWN}control: { tokens: none }`, 'gslb.yaml': FLEET })
  const read = (files) => readConfiguration(path('windrose.yaml'), { revision: { files }, isSent: true })
  const { problems } = await read({ 'windrose.yaml': FLEET, zone: ZONE_FILE })
  expect(problems).toMatchObject([{ position: { file: path('windrose.yaml'), line: 5 } }])
  const sent = await read({ 'windrose.yaml': OWN, 'gslb.yaml': FLEET, zone: ZONE_FILE })
  expect(sent.problems[0].message).toBe('listen: a revision cannot have machine settings')
})

describe('away from the servers', () => {
  const NEEDS = `sites: { fra: {} }
geo: { databases: [city.mmdb] }
checks: { db: { type: redis, port: 6379, password: db.password } }
services: { web: { policy: failover, checks: [db], pools: { fra: [192.0.2.1] } } }
guarantees: [{ clients: ["asn:3320"], served_by: [fra] }]
zones:
  example.org:
    records: zone
    steer: { www: web }
    dnssec: { keys: keys }
    secondaries: { tsig: transfer.key }
    updates: [{ tsig: fra.key, site: fra, names: [www] }]
`
  const read = (name, text, allowsFleetFile) => readConfiguration(write({ [name]: text })(name), { allowsFleetFile })

  test('a fleet file is valid without keys, secrets and databases, and each is named as not checked', async () => {
    const { configuration, problems } = await read('gslb.yaml', NEEDS, true)
    expect(problems.map(({ message }) => message.replace(/: not checked: .*/, ''))).toEqual([
      'geo.databases[0]',
      'checks.db.password',
      'guarantees',
      'zones["example.org"].dnssec.keys',
      'zones["example.org"].secondaries.tsig',
      'zones["example.org"].updates[0].tsig',
    ])
    expect(configuration.guarantees).toBeUndefined()
    expect(formatProblems((await read('gslb.yaml', NEEDS.replace('[db]', '[dbb]'), true)).problems)).toContain('dbb')
  })

  test.each([
    ['a server reads it', 'gslb.yaml', NEEDS, false],
    ['it has a machine setting', 'gslb.yaml', MACHINE + NEEDS, true],
    ["it has the name of a server's file", 'windrose.yaml', NEEDS, true],
  ])('such a file is refused if %s', async (_, ...given) => {
    expect((await read(...given)).configuration).toBeUndefined()
  })
})

test('hashes of machine settings do not depend on how a value is written, and show no secret', async () => {
  const outline = (text) => outlineFile(write({ 'a.yaml': text })('a.yaml')).machineSettings
  const first = outline('listen: 127.0.0.1:53\nnotify: [{ url: "http://127.0.0.1/secret", labels: { a: x, b: y } }]')
  expect(
    outline('listen: [127.0.0.1:53]\nnotify: [{ labels: { b: y, a: x }, url: "http://127.0.0.1/secret" }]'),
  ).toEqual(first)
  expect(Object.keys(first)).toEqual(['listen', 'notify'])
  expect(JSON.stringify(first)).not.toContain('secret')
  const { machineDigests } = (await readWritten(`listen: 127.0.0.1:53\n${GEO}`)).configuration
  expect([machineDigests.listen === first.listen, machineDigests.notify === first.notify]).toEqual([true, false])
})

test('a revision is laid out without the gaps of its comments, and still counts as the same', async () => {
  const zone = `; one\n; two\n${ZONE_FILE}a TXT "x;" ; why\n\n  ; more\n\nb TXT y\\;\n`
  const path = write({
    'a.yaml': `# a\n# b\n${MACHINE}checks:\n  # c\n  c: { type: tcp, port: 1 }\n# d\n\n${FLEET}`,
    zone,
  })
  const { main, others } = layOutRevision(packBareRevision(path('a.yaml')))
  expect(main).toBe(`checks:\n  c: { type: tcp, port: 1 }\n\n${FLEET}`)
  expect(others.get('zone')).toBe(`${ZONE_FILE}a TXT "x;"\n\nb TXT y\\;\n`)
  const pulled = write({ 'a.yaml': main, zone: others.get('zone') })
  const hashOf = async (file) => (await readConfiguration(file)).configuration.bareRevision
  expect(await hashOf(pulled('a.yaml'))).toBe(await hashOf(path('a.yaml')))
})

test('empty lines stay where they are part of a value', () => {
  const text = 'checks:\n  c:\n    type: tcp\n    port: 1\n    send: |\n      a\n\n\n      b\n'
  expect(layOutRevision({ files: { 'windrose.yaml': text } }).main).toBe(text)
})
