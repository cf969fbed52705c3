import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { importFrom } from './import-verb.ts'

const SETS = {
  ResourceRecordSets: [{ Name: 'www.example.com', Type: 'A', TTL: 60, ResourceRecords: [{ Value: '192.0.2.1' }] }],
}

let folder: string
const written: string[] = []

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-import-'))
  mkdirSync(join(folder, 'empty'))
  writeFileSync(join(folder, 'sets.json'), JSON.stringify(SETS))
  written.length = 0
  jest.spyOn(process.stderr, 'write').mockImplementation((text) => written.push(String(text)) > 0)
})
afterEach(() => rmSync(folder, { recursive: true }))

test.each([
  ['octodns', 'there is no YAML file'],
  ['powerdns', 'there are no files'],
  ['route53', 'it is a folder'],
] as const)('the import of an empty folder from %s says why nothing was imported', async (source, why) => {
  expect(await importFrom({ source, path: join(folder, 'empty'), json: false })).toBe(1)
  expect(written.join('')).toContain(why)
  expect(written.join('')).toContain('nothing was imported')
})

test('the import lists all findings if one of the files cannot be read', async () => {
  const out = join(folder, 'new')
  const healthChecks = join(folder, 'empty')
  await importFrom({ source: 'route53', path: join(folder, 'sets.json'), out, json: false, healthChecks })
  expect(readdirSync(out)).toContain('windrose.yaml')
  expect(written.join('')).toContain(`left out: cannot read ${healthChecks}: it is a folder`)
  expect(written.join('')).toContain('to do: example.com. has no NS records')
})

test('findings with one cause are printed once, with their number and the first few places', async () => {
  const record = (_: unknown, i: number) =>
    `r${i}: { type: A, value: 192.0.2.1, octodns: { cloudflare: { proxied: true } } }\n`
  const path = join(folder, 'example.com.yaml')
  writeFileSync(path, Array.from({ length: 9 }, record).join(''))
  expect(await importFrom({ source: 'octodns', path, out: join(folder, 'new'), json: false })).toBe(1)
  expect(written.join('').match(/changed: .*/g)).toEqual([
    expect.stringMatching(
      /^changed: r0.* \[9 times, also r1\.example\.com A \(line 2\), .*\(line 5\); --json lists all\]$/,
    ),
  ])
  expect(written.join('')).toContain('9 changed')
})

test('one page of a zone gives exit code 1, the cure, and no files', async () => {
  const path = join(folder, 'sets.json')
  writeFileSync(path, JSON.stringify({ ...SETS, NextToken: 'x' }))
  expect(await importFrom({ source: 'route53', path, out: join(folder, 'new'), json: false })).toBe(1)
  expect(written.join('')).toContain('without --max-items and --no-paginate')
  expect(readdirSync(folder)).not.toContain('new')
})
