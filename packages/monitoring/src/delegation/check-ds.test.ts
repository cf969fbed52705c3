import { Algorithm, formatRr, type Name, readMasterFile, readName } from '@windrose/dns'
import { buildZone, linkZones } from '@windrose/zone'
import { dsRdata } from '../../../dnssec/src/ds-record.ts'
import type { KeyTimes } from '../../../dnssec/src/key-times.ts'
import { makeZoneKey, type ZoneKey } from '../../../dnssec/src/zone-key.ts'
import { signingOf } from '../../../dnssec/src/zone-signing.ts'
import { breaksChain, checkDs } from './check-ds.ts'

const apex = readName('example.org.') as Name
const NOW = Date.UTC(2026, 0, 10) / 1000
const DAY = 86_400
const makeKey = (times: KeyTimes): ZoneKey => makeZoneKey(apex, Algorithm.ECDSAP256SHA256, times)

const old = makeKey({ Publish: 1, Activate: 1, Inactive: NOW - DAY, Delete: NOW + 2 * DAY })
const next = makeKey({ Publish: 1, Activate: NOW - DAY })
const ofOtherProvider = makeKey({})

/** The levels and messages for a zone near the end of a rollover, by the keys that the parent's DS records name. */
const check = (...named: readonly ZoneKey[]): readonly string[] => checkWith('', named)

function zoneWith(more: string) {
  const { signer, records } = signingOf(apex, [old, next], NOW)!
  const foreign = { ...records[0]!, rdata: ofOtherProvider.dnskey }
  const text = `$TTL 60\n@ SOA ns1 host 1 1h 15m 1w 30\n@ NS ns1\n${[...records, foreign].map(formatRr).join('\n')}\n${more}`
  const { records: all } = readMasterFile({ file: 'zone', text, origin: apex })
  const { zone } = buildZone({ apex, records: all, steered: [], position: all[0]!.position, isSigned: true })
  return { apex, zones: linkZones([zone!]), signer }
}

function checkWith(more: string, named: readonly ZoneKey[], wrongOctet = -1): readonly string[] {
  const ds = named.map((key) => dsRdata(apex, key).map((octet, i) => (i === wrongOctet ? octet ^ 1 : octet)))
  return checkDs(ds, zoneWith(more), NOW).map(({ level, message, hint }) => `${level} ${message}: ${hint}`)
}

test('a DS record of the key that stays is right, also beside others', () => {
  expect([check(next), check(old, next), check(ofOtherProvider, next)]).toEqual([[], [], []])
})

test('a DS record that names only a key that is about to leave the zone is an error before it does harm', () => {
  expect(check(old)).toEqual([
    expect.stringMatching(/^error .* only a key of example\.org\. that is withdrawn on 2026-01-12:/),
  ])
})

test('a DS record of another provider alone is an error, because its key does not sign here', () => {
  expect(check(ofOtherProvider)).toEqual([expect.stringMatching(/^error no DS record of the parent names a key/)])
})

test.each([
  ['key tag', 1],
  ['algorithm', 2],
  ['digest type', 3],
  ['digest', 4],
])('a DS record with a wrong %s names no key', (_, octet) => {
  expect(checkWith('', [next], octet)).toEqual([expect.stringMatching(/^error no DS record of the parent names a key/)])
})

test('the advice for keys that no DS record names begins with copying the right keys', () => {
  expect(check(ofOtherProvider)[0]).toMatch(/copy these to the others .* replace the DS records with: example/)
})

test('a parent without a DS record is right only if the zone asks for that with a CDS record', () => {
  expect(check()).toEqual([expect.stringMatching(/^warn .* the parent has no DS record/)])
  expect(checkWith('@ CDS 0 0 0 00\n', [])).toEqual([])
})

test('no step of a rollover breaks the chain, but a foreign key alone does', () => {
  const breaks = (keys) =>
    breaksChain(
      keys.map((key) => dsRdata(apex, key)),
      zoneWith(''),
    )
  expect([[], [old], [old, next], [next], [ofOtherProvider]].map(breaks)).toEqual([false, false, false, false, true])
})
