import { resolve } from 'node:path'
import { formatBuild } from '@windrose/api'
import { requestUpgrade } from '@windrose/server'
import { CommandFailure, ExitCode, print, progress } from '@windrose/terminal'
import { clientOf } from '../client/api-options.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { UPGRADE } from '../verbs/start.ts'

/** `windrose upgrade`: replaces the running server by this installation of windrose. */
export async function upgrade(input: InputOf<typeof UPGRADE>): Promise<void> {
  const client = clientOf(input)
  const { stateDir, pid: running, config } = await client.call('GET /api/v1/status', { endpoints: 'off' })
  const command = [process.execPath, ...process.execArgv, resolve(process.argv[1]!)]
  progress('waiting for the new server to take over')
  const outcome = await requestUpgrade(stateDir, command, running)
  if ('problem' in outcome) {
    // A process that refuses the configuration does not know the state directory, so it cannot tell the server why.
    const isRefused = outcome.problem.includes(`exited with code ${ExitCode.refused};`)
    const advice = isRefused ? `, or run "windrose check ${config.file}"` : ''
    throw new CommandFailure(`not upgraded: ${outcome.problem}${advice}`, ExitCode.unreachable)
  }
  const { pid } = outcome
  const before = formatBuild({ version: outcome.before, commit: outcome.commitBefore })
  const version = formatBuild(outcome)
  print(
    before === version
      ? `windrose ${version} runs in a new process (pid ${pid})`
      : `upgraded from ${before} to ${version} (pid ${pid})`,
  )
}
