import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { FILES_FORMAT } from '@windrose/migrations'
import { readConfiguration } from '../read-configuration.ts'
import { layOutRevision } from './lay-out-revision.ts'
import { revisionIn, textOfOctets } from './revision-files.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-formats-'))
const file = join(folder, 'windrose.yaml')
writeFileSync(file, 'listen: 127.0.0.1:5300\nrevisions: on\n')
afterAll(() => rmSync(folder, { recursive: true }))

const MAIN = `sites: { fra: { country: DE } }
geo: { networks: [{ prefix: 10.0.0.0/8, sites: [fra] }] }
services: { web: { policy: failover, pools: { fra: [192.0.2.1] } } }
zones: { example.com: { records: zone, steer_file: names } }
`
const ZONE = '@ 60 SOA ns.example.net. h.example.net. 1 1h 15m 1w 30s\n@ 60 NS ns.example.net.\n'
const FILES = { 'windrose.yaml': MAIN, zone: ZONE, names: 'b\u00fccher web\n' }
const OLD_KEY = { 'windrose.yaml': MAIN.replace('networks', 'overrides') }
const stored = (text, encoding) => textOfOctets(Buffer.from(text, encoding))

const read = (files, more = {}, options = {}) =>
  readConfiguration(file, { env: {}, revision: { files: { ...FILES, ...files }, ...more }, ...options })
const errorsOf = ({ problems }) => problems.flatMap(({ severity, message }) => (severity === 'error' ? message : []))

// The hashes are those that version 0.7.0 shows for these revisions.
test.each([
  ['an earlier key', OLD_KEY, '124bf742c45b'],
  ['a zone in UTF-16', { zone: stored(`\ufeff${ZONE}`, 'utf16le') }, 'f0d577447e32'],
  ['a zone in UTF-16 without its mark', { zone: stored(ZONE, 'utf16le') }, '19d7fbe4d0f0'],
  ['no-break spaces and lone CRs', { zone: ZONE.replaceAll(' ', '\u00a0').replaceAll('\n', '\r') }, 'f3c07a8cff34'],
  ['names in Windows-1252', { names: stored(FILES.names, 'latin1') }, 'a44edd7f3f42'],
])(
  'a stored revision with %s means what it did, keeps its hash and texts, and is pulled in clean form',
  async (_, files, hash) => {
    const earlier = await read(files)
    const clean = await read({}, { filesFormat: FILES_FORMAT })
    expect(errorsOf(earlier)).toEqual([])
    expect(earlier.configuration).toMatchObject({ revision: hash, bareRevision: clean.configuration.bareRevision })
    expect(revisionIn(earlier.contents, file)).toEqual({ files: { ...FILES, ...files } })
    const { main, others } = layOutRevision({ files: { ...FILES, ...files } })
    expect([main.includes('networks:'), ...others.values()]).toEqual([true, ZONE, FILES.names])
  },
)

test('a new revision without a linger differs from one with a linger of 0, and a stored one does not', async () => {
  const zero = { 'windrose.yaml': MAIN.replace('failover,', 'failover, linger: 0s,') }
  const all = [await read({}), await read(zero), await read(zero, { filesFormat: FILES_FORMAT })]
  expect(
    all.map(({ configuration }) => [configuration.revision === '124bf742c45b', configuration.services[0].lingerMs]),
  ).toEqual([
    [true, 70_000],
    [true, 70_000],
    [false, undefined],
  ])
})

test('a stored revision whose checks inherited all or none keeps its hash and stays usable', async () => {
  const checks = 'check_defaults: { inherit: all_or_none }\n'
  const { configuration } = await read({ 'windrose.yaml': MAIN + checks })
  expect(configuration.revision).toBe('662194500003')
})

test("a stored revision keeps working with characters that new files must escape, also in a team's file", async () => {
  const check = (name, text) => `checks: { ${name}: { type: http, expect: { body: ${text} } } }\n`
  const service = 'services: { shop: { policy: failover, checks: [own], pools: { fra: [192.0.2.2] } } }'
  const main = `${MAIN.replace('networks: [', 'networks: [feed.csv, ').replace('failover,', 'failover, checks: [page],')}
teams: { shop: { names: [shop.example.com], networks: [192.0.2.0/24] } }\n${check('page', 'caf\ufffd')}`
  const files = { 'windrose.yaml': main, 'feed.csv': '10.1.0.0/16,DE,DE-BY,M\ufffdnchen,\n' }
  const teams = { shop: { files: { 'team.yaml': check('own', "'a\u00a0b'") + service } } }
  const earlier = await read(files, { teams })
  expect(errorsOf(earlier)).toEqual([])
  expect(JSON.stringify(earlier.configuration.probeTargets)).toMatch(/caf\ufffd.*a\u00a0b/)
})

test('a stored zone keeps its raw octets', () => {
  const zone = stored(`${ZONE}@ 60 TXT "caf\u00e9"\n`, 'latin1')
  expect(layOutRevision({ files: { ...FILES, zone } }).others.get('zone')).toBe(zone)
})

test("a new revision is stored with today's format, and an earlier key in it is unknown", async () => {
  const sent = await read({}, {}, { isSent: true })
  expect(revisionIn(sent.contents, file).filesFormat).toBe(FILES_FORMAT)
  expect(errorsOf(await read(OLD_KEY, {}, { isSent: true }))).toEqual([expect.stringMatching(/unknown key.*overrides/)])
})

test('a revision of a newer format is refused, and not misread', async () => {
  const { configuration, problems } = await read({}, { filesFormat: FILES_FORMAT + 1 })
  expect(configuration).toBeUndefined()
  expect(problems).toMatchObject([{ message: expect.stringContaining('has format 3'), hint: 'upgrade this server' }])
})
