import type { Input, OverrideBody, OverrideMadeBody } from '@windrose/api'
import { describeUnconfirmed, formatAction } from '@windrose/messages'
import { CommandFailure, ExitCode, print, printJson, printNote, userName } from '@windrose/terminal'
import { formatFirst, formatPercent, formatPlainCount, isFullDrain, readPercent } from '@windrose/text'
import { clientOf } from '../client/api-options.ts'
import { ResponseLost } from '../client/request-failures.ts'
import {
  joinEffects,
  printServers,
  refuseLacking,
  type SentChange,
  sendEverywhere,
  warnOfOutside,
} from '../pipeline/each-server.ts'
import type { DeployClient, Pipeline } from '../pipeline/pipeline.ts'
import { realPipeline } from '../pipeline/real-pipeline.ts'
import { formatOverrideTable } from '../status/status-tables.ts'
import { formatTimeHere, readDurationOption, readStart } from '../times.ts'
import type { DEPLOY_BEGIN, DRAIN, OVERRIDE_LIST, OVERRIDE_SET } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import { awaitDrain } from './await-override.ts'
import { readLinger } from './linger.ts'
import { describeStaying } from './obstacles.ts'
import { refuseUndrained } from './other-servers.ts'
import { PREVIEW_TIMEOUT_MS, printMoves } from './print-moves.ts'

/** Reads the value of `--share`. Returns a share from 0.01 to 1. */
function readShareOption(text: string): number {
  const read = readPercent(text)
  if (read !== undefined) return read / 100
  throw new CommandFailure(`--share ${text}: expected a whole percentage from 1% to 100%, such as 25%`, ExitCode.usage)
}

/** `windrose drain`. */
export function drain(input: InputOf<typeof DRAIN>): Promise<void> {
  if (input.timeout !== undefined)
    throw new CommandFailure('--timeout is for a deploy: add "-- COMMAND", or use --for', ExitCode.usage)
  if (input.allowOverload)
    throw new CommandFailure('--allow-overload is for a deploy: add "-- COMMAND", or remove it', ExitCode.usage)
  if (input.linger !== undefined && !input.wait)
    throw new CommandFailure('--linger lengthens a wait: add --wait or "-- COMMAND", or remove it', ExitCode.usage)
  return setOverride({ ...input, action: 'drain' })
}

/** Reads the options that an override and a deploy have in common. */
export function readOverrideRequest(input: InputOf<typeof DEPLOY_BEGIN>): Input<'POST /api/v1/deploys'> {
  const { target, for: span, dryRun = false } = input
  const reason = input.reason ?? (dryRun ? 'dry run' : undefined)
  if (reason === undefined) {
    throw new CommandFailure('--reason is required: add --reason "TEXT", or preview with --dry-run', ExitCode.usage)
  }
  if (input.outage !== undefined && !span)
    throw new CommandFailure('--outage needs an end: add a duration, such as --for 2h', ExitCode.usage)
  if (span) readDurationOption('--for', span)
  const outage = input.outage === undefined ? {} : { outage: input.outage.split(',').map((name) => name.trim()) }
  const author = input.author || userName()
  return { target, reason, author, ...(span && { for: span }), ...outage, ...readLinger(input), dryRun }
}

/** `windrose override set`, which also takes the options of a drain. */
export async function setOverride(
  input: InputOf<typeof OVERRIDE_SET> & Pick<InputOf<typeof DRAIN>, 'share' | 'wait' | 'linger'>,
  pipeline: Pipeline = realPipeline(clientOf(input)),
): Promise<void> {
  const { action, wait = false, dryRun = false, json = false } = input
  const { client, note } = pipeline
  const share = input.share === undefined ? {} : { share: readShareOption(input.share) }
  const from = input.from && readStart(input.from, new Date())
  const request = { ...readOverrideRequest(input), action, ...(from && { from }), ...share }
  if (dryRun) {
    const effect = await client.call('POST /api/v1/overrides', request, { timeoutMs: PREVIEW_TIMEOUT_MS })
    for (const warning of effect.warnings) note(`warning: ${warning}`)
    if (json) return printJson(effect)
    printEffect(effect, true)
    return printMoves(client, effect)
  }
  const sent = await sendOverride(pipeline, request)
  const replaced = listDistinct(sent.taken.flatMap(({ body }) => body.replaced ?? []))
  const effect = { ...joinEffects(pipeline, sent), ...(replaced.length > 0 && { replaced }) }
  const { override } = effect
  const copies = sent.taken.slice(1).map(({ api, body }) => ({ api, id: body.override.id }))
  if (json) printJson({ ...effect, ...(copies.length > 0 && { copies }) })
  else printEffect(effect, false)
  for (const { api, body } of json ? [] : sent.taken) {
    const where = api !== undefined && (effect.isAlone || copies.length > 0) ? ` --api ${api}` : ''
    print(`undo with: windrose override clear ${body.override.id}${where}`)
  }
  if (!wait) return judgeAtOnce(pipeline, sent, effect)
  // The wait for a full drain asks the other name servers themselves.
  if (override.share !== undefined) warnOfOutside(pipeline, effect, sent.taken.length + sent.failed.length)
  await awaitDrain(pipeline, sent)
  if (!json) print('cached answers have expired')
  if (override.share !== undefined)
    note(`do not shut ${override.target} down: it keeps ${formatPercent(1 - override.share)} of its clients`)
}

