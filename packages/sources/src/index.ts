/**
 * The features that change answers without a new configuration: lists of endpoints, DNS UPDATE, aliases, challenges, pushed health and
 * transferred zones.
 *
 * Read `endpoints/endpoints.ts` first. Each folder is a feature, and the file with its name starts it.
 */

export { startAcme } from './acme/acme.ts'
export { startAliases } from './aliases/aliases.ts'
export { restoreAliases } from './aliases/saved-aliases.ts'
export { onceReader } from './endpoints/declared/read-once.ts'
export { describeListChange, restoreSources, startSources } from './endpoints/endpoints.ts'
export { readSavedEndpoints } from './endpoints/lists/source-journal.ts'
export { listKey } from './endpoints/lists/source-list.ts'
export type { ListChange } from './endpoints/lists/source-registry.ts'
export { SourceRegistry } from './endpoints/lists/source-registry.ts'
export { startPushes } from './pushes/pushes.ts'
export { startUpdates } from './updates/updates.ts'
export { startZones } from './zones/zones.ts'
