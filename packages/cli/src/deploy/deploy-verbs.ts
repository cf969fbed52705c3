import { CommandFailure, ExitCode, interruptible, print, printJson } from '@windrose/terminal'
import { clientOf } from '../client/api-options.ts'
import { readOverrideRequest } from '../overrides/override-verbs.ts'
import type { Pipeline } from '../pipeline/pipeline.ts'
import { realPipeline } from '../pipeline/real-pipeline.ts'
import { readDurationOption } from '../times.ts'
import type { DEPLOY_BEGIN, DEPLOY_END, DRAIN } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import { beginDeploySteps, endDeploySteps, runDeploySteps } from './deploy-steps.ts'
import { refuseMissing, startDeployCommand } from './run-command.ts'

/* The steps are reported on standard error, because standard output belongs to the command, or has the id. */

/** `windrose drain TARGET -- COMMAND`. */
export function runDeploy(input: InputOf<typeof DRAIN>): Promise<void> {
  const { command, json = false } = input
  const [name = ''] = command
  const option = (['share', 'from'] as const).find((optionName) => input[optionName] !== undefined)
  if (option !== undefined)
    throw new CommandFailure(`a deploy moves all clients, and begins now: remove --${option}`, ExitCode.usage)
  if (name === '') throw new CommandFailure('the command after "--" is empty', ExitCode.usage)
  const timeoutMs = readTimeout(input)
  const request = readDeploy(input)
  // An earlier stage of a pipeline may make the dry run, before the command is installed.
  if (input.dryRun) return beginDeploy(input)
  refuseMissing(name)
  return inPipeline(input, async (pipeline) => {
    const start = (): ReturnType<typeof startDeployCommand> => startDeployCommand(command, json, pipeline.signal)
    const outcome = await runDeploySteps(pipeline, request, { name, start }, timeoutMs)
    if (json) printJson(outcome)
  })
}

/** `windrose deploy begin`. */
export function beginDeploy(input: InputOf<typeof DEPLOY_BEGIN>): Promise<void> {
  return inPipeline(input, async (pipeline) => {
    const made = await beginDeploySteps(pipeline, readDeploy(input))
    const { id, target } = made.override
    if (input.json) printJson(made)
    else print(input.dryRun ? `a deploy of ${target} could begin now` : id)
  })
}

/** `windrose deploy end`. */
export function endDeploy(input: InputOf<typeof DEPLOY_END>): Promise<void> {
  const timeoutMs = readTimeout(input)
  if (input.id === '')
    throw new CommandFailure('the id is empty: "windrose deploy begin" prints it if it succeeds', ExitCode.usage)
  return inPipeline(input, async (pipeline) => {
    const outcome = await endDeploySteps(pipeline, input.id, timeoutMs)
    if (input.json) printJson(outcome)
  })
}

function readDeploy(input: InputOf<typeof DEPLOY_BEGIN>): ReturnType<typeof readOverrideRequest> {
  return { ...readOverrideRequest(input), ...(!input.allowOverload && { refuseOverload: true }) }
}

function readTimeout({ timeout = '5m' }: { readonly timeout?: string }): number {
  return readDurationOption('--timeout', timeout)
}

function inPipeline(input: Parameters<typeof clientOf>[0], work: (pipeline: Pipeline) => Promise<void>): Promise<void> {
  const client = clientOf(input)
  // A lost ssh session must not leave a drain behind.
  return interruptible((signal) => work(realPipeline(client, signal)), ['SIGHUP'])
}
