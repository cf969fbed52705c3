import { resolve } from 'node:path'
import type { ReplayBody, ReplayRequest } from '@windrose/api'
import { DIFFERENT_QUERIES_MAX, replayFromFile } from '@windrose/what-if'
import { clientOf } from '../client/api-options.ts'
import type { ControlClient } from '../client/control-client.ts'
import { CommandFailure, ExitCode } from '../exit-code.ts'
import { print, printJson, say } from '../output.ts'
import { progress } from '../progress/progress.ts'
import { streamTextFile } from '../read-text-file.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { REPLAY } from '../verbs/inspect.ts'
import { fromConfiguration, fromServer } from './from-configuration.ts'
import { badLinesOf, readQueries } from './read-queries.ts'
import { replayText } from './replay-text.ts'

/** `windrose replay`. Returns the exit code: `refused` if any answer changes. Without a usable query it fails. */
export async function replay(input: InputOf<typeof REPLAY>): Promise<ExitCode> {
  const client = clientOf(input)
  const { file, current, json } = input
  progress('replaying the queries')
  const candidate = resolve(input.candidate)
  const body =
    current === undefined
      ? await replayAtServer(client, file, candidate)
      : await fromConfiguration(() =>
          replayFromFile(current, { config: candidate, queries: streamTextFile(file, ExitCode.unreachable) }),
        )
  for (const { line, reason } of body.badLines) say(`${file}:${line}: ${reason}`)
  if (body.badLinesLeftOut > 0) say(`and ${body.badLinesLeftOut} more lines that could not be read`)
  if (body.queries === 0) throw new CommandFailure(`${file} has no usable query: nothing was compared`)
  if (body.outside === body.queries) say(`warning: no query in ${file} is for a name in your zones`)
  if (json) printJson(body)
  else print(replayText(body, file))
  return body.changed > 0 ? ExitCode.refused : ExitCode.done
}

/** A sample could miss a change, so a log that does not fit into a request is refused. */
async function replayAtServer(client: ControlClient, file: string, config: string): Promise<ReplayBody> {
  const log = await readQueries(file)
  if (log.oneIn > 1) {
    const limit = `more than ${DIFFERENT_QUERIES_MAX} different queries, which is the limit of a server`
    throw new CommandFailure(`${file} has ${limit}: compare with --current FILE, which takes logs of any size`)
  }
  const request: ReplayRequest = { config, queries: log.text }
  const without = 'or compare two files with --current FILE'
  const body = await fromServer(request, (...sent) => client.call('POST /api/v1/replay', ...sent), without)
  return { ...body, ...badLinesOf(log) }
}
