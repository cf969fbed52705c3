import { print, printJson, printNote, progress } from '@windrose/terminal'
import { clientOf } from '../client/api-options.ts'
import { COMPILATIONS_MS } from '../client/waits.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { RELOAD } from '../verbs/start.ts'

/** `windrose reload`: reloads like SIGHUP, and prints the result. */
export async function reload(input: InputOf<typeof RELOAD>, client = clientOf(input)): Promise<void> {
  progress('waiting for the server to load the configuration')
  const { allowBrokenChain, allowFailingChecks, allowSlips } = input
  const consent = { allowBrokenChain, allowFailingChecks, allowSlips }
  const outcome = await client.call('POST /api/v1/reload', consent, { timeoutMs: COMPILATIONS_MS })
  if (input.json) {
    printJson(outcome)
    return
  }
  for (const { file, line, column, message } of outcome.warnings)
    printNote(`${file}:${line}:${column}: warning: ${message}`)
  if (outcome.restartNeeded.length > 0) printNote(`restart needed to apply ${outcome.restartNeeded.join(', ')}`)
  const { changed, revision, machineSettings } = outcome
  const read = machineSettings.length > 0 ? [`changed: ${machineSettings.join(', ')}`] : []
  if (changed || read.length > 0) print([...read, `${changed ? '' : 'still '}serving revision ${revision}`].join('; '))
  else print(`no change: still serving revision ${revision}`)
}
