import { once } from 'node:events'
import { createLog, ListenRefused, notifyReady, type RunningAgent, runAgent } from '@windrose/server'
import { StartRefused } from '@windrose/snapshot'
import { findExposure } from '@windrose/system'
import { CommandFailure, ExitCode, interruptible } from '@windrose/terminal'
import type { InputOf } from '../verbs/define-verb.ts'
import type { AGENT } from '../verbs/start.ts'
import { limitProcessMemory } from './save-memory.ts'

/** Runs an agent until a signal ends it. */
export async function agent(input: InputOf<typeof AGENT>): Promise<void> {
  await limitProcessMemory('agent')
  const { store, username, passwordFile, caFile, certFile, keyFile, serverName, keys, signingKey, control } = input
  const { sentinelUsername, sentinelPasswordFile } = input
  const login = { username, passwordFile, sentinelUsername, sentinelPasswordFile }
  const log = await createLog()
  for (const file of [passwordFile, sentinelPasswordFile, keyFile, signingKey]) {
    const exposure = file === undefined ? undefined : findExposure(file)
    if (exposure !== undefined) log.warn({ event: 'secret_exposed', file }, `${exposure.problem}; ${exposure.hint}`)
  }
  let running: RunningAgent
  try {
    running = await runAgent({
      ...input,
      stores: store.map((url) => ({ url, ...login, caFile, certFile, keyFile, serverName })),
      resolvers: input.resolver,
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
  await notifyReady()
  await interruptible((signal) => once(signal, 'abort'))
  await running.stop()
  log.info({ component: 'agent', event: 'stopped' }, 'stopped')
}
