/**
 * Zones as flat, immutable images, one for each zone, and the look-up of a name in them. No I/O.
 *
 * `ZoneBuilder` takes records, checks them and writes the image; `linkZones` puts images together; `lookup` finds what answers a
 * question. Read `image/layout.ts` first, then `lookup/lookup.ts`.
 */

export { BuildCache, type KeptBuilds } from './build/build-cache.ts'
export { type BuiltZone, buildZone, ZoneBuilder, type ZoneSource } from './build/build-zone.ts'
export { dropHints } from './build/drop-hints.ts'
export { rebuildZone, withSerial, zoneRecords } from './build/edit-zone.ts'
export { grown } from './build/grow.ts'
export { RrsetHash } from './build/rrset-hash.ts'
export { checkZones } from './check-zones.ts'
export { type Block, type BlockList, BlockViews, createBlock, listBlocks } from './image/block.ts'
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
} from './image/image.ts'
export type { ZoneImage } from './image/layout.ts'
export { APEX } from './image/layout.ts'
export { copyRdataOf, nodeName, ownerName, rrsetRecords } from './image/records.ts'
export { CanonicalKey } from './lookup/canonical-key.ts'
export { findNsec } from './lookup/find-nsec.ts'
export { hashName } from './lookup/hash-name.ts'
export { createLookup, Found, findName, type Lookup, lookup, lookupName, recordsAt } from './lookup/lookup.ts'
export { likelySlot, likelyZone, NO_NODE, prefetchNodes } from './lookup/prefetch.ts'
export { QnameScan, scanName, scanQname } from './lookup/qname-scan.ts'
export { childApexes, linkZones, openZones, type ZoneSet, type Zones, zoneCount } from './lookup/zone-set.ts'
export { type CompiledZone, isChallenge, type SteeredName, type Zone } from './zone.ts'
