/**
 * Runs real servers and agents, with all their features, through faults: in one thread, in simulated time, and decided by one seed.
 *
 * Read `history.ts` first, then `play.ts`. `host/` is what the real code runs on, `world/` has the sites, their network and the
 * faults, and `evidence/` what judges know of them. Each folder of `subjects/` has the configuration, the callers and the judges of one
 * group of promises; `subjects/services/` has the services and callers that several groups use.
 */

export { drawHistory } from './draw-history.ts'
export { play } from './play.ts'
