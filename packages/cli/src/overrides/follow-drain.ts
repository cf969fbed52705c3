import type { DeployCheckBody, DrainBody } from '@windrose/api'
import { CommandFailure, ExitCode, progress } from '@windrose/terminal'
import { formatFirst } from '@windrose/text'
import type { DrainHandle, Pipeline } from '../pipeline/pipeline.ts'
import { formatLinger } from './linger.ts'
import { describeObstacles } from './obstacles.ts'

/** Waits until the target has been out of the answers for a TTL and a linger (T12). `judge` gets each look at
 * the drains, and may throw. By default it throws a CommandFailure as soon as clients would be worse off. */
export async function awaitCaches(
  pipeline: Pipeline,
  drains: readonly DrainHandle[],
  ttlSeconds: number,
  lingerSeconds = 0,
  judge: (bodies: readonly DrainBody[]) => void = refuseObstacles,
): Promise<void> {
  const { nowMs, sleep, signal, note } = pipeline
  note(`waiting about ${ttlSeconds} s for cached answers to expire${formatLinger(lingerSeconds)}`)
  let known = Number.POSITIVE_INFINITY
  for (let leftAt = nowMs(), reachedAt = leftAt; ; await sleep(POLL_MS)) {
    const { bodies: reported, hadGap } = await lookAt(pipeline, drains, ({ id, client }) =>
      client.call('GET /api/v1/drains/{id}', { id }, { signal }),
    )
    const bodies = joinServers(reported)
    // After an upgrade, the server that is asked needs a moment to hear the others again.
    if (bodies.every(({ servers }) => servers.missing.length === 0)) reachedAt = nowMs()
    else if (nowMs() - reachedAt < 2 * TRAVEL_MS) {
      known = Number.NEGATIVE_INFINITY
      continue
    }
    judge(bodies)
    // A server that was taken for lost may have answered queries before it got the drain.
    const lapses = bodies.reduce((sum, { retreats, servers }) => sum + retreats + servers.have.length, 0)
    // Clients may have been sent there while nobody looked.
    if (hadGap || lapses > known) leftAt = nowMs()
    known = lapses
    const seconds = Math.ceil(ttlSeconds + lingerSeconds + ROUNDING_SECONDS - (nowMs() - leftAt) / 1000)
    if (seconds <= 0) return
    progress(`cached answers expire in ${seconds} s`)
  }
}

/** While the stores are lost, each server has a drain of its own, and finds that the others lack it. */
function joinServers(bodies: readonly DrainBody[]): readonly DrainBody[] {
  const drained = new Set(bodies.flatMap(({ servers }) => servers.have))
  return bodies.map((body) => ({
    ...body,
    servers: { ...body.servers, missing: body.servers.missing.filter((name) => !drained.has(name)) },
  }))
}

function refuseObstacles(bodies: readonly DrainBody[]): void {
  const obstacles = distinct(bodies.flatMap((body) => describeObstacles(body, body.override.outage ?? [])))
  if (obstacles.length > 0)
    throw new CommandFailure(`the deploy of ${bodies[0]!.override.target} is refused: ${obstacles.join('; ')}`)
}

/** A resolver counts in whole seconds, and so does the cache behind it. */
const ROUNDING_SECONDS = 2

/** What the probes after a deploy have shown of a target that works. */
export interface HealthyTarget {
  /** Such as `web/fra is healthy`. */
  readonly summary: string
  readonly excused: readonly string[]
}

