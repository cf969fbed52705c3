import { composeMessage, concatNames, EdnsOption, type Name, queryMessage, Rtype } from '@windrose/dns'
import type { Prefix } from '@windrose/ip'
import {
  nodeCount,
  nodeFirstRrset,
  nodeName,
  nodeRrsetCount,
  nodeService,
  openZones,
  rrsetType,
  type ZoneSet,
} from '@windrose/zone'

interface Question {
  readonly qname: Name
  readonly qtype: number
}

/** Returns a whole number from 0 to `count - 1`. */
export type RandomIndex = (count: number) => number

/**
 * Makes up queries for the names of these zones, as resolvers send them. V8 compiles only the branches that have run, and starts
 * again when a query takes another one. So the queries differ in all the ways that are common.
 */
export function warmUpQueries(zones: ZoneSet, count: number, draw: RandomIndex): Uint8Array[] {
  const kinds = questionsOf(zones, draw)
  return Array.from({ length: count }, (_, i) => {
    const kind = kinds[i % kinds.length]!
    const client = drawClient(draw)
    const { edns, ...plain } = queryMessage({ ...kind[draw(kind.length)]!, ...(client && { client }) })
    if (draw(8) === 0) return composeMessage(plain)
    const cookies = draw(4) === 0 ? [{ code: EdnsOption.COOKIE, data: drawOctets(8, 8, draw) }] : []
    const options = [...edns!.options, ...cookies]
    const payloadSize = draw(2) === 0 ? 1232 : 4096
    return composeMessage({ ...plain, edns: { ...edns!, options, payloadSize, dnssecOk: draw(2) === 0 } })
  })
}

/** Questions by their kind of answer. No list is empty. */
function questionsOf(set: ZoneSet, draw: RandomIndex): (readonly Question[])[] {
  const zones = openZones(set)
  const steered: Question[] = []
  const fixed: Question[] = []
  const denied: Question[] = [{ qname: ABSENT, qtype: Rtype.A }]
  for (const zone of someOf(zones.count, ZONES_MAX, draw)) {
    const image = zones.image(zone)
    for (const node of someOf(nodeCount(image), NAMES_MAX, draw)) {
      const qname = nodeName(image, node)
      if (nodeService(image, node) >= 0) steered.push({ qname, qtype: Rtype.A }, { qname, qtype: Rtype.AAAA })
      for (let i = 0; i < nodeRrsetCount(image, node); i++) {
        fixed.push({ qname, qtype: rrsetType(image, nodeFirstRrset(image, node) + i) })
      }
      denied.push({ qname, qtype: Rtype.HTTPS }, { qname: concatNames(ABSENT, qname) ?? qname, qtype: Rtype.A })
    }
  }
  // Steered names have short TTLs, so they get most queries.
  return [steered, steered, fixed, denied].filter((kind) => kind.length > 0)
}

/** All numbers below `count`, or `max` of them by chance. */
function someOf(count: number, max: number, draw: RandomIndex): number[] {
  return Array.from({ length: Math.min(count, max) }, (_, i) => (count <= max ? i : draw(count)))
}

function drawClient(draw: RandomIndex): Prefix | undefined {
  const kind = draw(4)
  if (kind === 0) return undefined
  if (kind > 1) return { address: drawOctets(4, 3, draw), length: 24 }
  const address = drawOctets(16, 7, draw)
  // Most of the IPv6 space is empty, but 2a00::/14 is in use.
  address.set([0x2a, draw(4)])
  return { address, length: 56 }
}

/** `length` octets, of which the first `drawn` are random and the others 0. */
function drawOctets(length: number, drawn: number, draw: RandomIndex): Uint8Array {
  return Uint8Array.from({ length }, (_, i) => (i < drawn ? draw(256) : 0))
}

const ZONES_MAX = 8
const NAMES_MAX = 128
/** The name `x.`, and a label that few zones have. */
const ABSENT = Uint8Array.of(1, 0x78, 0) as Name
