/**
 * The processes of a server and of an agent.
 *
 * Read `features.ts` first: it lists what a server does. `host/` is the real machine and process, and `agent/` is an agent.
 */

export type { SavedAgent } from './agent/start-agent.ts'
export { AGENT_SAVE_MS, startAgent } from './agent/start-agent.ts'
export { startFeatures } from './features.ts'
export { compileFirst, withSavedState } from './first-load.ts'
export { requestUpgrade } from './host/hand-over/request-upgrade.ts'
export { ListenRefused } from './host/http/listen-http.ts'
export { openMetricsEndpoint } from './host/http/metrics-endpoint.ts'
export { isJournal } from './host/log/journal.ts'
export { createLog } from './host/log/log.ts'
export { isProcessRunning } from './host/process/process-identity.ts'
export { limitHeaps } from './host/process/start-again.ts'
export { notifyReady } from './host/process/supervisor.ts'
export { type RunningAgent, runAgent } from './host/run/run-agent.ts'
export type { RunningServer, StartOptions } from './host/run/run-process.ts'
export { startServer } from './host/run/serve.ts'
export { handleSignals } from './host/run/signals.ts'
export { findStateRefusal } from './host/state-dir/newer-state.ts'
export { BUILD } from './version.ts'
