import type { SourceListBody } from '@windrose/api'
import { clientOf } from '../client/api-options.ts'
import { userName } from '../client/user-name.ts'
import { CommandFailure } from '../exit-code.ts'
import { age, print, printJson, say, table } from '../output.ts'
import { printTime } from '../print-time.ts'
import type { SOURCE_LIST, SOURCE_RETIRE } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'

/** `windrose source list` */
export async function listSources(input: InputOf<typeof SOURCE_LIST>): Promise<void> {
  const client = clientOf(input)
  const { lists, now } = await client.call('GET /api/v1/sources')
  const rows = lists.map((list) => {
    const { service, site, source, endpoints, listedAt, author } = list
    return [`${service}/${site}`, source, String(endpoints.length), age(listedAt, now), author, noteOn(list, now)]
  })
  if (input.json) printJson(lists)
  else print(rows.length === 0 ? 'no sources' : table(['POOL', 'SOURCE', 'ENDPOINTS', 'AGE', 'AUTHOR', 'NOTE'], rows))
}

function noteOn({ endpoints, expiresAt, staleAt, failure }: SourceListBody, now: string): string {
  const held = endpoints.flatMap(({ heldUntil }) => heldUntil ?? [])
  return [
    ...(failure === undefined ? [] : [`failed: ${failure}`]),
    ...(staleAt !== undefined && staleAt <= now ? ['stale'] : []),
    ...(held.length === 0 ? [] : [`${held.length} held until ${printTime(held[0]!)}`]),
    ...(expiresAt === undefined ? [] : [`expires ${printTime(expiresAt)}`]),
  ].join('; ')
}

/** `windrose source retire` */
export async function retireSource(input: InputOf<typeof SOURCE_RETIRE>): Promise<void> {
  const client = clientOf(input)
  const { site, source, json } = input
  const body = await client.call('DELETE /api/v1/sites/{site}/sources/{source}', { site, source, author: userName() })
  if (json) printJson(body)
  if (body.removed.length === 0) {
    throw new CommandFailure(`source ${source} has no endpoints at ${site}: see "windrose source list"`)
  }
  if (!json) print(body.removed.map((id) => `removed ${id}`).join('\n'))
  for (const warning of body.warnings) say(`warning: ${warning}`)
}
