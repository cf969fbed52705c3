import { execFileSync } from 'node:child_process'
import { chmodSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Algorithm, formatRdata, formatRr, type Name, Rtype, readName } from '@windrose/dns'
import {
  DNSKEY_TTL,
  dsRdata,
  keyState,
  makeZoneKey,
  readKeyFolder,
  signingOf,
  toKeyFileTexts,
  type ZoneKey,
  type ZoneSigning,
} from '@windrose/dnssec'
import { zoneRecords } from '@windrose/zone'
import { readWritten, ZONE_FILE } from '../testing/written-configuration.ts'

const apex = readName('example.org.') as Name
const HOUR = 3600
const DAY = 24 * HOUR

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-keys-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

function write(key: ZoneKey): void {
  const { publicText, privateText } = toKeyFileTexts(key)
  writeFileSync(join(folder, `${key.name}.private`), privateText, { mode: 0o600 })
  writeFileSync(join(folder, `${key.name}.key`), publicText)
}

test.each([Algorithm.ECDSAP256SHA256, Algorithm.ED25519])(
  'a key of algorithm %i is the same after writing and reading',
  (algorithm) => {
    const key = makeZoneKey(apex, algorithm, { Created: 1000, Publish: 2000, Activate: 3000 })
    write(key)
    const [{ privateKey, ...read }] = readKeyFolder(folder, apex) as [ZoneKey]
    expect({ ...read, privateKey: privateKey.export({ format: 'jwk' }) }).toEqual({
      ...key,
      privateKey: key.privateKey.export({ format: 'jwk' }),
    })
  },
)

test('a key of a classless reverse zone is found under the file name that dnssec-keygen gives it', () => {
  const zone = readName('0/25.2.0.192.in-addr.arpa.') as Name
  const key = makeZoneKey(zone, Algorithm.ED25519, {})
  expect(key.name).toMatch(/^K0%2F25\.2\.0\.192\.in-addr\.arpa\.\+015\+\d{5}$/)
  write(key)
  expect(readKeyFolder(folder, zone)).toMatchObject([{ name: key.name, tag: key.tag }])
})

test("reads a key of BIND's dnssec-keygen, with its dates", () => {
  writeFileSync(
    join(folder, 'Kexample.org.+013+50753.key'),
    `; This is a key-signing key, keyid 50753, for example.org.
; Created: 20261217205223 (Thu Dec 17 20:52:23 2026)
example.org. IN DNSKEY 257 3 13 lIcKCJjFBLcEr5YD39bhAGLGpsUQ1ArIHFcTeUYBvrfAdtQlRp8aW6Q2 ZpU5cM2L+mjvrtW4Vzl/tve6XjHc3w==
`,
  )
  writeFileSync(
    join(folder, 'Kexample.org.+013+50753.private'),
    `Private-key-format: v1.3
Algorithm: 13 (ECDSAP256SHA256)
PrivateKey: Npg24bVIwfKwjx1VZpxMgy/g5Y7V0EJYDf0lqwA4hOM=
Created: 20261217205223
Activate: 20261217205223
`,
    { mode: 0o600 },
  )
  const [key] = readKeyFolder(folder, apex) as [ZoneKey]
  expect(key).toMatchObject({
    tag: 50753,
    isEntry: true,
    times: { Activate: Date.UTC(2026, 11, 17, 20, 52, 23) / 1000 },
  })
  expect(key.name).toBe('Kexample.org.+013+50753')
})

describe('a folder is refused', () => {
  const zoneKey = makeZoneKey(apex, Algorithm.ECDSAP256SHA256, {})
  const other = makeZoneKey(apex, Algorithm.ECDSAP256SHA256, {})
  beforeEach(() => write(zoneKey))

  test('a folder is refused when everybody can read a private key', () => {
    chmodSync(join(folder, `${zoneKey.name}.private`), 0o604)
    expect(readKeyFolder(folder, apex)).toMatchObject({ problem: expect.stringMatching(/is world-readable/) })
  })

  test('a folder is refused when a private key is missing', () => {
    rmSync(join(folder, `${zoneKey.name}.private`))
    expect(readKeyFolder(folder, apex)).toMatchObject({ problem: expect.stringMatching(/\.private: no such file/) })
  })

  test('a folder is refused when the server may not read a key, with the command that helps', () => {
    const secret = join(folder, `${zoneKey.name}.private`)
    chmodSync(secret, 0)
    chmodSync(folder, 0o755)
    const user = process.geteuid!()
    // Root may read everything.
    if (user === 0) process.seteuid!(65_534)
    try {
      expect(readKeyFolder(folder, apex)).toEqual({
        problem: `cannot read ${secret}: permission denied`,
        hint: `give it to the user of the server: chown USER ${secret}`,
      })
    } finally {
      process.seteuid!(user)
    }
  })

  test('a folder is refused when a key is a pipe, which would never end', () => {
    rmSync(join(folder, `${zoneKey.name}.key`))
    execFileSync('mkfifo', [join(folder, `${zoneKey.name}.key`)])
    expect(readKeyFolder(folder, apex)).toMatchObject({ problem: expect.stringMatching(/\.key: it is a pipe/) })
  })

  test('a folder is refused when the halves of a key do not belong together', () => {
    write(other)
    renameSync(join(folder, `${other.name}.private`), join(folder, `${zoneKey.name}.private`))
    rmSync(join(folder, `${other.name}.key`))
    expect(readKeyFolder(folder, apex)).toMatchObject({ problem: expect.stringMatching(/private half/) })
  })
})

