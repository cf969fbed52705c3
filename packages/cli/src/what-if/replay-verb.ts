import { resolve } from 'node:path'
import type { ReplayBody, ReplayRequest } from '@windrose/api'
import { replayFromFile } from '@windrose/what-if'
import type { ControlClient } from '../client/control-client.ts'
import { CommandFailure, ExitCode } from '../exit-code.ts'
import { print, printJson, say } from '../output.ts'
import { fromConfiguration, fromServer } from './from-configuration.ts'
import { readTextFile } from './read-text-file.ts'
import { replayText } from './replay-text.ts'

/** Options of `windrose replay`. */
export interface ReplayWish {
  /** The new configuration. */
  readonly config: string
  /** What to compare it with: `running`, or the path of a configuration. */
  readonly against: string
  readonly json?: boolean
}

/** `windrose replay`. Returns the exit code: `refused` if any answer changes. Without a usable query it fails. */
export async function replay(
  client: ControlClient,
  file: string,
  { config, against, json = false }: ReplayWish,
): Promise<ExitCode> {
  const request: ReplayRequest = { config: resolve(config), queries: readTextFile(file) }
  const body =
    against === 'running'
      ? await fromServer<ReplayBody>(
          client,
          '/api/v1/replay',
          request,
          'or say with --against FILE which configuration to compare with',
        )
      : await fromConfiguration(() => replayFromFile(against, request))
  for (const { line, reason } of body.badLines) say(`${file}:${line}: ${reason}`)
  if (body.badLinesLeftOut > 0) say(`and ${body.badLinesLeftOut} more lines that could not be read`)
  if (body.queries === 0) throw new CommandFailure(`${file} has no usable query: nothing was compared`)
  if (json) printJson(body)
  else print(replayText(body, file))
  return body.changed > 0 ? ExitCode.refused : ExitCode.done
}
