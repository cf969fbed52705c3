import { teamOfAuthor } from '@windrose/system'
import { type Fields, isFields } from '../fields.ts'

/**
 * Upgrades the list of a source from a store or from `sources.jsonl`. Lines of that journal have no format, so this returns a list of
 * today unchanged, and also whatever is not a list.
 */
export function upgradeSourceList(list: unknown): unknown {
  if (!isFields(list) || typeof list['author'] !== 'string' || !Array.isArray(list['endpoints'])) return list
  const { service, source, at, writtenAt, since, content, author, endpoints } = list
  // 0.4.0 wrote the site reports of all owners under `*`.
  const team = service === '*' ? teamOfAuthor(author) : undefined
  const isUpdated = typeof source === 'string' && source.startsWith('update:')
  // 0.2.0 wrote none of the other fields. Later releases kept its endpoints as they were when they added others.
  const added: Fields = {
    ...(team !== undefined && { service: `*:${team}` }),
    ...(writtenAt === undefined && { writtenAt: at }),
    ...(writtenAt === undefined && list['expiresAt'] !== undefined && { mayHaveLapsed: true }),
    ...(since === undefined && endpoints.length > 0 && { since: endpoints.map(() => 0) }),
    ...(content === undefined && readContent(author)),
    ...(isUpdated && endpoints.some(lacksTtl) && { endpoints: endpoints.map(withTtl) }),
  }
  return Object.keys(added).length === 0 ? list : { ...list, ...added }
}

/** The file of a list and the time of its content were only in the author: `targets.json of 2026-01-02T03:04:05.678Z`. */
function readContent(author: string): Fields | undefined {
  const [, file, time = ''] = /^(.*) of (.{24})$/s.exec(author) ?? []
  const at = Date.parse(time)
  return file === undefined || Number.isNaN(at) ? undefined : { content: { file, at } }
}

function lacksTtl(endpoint: unknown): endpoint is Fields {
  return isFields(endpoint) && endpoint['ttl'] === undefined && endpoint['heldUntil'] === undefined
}

function withTtl(endpoint: unknown): unknown {
  return lacksTtl(endpoint) ? { ...endpoint, ttl: USUAL_TTL } : endpoint
}

/** The default of Terraform and Ansible, in seconds. */
const USUAL_TTL = 3600
