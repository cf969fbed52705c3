/**
 * Explains answers, simulates failures over the whole address space, plans changes, and replays query logs.
 *
 * Read `explain.ts` first, then `simulate/simulate.ts` and `plan/run-plan.ts`. All use the same `decide()` as the name server.
 */

export type { RecentByService, WhatIfRefusal } from './compare-states.ts'
export { type CondensedLog, condenseQueryLog, DIFFERENT_QUERIES_MAX } from './condense-query-log.ts'
export { DatabaseReaders, explainQuestion } from './explain.ts'
export type { PastState } from './explain-past.ts'
export { questionOfRequest } from './explain-request.ts'
export { explainFromFile, planFromFile, replayFromFile, simulateDatabase, simulateFromFile } from './from-file.ts'
export { listTargetNames, readKnownTarget, type TargetNames } from './known-names.ts'
export { noteMovedOverrides } from './moved-overrides.ts'
export { endpointIds, findIneffective, findOrphans, namedEndpoint, type Orphan, type Referrers } from './orphans.ts'
export { type ChainFinding, describeChain } from './plan/plan-chains.ts'
export { capturePresentState } from './present-state.ts'
export { inFull } from './prove-served.ts'
export { readQueryLog } from './read-query-log.ts'
export { runWhatIf } from './run-what-if.ts'
export { loadsAfter } from './simulate/measured-loads.ts'
export type { CountedClients } from './simulate/run-clients.ts'
export { planCheckTrial } from './trials/try-changed-checks.ts'
export type { ReadSource } from './trials/try-sources.ts'
export { underOverrides } from './verdict-tables.ts'
export type { ClientsTask, WhatIfResult, WhatIfRunner, WhatIfTask } from './what-if-task.ts'