/** Waits until the probes since the command show that the target works (T10). Throws a CommandFailure after `timeoutMs`. */
export async function awaitHealth(
  pipeline: Pipeline,
  drains: readonly DrainHandle[],
  timeoutMs: number,
): Promise<HealthyTarget> {
  const { nowMs, sleep, note } = pipeline
  const beganAt = nowMs()
  let failing: DeployCheckBody['unproven'] = []
  let failingBeforeGap = failing
  // The other servers may reach their verdicts a moment later, so one look is not enough.
  for (let healthyPolls = 0, isFirst = true; ; isFirst = false) {
    const { bodies, hadGap } = await lookAt(pipeline, drains, (handle) => check(pipeline, handle, isFirst))
    const { override, checkSeconds } = bodies[0]!
    if (isFirst)
      note(`waiting until ${override.target} is healthy, and at least ${checkSeconds} s for new check results`)
    const waitedMs = nowMs() - beganAt
    const sick = bodies.flatMap((body) => body.sick)
    const unproven = bodies.flatMap((body) => body.unproven)
    // The servers count no probes for a drain that has ended.
    if (failing.length > 0 && bodies.some((body) => !body.isInForce))
      throw new CommandFailure(`not healthy when the drain ended: ${failing[0]!.message}`)
    // After a gap the count may begin again, too late to find the failures a second time.
    if (hadGap) failingBeforeGap = failing
    failing = unproven.flatMap((failure) =>
      failure.fails ? failure : failingBeforeGap.filter(({ pool }) => pool === failure.pool),
    )
    const faults = distinct(sick.length > 0 ? sick : failing.map(({ message }) => message))
    const isLate = waitedMs >= timeoutMs
    if (isLate && faults.length > 0)
      throw new CommandFailure(`not healthy after ${Math.round(waitedMs / 1000)} s: ${formatFirst(faults, 5)}`)
    healthyPolls = sick.length === 0 && (isLate || unproven.length === 0) ? healthyPolls + 1 : 0
    // An earlier deploy that has been silent all this time will soon either renew its drain or have abandoned it (T11).
    const awaitsEarlier = bodies.some((body) => body.silentSeconds.some((s) => s * 1000 >= waitedMs - TRAVEL_MS))
    if (healthyPolls > 1 && waitedMs >= checkSeconds * 1000 && !awaitsEarlier) return describeHealthy(bodies)
    progress(sick.length === 0 ? 'waiting for new check results' : 'waiting for the target to be healthy')
    await sleep(POLL_MS)
  }
}

function describeHealthy(bodies: readonly DeployCheckBody[]): HealthyTarget {
  const { override, checkSeconds } = bodies[0]!
  const unproven = bodies.flatMap((body) => body.unproven.map(({ message }) => message))
  const untold = unproven.length === 0 ? [] : [`${formatFirst(unproven, 5)}; --timeout leaves no time for more`]
  const excused = distinct([...bodies.flatMap((body) => body.excused), ...untold])
  const state = checkSeconds === 0 ? 'has no checks' : `is healthy${excused.length > 0 ? ' apart from that' : ''}`
  return { summary: `${override.target} ${state}`, excused }
}

function check({ signal }: Pipeline, { id, client }: DrainHandle, isFirst: boolean): Promise<DeployCheckBody> {
  return client.call('POST /api/v1/deploys/{id}/check', { id, isFirst }, { signal, isReadOnly: true })
}

/** The deploy may restart the name server of its site. Any server of a fleet can follow a drain. */
async function lookAt<Body>(
  { nowMs, sleep, note }: Pipeline,
  drains: readonly DrainHandle[],
  ask: (drain: DrainHandle) => Promise<Body>,
): Promise<{ readonly bodies: readonly Body[]; readonly hadGap: boolean }> {
  const beganAt = nowMs()
  for (let hadGap = false; ; hadGap = true) {
    try {
      return { bodies: await Promise.all(drains.map(ask)), hadGap }
    } catch (error) {
      const isUnreachable = error instanceof CommandFailure && error.code === ExitCode.unreachable
      if (!isUnreachable || nowMs() - beganAt >= SILENCE_MS) throw error
      if (!hadGap) note(`warning: ${error.message}; trying again for ${SILENCE_MS / 1000} s`)
    }
    for (const { client } of drains) client.forgetServer()
    await sleep(POLL_MS)
  }
}

function distinct(texts: readonly string[]): readonly string[] {
  return [...new Set(texts)]
}

const POLL_MS = 1000
const SILENCE_MS = 60_000
/** A renewal may take this long to reach another server (ES1). */
const TRAVEL_MS = 5000
