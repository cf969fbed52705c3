/** A second look-up, written as clearly as possible from the text of the RFCs, and random small zones to compare both. */

import { Rtype } from '@windrose/dns'
import fc from 'fast-check'
import { NameTable } from '../build/name-table.ts'
import { RecordTable } from '../build/record-table.ts'
import { writeImage } from '../build/write-image.ts'
import { ZoneTree } from '../build/zone-tree.ts'
import { findOcclusion } from '../checks/occlusion.ts'
import { childApexes, linkZones, type ZoneSet } from '../lookup/zone-set.ts'
import { nameOf } from './zones.ts'

/** Labels from the left; the root has none. */
export type Labels = readonly string[]

export interface PlainZone {
  readonly apex: Labels
  readonly rrs: readonly { readonly owner: Labels; readonly rtype: number }[]
  readonly steered: readonly { readonly owner: Labels; readonly service: number }[]
}

export interface PlainAnswer {
  readonly kind: 'outside' | 'rrset' | 'steered' | 'cname' | 'dname' | 'referral' | 'nodata' | 'nxdomain'
  readonly apex?: Labels
  /** The zone that answers. */
  readonly owner?: Labels
  readonly rtype?: number
  readonly service?: number
  /** The closest encloser, the cut or the DNAME owner. */
  readonly encloser?: Labels
}

export function referenceLookup(zones: readonly PlainZone[], qname: Labels, qtype: number): PlainAnswer {
  const above = zones.filter(({ apex }) => isAtOrBelow(qname, apex)).sort((a, b) => b.apex.length - a.apex.length)
  const [closest, next] = above
  if (closest === undefined) return { kind: 'outside' }
  // RFC 4035 section 3.1.4.1: the DS of an apex is the parent's, if the parent is here.
  if (qtype === Rtype.DS && closest.apex.length === qname.length && next !== undefined) {
    const answer = lookupInZone(zones, next, { qname, qtype })
    if (answer.encloser?.length === qname.length) return answer
  }
  return lookupInZone(zones, closest, { qname, qtype })
}

/** RFC 1034 section 4.3.2 step 3: match down, label by label. */
function lookupInZone(
  zones: readonly PlainZone[],
  zone: PlainZone,
  { qname, qtype }: { qname: Labels; qtype: number },
): PlainAnswer {
  const { apex } = zone
  const children = zones
    .map((other) => other.apex)
    .filter((other) => other.length > apex.length && isAtOrBelow(other, apex))
  const isOurs = ({ owner }: { owner: Labels }) =>
    !children.some((child) => owner.length > child.length && isAtOrBelow(owner, child))
  const rrs = zone.rrs.filter(isOurs)
  const steered = zone.steered.filter(isOurs)
  const owners = [apex, ...children, ...[...rrs, ...steered].map(({ owner }) => owner)]
  const exists = (name: Labels) => owners.some((owner) => isAtOrBelow(owner, name))
  const has = (name: Labels, rtype: number) => rrs.some((rr) => equal(rr.owner, name) && rr.rtype === rtype)

  for (let depth = apex.length; ; depth++) {
    const node = qname.slice(qname.length - depth)
    const isQname = depth === qname.length
    const isCut = depth > apex.length && node[0] !== '*' && has(node, Rtype.NS)
    if (isCut && !(isQname && qtype === Rtype.DS))
      return { kind: 'referral', apex, owner: node, rtype: Rtype.NS, encloser: node }
    if (isQname) return answerFrom(node, node)
    if (has(node, Rtype.DNAME)) return { kind: 'dname', apex, owner: node, rtype: Rtype.DNAME, encloser: node }
    if (exists(qname.slice(qname.length - depth - 1))) continue
    // RFC 4592 section 3.3: the source of synthesis is the asterisk below the closest encloser, and nothing else.
    const source = ['*', ...node]
    const isZone = children.some((child) => equal(child, source))
    return exists(source) && !isZone ? answerFrom(source, node) : { kind: 'nxdomain', apex, encloser: node }
  }

  function answerFrom(owner: Labels, encloser: Labels): PlainAnswer {
    const service = steered.find((name) => equal(name.owner, owner))?.service
    const isAny = qtype === Rtype.ANY
    if (has(owner, qtype)) return { kind: 'rrset', apex, owner, rtype: qtype, encloser }
    if (qtype !== Rtype.NSEC && has(owner, Rtype.CNAME)) {
      return { kind: isAny ? 'rrset' : 'cname', apex, owner, rtype: Rtype.CNAME, encloser }
    }
    if (qtype !== Rtype.NSEC && service !== undefined) return { kind: 'steered', apex, owner, service, encloser }
    const hasRecords = rrs.some((rr) => equal(rr.owner, owner))
    return { kind: isAny && hasRecords ? 'rrset' : 'nodata', apex, owner, encloser }
  }
}

