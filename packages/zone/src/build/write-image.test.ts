import { formatName, formatRr, Rclass, Rtype } from '@windrose/dns'
import {
  apexLength,
  negativeTtl,
  nodeCount,
  nodeCut,
  nodeFirstRrset,
  nodeRrset,
  nodeRrsetCount,
  nodeService,
  rrsetCount,
  rrsetHashA,
  rrsetNode,
  rrsetSize,
  rrsetTtl,
  rrsetType,
  zoneSoa,
} from '../image/image.ts'
import { APEX } from '../image/layout.ts'
import { copyRdataOf, nodeName, rrsetRecords } from '../image/records.ts'
import { findName, recordsAt } from '../lookup/lookup.ts'
import { linkZones } from '../lookup/zone-set.ts'
import { nameOf, zoneOf } from '../testing/zones.ts'
import { buildZone } from './build-zone.ts'
import { rebuildZone, withSerial, zoneRecords } from './edit-zone.ts'

const TEXT = `WWW.Deep 60 A 192.0.2.1\nwww.deep 60 A 192.0.2.2\nsub NS ns.Sub\nns.sub AAAA 2001:db8::53
x TXT "text"\nx MX 10 mail\nx A 192.0.2.3\nx AAAA ::1\nx HINFO "a" "b"\nx CAA 0 issue "a"`
const zone = zoneOf('example.org.', TEXT, [['*', 5]])
const { image } = zone
const zones = linkZones([zone])

function node(name: string): number {
  return findName(zones, nameOf(name))?.node ?? -1
}

describe('an image', () => {
  test('is on memory that threads share', () => {
    expect(image.words.buffer).toBeInstanceOf(SharedArrayBuffer)
    expect(image.octets.buffer).toBe(image.words.buffer)
  })

  test('equal zones give equal images', () => {
    const again = zoneOf('example.org.', TEXT, [['*', 5]]).image
    expect([again.words, again.octets]).toEqual([image.words, image.octets])
  })

  test('reports how many nodes and RRsets it has', () => {
    // The apex, www.deep, deep, sub, ns.sub, x and *.
    expect(nodeCount(image)).toBe(7)
    expect(rrsetCount(image)).toBe(2 + 1 + 1 + 1 + 6)
  })

  test('holds the apex, the SOA record and the negative TTL', () => {
    expect([node('example.org.'), apexLength(image), negativeTtl(image)]).toEqual([APEX, 13, 60])
    const soa = zoneSoa(image)
    expect([rrsetType(image, soa), rrsetNode(image, soa), rrsetTtl(image, soa)]).toEqual([Rtype.SOA, APEX, 3600])
  })

  test('finds names in any case, and returns them as first written', () => {
    const www = node('www.deep.example.ORG.')
    expect(formatName(nodeName(image, www))).toBe('WWW.Deep.example.org.')
    expect(nodeService(image, www)).toBe(-1)
    expect(formatName(nodeName(image, node('deep.example.org.')))).toBe('Deep.example.org.')
  })

  test('holds the records of an RRset in the order of the file', () => {
    const rrset = nodeRrset(image, node('www.deep.example.org.'), Rtype.A)
    expect([rrsetSize(image, rrset), rrsetTtl(image, rrset)]).toEqual([2, 60])
    expect([[...copyRdataOf(image, rrset, 0)], [...copyRdataOf(image, rrset, 1)]]).toEqual([
      [192, 0, 2, 1],
      [192, 0, 2, 2],
    ])
  })

  test('the RRsets of a name are adjacent, in the order of their types', () => {
    const x = node('x.example.org.')
    const first = nodeFirstRrset(image, x)
    expect(nodeRrsetCount(image, x)).toBe(6)
    const types = Array.from({ length: 6 }, (_, i) => rrsetType(image, first + i))
    expect(types).toEqual([Rtype.A, Rtype.HINFO, Rtype.MX, Rtype.TXT, Rtype.AAAA, Rtype.CAA])
    for (const [i, type] of types.entries()) expect(nodeRrset(image, x, type)).toBe(first + i)
    expect(nodeRrset(image, x, Rtype.SRV)).toBe(-1)
    // The RRset after the last one belongs to another node, or does not exist.
    expect(nodeRrset(image, node('deep.example.org.'), Rtype.NS)).toBe(-1)
    expect(nodeRrset(image, node('deep.example.org.'), 0)).toBe(-1)
  })

  test('finds glue below a cut, and marks it as not authoritative', () => {
    const glue = node('ns.sub.example.org.')
    const rrset = nodeRrset(image, glue, Rtype.AAAA)
    expect([...copyRdataOf(image, rrset, 0)]).toEqual([0x20, 1, 0x0d, 0xb8, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0x53])
    expect(nodeCut(image, glue)).toBe(node('sub.example.org.'))
    expect(nodeCut(image, node('sub.example.org.'))).toBe(node('sub.example.org.'))
    expect(nodeCut(image, node('example.org.'))).toBe(-1)
    expect(nodeCut(image, node('deep.example.org.'))).toBe(-1)
  })

  test('returns the service of a steered name', () => {
    expect(nodeService(image, node('*.example.org.'))).toBe(5)
  })

  test('finds nothing for names that do not exist', () => {
    expect(node('nope.example.org.')).toBe(-1)
    expect(node('org.')).toBe(-1)
    expect(node('.')).toBe(-1)
  })

  test('with another serial has another hash for the signature of its SOA record, and the original stays', () => {
    const signed = rebuildZone({ ...zone, isSigned: true }, zoneRecords(zone)).image
    const numbered = withSerial(signed, 77)
    const soaOf = (of: typeof image) => formatRr(rrsetRecords(of, zoneSoa(of))[0]!).split(' ')[6]
    expect([soaOf(signed), soaOf(numbered)]).toEqual(['1', '77'])
    expect(rrsetHashA(numbered, zoneSoa(numbered))).not.toBe(rrsetHashA(signed, zoneSoa(signed)))
  })
})

test('compiles a zone of 70,000 names, and finds every name', () => {
  const position = { file: 'zone', line: 1, column: 1 }
  const hosts = Array.from({ length: 70_000 }, (_, i) => ({
    owner: nameOf(`host${i}.app.example.org.`),
    rtype: Rtype.A,
    rclass: Rclass.IN,
    ttl: 300,
    rdata: Uint8Array.from([10, i >> 16, i >> 8, i]),
  }))
  const records = [...zoneRecords(zoneOf('example.org.', '')), ...hosts].map((record) => ({ ...record, position }))
  const large = buildZone({ apex: zone.apex, records, steered: [], position }).zone!
  const set = linkZones([large])
  const wrong = hosts.filter(({ owner, rdata }) => `${recordsAt(set, owner, Rtype.A)[0]?.rdata}` !== `${rdata}`)
  expect(wrong).toEqual([])
  expect(nodeCount(large.image)).toBe(70_002)
})
