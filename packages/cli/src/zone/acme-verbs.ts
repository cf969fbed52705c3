import type { EffectBody } from '@windrose/api'
import { CommandFailure, formatColumns, print, printJson, progress, userName } from '@windrose/terminal'
import { clientOf } from '../client/api-options.ts'
import { NotFound, requireField } from '../client/request-failures.ts'
import { CONFIRM_MS, CONFIRM_POLL_MS } from '../pipeline/confirmations.ts'
import { listRefusing, type SentChange, sendEverywhere, warnOfFailed } from '../pipeline/each-server.ts'
import type { DeployClient, Pipeline } from '../pipeline/pipeline.ts'
import { realPipeline } from '../pipeline/real-pipeline.ts'
import { formatUtcTime, readDurationOption } from '../times.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { ACME_CLEANUP, ACME_LIST, ACME_PRESENT } from '../verbs/manage.ts'

/** `windrose acme present`: returns when all running servers have the record, and fails if one of them lacks it. */
export async function presentChallenge(
  input: InputOf<typeof ACME_PRESENT>,
  pipeline: Pipeline = realPipeline(clientOf(input)),
): Promise<void> {
  const { note, nowMs, sleep } = pipeline
  readDurationOption('--for', input.for)
  const body = { name: input.name, value: input.value, for: input.for, author: userName() }
  let mayHaveSpread = false
  const sent = await sendChange(
    pipeline,
    async (client) => {
      const response = await client.call('POST /api/v1/acme', { ...body, ...(mayHaveSpread && { isRepeat: true }) })
      mayHaveSpread ||= !namesNoOther(response.servers)
      return response
    },
    ({ challenge }) => [challenge.value],
  )
  const first = sent.taken[0]!.body
  const { challenge, secondaries } = first
  print(`set until ${challenge.expiresAt}: ${challenge.name} TXT ${challenge.value}`)
  // A server that got the record from the command has no store to confirm it by.
  const omitReached = (names: readonly string[] = []): string[] =>
    names.filter((name) => !sent.servers.have.includes(name))
  let { servers, running } = first
  // A server that has just died counts as running until the vantages notice, and one that restarts gets the record then.
  for (const endsAt = nowMs() + CONFIRM_MS; omitReached(running).length > 0 && nowMs() < endsAt;) {
    progress(`waiting for ${omitReached(running).join(', ')}`)
    await sleep(CONFIRM_POLL_MS)
    ;({ servers, running } = await sent.client.call('POST /api/v1/acme', { ...body, isRepeat: true }))
  }
  const have = [...new Set([...sent.servers.have, ...servers.have])]
  const unreached = first.isAlone ? sent.failed.map(({ api }) => api!) : omitReached(servers.missing)
  const named = (addresses: readonly string[] = []): string[] => addresses.map((address) => `secondary ${address}`)
  print(`answered at ${[...have, ...named(secondaries?.have)].join(', ')}`)
  const missing = [...unreached, ...named(secondaries?.missing)]
  if (secondaries?.have.length === 0 && secondaries.missing.length === 0)
    missing.push('secondaries, which get no NOTIFY')
  if (missing.length > 0)
    note(`warning: not yet at ${missing.join(', ')}: validation fails if the CA queries one of them`)
  if (unreached.length === 0) return
  const known = first.isAlone
    ? []
    : omitReached(requireField(running, `whether ${unreached.join(', ')} may be running without the record`))
  const lacking = known.length > 0 ? known : listRefusing(sent.failed)
  if (lacking.length > 0)
    throw new CommandFailure(`the record has not reached the running ${lacking.join(', ')}: see "windrose status"`)
}

/**
 * `windrose acme cleanup`: without a value it removes all records of the name. If there are none, that is no error, because
 * records also expire. It fails if a given server refuses.
 */
export async function cleanUpChallenge(
  input: InputOf<typeof ACME_CLEANUP>,
  pipeline: Pipeline = realPipeline(clientOf(input)),
): Promise<void> {
  const { name, value } = input
  const sent = await sendChange(
    pipeline,
    (client) => client.call('DELETE /api/v1/acme/{name}', { name, by: userName(), value }),
    ({ cleared }) => cleared.map((challenge) => challenge.value),
  )
  const lines = sent.taken.flatMap(({ body }) =>
    body.cleared.map((challenge) => `removed: ${challenge.name} TXT ${challenge.value}`),
  )
  print(lines.length === 0 ? 'nothing to remove' : [...new Set(lines)].join('\n'))
  const refusing = listRefusing(sent.failed)
  if (refusing.length > 0)
    throw new CommandFailure(
      `the removal has not reached the running ${refusing.join(', ')}: repeat the command, or let the records expire`,
    )
}

/** Sends a change of challenges to every given server that no store brings it to, and warns of those that fail. */
async function sendChange<Body extends Pick<EffectBody, 'servers'>>(
  pipeline: Pipeline,
  send: (client: DeployClient) => Promise<Body>,
  listValues: (body: Body) => readonly string[],
): Promise<SentChange<Body & { readonly isAlone: boolean }>> {
  const sent = await sendEverywhere<Body & { readonly isAlone: boolean }>(
    pipeline,
    async (client) => {
      const body = await send(client).catch((error: unknown) => {
        // Here it means that the server refuses the name, not that it has nothing to end.
        throw error instanceof NotFound ? new CommandFailure(error.message) : error
      })
      return { ...body, isAlone: namesNoOther(body.servers) }
    },
    listValues,
    // The server has waited for the store before it responded.
    async ({ servers }) => servers.missing,
  )
  warnOfFailed(pipeline.note, sent.failed)
  return sent
}

/** Whether a response speaks for no other server: its server has no store, or had nothing to remove. */
function namesNoOther({ have, missing }: EffectBody['servers']): boolean {
  return have.length + missing.length <= 1
}

/** `windrose acme list`. */
export async function listChallenges(input: InputOf<typeof ACME_LIST>): Promise<void> {
  const client = clientOf(input)
  const { challenges } = await client.call('GET /api/v1/acme')
  const rows = challenges.map(({ name, value, expiresAt, author }) => [name, value, formatUtcTime(expiresAt), author])
  if (input.json) printJson(challenges)
  else print(rows.length === 0 ? 'no records' : formatColumns(['NAME', 'VALUE', 'EXPIRES', 'AUTHOR'], rows))
}
