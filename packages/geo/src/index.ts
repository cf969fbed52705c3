export { type AllNetworks, mapAllNetworks, type Network } from './all-networks.ts'
export { AreaIndex } from './area-index.ts'
export { areaProblem } from './area-knowledge.ts'
export { type AreaMatcher, type AreaRule, type AreaTable, foldName, matcherKey, printMatcher } from './area-table.ts'
export { compileClientMap, compileClientMaps } from './compile-client-map.ts'
export { composeMmdb, type MmdbContent } from './compose-mmdb.ts'
export { CONTINENT_CODES, CONTINENTS, type Continent, continentOf } from './continents.ts'
export { countryCodes, countryCoordinates } from './country-coordinates.ts'
export { countryFinder } from './country-finder.ts'
export { missingFamilies } from './coverage.ts'
export { defaultDatabase, isDefaultDatabase } from './default-database.ts'
export { Distances } from './distance/distances.ts'
export { equalEarth } from './equal-earth.ts'
export { explainOrder } from './explain-order.ts'
export { placeRows } from './geofeed/compose-geofeed.ts'
export { countryAt } from './geofeed/gazetteer.ts'
export { hasOnlySites, type NetworkRow, readNetworkTable, type TableProblem } from './geofeed/network-table.ts'
export { type Coordinates, greatCircleKm } from './great-circle.ts'
export { type KnownNames, knownNames } from './known-names.ts'
export { Learner, type Lesson, NETWORKS_MAX } from './learnt/learn.ts'
export {
  asnOf,
  groupRows,
  LEARNT_LIFE_MS,
  LEARNT_ROWS_MAX,
  type LearntMap,
  printLearnt,
  readLearnt,
  VOTES_MIN,
} from './learnt/learnt-map.ts'
export { placeClient } from './learnt/place-client.ts'
export { type Located, locate, unwrapAddress } from './locate.ts'
export { asksForPlaces, type MapRule, type MapSpec, mapSpecKey, nextPhaseAt } from './map-spec.ts'
export { matchArea, namesPrefixOf } from './match-area.ts'
export { matchRule } from './match-rule.ts'
export type { MmdbRecord } from './mmdb-data.ts'
export { type Database, openDatabase, openDatabaseOctets, placeInIncluded } from './mmdb-file.ts'
export { nameAreas, namedAreas } from './named-areas.ts'
export type { Place } from './place.ts'
export { mapPlaces, type PlaceMap } from './place-map.ts'
export { POPULATIONS } from './population/populations.ts'
export { reduceDatabases } from './reduce-databases.ts'
export { regionShapes } from './region-shapes.ts'
export { CELL_KM, type Schema } from './schema.ts'
export type { PlacedSite } from './site-order.ts'
export type { ViewSpec } from './view-order.ts'
export { type NumberedSpace, walkTogether } from './walk-together.ts'
export { WORLD_SHAPES, WORLD_WIDTH } from './world-shapes.ts'
