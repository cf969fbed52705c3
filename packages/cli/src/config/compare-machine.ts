import type { Output } from '@windrose/api'
import type { ControlClient } from '../client/control-client.ts'
import { Forbidden } from '../client/request-failures.ts'

/** Asks which machine settings differ from the server's. Undefined for a token that may plan but not apply. */
export async function compareMachine(
  client: ControlClient,
  machineSettings: Readonly<Record<string, string>>,
): Promise<Output<'POST /api/v1/config/compare'> | undefined> {
  try {
    return await client.call('POST /api/v1/config/compare', { machineSettings }, { isReadOnly: true })
  } catch (error) {
    if (error instanceof Forbidden) return undefined
    throw error
  }
}
