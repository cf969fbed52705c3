import { formatName } from '@windrose/dns'
import fc from 'fast-check'
import { rrsetNode, rrsetType } from '../image/image.ts'
import { nodeName } from '../image/records.ts'
import {
  formatLabels,
  linkPlain,
  type PlainAnswer,
  type PlainZone,
  plainZones,
  question,
  referenceLookup,
} from '../testing/reference-lookup.ts'
import { nameOf } from '../testing/zones.ts'
import { Found, type Lookup, lookupName } from './lookup.ts'

test('for any zones and names, the result is that of RFC 1034, 4592, 6672 and 4035', async () => {
  const kinds = new Map<string, number>()
  await fc.assert(
    fc.property(plainZones, fc.array(question, { minLength: 8, maxLength: 8 }), (zones, questions) => {
      const image = linkPlain(zones)
      for (const { qname, qtype } of questions) {
        const name = nameOf(formatLabels(qname))
        const expected = referenceLookup(zones, qname, qtype)
        kinds.set(expected.kind, (kinds.get(expected.kind) ?? 0) + 1)
        expect(readable(lookupName(image, name, qtype), name)).toEqual(readablePlain(zones, expected))
      }
    }),
    { numRuns: 1500 },
  )
  // Every kind of answer occurs among the expected ones.
  expect([...kinds.keys()].sort()).toEqual(Object.keys(Found).sort())
})

test('the order of zones and records does not change any answer', async () => {
  await fc.assert(
    fc.property(plainZones, question, (zones, { qname, qtype }) => {
      const turned = zones.map((zone) => ({ ...zone, rrs: zone.rrs.toReversed() })).reverse()
      const name = nameOf(formatLabels(qname))
      const image = linkPlain(zones)
      const turnedImage = linkPlain(turned)
      const found = readable(lookupName(image, name, qtype), name)
      const foundTurned = readable(lookupName(turnedImage, name, qtype), name)
      const zone = found.zone < 0 ? -1 : zones.length - 1 - found.zone
      expect(foundTurned).toEqual({ ...found, zone })
    }),
    { numRuns: 500 },
  )
})

interface Readable {
  readonly kind: string
  readonly zone: number
  readonly owner: string | undefined
  readonly rtype: number | undefined
  readonly service: number
  readonly encloser: string | undefined
  readonly isWildcard: boolean
}

function readable(found: Lookup, name: Uint8Array): Readable {
  const { kind, zone, image, node, rrset, service, encloserLength } = found
  const isNothing = kind === Found.outside
  if (rrset >= 0) expect(rrsetNode(image, rrset)).toBe(node)
  return {
    kind: Object.keys(Found)[kind]!,
    zone,
    owner: node < 0 ? undefined : formatName(nodeName(image, node)),
    rtype: rrset < 0 ? undefined : rrsetType(image, rrset),
    service,
    encloser: isNothing ? undefined : formatName(name, name.length - encloserLength),
    isWildcard: found.wildcard,
  }
}

function readablePlain(zones: readonly PlainZone[], answer: PlainAnswer): Readable {
  const { kind, apex, owner, rtype, service, encloser } = answer
  const node = kind === 'nxdomain' ? encloser : owner
  return {
    kind,
    zone: apex === undefined ? -1 : zones.findIndex((zone) => formatLabels(zone.apex) === formatLabels(apex)),
    owner: node && formatLabels(node),
    rtype,
    service: service ?? -1,
    encloser: encloser && formatLabels(encloser),
    isWildcard: owner !== undefined && encloser !== undefined && owner.length > encloser.length,
  }
}
