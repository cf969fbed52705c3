import type {
  EffectBody,
  Input,
  OverrideBody,
  OverrideMadeBody,
  OverridesBody,
  OverridesClearedBody,
} from '@windrose/api'
import { actionWords, chooseDrains } from '@windrose/api'
import { CommandFailure, ExitCode, pause, print, printJson, printNote, progress, userName } from '@windrose/terminal'
import { printFirst, printPercent, printPlainCount, readPercent } from '@windrose/text'
import { clientOf } from '../client/api-options.ts'
import type { ControlClient } from '../client/control-client.ts'
import { ResponseLost } from '../client/request-failures.ts'
import { overrideTable } from '../status/status-tables.ts'
import { printTime, printTimeHere, readDurationOption, readMoment } from '../times.ts'
import type {
  DEPLOY_BEGIN,
  DRAIN,
  FAILBACK,
  OVERRIDE_CLEAR,
  OVERRIDE_LIST,
  OVERRIDE_SET,
  UNDRAIN,
} from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import { printLinger, readLinger } from './linger.ts'
import { describeObstacles, describeStaying } from './obstacles.ts'
import { printMoves } from './print-moves.ts'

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
export function readRequest(input: InputOf<typeof DEPLOY_BEGIN>): Input<'POST /api/v1/deploys'> {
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
): Promise<void> {
  const { action, from, wait = false, dryRun = false, json = false } = input
  const share = input.share === undefined ? {} : { share: readShareOption(input.share) }
  const request = { ...readRequest(input), action, ...(from && { from: readMoment(from, new Date()) }), ...share }
  const client = clientOf(input)
  const effect = await client.call('POST /api/v1/overrides', request).catch(noteLostResponse)
  const { override, ttlSeconds, lingerSeconds = 0, warnings } = effect
  for (const warning of warnings) printNote(`warning: ${warning}`)
  if (json) printJson(effect)
  else printEffect(effect, dryRun)
  if (dryRun && !json) await printMoves(client, effect)
  if (dryRun) return
  const startMs = Date.parse(override.startsAt) - Date.parse(override.createdAt)
  if (startMs > 0) {
    if (!wait) return
    printNote(`waiting until the drain starts at ${printTime(override.startsAt)}`)
    progress('waiting for the drain to start')
    // The servers put it in force with their next step.
    await pause(startMs + 1000)
  }
  const obstacles = await listObstacles(client, override, wait)
  for (const obstacle of obstacles) printNote(`warning: ${obstacle}`)
  if (!wait) return
  printNote('connected clients stay until their connections close: see docs/connected-clients.md')
  printNote(
    `waiting ${ttlSeconds} s until cached answers with ${override.target} have expired${printLinger(lingerSeconds)}`,
  )
  const waitSeconds = ttlSeconds + lingerSeconds
  if (input.for && readDurationOption('--for', input.for) <= waitSeconds * 1000)
    printNote(`warning: the drain ends during this wait: drain again with a --for of more than ${waitSeconds}s`)
  progress('waiting for cached answers to expire')
  const hadStaying = await waitAndWatch(client, override, waitSeconds * 1000)
  const left = await listObstacles(client, override, true)
  if (left.length > 0) printNote(`do not shut ${override.target} down: ${left.join('; ')}`)
  else if (obstacles.length > 0 || hadStaying)
    printNote(`the clients left late: wait ${waitSeconds} s more for cached answers to expire`)
  else if (!json) print('cached answers have expired')
  if (override.share !== undefined)
    printNote(`do not shut ${override.target} down: it keeps ${printPercent(1 - override.share)} of its clients`)
}

/** Resolves to whether clients got the target again meanwhile, as they do while the other sites fail. */
async function waitAndWatch(client: ControlClient, { id, share }: OverrideBody, waitMs: number): Promise<boolean> {
  const endsAt = performance.now() + waitMs
  let hadStaying = false
  while (!hadStaying && share === undefined && endsAt - performance.now() > WATCH_MS) {
    await pause(WATCH_MS)
    // The look at the end reports a server that cannot be asked.
    const drain = await client.call('GET /api/v1/drains/{id}', { id }, { timeoutMs: WATCH_MS }).catch(() => undefined)
    hadStaying = drain !== undefined && drain.staying.length > 0
  }
  await pause(Math.max(0, endsAt - performance.now()))
  return hadStaying
}

const WATCH_MS = 2000

/** Throws the error of a request for an override, and says if the server may have made it all the same. */
function noteLostResponse(error: unknown): never {
  if (error instanceof ResponseLost) printNote('the override may be in force: see "windrose override list"')
  throw error
}

/** Why a full drain has not moved all clients. The drain is made, so no failure here may change the exit code. */
async function listObstacles(
  client: ControlClient,
  { id, action, share }: OverrideBody,
  isWaiting: boolean,
): Promise<readonly string[]> {
  if (action !== 'drain' || share !== undefined) return []
  try {
    const drain = await client.call('GET /api/v1/drains/{id}', { id })
    return isWaiting ? describeObstacles(drain, []) : describeStaying(drain.staying)
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    return [`cannot tell whether new connections go elsewhere: ${error.message}`]
  }
}

const ENDPOINTS_SHOWN = 10

