/**
 * Compiles geo databases, areas, networks and measured round trips into client maps: tables from a prefix to a class of clients.
 *
 * Read `client-maps/compile-client-maps.ts` first. `databases/` opens databases, `mmdb/` reads and writes their format, `places/` finds
 * where a network is, and `distance/` orders the sites for a place.
 */

export { AreaIndex } from './areas/area-index.ts'
export { areaProblem } from './areas/area-knowledge.ts'
export {
  type AreaMatcher,
  type AreaRule,
  type AreaTable,
  foldPlaceName,
  formatMatcher,
  matcherKey,
} from './areas/area-table.ts'
export { matchArea, matchRule, namesPrefixOf } from './areas/match-area.ts'
export { areasNamedBy, namedAreas } from './areas/named-areas.ts'
export { countryHint, readAreaKey } from './areas/read-area-key.ts'
export { compileClientMaps } from './client-maps/compile-client-maps.ts'
export { explainOrder } from './client-maps/explain-order.ts'
export { mayBeTooLarge } from './client-maps/may-be-too-large.ts'
export { CONTINENT_CODES, CONTINENTS, type Continent, continentOf } from './countries/continents.ts'
export { countryCodes, countryCoordinates } from './countries/country-coordinates.ts'
export { CountryFinder } from './databases/country-finder.ts'
export { openDatabase, placeInIncluded } from './databases/open-database.ts'
export { reduceDatabases } from './databases/reduce-databases.ts'
export { Distances } from './distance/distances.ts'
export { type Coordinates, greatCircleKm } from './distance/great-circle.ts'
export type { PlacedSite } from './distance/site-distances.ts'
export type { ViewSpec } from './distance/view-order.ts'
export { placeRows } from './geofeed/compose-geofeed.ts'
export {
  hasOnlySites,
  type NetworkRow,
  readNetworkTable,
  type TableProblem,
  withoutTableComments,
} from './geofeed/network-table.ts'
export { Learner, type LearningResult, NETWORKS_MAX } from './learnt/learn.ts'
export {
  asnOfGroup,
  formatLearnt,
  groupRows,
  LEARNT_LIFE_MS,
  LEARNT_ROWS_MAX,
  type LearntMap,
  readLearnt,
  VOTES_MIN,
} from './learnt/learnt-map.ts'
export { placeClient } from './learnt/place-client.ts'
export { asksForPlaces, type MapRule, type MapSpec, mapSpecKey, nextPhaseAt } from './map-spec.ts'
export { composeFromTrie, composeMmdb, type MmdbContent } from './mmdb/compose-mmdb.ts'
export { missingFamilies } from './mmdb/coverage.ts'
export type { MmdbRecord } from './mmdb/data.ts'
export { MmdbData } from './mmdb/data.ts'
export { type Database, openDatabaseOctets } from './mmdb/database.ts'
export { defaultDatabase, isDefaultDatabase } from './mmdb/default-database.ts'
export { CELL_KM } from './mmdb/schema.ts'
export { type NumberedSpace, walkTogether } from './mmdb/walk-together.ts'
export { type AllNetworks, type AutonomousSystem, mapAllNetworks } from './places/all-networks.ts'
export { findAirportOfSite, findPlace, findPlaceOfSite, type NamedPlace } from './places/find-place.ts'
export { countryAt } from './places/gazetteer.ts'
export { type KnownNames, readKnownNames } from './places/known-names.ts'
export { type Located, locate, unwrapAddress } from './places/locate.ts'
export { mapPlaces, type PlaceMap } from './places/place-map.ts'
export { POPULATIONS } from './population/populations.ts'
export { equalEarth } from './shapes/equal-earth.ts'
export { regionShapes } from './shapes/region-shapes.ts'
export { WORLD_SHAPES, WORLD_WIDTH } from './shapes/world-shapes.ts'
