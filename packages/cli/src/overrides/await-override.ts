import type { DrainBody, EffectBody, OverrideBody, OverrideMadeBody } from '@windrose/api'
import { maxOf } from '@windrose/system'
import { CommandFailure, progress } from '@windrose/terminal'
import { NotConnected } from '../client/request-failures.ts'
import { awaitCaches } from '../deploy/follow-drain.ts'
import { hasOutsiders, refuseUndrained } from '../deploy/other-servers.ts'
import type { Pipeline } from '../deploy/pipeline.ts'
import { printTime } from '../times.ts'
import { listFailed, type Sent } from './each-server.ts'
import { printLinger } from './linger.ts'
import { describeObstacles, describeStaying } from './obstacles.ts'

/* `--wait` succeeds only when every windrose server that may answer queries has the change (T7). */

/** Waits until all servers of a fleet have confirmed the changes with these ids. Resolves to those that still have not. */
export async function awaitConfirmed(
  { client, nowMs, sleep }: Pipeline,
  { servers, isAlone }: EffectBody,
  ids: readonly string[],
): Promise<readonly string[]> {
  let { missing } = servers
  for (const endsAt = nowMs() + CONFIRM_MS; missing.length > 0 && !isAlone && nowMs() < endsAt;) {
    progress(`waiting for ${missing.join(', ')}`)
    await sleep(POLL_MS)
    const { unconfirmed } = await client.call('GET /api/v1/overrides')
    // During an upgrade, the server may be one that does not tell.
    if (unconfirmed === undefined) continue
    missing = [...new Set(unconfirmed.flatMap((one) => (ids.includes(one.id) ? one.missing : [])))]
  }
  return missing
}

/**
 * Waits until no server hands out the target of a drain, and cached answers have expired. Resolves to false if clients stay there, or
 * have left late. Throws a CommandFailure if a server lacks the drain, or if the drain ends.
 */
export async function awaitDrain(pipeline: Pipeline, sent: Sent<OverrideMadeBody>): Promise<boolean> {
  const { note, sleep } = pipeline
  const bodies = sent.taken.map(({ body }) => body)
  const drains = sent.taken.map(({ body, ...server }) => ({ ...server, id: body.override.id }))
  const made = bodies[0]!
  const { id, target, share, startsAt, expiresAt } = made.override
  const refusal = `do not shut ${target} down`
  const [ttlSeconds, lingerSeconds] = [
    maxOf(bodies.map((one) => one.ttlSeconds)),
    maxOf(bodies.map((one) => one.lingerSeconds ?? 0)),
  ]
  const waitSeconds = ttlSeconds + lingerSeconds
  const refuseUnreached = (names: readonly string[]): void => {
    if (names.length > 0) throw new CommandFailure(`${refusal}: the drain has not reached ${names.join(', ')}`)
  }
  // Queries show whether a server that takes no connection is dead, but only for a full drain.
  const unreached = listFailed(sent).filter(({ error }) => share !== undefined || !(error instanceof NotConnected))
  refuseUnreached(unreached.map(({ api }) => api!))
  if (expiresAt !== null && Date.parse(expiresAt) - Date.parse(startsAt) <= waitSeconds * 1000)
    note(`warning: the drain ends during this wait: drain again with a --for of more than ${waitSeconds}s`)
  await awaitStart(pipeline, made.override)
  const missing = await awaitConfirmed(pipeline, made, [id])
  // The route of a full drain is asked last, because a server of the last release has only that one.
  const isAsked = missing.length > 0 && share === undefined
  refuseUnreached(isAsked ? (await pipeline.client.call('GET /api/v1/drains/{id}', { id })).servers.missing : missing)
  note('connected clients stay until their connections close: see docs/connected-clients.md')
  if (share !== undefined) {
    note(`waiting ${ttlSeconds} s for cached answers to expire${printLinger(lingerSeconds)}`)
    progress('waiting for cached answers to expire')
    await sleep(waitSeconds * 1000)
    for (const drain of drains) {
      const { overrides } = await drain.client.call('GET /api/v1/overrides')
      if (!overrides.some((one) => one.id === drain.id))
        throw new CommandFailure(`the drain of ${target} has expired, or somebody has ended it`)
    }
    return true
  }
  if (hasOutsiders(made)) await refuseUndrained(pipeline, drains[0]!, target, refusal)
  let hadStaying = false
  let staying: readonly string[] = []
  await awaitCaches(pipeline, drains, ttlSeconds, lingerSeconds, (looks: readonly DrainBody[]) => {
    const [lapse] = looks.flatMap((one) => describeObstacles({ ...one, staying: [] }, []))
    if (lapse !== undefined) throw new CommandFailure(`${refusal}: ${lapse}`)
    staying = [...new Set(looks.flatMap((one) => describeStaying(one.staying)))]
    if (!hadStaying) for (const text of staying) note(`warning: ${text}`)
    hadStaying ||= staying.length > 0
  })
  // A server that was silent may have returned meanwhile.
  if (made.isAlone) await refuseUndrained({ ...pipeline, note: () => undefined }, drains[0]!, target, refusal)
  if (staying.length > 0) note(`${refusal}: ${staying.join('; ')}`)
  else if (hadStaying) note(`the clients left late: wait ${waitSeconds} s more for cached answers to expire`)
  return !hadStaying
}

async function awaitStart({ client, note, sleep }: Pipeline, { id, startsAt, createdAt }: OverrideBody): Promise<void> {
  if (startsAt === createdAt) return
  note(`waiting until the drain starts at ${printTime(startsAt)}`)
  progress('waiting for the drain to start')
  // A repeated request gets an older drain, so its time of creation is not the present. The server's clock decides in the end.
  const leftMs = Date.parse(startsAt) - Math.max(Date.parse(createdAt), Date.now())
  await sleep(Math.max(0, leftMs))
  while ((await client.call('GET /api/v1/overrides')).planned.some((one) => one.id === id)) await sleep(POLL_MS)
  // The other servers put it in force with their next step.
  await sleep(POLL_MS)
}

/** The vantages need this long to find that a server has just died. */
const CONFIRM_MS = 20_000
const POLL_MS = 1000
