import type { SourceListBody } from '@windrose/api'
import { shownVerdict } from '@windrose/messages'
import {
  CommandFailure,
  ExitCode,
  formatAgeBetween,
  formatColumns,
  print,
  printJson,
  printNote,
  userName,
} from '@windrose/terminal'
import { parseEndpointId, parseEndpointLabel, serviceOfId } from '@windrose/text'
import { clientOf } from '../client/api-options.ts'
import { formatUtcTime, readDurationOption } from '../times.ts'
import type { ENDPOINT_ADD, ENDPOINT_LIST, ENDPOINT_REMOVE, SOURCE_LIST, SOURCE_RETIRE } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'

/** `windrose source list` */
export async function listSources(input: InputOf<typeof SOURCE_LIST>): Promise<void> {
  const client = clientOf(input)
  const { lists, now } = await client.call('GET /api/v1/sources')
  const rows = lists.map((list) => {
    const { service, site, source, endpoints, listedAt, author } = list
    return [
      `${service}/${site}`,
      source,
      String(endpoints.length),
      formatAgeBetween(listedAt, now),
      author,
      noteOn(list, now),
    ]
  })
  if (input.json) printJson(lists)
  else
    print(
      rows.length === 0 ? 'no sources' : formatColumns(['POOL', 'SOURCE', 'ENDPOINTS', 'AGE', 'AUTHOR', 'NOTE'], rows),
    )
}

function noteOn({ endpoints, expiresAt, staleAt, failure }: SourceListBody, now: string): string {
  const held = endpoints.flatMap(({ heldUntil }) => heldUntil ?? [])
  return [
    ...(failure === undefined ? [] : [`failed: ${failure}`]),
    ...(staleAt !== undefined && staleAt <= now ? ['stale'] : []),
    ...(held.length === 0 ? [] : [`${held.length} held until ${formatUtcTime(held[0]!)}`]),
    ...(expiresAt === undefined ? [] : [`expires ${formatUtcTime(expiresAt)}`]),
  ].join('; ')
}

/** `windrose source retire` */
export async function retireSource(input: InputOf<typeof SOURCE_RETIRE>): Promise<void> {
  const client = clientOf(input)
  const { site, source, json } = input
  const body = await client.call('DELETE /api/v1/sites/{site}/sources/{source}', { site, source, author: userName() })
  if (json) printJson(body)
  for (const warning of body.warnings) printNote(`warning: ${warning}`)
  if (body.removed.length === 0) {
    throw new CommandFailure(
      `source ${source} has no endpoints at ${site}${body.warnings.length > 0 ? ' that this command can retire' : ''}: see "windrose source list"`,
    )
  }
  if (!json) print(body.removed.map((id) => `removed ${id}`).join('\n'))
}

const ENDPOINT = '/api/v1/services/{service}/pools/{site}/endpoints/{address}'

/** `windrose endpoint add`. It fails if the endpoint is ignored, or does not get the weight that was asked for. */
export async function addEndpoint(input: InputOf<typeof ENDPOINT_ADD>): Promise<void> {
  const client = clientOf(input)
  const { id, weight = '1', for: span, json } = input
  if (span !== undefined) readDurationOption('--for', span)
  if (!/^\d+$/.test(weight) || Number(weight) > 65_535) {
    throw new CommandFailure(`--weight ${weight}: expected a whole number from 0 to 65535`, ExitCode.usage)
  }
  const request = { ...readEndpoint(id), weight: +weight, for: span, author: userName() }
  const body = await client.call(`PUT ${ENDPOINT}`, request)
  if (input.weight !== undefined && body.ignoredWeight !== undefined) {
    // A renewal stands: an endpoint that serves must not expire because of its weight.
    const isNew = body.added.length > 0
    if (isNew) await client.call(`DELETE ${ENDPOINT}`, { ...readEndpoint(id), author: userName() })
    const outcome = isNew ? `${id} was not added` : `${id} was renewed`
    throw new CommandFailure(`${outcome}: --weight ${weight} has no effect, because ${body.ignoredWeight}`)
  }
  // Only the text tells an ignored endpoint from one that serves with another weight.
  const ignored = body.warnings.find((text) => text.includes(' is ignored: '))
  if (ignored !== undefined) {
    if (json) printJson(body)
    throw new CommandFailure(`${ignored}. It stays listed, and serves once that has changed`)
  }
  const until = body.expiresAt === undefined ? '' : ` until ${formatUtcTime(body.expiresAt)}`
  if (json) printJson(body)
  else print(`${body.added.length > 0 ? 'added' : 'renewed'} ${id}${until}`)
  for (const warning of body.warnings) printNote(`warning: ${warning}`)
}

