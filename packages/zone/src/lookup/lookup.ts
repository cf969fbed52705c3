/**
 * Looks up one name in all zones: step 3 of RFC 1034 section 4.3.2, with the wildcards of RFC 4592.
 *
 *   the closest existing name, at the name in question or above it
 *     in no zone ........................... outside
 *     at or below a zone cut ............... referral    (but the parent answers for the DS of the cut itself)
 *     below a DNAME ........................ dname
 *     the name itself, type exists ......... rrset
 *     the name itself, with a CNAME ........ cname       (but not for RRSIG, NSEC and unsigned KEY: RFC 4035 section 2.5)
 *     the name itself, steered ............. steered     (likewise: the service may answer with a CNAME)
 *     the name itself, none of these ....... nodata      (empty non-terminals exist: RFC 4592 section 2.2.2)
 *     a name above with a wildcard ......... as for the name itself; the owner is the name in question
 *     a name above without a wildcard ...... nxdomain
 *
 * It never follows a CNAME or DNAME: the caller looks up the target as a new question.
 */
import { type Name, type Rr, Rtype } from '@windrose/dns'
import { createBlock } from '../image/block.ts'
import {
  apexLength,
  isSignedZone,
  nodeCut,
  nodeDname,
  nodeLength,
  nodeRrset,
  nodeRrsetCount,
  nodeService,
  nodeWord,
} from '../image/image.ts'
import {
  HAS_CNAME,
  HAS_DNAME,
  HEADER_DEEPEST,
  HEADER_WORDS,
  NODE_SHAPE,
  NODE_WILDCARD,
  type ZoneImage,
} from '../image/layout.ts'
import { rrsetRecords } from '../image/records.ts'
import { findNode } from './find-node.ts'
import { QnameScan, scanName } from './qname-scan.ts'
import { openZones, type ZoneSet, type Zones } from './zone-set.ts'

/** The kinds of result. Numbers, so that a result object can be reused without changing its shape. */
export const Found = {
  outside: 0,
  rrset: 1,
  steered: 2,
  cname: 3,
  dname: 4,
  referral: 5,
  nodata: 6,
  nxdomain: 7,
} as const
/** The kind of result that a lookup has. */
export type Found = (typeof Found)[keyof typeof Found]

/** The result of a look-up. Each thread has one object, which every look-up overwrites. */
export interface Lookup {
  kind: Found
  /** The zone that answers: its SOA belongs in a negative answer. -1 outside. */
  zone: number
  /** The image of that zone, which `node` and `rrset` refer to. An empty one outside. */
  image: ZoneImage
  /**
   * The node that answers: the name's, the wildcard's, the cut's or the DNAME owner's. For nxdomain the closest encloser; -1
   * outside.
   */
  node: number
  /**
   * The RRset of the answer: the records, the CNAME, the DNAME or the NS of the cut; -1 for the other kinds. A question for ANY
   * at a name with records has the kind rrset. This is then the CNAME if there is one (RFC 8482 4.2), otherwise -1: the caller
   * chooses an RRset.
   */
  rrset: number
  /** The service of a steered name; -1 for the other kinds. */
  service: number
  /**
   * Length in octets of the name of the closest encloser, the cut or the DNAME owner. The question's name ends with it, so it
   * also gives the target of a compression pointer. If the name itself exists, it is the whole name.
   */
  encloserLength: number
  /** Whether the answer is synthesised from a wildcard: the owner is then the question's name. */
  wildcard: boolean
}

const NO_IMAGE: ZoneImage = createBlock(HEADER_WORDS, 0)

/** Makes the object that look-ups write their results into. */
export function createLookup(): Lookup {
  return {
    kind: Found.outside,
    zone: -1,
    image: NO_IMAGE,
    node: -1,
    rrset: -1,
    service: -1,
    encloserLength: 0,
    wildcard: false,
  }
}

/** Looks the scanned name up and writes the result into `found`. Allocates nothing. */
export function lookup(zones: Zones, scan: QnameScan, qtype: number, found: Lookup): void {
  clear(found)
  const { labels } = scan
  let zone = zones.closest(scan, labels)
  if (zone < 0) return
  if (qtype === Rtype.DS) zone = zoneOfDs(zones, scan, zone)
  const image = zones.image(zone)
  found.zone = zone
  found.image = image

  const deepest = image.words[HEADER_DEEPEST]!
  let label = labels > deepest ? labels - deepest : 0
  let node = findNode(image, scan, label)
  while (node < 0) node = findNode(image, scan, ++label)
  const exact = label === 0

  const cut = nodeCut(image, node)
  if (cut >= 0 && !(exact && cut === node && qtype === Rtype.DS)) {
    divert(image, cut, Rtype.NS, found)
    found.kind = Found.referral
    return
  }
  let dname = nodeDname(image, node)
  if (dname < 0 && !exact && (nodeWord(image, node, NODE_SHAPE) & HAS_DNAME) !== 0) dname = node
  if (dname >= 0) {
    divert(image, dname, Rtype.DNAME, found)
    found.kind = Found.dname
    return
  }
  found.encloserLength = scan.length - scan.labelStart[label]!
  if (exact) {
    answerFrom(image, node, qtype, found)
    return
  }
  const wildcard = nodeWord(image, node, NODE_WILDCARD)
  if (wildcard < 0) {
    found.node = node
    found.kind = Found.nxdomain
    return
  }
  found.wildcard = true
  answerFrom(image, wildcard, qtype, found)
}

