import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  foldName,
  formatName,
  formatRr,
  formatRtype,
  type Name,
  type Rr,
  readMasterFile,
  readName,
} from '../../packages/dns/src/index.ts'

/**
 * Reads the same zones with BIND's named-checkzone and with ldns-read-zone. They must find the same records as windrose, and must
 * read our printed zones correctly.
 */
const ZONES = join(__dirname, 'zones')

/**
 * For each apex, what ldns reads: the original file, or only our printed version (ldns knows no $INCLUDE, no $GENERATE, and no
 * class before the TTL), or nothing, because it does not know all types.
 */
const CASES: readonly [apex: string, forLdns: 'file' | 'printed' | 'nothing'][] = [
  ['corp.example', 'file'],
  ['modern.example', 'file'],
  ['awkward.example', 'file'],
  ['2.0.192.in-addr.arpa', 'printed'],
  ['types.example', 'nothing'],
]

let folder: string
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-zones-'))
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

describe.each(CASES)('%s', (apex, forLdns) => {
  const file = join(ZONES, `${apex}.zone`)
  const records = (): Rr[] => readOurselves(apex, readFileSync(file, 'utf8'))

  test('the zone file has at least 40 records, all of which we read', () =>
    expect(records().length).toBeGreaterThanOrEqual(40))

  test('the zone has the same records in BIND', () => {
    expect(linesOf(records())).toEqual(linesOf(readOurselves(apex, checkzone(apex, file))))
  })

  test('the zone has the same records in BIND after we have printed it', () => {
    expect(linesOf(readOurselves(apex, checkzone(apex, printed(apex, records()))))).toEqual(linesOf(records()))
  })

  if (forLdns === 'file') {
    test('the zone has the same records in ldns', () => {
      expect(linesOf(readOurselves(apex, readZone(file, records())))).toEqual(linesOf(records()))
    })
  }

  if (forLdns === 'nothing') return
  test('the zone has the same records in ldns after we have printed it', () => {
    // ldns prints quotes and leading dollar signs in names without escapes, so its output cannot be read back.
    const all = records().filter(({ owner }) => !/["$]/.test(formatName(owner)))
    expect(linesOf(readOurselves(apex, readZone(printed(apex, all), all)))).toEqual(linesOf(all))
  })
})

/** Records in an unambiguous format, in a fixed order. */
function linesOf(records: readonly Rr[]): string[] {
  return records
    .map((rr) => {
      const owner = formatName(foldName(rr.owner))
      return `${owner} ${rr.ttl} ${formatRtype(rr.rtype)} ${Buffer.from(rr.rdata).toString('hex')}`
    })
    .sort()
}

function readOurselves(apex: string, text: string): Rr[] {
  const origin = readName(`${apex}.`) as Name
  const include = (path: string) => ({ file: path, text: readFileSync(join(ZONES, path), 'utf8') })
  const { records, problems } = readMasterFile({ file: apex, text, origin, include })
  // The files have texts without quotes on purpose.
  expect(problems.filter(({ hint }) => !hint?.includes('between two " characters'))).toEqual([])
  return records
}

function printed(apex: string, records: readonly Rr[]): string {
  const file = join(folder, `${apex}.printed`)
  writeFileSync(file, `${records.map(formatRr).join('\n')}\n`)
  return file
}

/** The zone as BIND prints it: one absolute record per line, without BIND's integrity checks. */
function checkzone(apex: string, file: string): string {
  const ignore = ['-k', '-m', '-M', '-n', '-r', '-S'].flatMap((check) => [check, 'ignore'])
  const out = join(folder, `${apex}.bind`)
  run('named-checkzone', 'bind9-utils', ['-q', '-i', 'none', ...ignore, '-D', '-s', 'full', '-o', out, apex, file])
  return readFileSync(out, 'utf8')
}

/** The zone as ldns prints it, with all rdata in hexadecimal, so that the wire formats are compared. */
function readZone(file: string, records: readonly Rr[]): string {
  const types = [...new Set(records.map(({ rtype }) => formatRtype(rtype)))].filter((type) => !type.startsWith('TYPE'))
  return run('ldns-read-zone', 'ldnsutils', [...types.flatMap((type) => ['-u', type]), file])
}

/** Runs a program of a Debian package in the folder of the zones. Some are installed in folders that are only in root's PATH. */
function run(program: string, debianPackage: string, parameters: readonly string[]): string {
  const folders = [...(process.env['PATH'] ?? '').split(':'), '/usr/sbin', '/sbin']
  const path = folders.map((each) => join(each, program)).find((each) => existsSync(each))
  if (path === undefined) {
    throw new Error(
      `${program} is not there: install the Debian package ${debianPackage} (apt-get install ${debianPackage})`,
    )
  }
  return execFileSync(path, parameters, { cwd: ZONES, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] })
}
