/**
 * The features that try and change the configuration: reloads, plans, rollouts and the files of teams.
 *
 * Read `rollouts/rollouts.ts` first. Each folder is a feature, and the file with its name starts it.
 */

export { startConfig } from './config/config.ts'
export { startMigration } from './migration/migration.ts'
export { startOrphans } from './orphans/orphans.ts'
export { followReferrers } from './orphans/referrers.ts'
export { startReload } from './reload/reload.ts'
export { runningRollout } from './rollouts/ledger.ts'
export { readOwnSettings } from './rollouts/own-settings.ts'
export { startRollouts } from './rollouts/rollouts.ts'
export { readSavedRevision } from './rollouts/saved-revision.ts'
export { startTeams } from './teams/teams.ts'
export { startWhatIf } from './what-if/what-if.ts'
