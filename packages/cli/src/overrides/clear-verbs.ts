import {
  chooseDrains,
  type Input,
  type OverrideBody,
  type OverridesBody,
  type OverridesClearedBody,
} from '@windrose/api'
import { CommandFailure, print, printJson, printNote, userName } from '@windrose/terminal'
import { HOLD_AUTHOR } from '@windrose/text'
import { clientOf } from '../client/api-options.ts'
import { NotFound, ResponseLost } from '../client/request-failures.ts'
import { awaitConfirmed } from '../pipeline/confirmations.ts'
import {
  type Advice,
  joinEffects,
  printServers,
  refuseLacking,
  type SentChange,
  sendEverywhere,
  warnOfOutside,
} from '../pipeline/each-server.ts'
import type { DeployClient, Pipeline } from '../pipeline/pipeline.ts'
import { realPipeline } from '../pipeline/real-pipeline.ts'
import { formatUtcTime } from '../times.ts'
import type { FAILBACK, OVERRIDE_CLEAR, UNDRAIN } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import { describeOverrideBody, listDistinct } from './override-verbs.ts'

const CLEAR_BY_ID = 'run "windrose override list --api URL" for each, and then "windrose override clear ID --api URL"'

/**
 * The advice for servers that have missed a clearing. It is not to run the command again: where the override is already cleared,
 * that could clear somebody else's. And a server that got the override from the command, not from a store, has it under an id of its own,
 * so a clearing that comes through a store misses it.
 */
const ADVICE_TO_CLEAR: Advice = {
  running: `end it at those servers: ${CLEAR_BY_ID}`,
  outside: CLEAR_BY_ID,
  alone: `when they are reachable, ${CLEAR_BY_ID}`,
  inFleet:
    'a store brings them the end later. But a copy that they took while the stores were lost stays, and then spreads to all servers: ' +
    'look for it with "windrose override list"',
}

/** `windrose failback`: clears the override by which the servers hold a pool back. */
export function failback({ pool, ...options }: InputOf<typeof FAILBACK>): Promise<void> {
  return clearOverrides({ ...options, which: pool }, HOLD_AUTHOR)
}

/**
 * `windrose override clear`: clears an override by its id, or all active overrides of a target; with an author only those of this
 * author.
 */
export async function clearOverrides(
  input: InputOf<typeof OVERRIDE_CLEAR>,
  author?: string,
  pipeline: Pipeline = realPipeline(clientOf(input)),
): Promise<void> {
  const target = input.which
  let meant: readonly OverrideBody[] | undefined
  const sent = await endEverywhere(pipeline, { ...input, target }, async (client) => {
    if (meant !== undefined) return endSame(pipeline, client, await client.call('GET /api/v1/overrides'), meant)
    const body = await clear(client, { target, author })
    // The others of a fleet are asked seconds later, when the target may have a new override.
    if (!body.isAlone && !body.cleared.some(({ id }) => id === target)) meant ??= body.cleared
    return body
  })
  await refuseLacking(pipeline, sent, 'the end of the override', ADVICE_TO_CLEAR)
}

/** `windrose undrain`. */
export async function undrain(
  input: InputOf<typeof UNDRAIN>,
  pipeline: Pipeline = realPipeline(clientOf(input)),
): Promise<void> {
  // Chosen once: a server that has learnt of the clearing from a store would choose the drain of somebody else.
  let meant: readonly OverrideBody[] | undefined
  const sent = await endEverywhere(pipeline, input, async (client) => {
    const listed = await client.call('GET /api/v1/overrides')
    if (meant !== undefined) return endSame(pipeline, client, listed, meant)
    const { drains, notes } = await findDrains(client, listed, input.target)
    meant ??= drains
    const body = await endSame(pipeline, client, listed, meant)
    return { ...body, warnings: [...body.warnings, ...notes] }
  })
  if (!input.wait) return refuseLacking(pipeline, sent, 'the end of the drain', ADVICE_TO_CLEAR)
  const { have, missing } = sent.servers
  const lacking = sent.taken[0]!.body.isAlone ? sent.failed.map(({ api }) => api) : await awaitConfirmed(pipeline, sent)
  if (lacking.length > 0)
    throw new CommandFailure(
      `the drain may still be in force at ${lacking.join(', ')}; it has ended at ${have.join(', ')}`,
    )
  if (missing.length > 0 && !input.json) print('all servers that answer queries have ended the drain')
}

