import type { Input, OverrideMadeBody, OverridesClearedBody } from '@windrose/api'
import { type Cancel, maxOf } from '@windrose/system'
import { CommandFailure, progress } from '@windrose/terminal'
import { Forbidden, NotConnected, NotFound, ResponseLost, Unauthorized } from '../client/request-failures.ts'
import { awaitCaches, awaitHealth, type HealthyTarget } from '../overrides/follow-drain.ts'
import { hasOutsiders, refuseUndrained, warnOfUndrained } from '../overrides/other-servers.ts'
import { awaitRunning } from '../pipeline/confirmations.ts'
import type { DeployClient, DrainHandle, Pipeline } from '../pipeline/pipeline.ts'
import { formatTimeHere } from '../times.ts'
import { keepRenewing } from './renew-drain.ts'
import type { RunningCommand } from './run-command.ts'

/* A deploy that fails before its command has begun ends its drains. After that the target may be broken, so they stay. */

type Request = Input<'POST /api/v1/deploys'>
type Ended = OverridesClearedBody & Pick<HealthyTarget, 'excused'>

/** All steps of a deploy, around its command. Throws a CommandFailure. */
export async function runDeploySteps(
  pipeline: Pipeline,
  request: Request,
  command: { readonly name: string; readonly start: () => Promise<RunningCommand> },
  timeoutMs: number,
): Promise<OverrideMadeBody & Pick<Ended, 'cleared' | 'excused'>> {
  const made = await drain(pipeline, pipeline.client, request)
  const servers = made.isAlone ? pipeline.client.split() : []
  const drains: DrainHandle[] = []
  const bodies: OverrideMadeBody[] = []
  const renewals: Cancel[] = []
  const hold = (server: Omit<DrainHandle, 'id'>, body: OverrideMadeBody): void => {
    drains.push({ ...server, id: body.override.id })
    bodies.push(body)
    renewals.push(keepRenewing(pipeline, drains.at(-1)!))
  }
  hold(servers.length > 1 ? servers[0]! : { client: pipeline.client }, made)
  try {
    const { ended } = await orWithdraw(pipeline, drains, async () => {
      for (const server of servers.slice(1)) {
        const body = await drain(pipeline, server.client, request).catch((error) => skipAbsent(pipeline, error))
        if (body !== undefined) hold(server, body)
      }
      const { target } = made.override
      const refusal = `the deploy of ${target} is refused`
      if (hasOutsiders(made)) await refuseUndrained(pipeline, drains[0]!, target, refusal)
      const lingerSeconds = maxOf(bodies.map((body) => body.lingerSeconds ?? 0))
      await awaitCaches(pipeline, drains, maxOf(bodies.map(({ ttlSeconds }) => ttlSeconds)), lingerSeconds)
      // A server that was silent may have returned meanwhile.
      if (made.isAlone) await refuseUndrained({ ...pipeline, note: () => undefined }, drains[0]!, target, refusal)
      pipeline.note(`cached answers have expired; running ${command.name}`)
      return command.start()
    })
    const { cleared, excused, warnings } = await finish(pipeline, drains, timeoutMs, ended)
    return { ...made, cleared, excused, warnings: [...bodies.flatMap((body) => body.warnings), ...warnings] }
  } finally {
    for (const cancel of renewals) cancel()
  }
}

/** The steps before the command, on one server or fleet. Throws a CommandFailure. */
export async function beginDeploySteps(pipeline: Pipeline, request: Request): Promise<OverrideMadeBody> {
  const made = await drain(pipeline, pipeline.client, request)
  if (request.dryRun) return made
  const { id, target } = made.override
  const drains = [{ id, client: pipeline.client }]
  await orWithdraw(pipeline, drains, async () => {
    if (hasOutsiders(made)) await warnOfUndrained(pipeline, drains[0]!, target)
    await awaitCaches(pipeline, drains, made.ttlSeconds, made.lingerSeconds)
  })
  pipeline.note(`cached answers have expired; after the deploy, run: windrose deploy end ${id}`)
  return made
}

/** The steps after the command. Throws a CommandFailure. */
export function endDeploySteps(pipeline: Pipeline, id: string, timeoutMs: number): Promise<Ended> {
  return finish(pipeline, [{ id, client: pipeline.client }], timeoutMs)
}

async function drain({ note }: Pipeline, client: DeployClient, request: Request): Promise<OverrideMadeBody> {
  progress('moving the clients on all servers')
  // Only the response tells which drain to end after Ctrl-C.
  const made = await client
    .call('POST /api/v1/deploys', request, { ignoresCtrlC: true, timeoutMs: 30_000 })
    .catch((error: unknown) => {
      if (error instanceof ResponseLost)
        note('the outcome is unknown, and the drain may be in force: see "windrose override list"')
      throw error
    })
  for (const warning of made.warnings) note(`warning: ${warning}`)
  if (request.dryRun) return made
  const { id, target, expiresAt, outage } = made.override
  const until = expiresAt === null ? '' : `, until ${formatTimeHere(expiresAt)} at the latest`
  note(`drain ${id} of ${target} is in force at ${made.servers.have.join(', ')}${until}`)
  if (outage) note(`announced outage, which pages nobody: ${outage.join(', ')}`)
  return made
}

