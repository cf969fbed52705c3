import type { ParsedInput } from '@windrose/api'
import type { Name } from '@windrose/dns'
import type { ClientQuestion } from './explain.ts'
import type { AreaQuestion } from './explain-area/explain-area.ts'

/** The question of a client, or of all clients of an area. `qname` is the requested name, or the default one. */
export function questionOfRequest(
  { type: qtype, client, resolver, classes = 10, code }: ParsedInput<'GET /api/v1/explain'>,
  qname: Name,
): ClientQuestion | AreaQuestion {
  if (code !== undefined) {
    const { prefix, isResolver } = code
    return isResolver ? { qname, qtype, resolver: prefix.address } : { qname, qtype, resolver, client: prefix }
  }
  const asked = { qname, qtype, resolver }
  if (client === undefined) return asked
  return client.kind === 'prefix' ? { ...asked, client: client.prefix } : { ...asked, area: client, classes }
}
