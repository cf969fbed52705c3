/**
 * The only package that knows of earlier releases. It upgrades what they stored, so that all other code knows one form:
 * docs/decisions/stored-data-has-a-format.md. Read `state/upgrades.ts` first.
 */

export { escapeOddCharacters } from './configuration/odd-characters.ts'
export { FILES_FORMAT, upgradeFiles } from './configuration/upgrades.ts'
export { PART_UPGRADES } from './entries/part-upgrades.ts'
export { upgradeSourceList } from './entries/source-lists.ts'
export type { AuditEntry } from './first-build/earlier-store.ts'
export { readFirstVerdicts } from './first-build/earlier-verdicts.ts'
export { Migration } from './first-build/migration.ts'
export { isFormerExample, upgradeSetupDigest } from './folder/installed-files.ts'
export { FOLDER_FORMAT, migrateFolder } from './folder/migrate-folder.ts'
export { asServedIn } from './history/former-answers.ts'
export { type IncidentLine, recordOfIncidentLine, upgradeIncident } from './history/incidents.ts'
export { upgradeProblemLine } from './history/problems.ts'
export { readLedgerOfHistory } from './state/history-ledger.ts'
export { findNewerState } from './state/newer-state.ts'
export { openStateFile, stateFormatOf, upgradeState } from './state/upgrades.ts'