/** If such a server still answers queries, the survey of the name servers finds it. */
function skipAbsent({ note }: Pipeline, error: unknown): undefined {
  if (!(error instanceof NotConnected)) throw error
  note(`warning: ${error.message.split(': ')[0]}, so it has no drain`)
  return undefined
}

async function orWithdraw<T>(pipeline: Pipeline, drains: readonly DrainHandle[], work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    for (const handle of drains) {
      const outcome = await clear(pipeline, handle).then(
        () => 'its drain has ended',
        (failure) =>
          failure instanceof NotFound
            ? 'its drain had ended'
            : `its drain is still in force; end it with: windrose override clear ${argumentsFor(handle)}`,
      )
      pipeline.note(`the deploy has not begun, and ${outcome}`)
    }
    throw error
  }
}

async function finish(
  pipeline: Pipeline,
  drains: readonly DrainHandle[],
  timeoutMs: number,
  command?: Promise<void>,
): Promise<Ended> {
  const ends: OverridesClearedBody[] = []
  try {
    await command
    const healthy = await awaitHealth(pipeline, drains, timeoutMs)
    for (const text of healthy.excused) pipeline.note(`excused: ${text}`)
    for (const handle of drains) ends.push(await giveBack(pipeline, handle, healthy))
    await refuseKept(pipeline, drains[0]!, ends[0]!)
    const cleared = ends.flatMap((ended) => ended.cleared)
    const warnings = ends.flatMap((ended) => ended.warnings)
    return { ...ends[0]!, cleared, warnings, excused: healthy.excused }
  } catch (error) {
    const isAboutId = error instanceof NotFound || error instanceof Forbidden
    if (!isAboutId || drains.length > 1)
      for (const handle of drains.slice(ends.length)) await adviseOn(pipeline, handle, error)
    throw error
  }
}

async function giveBack(pipeline: Pipeline, own: DrainHandle, healthy: HealthyTarget): Promise<OverridesClearedBody> {
  const { note } = pipeline
  const { id, client } = own
  const { cleared: earlier } = await client.call('POST /api/v1/deploys/{id}/take-over', { id }, { ignoresCtrlC: true })
  for (const abandoned of earlier)
    note(`ended the abandoned drain ${abandoned.id} (${abandoned.author}: ${abandoned.reason})`)
  const ended = await clear(pipeline, own)
  for (const warning of ended.warnings) note(`warning: ${warning}`)
  note(`${healthy.summary}, and the drain ${id} has ended`)
  if (ended.servers.missing.length > 0)
    note(`warning: the drain is still in force at ${ended.servers.missing.join(', ')}, until they are reachable again`)
  return { ...ended, cleared: [...ended.cleared, ...earlier] }
}

/** Throws a CommandFailure if a server of the fleet is known to run, and has not ended the drain. */
async function refuseKept(
  pipeline: Pipeline,
  { id, client }: DrainHandle,
  { servers }: OverridesClearedBody,
): Promise<void> {
  const running = await awaitRunning(pipeline, { client, ids: [id], servers }, 'the end of the drain')
  if (running.length === 0) return
  throw new CommandFailure(
    `the target is healthy, but the end of its drain has not reached the running ${running.join(', ')}: see "windrose status"`,
  )
}

async function adviseOn({ note }: Pipeline, own: DrainHandle, error: unknown): Promise<void> {
  const now = await own.client
    .call('GET /api/v1/drains/{id}', { id: own.id }, { ignoresCtrlC: true })
    .catch(() => undefined)
  if (now?.isInForce === false)
    return note(`the drain has ended already: drain ${now.override.target} again to keep clients away`)
  if (error instanceof Unauthorized)
    return note(
      `the token has expired or was revoked, so the drain stays; with a new token, run: windrose deploy end ${argumentsFor(own)}`,
    )
  note(`the drain stays; after a repair, end it with: windrose deploy end ${argumentsFor(own)}`)
  note(`to end it without waiting for the checks: windrose override clear ${argumentsFor(own)}`)
}

function argumentsFor({ id, api }: DrainHandle): string {
  return api === undefined ? id : `${id} --api ${api}`
}

function clear({ user }: Pipeline, { id, client }: DrainHandle): Promise<OverridesClearedBody> {
  return client
    .call('DELETE /api/v1/overrides/{target}', { target: id, by: user }, { ignoresCtrlC: true })
    .catch((error: unknown) => {
      if (!(error instanceof NotFound)) throw error
      throw new NotFound(`the target is healthy, but the drain ${id} had ended already: "windrose history" shows when`)
    })
}