function sendOverride(
  pipeline: Pipeline,
  request: Input<'POST /api/v1/overrides'>,
): Promise<SentChange<OverrideMadeBody>> {
  const send = (client: DeployClient): Promise<OverrideMadeBody> => client.call('POST /api/v1/overrides', request)
  return sendEverywhere(pipeline, send, ({ override }) => [override.id]).catch((error: unknown) => {
    if (error instanceof ResponseLost)
      printNote(
        'the outcome is unknown, and the override may be in force: repeat the command, or see "windrose override list"',
      )
    throw error
  })
}

/** Without `--wait`, clients that stay are a warning. Throws a CommandFailure if a server that is known to run lacks the override. */
async function judgeAtOnce(
  pipeline: Pipeline,
  sent: SentChange<OverrideMadeBody>,
  effect: OverrideMadeBody,
): Promise<void> {
  const { override, isAlone, outsideServers = [], warnings, servers } = effect
  const { id, target, action, startsAt, createdAt } = override
  const isFullDrainNow = isFullDrain(override) && startsAt === createdAt
  const staying = isFullDrainNow ? await listStaying(sent.client, id) : []
  for (const text of staying) if (!warnings.includes(text)) pipeline.note(`warning: ${text}`)
  // Without a store, only queries show whether another windrose server runs.
  const isSurveyed = isFullDrainNow && isAlone && outsideServers.length >= sent.taken.length
  if (!isSurveyed) warnOfOutside(pipeline, effect, sent.taken.length + sent.failed.length)
  await refuseLacking(pipeline, sent, `the ${action === 'drain' ? 'drain' : 'override'} of ${target}`)
  if (isSurveyed)
    await refuseUndrained(
      pipeline,
      { id, client: sent.client },
      target,
      `${target} is drained only at ${servers.have.join(', ')}`,
    )
}

/** Which clients a full drain cannot move. The drain is made, so no failure here may change the exit code. */
async function listStaying(client: DeployClient, id: string): Promise<readonly string[]> {
  try {
    return describeStaying((await client.call('GET /api/v1/drains/{id}', { id })).staying)
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    return [`cannot tell whether new connections go elsewhere: ${error.message}`]
  }
}

const ENDPOINTS_SHOWN = 10

function printEffect(effect: OverrideMadeBody, dryRun: boolean): void {
  const { override, replaced = [], affected, ttlSeconds } = effect
  const { startsAt, createdAt, expiresAt } = override
  const isPlanned = startsAt !== createdAt
  // The start is in ISO 8601, so that scripts can compare it with what they asked for.
  const from = isPlanned ? ` from ${formatTimeHere(startsAt).replace(/^(\S+) (\S+) UTC/, '$1T$2Z')}` : ''
  const until = expiresAt === null ? 'until it is cleared' : `until ${formatTimeHere(expiresAt)}`
  print(`${dryRun ? 'would set' : 'set'}: ${formatAction(override)} ${override.target}${from} ${until}`)
  if (override.outage) print(`announced outage, which pages nobody: ${override.outage.join(', ')}`)
  for (const earlier of replaced) print(`${dryRun ? 'would replace' : 'replaced'}: ${describeOverrideBody(earlier)}`)
  // Each command states the whole drain, so one that names only the new end or share also changes the other.
  if (expiresAt === null && replaced.some((earlier) => earlier.expiresAt !== null))
    printNote('warning: the earlier drain had an end, and this one has none: add --for to give it one')
  if (expiresAt !== null && isFullDrain(override) && !replaced.every(isFullDrain))
    printNote('warning: the earlier drain moved a share of the clients, and this one moves all: add --share to keep it')
  const endpoints = affected.endpoints.length
  const services = affected.services.length
  const list = endpoints === 0 ? '' : `: ${formatFirst(affected.endpoints, ENDPOINTS_SHOWN)}`
  const hint = endpoints > ENDPOINTS_SHOWN ? ' (--json lists all)' : ''
  print(`${formatPlainCount(endpoints, 'endpoint')} of ${formatPlainCount(services, 'service')}${list}${hint}`)
  if (dryRun) return
  printServers(isPlanned ? 'planned' : 'in force', effect)
  print(`cached answers expire within ${ttlSeconds} s${isPlanned ? ' after it starts' : ''}`)
}

/** `windrose override list`: lists overrides in force, then planned ones. */
export async function listOverrides(input: InputOf<typeof OVERRIDE_LIST>): Promise<void> {
  const client = clientOf(input)
  const listed = await client.call('GET /api/v1/overrides')
  const all = [...listed.overrides, ...listed.planned]
  for (const text of describeUnconfirmed(listed)) printNote(`warning: ${text}`)
  if (input.json) printJson(all)
  else print(all.length === 0 ? 'no overrides' : formatOverrideTable('ID', all))
}

/** Each override once, although several servers have reported it. */
export function listDistinct(overrides: readonly OverrideBody[]): readonly OverrideBody[] {
  return [...new Map(overrides.map((override) => [`${override.id} ${override.target}`, override])).values()]
}

/** Describes an override for people: `drain site:fra (alice: kernel update)`. */
export function describeOverrideBody(override: OverrideBody): string {
  return `${formatAction(override)} ${override.target} (${override.author}: ${override.reason})`
}
