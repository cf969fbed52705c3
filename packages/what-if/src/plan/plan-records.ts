import type { PlannedRecordsBody } from '@windrose/api'
import { formatName, formatRdata, formatRtype, Rtype } from '@windrose/dns'
import {
  nodeOwner,
  openZones,
  rdataLength,
  rdataStart,
  rrsetCount,
  rrsetNode,
  rrsetRecords,
  rrsetSize,
  rrsetTtl,
  rrsetType,
  type ZoneImage,
  type ZoneSet,
} from '@windrose/zone'

/** The static records that differ: removed sets, then changed ones, then new ones. Only the first `max` are formatted. */
export function planRecords(
  before: ZoneSet,
  after: ZoneSet,
  max: number,
): { readonly records: readonly PlannedRecordsBody[]; readonly leftOut: number } {
  const were = byApex(before)
  const are = byApex(after)
  const differing = [...new Set([...were.keys(), ...are.keys()])].flatMap((apex) => {
    const was = were.get(apex)
    const is = are.get(apex)
    if (was !== undefined && is !== undefined && isSameImage(was, is)) return []
    const old = rrsetsOf(was)
    const now = rrsetsOf(is)
    return [...new Set([...old.keys(), ...now.keys()])].flatMap((key) => {
      const from = old.get(key)
      const to = now.get(key)
      if (from !== undefined && to !== undefined && contentOf(from) === contentOf(to)) return []
      return [{ key, from, to, rank: to === undefined ? 0 : from === undefined ? 2 : 1 }]
    })
  })
  const first = differing.sort((a, b) => a.rank - b.rank).slice(0, max)
  const records = first.map(({ key, from, to }) => {
    const [name = '', rtype] = key.split('\n')
    const old = formatRecords(from)
    const now = formatRecords(to)
    const changed = { before: without(old, now), after: without(now, old) }
    return { name, type: formatRtype(Number(rtype)), ...changed, isRemoved: to === undefined }
  })
  return { records, leftOut: differing.length - first.length }
}

interface Rrset {
  readonly image: ZoneImage
  readonly rrset: number
}

/** The zones by their apexes, which are the first names in their images. */
export function byApex(zones: ZoneSet): ReadonlyMap<string, ZoneImage> {
  return new Map([...openZones(zones)].map((image) => [formatName(image.octets, 0).toLowerCase(), image]))
}

/** Whether two images have the same octets. */
export function isSameImage(a: ZoneImage, b: ZoneImage): boolean {
  return bufferOf(a.words).equals(bufferOf(b.words)) && bufferOf(a.octets).equals(bufferOf(b.octets))
}

function bufferOf({ buffer, byteOffset, byteLength }: ArrayBufferView): Buffer {
  return Buffer.from(buffer, byteOffset, byteLength)
}

/** The types of records that signing makes. A candidate that was sent as text is not signed, so they are not compared. */
const MADE: ReadonlySet<number> = new Set([Rtype.NSEC, Rtype.RRSIG, Rtype.DNSKEY, Rtype.CDS, Rtype.CDNSKEY])

function rrsetsOf(image: ZoneImage | undefined): ReadonlyMap<string, Rrset> {
  const rrsets = new Map<string, Rrset>()
  for (let rrset = 0; image !== undefined && rrset < rrsetCount(image); rrset++) {
    const rtype = rrsetType(image, rrset)
    if (MADE.has(rtype)) continue
    const name = formatName(image.octets, nodeOwner(image, rrsetNode(image, rrset))).toLowerCase()
    rrsets.set(`${name}\n${rtype}`, { image, rrset })
  }
  return rrsets
}

/** A key that is equal for the same records in any order. The serial is left out: the server raises it by itself. */
function contentOf({ image, rrset }: Rrset): string {
  const octets = bufferOf(image.octets)
  const all = Array.from({ length: rrsetSize(image, rrset) }, (_, i) => {
    const start = rdataStart(image, rrset, i)
    const rdata = octets.toString('hex', start, start + rdataLength(image, rrset, i))
    // An SOA ends with five numbers of eight digits, the serial first (RFC 1035 3.3.13).
    return rrsetType(image, rrset) === Rtype.SOA ? rdata.slice(0, -40) + rdata.slice(-32) : rdata
  })
  return `${rrsetTtl(image, rrset)} ${all.sort()}`
}

function formatRecords(set: Rrset | undefined): readonly string[] {
  if (set === undefined) return []
  return rrsetRecords(set.image, set.rrset).map(({ ttl, rtype, rdata }) => `${ttl} ${formatRdata(rtype, rdata)}`)
}

function without(records: readonly string[], others: readonly string[]): readonly string[] {
  const known = new Set(others)
  return records.filter((record) => !known.has(record))
}