/** `lookup` for a name that is a value. Not for the hot path: it allocates. */
export function lookupName(zones: ZoneSet, name: Name, qtype: number): Lookup {
  const found = createLookup()
  if (scanName(name, SCAN)) lookup(openZones(zones), SCAN, qtype, found)
  return found
}

/** A name in its zone. */
export interface ZoneNode {
  readonly zone: number
  readonly image: ZoneImage
  /** The node; -1 if the zone does not have the name. */
  readonly node: number
}

/** Finds exactly this name in the zone with the closest apex, even below a zone cut; undefined outside all zones. Not for the hot path. */
export function findName(set: ZoneSet, name: Name): ZoneNode | undefined {
  const zones = openZones(set)
  const zone = scanName(name, SCAN) ? zones.closest(SCAN, SCAN.labels) : -1
  return zone < 0 ? undefined : { zone, image: zones.image(zone), node: findNode(zones.image(zone), SCAN, 0) }
}

/** The zone's own records of a type at a name, even if the name is steered. Empty if there are none. */
export function recordsAt(zones: ZoneSet, name: Name, rtype: number): readonly Rr[] {
  const found = findName(zones, name)
  const rrset = found === undefined || found.node < 0 ? -1 : nodeRrset(found.image, found.node, rtype)
  return rrset < 0 ? [] : rrsetRecords(found!.image, rrset)
}

const SCAN = new QnameScan()

/**
 * The zone that answers a DS query. A DS record at an apex belongs to the parent's side of the zone cut, where the parent is here too.
 * Below another cut, the direct parent is not on this server: the child then answers for itself (RFC 4035 section 3.1.4.1).
 */
function zoneOfDs(zones: Zones, scan: QnameScan, zone: number): number {
  const parent = scan.length === apexLength(zones.image(zone)) ? zones.closest(scan, scan.labels - 1) : -1
  if (parent < 0) return zone
  const image = zones.image(parent)
  const node = findNode(image, scan, 0)
  const isHidden =
    node < 0 || nodeDname(image, node) >= 0 || (nodeCut(image, node) >= 0 && nodeCut(image, node) !== node)
  return isHidden ? zone : parent
}

/** Sets the result to the RRset of a cut or a DNAME above the name, which shows where to go. */
function divert(image: ZoneImage, node: number, rtype: number, found: Lookup): void {
  found.node = node
  found.rrset = nodeRrset(image, node, rtype)
  found.encloserLength = nodeLength(image, node)
}

/** Sets the result from the node of the name itself, or from the wildcard that it matches. */
function answerFrom(image: ZoneImage, node: number, qtype: number, found: Lookup): void {
  found.node = node
  // No RRset has the type ANY.
  found.rrset = nodeRrset(image, node, qtype)
  if (found.rrset >= 0) {
    found.kind = Found.rrset
    return
  }
  const service = nodeService(image, node)
  // A validator refuses a denial whose NSEC lists a CNAME (RFC 6840 section 4.3), so in a signed zone KEY follows the CNAME.
  if (!standsBesideCname(qtype) || (qtype === Rtype.KEY && isSignedZone(image))) {
    if ((nodeWord(image, node, NODE_SHAPE) & HAS_CNAME) !== 0) {
      found.rrset = nodeRrset(image, node, Rtype.CNAME)
      found.kind = qtype === Rtype.ANY ? Found.rrset : Found.cname
      return
    }
    if (service >= 0) {
      found.service = service
      found.kind = Found.steered
      return
    }
  }
  found.kind = qtype === Rtype.ANY && nodeRrsetCount(image, node) > 0 ? Found.rrset : Found.nodata
}

/** Whether a name may have this type beside a CNAME. These are the types of DNSSEC and dynamic updates (RFC 4035 section 2.5). */
export function standsBesideCname(rtype: number): boolean {
  return rtype === Rtype.RRSIG || rtype === Rtype.NSEC || rtype === Rtype.KEY
}

function clear(found: Lookup): void {
  found.kind = Found.outside
  found.zone = -1
  found.image = NO_IMAGE
  found.node = -1
  found.rrset = -1
  found.service = -1
  found.encloserLength = 0
  found.wildcard = false
}
