/**
 * The base of a server: it answers queries by health, and gives each feature a `Server`.
 *
 * Read `server.ts` first. `host.ts` is all that a feature may take from the machine, `open-core.ts` joins the fleet, the snapshots and
 * the answering threads, and `control/` guards and serves the routes of features.
 */

export { ApiError } from './api-error.ts'
export type { ServiceChoice } from './choose-services.ts'
export { chooseServices, requireTeam } from './choose-services.ts'
export { administersFleet, authorOf, formatOwner } from './control/access/caller.ts'
export { followGrants } from './control/access/follow-grants.ts'
export { tokenFile } from './control/access/grants.ts'
export type { GuardRules } from './control/access/guard.ts'
export { isLoopbackAddress } from './control/access/guard.ts'
export { callerKeyOf } from './control/access/limit-callers.ts'
export type { Touched } from './control/access/token-limits.ts'
export { findExcess, isLimited, refuseExcess, touchedBy } from './control/access/token-limits.ts'
export { awaitServers, listServers } from './control/await-servers.ts'
export { createControlServer } from './control/control-server.ts'
export { explainApiError } from './control/explain-error.ts'
export type { Monitored } from './control/monitoring.ts'
export { createMonitoringServer } from './control/monitoring.ts'
export { orThrow } from './control/or-throw.ts'
export type { CertificateFile, CertificateScan } from './credentials/certificate-watch.ts'
export { CertificateWatch, filesFor, filesOfChecks, filesOfStores, SCAN_MS } from './credentials/certificate-watch.ts'
export type { CredentialEnd } from './credentials/credential-end.ts'
export { CredentialEnds, END_METRICS, listTokenEnds } from './credentials/credential-end.ts'
export { isDamage } from './damaged-state.ts'
export { countEndpointStates, countEndpointsBySite, findDiffering, peerState } from './fleet-summary.ts'
export type { FollowedKeys } from './follow-keys.ts'
export { followKeys } from './follow-keys.ts'
export {
  flattenProblem,
  flattenWarning,
  formatTime,
  formatTimeOrNull,
  publicProblem,
  roundRate,
} from './format-values.ts'
export type { Compression, Host, HostProberOptions, Mail } from './host.ts'
export { MAIL_MS_MAX, NotificationRefused } from './host.ts'
export { Lifecycle } from './lifecycle.ts'
export type { MetricFamily } from './metrics/format-metrics.ts'
export type { Metric } from './metrics/metric.ts'
export { collectMetrics } from './metrics/metric.ts'
export { AGENT_METRICS } from './metrics/prober-metrics.ts'
export { STORE_UP } from './metrics/store-metrics.ts'
export { openBase, openCore } from './open-core.ts'
export { openFleetState, STATE_FILE } from './open-fleet.ts'
export { describeOverride, logOverrideCleared, logOverrideMade, toOverrideBody } from './override-body.ts'
export { countedLoad } from './query-rates.ts'
export type { Call, Caller } from './routes.ts'
export { addRoute, throwIfCallerLeft, toFastifyUrl } from './routes.ts'
export type { SavedValue } from './saved-value.ts'
export { openSavedValue } from './saved-value.ts'
export type { ServedLoader, Server, ServerBase, ServerOptions } from './server.ts'
export { ServerRun } from './server-run.ts'
export type { LoggedTransition, VerdictWord } from './transition-log.ts'
export { VERDICT_WORDS } from './transition-log.ts'
