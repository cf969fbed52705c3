/**
 * The `windrose` command.
 *
 * Read `run.ts` first, then `verbs/`, which declares every verb. The other folders have what the verbs run, and each is loaded only
 * when one of its verbs is used.
 */

export { createProgram } from './program.ts'
export { run } from './run.ts'
export type { Surroundings } from './surroundings.ts'
