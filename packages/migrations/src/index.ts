/**
 * Translates the keys, flags, routes and stored state of earlier releases, so that other packages know only today's forms.
 *
 * Read `configuration.ts` first. docs/how-to/upgrade-from-older-releases.md lists what is translated.
 */

export { translateConfiguration } from './configuration.ts'
export { EARLIER_EXAMPLES } from './examples.ts'
export { isSiteFullEntry, serviceOfSubject } from './problems.ts'
export { readEarlierContent, readEarlierOverrides, readEarlierVerdicts } from './state/earlier-files.ts'
export { type AuditEntry, earlierAcl, readEarlierStore } from './state/earlier-store.ts'
export { findNewerState } from './state/newer-state.ts'
export { withOwnId } from './state/stored-overrides.ts'
export { openStateFile, stateFormatOf, upgradeState } from './state/upgrades.ts'