async function endEverywhere(
  pipeline: Pipeline,
  { target, json }: Pick<InputOf<typeof UNDRAIN>, 'target' | 'json'>,
  end: (client: DeployClient) => Promise<OverridesClearedBody>,
): Promise<SentChange<OverridesClearedBody>> {
  const sent = await sendEverywhere(pipeline, end, ({ cleared }) => cleared.map(({ id }) => id))
  const given = pipeline.client.split().length
  const effect = {
    ...joinEffects(pipeline, sent),
    cleared: listDistinct(sent.taken.flatMap(({ body }) => body.cleared)),
  }
  // Without a store, each server has an id of its own for the same drain.
  const isById = effect.cleared.some(({ id }) => id === target)
  if (isById && effect.isAlone && (effect.outsideServers || given > 1))
    pipeline.note('warning: the servers share no store, so the others keep their overrides: clear those too')
  else warnOfOutside(pipeline, effect, effect.isAlone ? given : 1, ADVICE_TO_CLEAR)
  if (json) printJson(effect)
  else {
    const firstTexts = sent.taken[0]!.body.cleared.map(describeOverrideBody)
    const otherTexts = new Set(effect.cleared.map(describeOverrideBody)).difference(new Set(firstTexts))
    for (const text of [...firstTexts, ...otherTexts]) print(`cleared: ${text}`)
    printServers('cleared', effect, ADVICE_TO_CLEAR)
  }
  return sent
}

function clear(client: DeployClient, named: Input<'DELETE /api/v1/overrides/{target}'>): Promise<OverridesClearedBody> {
  return client.call('DELETE /api/v1/overrides/{target}', { ...named, by: userName() }).catch((error: unknown) => {
    if (error instanceof ResponseLost)
      printNote('the outcome is unknown, and the override may have ended: see "windrose override list"')
    throw error
  })
}

/**
 * Ends the `meant` overrides at one server, and their copies: without a store, each server has an id of its own for what an author has
 * set. It clears by id, because clearing by target would end others too. Throws NotFound if the server has none of them.
 */
async function endSame(
  { note }: Pipeline,
  client: DeployClient,
  { overrides }: OverridesBody,
  meant: readonly OverrideBody[],
): Promise<OverridesClearedBody> {
  const listAlike = (override: OverrideBody): readonly OverrideBody[] =>
    meant.filter(({ target, action }) => target === override.target && action === override.action)
  const same = overrides.filter((override) => listAlike(override).some(({ author }) => author === override.author))
  const effects: OverridesClearedBody[] = []
  for (const id of new Set(same.map(({ id }) => id))) {
    try {
      effects.push(await clear(client, { target: id }))
    } catch (error) {
      // The clearing has arrived through a store meanwhile.
      if (error instanceof NotFound) continue
      for (const ended of effects.flatMap(({ cleared }) => cleared)) note(`cleared: ${describeOverrideBody(ended)}`)
      throw error
    }
  }
  // The other responses warn of the overrides that were cleared after them.
  const last = effects.at(-1)
  if (last !== undefined) return { ...last, cleared: effects.flatMap(({ cleared }) => cleared) }
  for (const left of overrides.filter((override) => listAlike(override).length > 0 && !same.includes(override)))
    note(`warning: still in force at ${client.split()[0]!.api}: ${describeOverrideBody(left)}, with the id ${left.id}`)
  throw new NotFound(`already ended: ${meant.map(describeOverrideBody).join(', ')}`)
}

/** The active drains of exactly this target that the caller means (`chooseDrains`), and notes on its bookings. Throws NotFound if there are none. */
async function findDrains(
  client: DeployClient,
  { overrides, planned, caller, unconfirmed }: OverridesBody,
  text: string,
): Promise<{ readonly drains: readonly OverrideBody[]; readonly notes: readonly string[] }> {
  const active = overrides.filter(({ action }) => action === 'drain')
  const target = await findTarget(client, text, active, caller?.team)
  const drains = chooseDrains(
    active.filter((override) => override.target === target),
    caller,
  )
  const notes = planned
    .filter((override) => override.action === 'drain' && override.target === target)
    .map(
      ({ id, startsAt }) =>
        `a drain is planned for ${formatUtcTime(startsAt)}; cancel it with: windrose override clear ${id}`,
    )
  if (drains.length === 0) {
    const others = [...new Set(active.map((override) => override.target))].join(', ')
    const lagging = unconfirmed
      .filter((change) => change.isEnded && change.target === target)
      .map(({ id, missing }) => `the end of ${id} has not reached ${missing.join(', ')}`)
    const parts = [
      `no active drain of ${target}`,
      ...lagging,
      ...(others === '' ? [] : [`drained now: ${others}`]),
      ...notes,
    ]
    throw new NotFound(parts.join('; '))
  }
  return { drains, notes }
}

/** The target as the server writes it. A drain may outlive its target in the configuration, so the drains are searched first. */
async function findTarget(
  client: DeployClient,
  text: string,
  drains: readonly OverrideBody[],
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
