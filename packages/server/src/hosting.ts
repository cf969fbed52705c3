/** What a host other than the real one needs to run servers and agents. `host/process/start-process.ts` shows the steps. */

export { type SavedAgent, startAgent } from './agent/start-agent.ts'
export { followGrants } from './control/access/follow-grants.ts'
export { createControlServer } from './control/control-server.ts'
export { followKeys } from './core/follow-keys.ts'
export type { Host, ProberOptions } from './core/host.ts'
export { Lifecycle } from './core/lifecycle.ts'
export { startFeatures } from './features.ts'
export { compileFirst, withSavedState } from './first-load.ts'
