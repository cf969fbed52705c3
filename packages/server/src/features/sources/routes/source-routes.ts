import { listKey, WHOLE_SITE } from '@windrose/fleet'
import { printAddress, readAddress } from '@windrose/ip'
import { findOpenPool } from '@windrose/snapshot'
import { printableText } from '@windrose/text'
import type { FastifyError, FastifyInstance, FastifyRequest } from 'fastify'
import { authorOf } from '../../../control/access/caller.ts'
import { findExcess, refuseExcess } from '../../../control/access/token-limits.ts'
import { addRoute, urlOf } from '../../../control/add-route.ts'
import { ApiError } from '../../../control/api-error.ts'
import { explainError } from '../../../control/explain-error.ts'
import type { RunningParts } from '../../../running-parts.ts'
import { listSources } from './list-sources.ts'
import { givenEndpoints, replacePool } from './replace-lists.ts'
import { replaceSite, retireSource } from './replace-site.ts'

const POOL = '/api/v1/services/{service}/pools/{site}'
const LIST = `${POOL}/sources/{source}` as const
const ENDPOINT = `${POOL}/endpoints/{address}` as const
const SITE = '/api/v1/sites/{site}/sources/{source}'

/** The routes by which callers list endpoints. */
export function addSourceRoutes(server: FastifyInstance, parts: RunningParts): void {
  const urls = new Set([LIST, ENDPOINT, SITE].map(urlOf))
  server.addHook('onRequest', async (request) => {
    if (urls.has(request.routeOptions.url ?? '')) assumeJson(request)
  })
  server.addHook('onError', async (request, _reply, error) => noteGarbage(parts, request, error))

  addRoute(server, 'GET /api/v1/sources', async (asked) => listSources(parts, asked))

  addRoute(server, `PUT ${LIST}`, async ({ endpoints, for: forMs, force: isForced, ...list }, _reply, caller) =>
    replacePool(parts, caller, { ...list, endpoints: givenEndpoints(endpoints), forMs, isForced }),
  )

  addRoute(server, `DELETE ${LIST}`, async (list, _reply, caller) => {
    refuseReserved(caller, list.source)
    return replacePool(parts, caller, { ...list, endpoints: [], isForced: true })
  })

  addRoute(server, `PUT ${ENDPOINT}`, async ({ address: text, weight, for: forMs, ...pool }, _reply, caller) => {
    const { address, source } = readEndpoint(text)
    return replacePool(parts, caller, { ...pool, source, endpoints: [{ address, weight }], forMs })
  })

  addRoute(server, `DELETE ${ENDPOINT}`, async ({ address: text, ...pool }, _reply, caller) => {
    const { address, source } = readEndpoint(text)
    refuseExcess(caller, { addresses: [address] })
    return replacePool(parts, caller, { ...pool, source, endpoints: [], isForced: true }, address)
  })

  addRoute(server, `PUT ${SITE}`, async (asked, _reply, caller) => replaceSite(parts, caller, asked))

  addRoute(server, `DELETE ${SITE}`, async (asked, _reply, caller) => {
    refuseReserved(caller, asked.source)
    return retireSource(parts, caller, asked)
  })
}

/** Each endpoint is a source of its own, so that machines never overwrite each other. */
function readEndpoint(text: string): { readonly address: string; readonly source: string } {
  const octets = readAddress(text)
  if (octets === undefined) {
    throw new ApiError(400, `invalid endpoint ${JSON.stringify(text)}: expected an IP address without a port`)
  }
  const address = printAddress(octets)
  return { address, source: `endpoint:${address}` }
}

function refuseReserved(caller: FastifyRequest['caller'], source: string): void {
  if (caller?.role !== 'register' || !source.includes(':')) return
  throw new ApiError(403, `"${caller.name}" has the role register; removing the source ${source} needs operate`)
}

/** `curl -d` calls every body a form. A form of another site cannot send a token, so with one the type does not matter. */
function assumeJson({ caller, raw: { headers } }: FastifyRequest): void {
  if (caller?.by !== 'token') return
  const hasBody = headers['transfer-encoding'] !== undefined || Number(headers['content-length']) > 0
  if (hasBody) headers['content-type'] = 'application/json'
  else delete headers['content-type']
}

/** A source that sends garbage keeps its last list. Its operator may not read the response, so it becomes a problem too. */
function noteGarbage({ sources, served, fleet }: RunningParts, request: FastifyRequest, error: FastifyError): void {
  const { method, routeOptions, params, caller } = request
  if (method !== 'PUT' || caller === undefined || !routeOptions.url?.endsWith('/sources/*')) return
  const { status, detail } = explainError(error, request)
  const { service, site, '*': source } = params as { service?: string; site: string; '*': string }
  if (![400, 413, 415, 429].includes(status) || !/^[\w.-]{1,63}$/.test(source)) return
  const list = { service: service ?? WHOLE_SITE, site, source }
  const addresses = fleet.sources.get(listKey(list))?.endpoints.map(({ address }) => address) ?? []
  if (findExcess(caller, { service, site, source, addresses }) !== undefined) return
  const { configuration } = served.current.compiled
  const exists =
    service === undefined
      ? configuration.sites.some(({ name }) => name === site)
      : !('problem' in findOpenPool(configuration, service, site))
  if (exists) sources.fail(list, printableText(detail, 300), authorOf(caller, undefined))
}
