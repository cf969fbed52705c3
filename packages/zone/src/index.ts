/**
 * Zones as flat, immutable images, one for each zone, and the look-up of a name in them. No I/O.
 *
 * `ZoneBuilder` takes records, checks them and writes the image; `linkZones` puts images together; `lookup` finds what answers a
 * question. Read image-layout.ts first, then lookup.ts.
 */
export { type Block, type BlockList, Blocks, createBlock, listBlocks } from './block.ts'
export { BuildCache, type KeptBuilds } from './build-cache.ts'
export { type BuiltZone, buildZone, ZoneBuilder, type ZoneSource } from './build-zone.ts'
export { CanonicalKey } from './canonical-key.ts'
export { checkZones } from './check-zones.ts'
export { dropHints } from './drop-hints.ts'
export { rebuildZone, withSerial, zoneRecords } from './edit-zone.ts'
export { findNsec } from './find-nsec.ts'
export { grown } from './grow.ts'
export { hashName } from './hash-name.ts'
export {
  apexLength,
  isSignedZone,
  negativeTtl,
  nodeCount,
  nodeCut,
  nodeDname,
  nodeFirstRrset,
  nodeFolded,
  nodeLength,
  nodeOwner,
  nodeRrset,
  nodeRrsetCount,
  nodeService,
  rdataLength,
  rdataStart,
  rrsetCount,
  rrsetHashA,
  rrsetHashB,
  rrsetNode,
  rrsetSize,
  rrsetTtl,
  rrsetType,
  zoneSoa,
} from './image.ts'
export type { ZoneImage } from './image-layout.ts'
export { nodeName, ownerName, rdataOf, rrsetRecords } from './image-records.ts'
export { createLookup, Found, findName, type Lookup, lookup, lookupName, recordsAt } from './lookup.ts'
export { APEX } from './name-table.ts'
export { likelySlot, likelyZone, NO_NODE, prefetchNodes } from './prefetch.ts'
export { QnameScan, scanName, scanQname } from './qname-scan.ts'
export { RrsetHash } from './rrset-hash.ts'
export { type CompiledZone, isChallenge, type SteeredName, type Zone } from './zone.ts'
export { childApexes, linkZones, openZones, type ZoneSet, type Zones, zoneCount } from './zone-set.ts'
