import { resolve } from 'node:path'
import type { PlanBody, PlanRequest } from '@windrose/api'
import type { ControlClient } from '../client/control-client.ts'
import { readTexts, WHAT_IF_TIMEOUT_MS } from '../what-if/from-configuration.ts'

/**
 * Asks the running server for the plan of a configuration. The texts are always sent: the server may be on another machine, where
 * the same path is another file. Throws a CommandFailure.
 */
export async function askPlan(client: ControlClient, file: string): Promise<PlanBody> {
  const config = resolve(file)
  const request: PlanRequest = { config, files: await readTexts(config) }
  return client.send<PlanBody>('POST', '/api/v1/plan', request, WHAT_IF_TIMEOUT_MS)
}