test('a server with other keys, or with other dates for them, has another revision', async () => {
  const files = {
    'windrose.yaml': `zones: { example.org: { records: org.zone, dnssec: { keys: ${folder} } } }\n`,
    'org.zone': '$TTL 60\n@ SOA ns1 host 1 1h 15m 1w 30\n@ NS ns1\nns1 A 192.0.2.53\n',
  }
  const revisions = new Set<string | undefined>()
  const zoneKey = makeZoneKey(apex, Algorithm.ECDSAP256SHA256, { Activate: 1 })
  const next = makeZoneKey(apex, Algorithm.ECDSAP256SHA256, { Publish: 1, Activate: 4_000_000_000 })
  for (const key of [zoneKey, zoneKey, next, { ...zoneKey, times: { Activate: 1, Inactive: 4_000_000_000 } }]) {
    write(key)
    revisions.add((await readWritten(files)).configuration?.revision)
  }
  expect([revisions.size, revisions.has(undefined)]).toEqual([3, false])
})

test('a CDS record that asks the parent to remove the DS record is alone', async () => {
  write(makeZoneKey(apex, Algorithm.ECDSAP256SHA256, {}))
  expect(await keyRecords('@ CDS 0 0 0 00\n')).toEqual([
    expect.stringMatching(/ DNSKEY /),
    expect.stringMatching(/ CDS 0 0 0 00$/),
  ])
})

test('resolvers cache the keys of two providers for an hour at most, as a rollover expects', async () => {
  write(makeZoneKey(apex, Algorithm.ECDSAP256SHA256, {}))
  const { dnskey } = makeZoneKey(apex, Algorithm.ECDSAP256SHA256, {})
  const records = await keyRecords(`@ DNSKEY ${formatRdata(Rtype.DNSKEY, dnskey)}\n`)
  expect(records.filter((record) => record.startsWith('example.org. 3600 IN DNSKEY '))).toHaveLength(2)
})

test.each([
  ['fits into a UDP response', '', []],
  ['does not fit with its signature', ', dnssec: { keys: FOLDER }', [expect.stringMatching(/40 IPv6 .* 1323 bytes/)]],
])('an answer with 40 addresses %s', async (_, dnssec, warnings) => {
  write(makeZoneKey(apex, Algorithm.ED25519, {}))
  const addresses = Array.from({ length: 40 }, (_, i) => `"2001:db8::${i}"`)
  const { problems } = await readWritten({
    'windrose.yaml': `sites: { fra: {} }
services: { web: { policy: [failover, all], pools: { fra: [${addresses}] } } }
zones: { example.org: { records: org.zone, steer: { www: web }${dnssec.replace('FOLDER', folder)} } }
`,
    'org.zone': ZONE_FILE,
  })
  expect(problems.map(({ message }) => message)).toEqual(warnings)
})

/** The records for validation in a signed zone whose file has these records too. */
async function keyRecords(more: string): Promise<readonly string[]> {
  const { zones } = await readWritten({
    'windrose.yaml': `zones: { example.org: { records: org.zone, dnssec: { keys: ${folder} } } }\n`,
    'org.zone': `$TTL 1d\n@ SOA ns1 host 1 1h 15m 1w 30\n@ NS ns1\nns1 A 192.0.2.53\n${more}`,
  })
  const types: readonly number[] = [Rtype.DNSKEY, Rtype.CDS, Rtype.CDNSKEY]
  return [...zoneRecords(zones[0]!)].filter(({ rtype }) => types.includes(rtype)).map(formatRr)
}

test('a zone validates at every hour of a rollover, whatever resolvers have cached', () => {
  const start = 1_800_000_000
  const change = start + DAY
  const end = start + 10 * DAY
  const before = makeZoneKey(apex, Algorithm.ED25519, { Publish: 1, Activate: 1 })
  const old = { ...before, times: { ...before.times, Inactive: change, Delete: end } }
  const next = makeZoneKey(apex, Algorithm.ED25519, { Publish: start, Activate: change })
  const at = (time: number): ZoneSigning => signingOf(apex, time < start ? [before] : [old, next], time)!
  const tagsOf = (keys: readonly { readonly tag: number }[]): number[] => keys.map(({ tag }) => tag)
  for (let time = start - DAY; time < end + DAY; time += HOUR / 2) {
    const { signer, records } = at(time)
    const [signing] = tagsOf(signer.zoneKeys)
    // A resolver may have cached the keys, or an answer, for as long as their TTLs allow.
    for (const remembered of [time, time - DNSKEY_TTL])
      expect(tagsOf(at(remembered).signer.entryKeys)).toContain(signing)
    for (const remembered of [time, time - DAY]) {
      expect(tagsOf(signer.entryKeys)).toContain(at(remembered).signer.zoneKeys[0]!.tag)
    }
    // The parent may have the DS record of either key from the change to the end.
    const entries = tagsOf(signer.entryKeys)
    if (time < end) expect(entries).toContain(old.tag)
    if (time >= start) expect(entries).toContain(next.tag)
    const cds = records.filter(({ rtype }) => rtype === Rtype.CDS).map(({ rdata }) => formatRdata(Rtype.DS, rdata))
    expect(cds).toEqual([formatRdata(Rtype.DS, dsRdata(apex, time < change ? old : next))])
  }
  expect(at(start + 1).changesAt).toBe(change)
  expect(keyState(old.times, end)).toBe('deleted')
})

test('warns 30 days before the last key ends', () => {
  const key = makeZoneKey(apex, Algorithm.ED25519, { Publish: 1, Activate: 1, Inactive: 100 * DAY })
  expect(signingOf(apex, [key], 50 * DAY)).toMatchObject({ endsAt: undefined, changesAt: 70 * DAY })
  expect(signingOf(apex, [key], 70 * DAY)).toMatchObject({ endsAt: 100 * DAY, changesAt: 100 * DAY })
  expect(signingOf(apex, [key], 100 * DAY)).toBeUndefined()
})
