import {
  formatRr,
  isWildcard,
  MESSAGE_OCTETS_MAX,
  type Name,
  nameInRdata,
  nameKey,
  Rclass,
  Rtype,
  Writer,
} from '@windrose/dns'
import {
  APEX,
  type BlockList,
  BuildCache,
  copyRdataOf,
  findName,
  listBlocks,
  nodeFolded,
  nodeLength,
  nodeName,
  nodeService,
  openZones,
  ownerName,
  rdataLength,
  rdataStart,
  recordsAt,
  rrsetCount,
  rrsetNode,
  rrsetSize,
  rrsetTtl,
  rrsetType,
  type ZoneImage,
  type ZoneSet,
} from '@windrose/zone'
import { isInServedZone } from '../is-served.ts'
import { RECORD_FIXED } from '../steered/compose-variant.ts'
import { hasHints } from '../steered/service-binding.ts'
import { steeredHosts } from '../steered/steered-hosts.ts'
import { HEADER_LENGTH } from '../wire/parse-query.ts'
import { BODY_WORDS, Body, BodyHalf, type BodyImage, negativeBody, setBodyHalf } from './body-image.ts'
import { BodyStore, COMPOSED_MAX } from './body-store.ts'
import { isDelegation, negativeAnswer, rrsetAnswer } from './static-answer.ts'

/** The bodies of a zone, and what they have taken from other zones. */
interface ZoneBodies {
  readonly image: BodyImage
  /** The keys of names in other zones that its records point to, each with `describeHost`. */
  readonly hosts: readonly (readonly [host: string, description: string])[]
}

/** What lets bodies be used again. */
export interface KeptBodies {
  readonly cache: BuildCache
  /** The key of each zone. Equal keys mean an equal zone, among zones with the same apexes. */
  readonly keys: readonly string[]
}

/**
 * Composes the static response of every RRset and the negative response of every zone. The bodies of an unchanged zone are used
 * again, unless a host that it names has changed in another zone.
 */
export function composeBodies(zones: ZoneSet, kept?: KeptBodies): BlockList {
  const { cache, keys } = kept ?? { cache: new BuildCache(), keys: [] }
  const writer = new Writer(new Uint8Array(COMPOSED_MAX))
  // The zones of a hoster all name the same few hosts.
  const described = new Map<string, string>()
  const describe = (host: string): string => {
    return described.getOrInsertComputed(host, () =>
      describeHost(
        zones,
        Uint8Array.from(host, (character) => character.charCodeAt(0)),
      ),
    )
  }
  const images = [...openZones(zones)].map((image, zone) => {
    const key = `bodies ${keys[zone] ?? zone}`
    const known = cache.find<ZoneBodies>(key)
    const isValid = known?.hosts.every(([host, description]) => describe(host) === description)
    return cache.keep(key, isValid === true ? known! : composeZone(zones, image, new BodyStore(writer), describe)).image
  })
  return listBlocks(images)
}

function composeZone(
  zones: ZoneSet,
  image: ZoneImage,
  store: BodyStore,
  describe: (host: string) => string,
): ZoneBodies {
  const hosts = new Set<string>()
  let plain = 0
  for (let rrset = 0; rrset < rrsetCount(image); rrset++) {
    const length = plainLength(image, rrset)
    plain += length
    if (length > 0) continue
    composeRrset(zones, image, rrset, store)
    for (const host of foreignHosts(zones, image, rrset)) hosts.add(nameKey(host))
  }
  store.addBelow(negativeBody(image), nodeName(image, APEX), negativeAnswer(image))
  const bodies = store.image(negativeBody(image) + 1, plain)
  writePlainBodies(image, bodies)
  return { image: bodies, hosts: [...hosts].map((host) => [host, describe(host)]) }
}

/**
 * Composes the body of an RRset. An RRset answers its owner name, the NS of a cut all names below the cut, and an RRset of a wildcard all
 * names that match it.
 */
function composeRrset(zones: ZoneSet, image: ZoneImage, rrset: number, store: BodyStore): void {
  const owner = ownerName(image, rrset)
  const answer = rrsetAnswer(zones, image, rrset, owner)
  if (isDelegation(image, rrset)) store.addBelow(rrset, owner, answer)
  // All names that a wildcard matches end with its parent.
  else if (isWildcard(owner)) store.addSynthesised(rrset, owner.subarray(2), answer)
  else store.addExact(rrset, owner, answer)
  if (leadsOn(zones, image, rrset)) store.markLeadingOn()
}

