import { findExposure } from '@windrose/config'
import { createLog, ListenRefused, notifySystemd, type RunningAgent, runAgent } from '@windrose/server'
import { StartRefused } from '@windrose/snapshot'
import { CommandFailure, ExitCode } from '../exit-code.ts'

/** Options of `windrose agent`. */
export interface AgentWish {
  readonly vantage: string
  readonly name?: string | undefined
  /** URLs of the stores. The user and the files below apply to all of them. */
  readonly store: readonly string[]
  readonly namespace: string
  readonly username?: string | undefined
  readonly passwordFile?: string | undefined
  readonly sentinelUsername?: string | undefined
  readonly sentinelPasswordFile?: string | undefined
  readonly caFile?: string | undefined
  readonly certFile?: string | undefined
  readonly keyFile?: string | undefined
  readonly serverName?: string | undefined
  readonly keys?: string | undefined
  readonly signingKey?: string | undefined
  readonly localDir?: string | undefined
  readonly stateDir?: string | undefined
  /** False for `--no-control`. */
  readonly control?: readonly string[] | false | undefined
  readonly resolver?: readonly string[] | undefined
  readonly maxRunning?: number | undefined
  readonly metrics?: string | undefined
}

/** Runs an agent until a signal ends it. */
export async function agent(wish: AgentWish): Promise<void> {
  const { store, username, passwordFile, caFile, certFile, keyFile, serverName, keys, signingKey, control } = wish
  const { sentinelUsername, sentinelPasswordFile } = wish
  const login = { username, passwordFile, sentinelUsername, sentinelPasswordFile }
  const log = await createLog()
  for (const file of [passwordFile, sentinelPasswordFile, keyFile, signingKey]) {
    const exposure = file === undefined ? undefined : findExposure(file)
    if (exposure !== undefined) log.warn({ event: 'secret_exposed', file }, `${exposure.problem}; ${exposure.hint}`)
  }
  let running: RunningAgent
  try {
    running = await runAgent({
      ...wish,
      stores: store.map((url) => ({ url, ...login, caFile, certFile, keyFile, serverName })),
      resolvers: wish.resolver,
      keysFile: keys,
      signingKeyFile: signingKey,
      control: control === false ? [] : control,
      log,
    })
  } catch (error) {
    if (!(error instanceof StartRefused)) throw error
    const code = error instanceof ListenRefused ? ExitCode.unreachable : ExitCode.refused
    throw new CommandFailure(`not started: ${error.message}`, code)
  }
  await notifySystemd('READY=1')
  await new Promise<void>((resolve) => {
    for (const name of ['SIGTERM', 'SIGINT'] as const) process.once(name, () => resolve())
  })
  await running.stop()
  log.info({ component: 'agent', event: 'stopped' }, 'stopped')
}
