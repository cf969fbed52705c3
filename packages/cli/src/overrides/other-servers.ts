import type { EffectBody } from '@windrose/api'
import { CommandFailure, progress } from '@windrose/terminal'
import { formatFirst } from '@windrose/text'
import type { DrainHandle, Pipeline } from '../pipeline/pipeline.ts'

/* A drain stays on its server if that has no store. These steps look at the other name servers of the zones (T7). */

/** Whether the zones may have name servers that do not get the drain from the server that has made it. */
export function hasOutsiders({ isAlone, outsideServers }: EffectBody): boolean {
  return isAlone === true || outsideServers !== undefined
}

/** Throws a CommandFailure that begins with `refusal` while another windrose server hands out the target. */
export async function refuseUndrained(
  pipeline: Pipeline,
  drain: DrainHandle,
  target: string,
  refusal: string,
): Promise<void> {
  const names = await survey(pipeline, drain, target)
  if (names.length === 0) return
  throw new CommandFailure(
    `${refusal}: it is still in the answers of ${formatFirst(names, 5)}. The servers share no store, so name ` +
      'one in WINDROSE_API and the others in WINDROSE_API_FALLBACKS, without --api',
  )
}

/**
 * Warns of servers that share no store, and still hand out the target. It is for `deploy begin`, which pipelines run on one server after
 * the other.
 */
export async function warnOfUndrained(pipeline: Pipeline, drain: DrainHandle, target: string): Promise<void> {
  for (const name of await survey(pipeline, drain, target))
    pipeline.note(`warning: ${name} shares no store, and still hands out ${target}: run "deploy begin" there too`)
}

/** Warns of the name servers that no drain can change. Returns the names of those that need one. */
async function survey({ note, signal }: Pipeline, { id, client }: DrainHandle, target: string): Promise<string[]> {
  progress('asking the other name servers')
  const options = { signal, isReadOnly: true, timeoutMs: 40_000 }
  const { servers } = await client.call('POST /api/v1/deploys/{id}/survey', { id }, options)
  const words = {
    secondary: `still hands out ${target}; it is a secondary or another program, so no drain changes that`,
    silent: 'does not answer queries, so nothing waits for it',
    unknown: `may still hand out ${target} if it has no drain; queries cannot show that`,
  }
  for (const { name, state } of servers) if (state !== 'handing_out') note(`warning: ${name} ${words[state]}`)
  return servers.flatMap(({ name, state }) => (state === 'handing_out' ? name : []))
}
