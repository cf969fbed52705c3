/**
 * The `windrose` command.
 *
 * Read `run.ts` first, then `verbs/`, which declares every verb. The other folders have what the verbs run, and each is loaded only
 * when one of its verbs is used.
 */

export { ResponseLost, responseFailure } from './client/request-failures.ts'
export { runDeploySteps } from './deploy/deploy-steps.ts'
export type { Pipeline } from './pipeline/pipeline.ts'
export { createProgram } from './program.ts'
export { run } from './run.ts'
