/**
 * The process: it joins all other packages, and has the state directory, the control API, metrics, notices and the history.
 *
 * Read `run-server.ts` first. `open-parts.ts` opens what it needs, and `control/routes/` has one file for each family of routes.
 */

export { type RunningAgent, runAgent } from './agent/run-agent.ts'
export { ListenRefused } from './control/http/listen-http.ts'
export { openMetricsEndpoint } from './control/http/metrics-endpoint.ts'
export { STATE_FILE } from './core/open-fleet.ts'
export { checkDelegation, type DelegatedZone } from './features/delegation/check-delegation.ts'
export { readSavedRevision } from './features/rollouts/saved-revision.ts'
export { readSavedEndpoints } from './features/sources/saved-endpoints.ts'
export { requestUpgrade } from './host/hand-over/request-upgrade.ts'
export { isJournal } from './host/log/journal.ts'
export { createLog } from './host/log/log.ts'
export { notifySystemd } from './host/process/notify-systemd.ts'
export { isRunning } from './host/process/process-identity.ts'
export { handleSignals } from './host/process/signals.ts'
export type { MetricFamily } from './metrics/print-metrics.ts'
export type { RunningServer } from './running-server.ts'
export { type ServeOptions, startServer } from './serve.ts'
export { BUILD, COMMIT, VERSION } from './version.ts'
