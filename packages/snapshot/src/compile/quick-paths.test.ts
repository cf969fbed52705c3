import assert from 'node:assert'
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { copyRecords } from '@windrose/answering'
import { editHashOf, readConfiguration } from '@windrose/config'
import { formatName, formatRr, readName } from '@windrose/dns'
import { ALGORITHMS, makeZoneKey, toKeyFileTexts } from '@windrose/dnssec'
import { realMachine } from '@windrose/system'
import { BlockViews } from '@windrose/zone'
import fc from 'fast-check'
import { copyZone } from '../copy/copy-zones.ts'
import { exportZone } from '../copy/export-zone.ts'
import { compileEverything } from './compile-everything.ts'
import { hashOwnFiles } from './hash-own-files.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-quick-'))
afterAll(() => rmSync(folder, { recursive: true }))
const FILE = join(folder, 'windrose.yaml')
const NOW_MS = 1_800_000_000_000
const machine = { ...realMachine, clock: { ...realMachine.clock, wallMs: () => NOW_MS } }

const APEXES = ['a.example', 'b.example', 'sub.a.example']
/** Lines that depend on other zones, on other files or on steered names, and lines with warnings. */
const LINES = [
  'mail A 192.0.2.1',
  'mail AAAA 2001:db8::1',
  '@ MX 10 MAIL.b.example.',
  '@ MX 20 www.a.example.',
  'to CNAME www.b.example.',
  'svc HTTPS 1 www.b.example. ipv4hint=192.0.2.7',
  'mail.example.net. A 192.0.2.1',
  '$INCLUDE part.zone',
  '$GENERATE 1-2 h$ A 192.0.2.$',
]
const zone = fc.record({
  lines: fc.subarray(LINES, { maxLength: 3 }),
  service: fc.constantFrom(undefined, 'web', 'api'),
  isListed: fc.constantFrom(true, true, true, false),
  hasSecondaries: fc.constantFrom(false, false, true),
})
const parts = {
  0: zone,
  1: zone,
  2: zone,
  services: fc.shuffledSubarray(['web', 'api'], { minLength: 2 }),
  number: fc.integer({ min: 1, max: 3 }),
  isRelative: fc.boolean(),
}

/** Returns the path by which the configuration is read. */
function write(state) {
  const zones = APEXES.flatMap((apex, i) => {
    const { lines, service, isListed, hasSecondaries } = state[i]
    const head = '$TTL 60\n@ SOA ns.test. host.test. 1 1h 15m 1w 30\n@ NS ns.test.\n'
    writeFileSync(join(folder, apex), `${head}${lines.join('\n')}\n`)
    const steer = service ? `, steer: { www: ${service} }` : ''
    const secondaries = hasSecondaries ? ', secondaries: { allow: [192.0.2.53] }' : ''
    return isListed || i === 0 ? `  ${apex}: { records: ${apex}${steer}${secondaries} }\n` : []
  })
  const services = state.services.map(
    (name) => `  ${name}: { policy: all, pools: { fra: [192.0.2.${state.number}] } }\n`,
  )
  writeFileSync(join(folder, 'part.zone'), `part TXT ${state.number}\n`)
  const head = `${'#\n'.repeat(state.number)}health: { control: [] }\nstate_dir: state\nsites: { fra: {} }\n`
  writeFileSync(FILE, `${head}services:\n${services.join('')}zones:\n${zones.join('')}`)
  return state.isRelative ? relative('.', FILE) : FILE
}

function describeCompiled({ configuration, zones, bodies, copies, warnings }) {
  const format = ({ words, octets }) => `${words} ${octets}`
  const formatAll = (list) =>
    Array.from({ length: new BlockViews(list).count }, (_, i) => format(new BlockViews(list).at(i)))
  const copied = copies.map(({ image, hash, serial }) => [format(image), hash, serial])
  return [configuration, formatAll(zones.images), formatAll(bodies), copied, warnings]
}

test('after any edits, a compilation that builds on the one before gives the result of a full one', async () => {
  const edits = fc.array(fc.record(parts, { requiredKeys: [] }), { maxLength: 4 })
  await fc.assert(
    fc.property(fc.record(parts), edits, async (first, later) => {
      let state = first
      let before
      for (const edit of [{}, ...later]) {
        state = { ...state, ...edit }
        const file = write(state)
        const quick = await compileEverything(machine, { file, before })
        assert.strictEqual(quick.refusal, undefined, JSON.stringify(quick.problems))
        assert.deepStrictEqual(describeCompiled(quick), describeCompiled(await compileEverything(machine, { file })))
        before = quick.kept
      }
    }),
    { numRuns: 40 },
  )
})

