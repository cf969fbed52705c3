import { COMPILE_LIMIT_MS } from '@windrose/snapshot'

/* How long the command waits for a response: longer than the server works on it, so that the server reports the outcome. */

const MARGIN_MS = 10_000

/** The wait for a reload, a plan or a new revision. Each may wait for a running compilation, and is then compiled itself. */
export const COMPILATIONS_MS: number = 2 * COMPILE_LIMIT_MS + MARGIN_MS

/** The wait for the transfer of a zone. That may take ten minutes, and the zone is then compiled. */
export const TRANSFER_MS: number = 600_000 + COMPILE_LIMIT_MS + 2 * MARGIN_MS

/** The wait for `simulate`, `replay` and `explain`: a little longer than the limit of the server. */
export const WHAT_IF_TIMEOUT_MS: number = COMPILE_LIMIT_MS + MARGIN_MS

/**
 * The wait for a change in a fleet with teams. It waits up to ten minutes for its turn, and is answered when its rollout of up to five has
 * ended.
 */
export const TURN_MS: number = 900_000 + COMPILATIONS_MS