function leadsOn(zones: ZoneSet, image: ZoneImage, rrset: number): boolean {
  if (rrsetType(image, rrset) === Rtype.CNAME) return isInServedZone(zones, copyRdataOf(image, rrset, 0))
  return hasHints(zones, image, rrset) || steeredHosts(zones, image, rrset).length > 0
}

/** The names in other served zones whose addresses or services decide the body of an RRset. */
function foreignHosts(zones: ZoneSet, image: ZoneImage, rrset: number): readonly Name[] {
  const rtype = rrsetType(image, rrset)
  const hosts: Name[] = []
  for (let i = 0; NAMES_HOSTS.has(rtype) && i < rrsetSize(image, rrset); i++) {
    const host = nameInRdata(rtype, copyRdataOf(image, rrset, i))
    if (host !== undefined && (findName(zones, host)?.image ?? image) !== image) hosts.push(host)
  }
  return hosts
}

const NAMES_HOSTS: ReadonlySet<number> = new Set([Rtype.NS, Rtype.MX, Rtype.SRV, Rtype.SVCB, Rtype.HTTPS])

/** All that a body takes from a host. */
function describeHost(zones: ZoneSet, host: Name): string {
  const found = findName(zones, host)
  if (found === undefined || found.node < 0) return ''
  if (nodeService(found.image, found.node) >= 0) return 'steered'
  return [Rtype.A, Rtype.AAAA].flatMap((rtype) => recordsAt(zones, host, rtype).map(formatRr)).join()
}

/*
 * Plain bodies are those of A, AAAA and TXT RRsets, which are most of a large zone. They have no names to compress and no
 * additional records, so they are copied from the zone's image without making objects.
 */

/** The octets of the RRset's body; 0 if it is not plain. */
function plainLength(image: ZoneImage, rrset: number): number {
  const rtype = rrsetType(image, rrset)
  if (rtype !== Rtype.A && rtype !== Rtype.AAAA && rtype !== Rtype.TXT) return 0
  const name = nodeFolded(image, rrsetNode(image, rrset))
  // The root is shorter than a pointer, and a wildcard answers questions of many lengths.
  if (image.octets[name] === 0 || (image.octets[name] === 1 && image.octets[name + 1] === ASTERISK)) return 0
  const size = rrsetSize(image, rrset)
  const length = size * RECORD_FIXED + rdataStart(image, rrset, size) - rdataStart(image, rrset, 0)
  return length > MESSAGE_OCTETS_MAX ? 0 : length
}

/** Writes all plain bodies of a zone, from the first octet of `bodies` on. */
function writePlainBodies(image: ZoneImage, { words, octets, view }: BodyImage): void {
  let at = 0
  for (let rrset = 0; rrset < rrsetCount(image); rrset++) {
    const length = plainLength(image, rrset)
    if (length === 0) continue
    words[rrset * BODY_WORDS + Body.start] = at
    words[rrset * BODY_WORDS + Body.length] = length
    words[rrset * BODY_WORDS + Body.required] = length
    setBodyHalf(words, rrset, BodyHalf.answers, rrsetSize(image, rrset))
    setBodyHalf(words, rrset, BodyHalf.qnameLength, nodeLength(image, rrsetNode(image, rrset)))
    setBodyHalf(words, rrset, BodyHalf.authoritative, 1)
    for (let i = 0; i < rrsetSize(image, rrset); i++) {
      const start = rdataStart(image, rrset, i)
      const size = rdataLength(image, rrset, i)
      view.setUint16(at, 0xc000 | HEADER_LENGTH)
      view.setUint16(at + 2, rrsetType(image, rrset))
      view.setUint16(at + 4, Rclass.IN)
      view.setInt32(at + 6, rrsetTtl(image, rrset))
      view.setUint16(at + 10, size)
      at += RECORD_FIXED
      for (let octet = 0; octet < size; octet++) octets[at++] = image.octets[start + octet]!
    }
  }
}

const ASTERISK = 0x2a
