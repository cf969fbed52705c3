/**
 * Translates the keys, flags, routes and stored state of earlier releases, so that other packages know only today's forms.
 *
 * Read `configuration.ts` first. docs/how-to/upgrade-from-older-releases.md lists what is translated.
 */

export {
  addEarlierFields,
  EARLIER_FIELDS,
  EARLIER_ROUTES,
  type EarlierRoute,
  ROUTES_WITH_EARLIER_FIELDS,
  readEarlierRequest,
  withEarlierFields,
} from './api.ts'
export {
  earlierAuditRows,
  heldPools,
  keptEndpoints,
  OVERRIDE_HISTORY,
  translateArguments,
  withPlace,
} from './command-line.ts'
export { translateConfiguration } from './configuration.ts'
export { EARLIER_EXAMPLES } from './examples.ts'
export { earlierLogFields } from './log-components.ts'
export { isSiteFullEntry, serviceOfSubject } from './problems.ts'
export { readEarlierContent, readEarlierOverrides, readEarlierVerdicts } from './state/earlier-files.ts'
export { type AuditEntry, earlierAcl, readEarlierStore } from './state/earlier-store.ts'
export { withOwnId } from './state/stored-overrides.ts'