/** `windrose endpoint remove`. A missing endpoint is no error, because endpoints also expire; one of another source is. */
export async function removeEndpoint(input: InputOf<typeof ENDPOINT_REMOVE>): Promise<void> {
  const client = clientOf(input)
  const { id, json } = input
  const request = { ...readEndpoint(id), author: userName() }
  const body = await client.call(`DELETE ${ENDPOINT}`, request)
  const { removed, kept = [], warnings } = body
  if (json) printJson(body)
  if (removed.length === 0 && kept.length > 0) {
    throw new CommandFailure(`${warnings.join('; ')}. Remove it there, or use "windrose drain"`)
  }
  if (!json) print(removed.length === 0 ? 'nothing to remove' : `removed ${id}`)
  for (const warning of warnings) printNote(`warning: ${warning}`)
}

function readEndpoint(id: string): { service: string; site: string; address: string } {
  const { service, site, endpoint: address } = parseEndpointId(id)
  if (parseEndpointLabel(address).listed !== address || [service, site, address].some((part) => /^\.*$/.test(part))) {
    const message = `invalid endpoint "${id}": expected service/site/address, such as web/fra/192.0.2.12`
    throw new CommandFailure(message, ExitCode.usage)
  }
  return { service, site, address }
}

interface ListedEndpoint {
  readonly id: string
  /** `ignored`: its pool is gone, or somebody else has the address. */
  readonly status: string
  readonly weight: number
  /** Null for the configuration. */
  readonly source: string | null
  readonly expiresAt: string | null
}

/** `windrose endpoint list`: the endpoints of the configuration and of all sources. */
export async function showEndpoints(input: InputOf<typeof ENDPOINT_LIST>): Promise<void> {
  const client = clientOf(input)
  const { pool, json } = input
  const service = pool && serviceOfId(pool)
  const [{ endpoints }, { lists }] = await Promise.all([
    client.call('GET /api/v1/status', { endpoints: 'all', service }),
    client.call('GET /api/v1/sources', { service }),
  ])
  const statuses = new Map(
    endpoints.map((endpoint) => [
      `${endpoint.id} ${endpoint.source}`,
      [json ? endpoint.verdict : shownVerdict(endpoint), ...endpoint.flags].join(' '),
    ]),
  )
  const configured = endpoints.flatMap(({ id, weight, source }): ListedEndpoint | [] =>
    source === undefined ? { id, status: statuses.get(`${id} ${source}`)!, weight, source: null, expiresAt: null } : [],
  )
  const added = lists.flatMap(({ service, site, source, expiresAt, endpoints: own }) =>
    own.map(({ address, weight, standby, heldUntil }): ListedEndpoint => {
      const id = `${service}/${site}/${address}`
      const status = `${statuses.get(`${id} ${source}`) ?? 'ignored'}${standby ? ' standby' : ''}${heldUntil === undefined ? '' : ' held'}`
      return { id, status, weight, source, expiresAt: [heldUntil, expiresAt].sort()[0] ?? null }
    }),
  )
  const listed = [...configured, ...added]
    .filter(({ id }) => pool === undefined || `${id}/`.startsWith(`${pool}/`))
    .sort((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }))
  const rows = listed.map(({ id, status, weight, source, expiresAt }) => [
    ...[id, status, String(weight), source ?? 'configuration'],
    expiresAt === null ? '-' : formatUtcTime(expiresAt),
  ])
  if (json) printJson(listed)
  else
    print(
      rows.length === 0 ? 'no endpoints' : formatColumns(['ENDPOINT', 'STATUS', 'WEIGHT', 'SOURCE', 'EXPIRES'], rows),
    )
}
