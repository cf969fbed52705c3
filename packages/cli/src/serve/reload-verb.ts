import type { ReloadBody } from '@windrose/api'
import type { ControlClient } from '../client/control-client.ts'
import { print, printJson, say } from '../output.ts'
import { progress } from '../progress/progress.ts'

/** `windrose reload`: reloads like SIGHUP, and prints the result. */
export async function reload(client: ControlClient, json: boolean): Promise<void> {
  progress('waiting for the server to load the configuration')
  const outcome = await client.send<ReloadBody>('POST', '/api/v1/reload', undefined, RELOAD_MS)
  if (json) {
    printJson(outcome)
    return
  }
  for (const { file, line, column, message } of outcome.warnings) say(`${file}:${line}:${column}: warning: ${message}`)
  if (outcome.restartNeeded.length > 0) say(`restart needed to apply ${outcome.restartNeeded.join(', ')}`)
  print(
    outcome.changed ? `serving revision ${outcome.revision}` : `no change: still serving revision ${outcome.revision}`,
  )
}

/** A large configuration compiles for seconds, and may wait for a running reload. The server gives up after a minute for each. */
const RELOAD_MS = 130_000
