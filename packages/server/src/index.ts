/**
 * The process: it joins all other packages, and has the state directory, the control API, metrics, notices and the history.
 *
 * Read `run-server.ts` first. `open-parts.ts` opens what it needs, and `control/routes/` has one file for each family of routes.
 */

export { type RunningAgent, runAgent } from './agent/run-agent.ts'
export { checkDelegation, type DelegatedZone } from './delegation/check-delegation.ts'
export { requestUpgrade } from './hand-over/request-upgrade.ts'
export { ListenRefused } from './http/listen-http.ts'
export { openMetricsEndpoint } from './http/metrics-endpoint.ts'
export { isJournal } from './log/journal.ts'
export { createLog } from './log/log.ts'
export type { MetricFamily } from './metrics/print-metrics.ts'
export { STATE_FILE } from './open-fleet.ts'
export { notifySystemd } from './process/notify-systemd.ts'
export { handleSignals } from './process/signals.ts'
export { BUILD, COMMIT, VERSION } from './process/version.ts'
export type { RunningServer } from './running-server.ts'
export { type ServeOptions, startServer } from './serve.ts'
export { readSavedEndpoints } from './sources/saved-endpoints.ts'
export { isRunning } from './state/process-identity.ts'
export { readSavedRevision } from './state/saved-revision.ts'
