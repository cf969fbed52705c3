import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { importFrom } from './import-verb.ts'

const SETS = {
  ResourceRecordSets: [{ Name: 'www.example.com', Type: 'A', TTL: 60, ResourceRecords: [{ Value: '192.0.2.1' }] }],
}

let folder: string
const said: string[] = []

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-import-'))
  mkdirSync(join(folder, 'empty'))
  writeFileSync(join(folder, 'sets.json'), JSON.stringify(SETS))
  said.length = 0
  jest.spyOn(process.stderr, 'write').mockImplementation((text) => said.push(String(text)) > 0)
})
afterEach(() => rmSync(folder, { recursive: true }))

test.each([
  ['octodns', 'there is no YAML file'],
  ['powerdns', 'there are no files'],
  ['route53', 'it is a folder'],
] as const)('the import of an empty folder from %s says why nothing was imported', async (source, why) => {
  expect(await importFrom({ source, input: join(folder, 'empty'), json: false })).toBe(1)
  expect(said.join('')).toContain(why)
  expect(said.join('')).toContain('nothing was imported')
})

test('the import lists all findings if one of the files cannot be read', async () => {
  const out = join(folder, 'new')
  const healthChecks = join(folder, 'empty')
  await importFrom({ source: 'route53', input: join(folder, 'sets.json'), out, json: false, healthChecks })
  expect(readdirSync(out)).toContain('windrose.yaml')
  expect(said.join('')).toContain(`left out: cannot read ${healthChecks}: it is a folder`)
  expect(said.join('')).toContain('to do: example.com. has no NS records')
})

test('findings with one cause are printed once, with their number and the first few places', async () => {
  const record = (_: unknown, i: number) =>
    `r${i}: { type: A, value: 192.0.2.1, octodns: { cloudflare: { proxied: true } } }\n`
  const input = join(folder, 'example.com.yaml')
  writeFileSync(input, Array.from({ length: 9 }, record).join(''))
  expect(await importFrom({ source: 'octodns', input, out: join(folder, 'new'), json: false })).toBe(1)
  expect(said.join('').match(/changed: .*/g)).toEqual([
    expect.stringMatching(
      /^changed: r0.* \[9 times, also r1\.example\.com A \(line 2\), .*\(line 5\); --json lists all\]$/,
    ),
  ])
  expect(said.join('')).toContain('9 changed')
})

test('one page of a zone gives exit code 1, the cure, and no files', async () => {
  const input = join(folder, 'sets.json')
  writeFileSync(input, JSON.stringify({ ...SETS, NextToken: 'x' }))
  expect(await importFrom({ source: 'route53', input, out: join(folder, 'new'), json: false })).toBe(1)
  expect(said.join('')).toContain('without --max-items and --no-paginate')
  expect(readdirSync(folder)).not.toContain('new')
})
