import type { DrainBody, OverrideBody, OverrideMadeBody } from '@windrose/api'
import { maxOf } from '@windrose/system'
import { CommandFailure, progress } from '@windrose/terminal'
import { awaitConfirmed } from '../pipeline/confirmations.ts'
import type { SentChange } from '../pipeline/each-server.ts'
import type { Pipeline } from '../pipeline/pipeline.ts'
import { formatUtcTime } from '../times.ts'
import { awaitCaches } from './follow-drain.ts'
import { formatLinger } from './linger.ts'
import { describeObstacles, describeStaying } from './obstacles.ts'
import { hasOutsiders, refuseUndrained } from './other-servers.ts'

/* `--wait` succeeds only when every windrose server that may answer queries has the change (T7). */

/**
 * Waits until no server hands out the target of a drain, and cached answers have expired. Throws a CommandFailure if a server lacks the
 * drain, if the drain ends, or if a full drain leaves clients at the target whose outage it does not announce.
 */
export async function awaitDrain(pipeline: Pipeline, sent: SentChange<OverrideMadeBody>): Promise<void> {
  const { note, sleep } = pipeline
  const bodies = sent.taken.map(({ body }) => body)
  const drains = sent.taken.map(({ body, ...server }) => ({ ...server, id: body.override.id }))
  const made = bodies[0]!
  const { target, share, startsAt, expiresAt, outage = [] } = made.override
  const refusal = `do not shut ${target} down`
  const ttlSeconds = maxOf(bodies.map((body) => body.ttlSeconds))
  const lingerSeconds = maxOf(bodies.map((body) => body.lingerSeconds ?? 0))
  const waitSeconds = ttlSeconds + lingerSeconds
  const refuseUnreached = (names: readonly string[]): void => {
    if (names.length > 0) throw new CommandFailure(`${refusal}: the drain has not reached ${names.join(', ')}`)
  }
  // No store brings the drain to a server that is stopped now, so it hands out the target when it starts.
  if (made.isAlone) refuseUnreached(sent.failed.map(({ api }) => api!))
  if (expiresAt !== null && Date.parse(expiresAt) - Date.parse(startsAt) <= waitSeconds * 1000)
    note(`warning: the drain ends during this wait: drain again with a --for of more than ${waitSeconds}s`)
  await awaitStart(pipeline, made.override)
  refuseUnreached(await awaitConfirmed(pipeline, sent))
  note('connected clients stay until their connections close: see docs/connected-clients.md')
  if (share !== undefined) {
    note(`waiting ${ttlSeconds} s for cached answers to expire${formatLinger(lingerSeconds)}`)
    progress('waiting for cached answers to expire')
    await sleep(waitSeconds * 1000)
    for (const drain of drains) {
      const { overrides } = await drain.client.call('GET /api/v1/overrides')
      if (!overrides.some((override) => override.id === drain.id))
        throw new CommandFailure(`the drain of ${target} has expired, or somebody has ended it`)
    }
    return
  }
  if (hasOutsiders(made)) await refuseUndrained(pipeline, drains[0]!, target, refusal)
  const excused = new Set<string>()
  await awaitCaches(pipeline, drains, ttlSeconds, lingerSeconds, (bodies: readonly DrainBody[]) => {
    const obstacles = [...new Set(bodies.flatMap((body) => describeObstacles(body, outage)))]
    const remains = bodies.every(({ isInForce }) => isInForce) ? '. The drain stays in force' : ''
    if (obstacles.length > 0) throw new CommandFailure(`${refusal}: ${obstacles.join('; ')}${remains}`)
    for (const text of bodies.flatMap(({ staying }) => describeStaying(staying))) {
      if (!excused.has(text)) note(`excused by --outage: ${text}`)
      excused.add(text)
    }
  })
  // A server that was silent may have returned meanwhile.
  if (made.isAlone) await refuseUndrained({ ...pipeline, note: () => undefined }, drains[0]!, target, refusal)
}

async function awaitStart({ client, note, sleep }: Pipeline, { id, startsAt, createdAt }: OverrideBody): Promise<void> {
  if (startsAt === createdAt) return
  note(`waiting until the drain starts at ${formatUtcTime(startsAt)}`)
  progress('waiting for the drain to start')
  // A repeated request gets an older drain, so its time of creation is not the present. The server's clock decides in the end.
  const leftMs = Date.parse(startsAt) - Math.max(Date.parse(createdAt), Date.now())
  await sleep(Math.max(0, leftMs))
  while ((await client.call('GET /api/v1/overrides')).planned.some((override) => override.id === id))
    await sleep(POLL_MS)
  // The other servers put it in force with their next step.
  await sleep(POLL_MS)
}

const POLL_MS = 1000
