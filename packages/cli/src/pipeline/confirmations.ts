import type { EffectBody } from '@windrose/api'
import { asFailure, CommandFailure, progress } from '@windrose/terminal'
import { requireField } from '../client/request-failures.ts'
import type { DeployClient, Pipeline } from './pipeline.ts'

/** A change of overrides, as one server has reported it. */
export interface OverrideChange {
  readonly client: DeployClient
  /** The overrides that were made or ended. */
  readonly ids: readonly string[]
  readonly servers: EffectBody['servers']
}

/** Waits until all servers of a fleet have confirmed a change. Resolves to those that still have not. */
export function awaitConfirmed(
  pipeline: Pipeline,
  change: OverrideChange,
  maxMs: number = CONFIRM_MS,
): Promise<readonly string[]> {
  return awaitNone(pipeline, change, maxMs, ({ missing }) => missing)
}

/**
 * Like `awaitConfirmed`, for the servers that are known to run. One that has just died counts as running until the vantages notice. The
 * change is made, so a failure says which servers have it. `what` names it, such as `the drain`.
 */
export async function awaitRunning(
  pipeline: Pipeline,
  change: OverrideChange,
  what: string,
): Promise<readonly string[]> {
  const { have, missing } = change.servers
  try {
    return await awaitNone(pipeline, change, CONFIRM_MS, ({ running }) =>
      requireField(running, `whether ${missing.join(', ')} may be running without the change`),
    )
  } catch (error) {
    const { message, code } = asFailure(error)
    throw new CommandFailure(`${what} is in force at ${have.join(', ')}; ${message}`, code)
  }
}

async function awaitNone(
  { nowMs, sleep }: Pipeline,
  { client, ids, servers }: OverrideChange,
  maxMs: number,
  listAwaited: (gap: Record<'missing' | 'running', readonly string[]>) => readonly string[],
): Promise<readonly string[]> {
  let awaited = servers.missing
  for (const endsAt = nowMs() + maxMs; awaited.length > 0 && nowMs() < endsAt;) {
    progress(`waiting for ${awaited.join(', ')}`)
    await sleep(CONFIRM_POLL_MS)
    const { unconfirmed } = await client.call('GET /api/v1/overrides')
    const lacking = unconfirmed.filter(({ id }) => ids.includes(id)).flatMap(listAwaited)
    // A server that got the change from the command has no store to confirm it by.
    awaited = [...new Set(lacking)].filter((name) => !servers.have.includes(name))
  }
  return awaited
}

/** The wait for a confirmation. The vantages need this long to find that a server has just died. */
export const CONFIRM_MS = 20_000
/** The time between two questions to a server while a command waits. */
export const CONFIRM_POLL_MS = 1000