function printEffect(
  { override, replaced = [], affected, ttlSeconds, servers }: OverrideMadeBody,
  dryRun: boolean,
): void {
  const { startsAt, createdAt, expiresAt } = override
  const isPlanned = startsAt !== createdAt
  // The start is in ISO 8601, so that scripts can compare it with what they asked for.
  const from = isPlanned ? ` from ${printTimeHere(startsAt).replace(/^(\S+) (\S+) UTC/, '$1T$2Z')}` : ''
  const until = expiresAt === null ? 'until it is cleared' : `until ${printTimeHere(expiresAt)}`
  print(`${dryRun ? 'would set' : 'set'}: ${actionWords(override)} ${override.target}${from} ${until}`)
  if (override.outage) print(`announced outage, which pages nobody: ${override.outage.join(', ')}`)
  for (const one of replaced) print(`${dryRun ? 'would replace' : 'replaced'}: ${describe(one)}`)
  const [endpoints, services] = [affected.endpoints.length, affected.services.length]
  const list = endpoints === 0 ? '' : `: ${printFirst(affected.endpoints, ENDPOINTS_SHOWN)}`
  const hint = endpoints > ENDPOINTS_SHOWN ? ' (--json lists all)' : ''
  print(`${printPlainCount(endpoints, 'endpoint')} of ${printPlainCount(services, 'service')}${list}${hint}`)
  if (dryRun) return
  printServers(isPlanned ? 'planned' : 'in force', servers)
  print(`cached answers expire within ${ttlSeconds} s${isPlanned ? ' after it starts' : ''}`)
  print(`undo with: windrose override clear ${override.id}`)
}

/** `windrose failback`: clears the override by which the servers hold a pool back. */
export function failback({ pool, ...options }: InputOf<typeof FAILBACK>): Promise<void> {
  return clearOverrides({ ...options, which: pool }, 'windrose')
}

/**
 * `windrose override clear`: clears an override by its id, or all overrides of a target; with an author only those of this
 * author.
 */
export async function clearOverrides(input: InputOf<typeof OVERRIDE_CLEAR>, author?: string): Promise<void> {
  const client = clientOf(input)
  const { which, json } = input
  const effect = await client.call('DELETE /api/v1/overrides/{target}', { target: which, by: userName(), author })
  for (const warning of effect.warnings) printNote(`warning: ${warning}`)
  if (json) printJson(effect)
  else printCleared(effect)
}

/** Prints the overrides that were ended, and which servers know. */
function printCleared({ cleared, servers }: OverridesClearedBody): void {
  for (const one of cleared) print(`cleared: ${describe(one)}`)
  printServers('cleared', servers)
}

/** `windrose override list`: lists overrides in force, then planned ones. */
export async function listOverrides(input: InputOf<typeof OVERRIDE_LIST>): Promise<void> {
  const client = clientOf(input)
  const { overrides, planned } = await client.call('GET /api/v1/overrides')
  const all = [...overrides, ...planned]
  if (input.json) printJson(all)
  else print(all.length === 0 ? 'no overrides' : overrideTable('ID', all))
}

function describe(override: OverrideBody): string {
  return `${actionWords(override)} ${override.target} (${override.author}: ${override.reason})`
}

function printServers(what: string, { have, missing }: EffectBody['servers']): void {
  print(`${what} at ${have.join(', ')}`)
  if (missing.length > 0) print(`not yet at ${missing.join(', ')}: they apply it when they are reachable again`)
}

type Override = OverridesBody['overrides'][number]

/**
 * `windrose undrain TARGET`: ends active drains of exactly this target (`chooseDrains`). It clears them by id, because clearing by target would
 * also lift a forced `down` and cancel planned maintenance.
 */
export async function undrain(input: InputOf<typeof UNDRAIN>): Promise<void> {
  const client = clientOf(input)
  const { overrides, planned, caller } = await client.call('GET /api/v1/overrides')
  const active = overrides.filter(({ action }) => action === 'drain')
  const target = await findTarget(client, input.target, active, caller?.team)
  const drains = chooseDrains(
    active.filter((one) => one.target === target),
    caller,
  )
  const notes = planned
    .filter((one) => one.action === 'drain' && one.target === target)
    .map(
      ({ id, startsAt }) =>
        `a drain is planned for ${printTime(startsAt)}; cancel it with: windrose override clear ${id}`,
    )
  if (drains.length === 0) {
    const others = [...new Set(active.map((one) => one.target))].join(', ')
    const parts = [`no active drain of ${target}`, ...(others === '' ? [] : [`drained now: ${others}`]), ...notes]
    throw new CommandFailure(parts.join('; '))
  }
  const effects: OverridesClearedBody[] = []
  for (const { id } of drains) {
    effects.push(await client.call('DELETE /api/v1/overrides/{target}', { target: id, by: userName() }))
  }
  // The other responses warn of the drains that were cleared after them.
  const last = effects.at(-1)!
  const effect = { ...last, cleared: effects.flatMap(({ cleared }) => cleared), warnings: [...last.warnings, ...notes] }
  for (const warning of effect.warnings) printNote(`warning: ${warning}`)
  if (input.json) printJson(effect)
  else printCleared(effect)
}

/** The target as the server writes it. A drain may outlive its target in the configuration, so the drains are searched first. */
async function findTarget(
  client: ControlClient,
  text: string,
  drains: readonly Override[],
  team: string | undefined,
): Promise<string> {
  const isDrained = (name: string): boolean => drains.some(({ target }) => target === name)
  const ownPools = `team:${team}/${text.replace(/^site:/, '')}`
  if (team !== undefined && isDrained(ownPools)) return ownPools
  const found = [text, `site:${text}`, `service:${text}`].filter(isDrained)
  if (found.length > 1) throw new CommandFailure(`"${text}" is ambiguous: write ${found.join(' or ')}`)
  if (found.length === 1) return found[0]!
  const request = { target: text, action: 'drain', reason: 'undrain', author: userName(), dryRun: true } as const
  return (await client.call('POST /api/v1/overrides', request)).override.target
}
