/**
 * Compiles a configuration with all that it names into a snapshot for the answering threads, and follows every change.
 *
 * Read `served.ts` first. `file-source.ts` has `prepare` and `serve`, the two steps of a reload.
 */

export type { AddedEndpoint } from './added-endpoint.ts'
export { aliasNames } from './alias/alias-names.ts'
export type { AliasResolver, SavedAliases } from './alias/alias-resolver.ts'
export { outsideNames, traceAlias } from './alias/trace-alias.ts'
export { buildSnapshot } from './build-snapshot.ts'
export { findSecretLeak, isInGrantedNetworks, secretChecksOf } from './check-secrets.ts'
export { type ChainRisk, type EntryKey, entryKeysOf, findChainRisks, ownDs } from './compile/chain-risks.ts'
export { compileEverything, compileRequest } from './compile/compile-everything.ts'
export { Geographies, type LocatedDatabases, summariseDatabase } from './compile/compile-geography.ts'
export type {
  Compiled,
  CompileRefusal,
  CompileRequest,
  Compiler,
  ConfigurationFiles,
  DatabaseSummary,
  Geography,
} from './compile/compiled.ts'
export { COMPILE_LIMIT_MS } from './compile/compiled.ts'
export { composeSavedMaps, mapFolder, SAVED_MAPS_OCTETS_MAX, type SavedMaps } from './compile/saved-map.ts'
export { withServedKeys } from './compile/served-keys.ts'
export { type CompiledCopy, warnOfLostNames } from './copy/copy-zones.ts'
export { exportLeavingZone, exportZone } from './copy/export-zone.ts'
export { challengeKey, isCopyOutdated } from './copy/run-time-records.ts'
export {
  isPlausibleSerial,
  type KnownSerials,
  type NumberedContent,
  readNumberedContents,
  readSerials,
  serialFor,
  serialsFile,
  type ZoneSerials,
} from './copy/zone-serials.ts'
export { findOpenPool, indexServices } from './open-pool.ts'
export type { OpenedSources } from './open-served.ts'
export { openServed } from './open-served.ts'
export { FAILING_MS, PoolNeeds } from './pool-needs.ts'
export type { LoadStatus } from './reload/load-status.ts'
export { logProblems, type ReloadFailure, type ReloadOutcome, type ReloadTrigger } from './reload/reload-outcome.ts'
export type { FinishedReload, ReloadConsent } from './reload/reloader.ts'
export type { TemplateCompiler } from './reload/template-compiler.ts'
export { createGeneration, type Generation, type Served, withAliases } from './served.ts'
export { ConfigurationRefused, StartRefused } from './start-refused.ts'
export { findMovedNames, namesByService, servicesByName, steeredNames, zoneNames } from './steered-names.ts'
export { findOutsideNetworks } from './team-networks.ts'
export { awaitsFleet, type FleetHearing } from './unheard.ts'
