import { createApiClient, type ErrorBody } from '@windrose/api'
import { type Pipeline, ResponseLost, responseFailure, runDeploySteps } from '@windrose/cli'
import { CommandFailure } from '@windrose/terminal'
import { call, type Request } from '../../world/user.ts'
import type { World } from '../../world/world.ts'

/** A command that a pipeline runs against a server. */
export interface Job {
  readonly target: string
  /** The server that it asks first. It falls back on the others. */
  readonly server: string
  readonly token?: string
  /** What the deploy's command does. If it calls `kill`, the runner sends nothing more, and its job never ends. */
  readonly command: (kill: () => void) => Promise<unknown>
}

/** How a pipeline's command has ended. */
export interface JobOutcome {
  /** The last line of a deploy that was refused, or has failed. */
  readonly failure?: string
  readonly hasRun: boolean
  /** The ids of the drains of other deploys that it has ended. */
  readonly takenOver: readonly string[]
  readonly excused: readonly string[]
}

/** Runs the code of `windrose drain TARGET -- COMMAND`, on a machine outside the sites. */
export async function runJob(world: World, { target, server, token = 'operator', command }: Job): Promise<JobOutcome> {
  const { timeline, servers } = world
  let current = world.server(server)
  let isKilled = false
  let hasRun = false
  const client: Pipeline['client'] = {
    ...createApiClient<{ readonly signal?: AbortSignal | undefined; readonly timeoutMs?: number }>(
      async (request, options) => {
        if (isKilled) return new Promise(() => undefined)
        const asked = current
        const response = await call(world, asked, {
          ...(request as Request),
          token,
          waitMs: options.timeoutMs ?? 10_000,
        })
        if (response === undefined) {
          current = servers[(servers.indexOf(asked) + 1) % servers.length]!
          throw new ResponseLost(`no response from ${asked.name}`, asked.name, 'silence')
        }
        if (response.status >= 300) throw responseFailure(response.status, (response.body as ErrorBody).detail)
        return response.body
      },
    ),
    forgetServer: () => undefined,
    tokenEndsInMs: () => Number.POSITIVE_INFINITY,
    split: () => [],
  }
  const pipeline: Pipeline = {
    client,
    user: 'runner',
    signal: new AbortController().signal,
    note: (text) => world.trace?.(`the deploy of ${target}: ${text}`),
    nowMs: () => timeline.now,
    after: (ms, run) => timeline.after(ms, run),
    sleep: (ms) => timeline.sleep(ms),
  }
  const run = async (): Promise<void> => {
    hasRun = true
    await command(() => {
      isKilled = true
    })
  }
  try {
    const start = async (): Promise<{ ended: Promise<void> }> => ({ ended: run() })
    const request = { target, reason: 'release', refuseOverload: true }
    const done = await runDeploySteps(pipeline, request, { name: 'deploy.sh', start }, TIMEOUT_MS)
    return {
      hasRun,
      excused: done.excused,
      takenOver: done.cleared.flatMap(({ id }) => (id === done.override.id ? [] : id)),
    }
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    pipeline.note(error.message)
    return { hasRun, failure: error.message, takenOver: [], excused: [] }
  }
}

/** The default timeout of `windrose drain`. */
export const TIMEOUT_MS = 300_000
export const RESTART_MS = 8000

/** A command that restarts some machines with a release that fails this share of its requests. */
export function release({ network, timeline }: World, addresses: readonly string[], share = 0): () => Promise<void> {
  return () => {
    for (const address of addresses) {
      network.origins.set(address, 'restarting', RESTART_MS)
      if (share > 0) network.grayFailures.set(address, { effect: 'errors', share })
      else network.grayFailures.delete(address)
    }
    return timeline.sleep(RESTART_MS)
  }
}