function isAtOrBelow(name: Labels, top: Labels): boolean {
  return name.length >= top.length && equal(name.slice(name.length - top.length), top)
}

function equal(a: Labels, b: Labels): boolean {
  return a.length === b.length && a.every((label, i) => label === b[i])
}

export function formatLabels(labels: Labels): string {
  return labels.map((label) => `${label}.`).join('') || '.'
}

/** The zones as images. They are not checked, and the content of their records does not matter. */
export function linkPlain(zones: readonly PlainZone[]): ZoneSet {
  const position = { file: 'zone', line: 1, column: 1 }
  const apexes = zones.map(({ apex }) => nameOf(formatLabels(apex)))
  const children = childApexes(apexes)
  const images = zones.map(({ rrs, steered }, zone) => {
    const names = new NameTable(apexes[zone]!, 0)
    const table = new RecordTable(0)
    for (const [i, { owner, rtype }] of rrs.entries()) {
      table.add(names.add(nameOf(formatLabels(owner))), rtype, 300, new Uint8Array(22).fill(i), position)
    }
    const byNode = steered.map(({ owner: labels, service }) => {
      const owner = nameOf(formatLabels(labels))
      return [names.add(owner), [{ owner, service, position }]] as const
    })
    const childNodes = new Set(children[zone]!.map((child) => names.add(child)))
    return writeImage(findOcclusion(new ZoneTree(names, table, new Map(byNode.toReversed()), childNodes)), undefined)
  })
  return linkZones(images.map((image, zone) => ({ apex: apexes[zone]!, image })))
}

const label: fc.Arbitrary<string> = fc.constantFrom('a', 'b', '*')
const below: fc.Arbitrary<Labels> = fc.array(label, { maxLength: 3 })
const rtype: fc.Arbitrary<number> = fc.constantFrom(
  Rtype.A,
  Rtype.TXT,
  Rtype.TXT,
  Rtype.MX,
  Rtype.NS,
  Rtype.DS,
  Rtype.CNAME,
  Rtype.DNAME,
  Rtype.HINFO,
  Rtype.AAAA,
)

/** One zone, possibly one that buildZone would refuse. */
function plainZone(apex: Labels): fc.Arbitrary<PlainZone> {
  return fc
    .record({
      rrs: fc.array(fc.record({ owner: below, rtype }), { maxLength: 7 }),
      steered: fc.array(fc.record({ owner: below, service: fc.nat(3) }), { maxLength: 2 }),
    })
    .map(({ rrs, steered }) => ({
      apex,
      rrs: [
        { owner: apex, rtype: Rtype.SOA },
        { owner: apex, rtype: Rtype.NS },
        ...rrs.map((rr) => ({ ...rr, owner: [...rr.owner, ...apex] })),
      ],
      steered: steered.map((name) => ({ ...name, owner: [...name.owner, ...apex] })),
    }))
}

/** Up to four zones with different apexes, many of them inside each other. */
export const plainZones: fc.Arbitrary<PlainZone[]> = fc
  .uniqueArray(fc.constantFrom<Labels>([], ['x'], ['a', 'x'], ['*', 'x'], ['b', 'a', 'x'], ['a', 'b', 'x'], ['y']), {
    minLength: 1,
    maxLength: 4,
    selector: formatLabels,
  })
  .chain((apexes) => fc.tuple(...apexes.map(plainZone)))

/** Questions in and around such zones. */
export const question: fc.Arbitrary<{ qname: Labels; qtype: number }> = fc.record({
  qname: fc
    .tuple(
      fc.array(fc.constantFrom('a', 'b', '*', 'c'), { maxLength: 6 }),
      fc.constantFrom<Labels>(['x'], ['x'], ['y'], []),
    )
    .map(([labels, top]) => [...labels, ...top]),
  qtype: fc.oneof(rtype, fc.constantFrom(Rtype.ANY, Rtype.SOA, Rtype.NSEC)),
})