test('after any edits, the hashes of the own files are those of a full compilation, and unchanged files are not compiled', async () => {
  const edits = fc.array(fc.record(parts, { requiredKeys: [] }), { maxLength: 4 })
  await fc.assert(
    fc.property(fc.record(parts), edits, async (first, later) => {
      let state = first
      let known
      for (const edit of [{}, ...later]) {
        state = { ...state, ...edit }
        const file = write(state)
        const { configuration, kept } = await compileEverything(machine, { file })
        known = await hashOwnFiles({ file }, known)
        const expected = [editHashOf(configuration), configuration.revision, configuration.bareRevision]
        assert.deepStrictEqual([known.editHash, known.revision, known.bareRevision], expected)
        assert.strictEqual(await hashOwnFiles({ file, before: kept }, known), known)
      }
    }),
    { numRuns: 30 },
  )
})

test('the hashes of the own files follow a new file that a pattern includes, and one that breaks', async () => {
  const file = write({ ...Object.fromEntries(APEXES.map((_, i) => [i, { lines: [] }])), services: ['web'], number: 1 })
  appendFileSync(file, 'include: "part-*.yaml"\n')
  writeFileSync(join(folder, 'part-1.yaml'), 'sites: { iad: {} }\n')
  const known = await hashOwnFiles({ file }, undefined)
  expect(await hashOwnFiles({ file }, known)).toBe(known)
  writeFileSync(join(folder, 'part-2.yaml'), 'sites: { sin: {} }\n')
  const next = await hashOwnFiles({ file }, known)
  expect([typeof next.editHash, next.editHash === known.editHash]).toEqual(['string', false])
  rmSync(join(folder, 'a.example'))
  expect(await hashOwnFiles({ file }, next)).toHaveProperty('refusal')
})

test('the hashes of the own files follow a new key in the folder of a signed zone', async () => {
  const file = write({ ...Object.fromEntries(APEXES.map((_, i) => [i, { lines: [] }])), services: ['web'], number: 1 })
  writeFileSync(file, readFileSync(file, 'utf8').replace('records: a.example', '$&, dnssec: { keys: keys }'))
  mkdirSync(join(folder, 'keys'))
  const revisions = []
  for (let [i, known] = [0]; i < 2; i++) {
    const key = makeZoneKey(readName('a.example.'), ALGORITHMS.ed25519, {})
    const { publicText, privateText } = toKeyFileTexts(key)
    writeFileSync(join(folder, `keys/${i}.key`), publicText)
    writeFileSync(join(folder, `keys/${i}.private`), privateText, { mode: 0o600 })
    known = await hashOwnFiles({ file }, known)
    expect(known.revision).toBe((await readConfiguration(file)).configuration.revision)
    revisions.push(known.revision)
  }
  expect(revisions[1]).not.toBe(revisions[0])
})

test('an exported zone has the records that it has when all zones are compiled', async () => {
  await fc.assert(
    fc.property(fc.record(parts), async (state) => {
      const file = write(state)
      const { configuration, zones } = await readConfiguration(file)
      for (const zone of zones) {
        const copy = copyZone(zone, configuration.services, {}, NOW_MS / 1000)
        const expected = [...copyRecords(copy, undefined, NOW_MS / 1000)]
          .flat()
          .map((record) => `${formatRr(record)}\n`)
        let text = ''
        for await (const lines of exportZone(machine, file, formatName(zone.apex), undefined, () => {})) text += lines
        assert.strictEqual(text, expected.join(''))
      }
    }),
    { numRuns: 60 },
  )
})

test('the export of a zone does not read the files of other zones', async () => {
  const single = { lines: [], isListed: true }
  write({ 0: single, 1: { ...single, lines: ['not a record'] }, 2: single, services: ['web'], number: 1 })
  const { value } = await exportZone(machine, FILE, 'a.example', undefined, () => {}).next()
  expect(value).toMatch(/^a\.example\. .* SOA /)
})
