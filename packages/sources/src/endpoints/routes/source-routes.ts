import type { SourceListBody, SourcesBody } from '@windrose/api'
import { ApiError, authorOf, explainApiError, findExcess, formatTime, refuseExcess, toFastifyUrl } from '@windrose/core'
import { formatAddress, readAddress } from '@windrose/ip'
import { findOpenPool } from '@windrose/snapshot'
import { printableText } from '@windrose/text'
import type { FastifyError, FastifyRequest } from 'fastify'
import { isOwnList } from '../list-owners.ts'
import { answeredHeldOf, type ListState } from '../lists/list-state.ts'
import { latestReport, reportKey, reportService } from '../lists/site-report.ts'
import { type ListedEndpoint, listKey } from '../lists/source-list.ts'
import type { WithSources } from '../source-writer.ts'
import { explainWeight, givenEndpoints, isOperator, replacePool } from './replace-lists.ts'
import { replaceSite, retireSiteSource } from './replace-site.ts'

const POOL = '/api/v1/services/{service}/pools/{site}'
const LIST = `${POOL}/sources/{source}` as const
const ENDPOINT = `${POOL}/endpoints/{address}` as const
const SITE = '/api/v1/sites/{site}/sources/{source}'

/** The routes by which callers list endpoints. */
export function addSourceRoutes(server: WithSources): void {
  const { routes } = server
  const urls = new Set([LIST, ENDPOINT, SITE].map(toFastifyUrl))
  routes.addHttp((http) => {
    http.addHook('onRequest', async (request) => {
      if (urls.has(request.routeOptions.url ?? '')) assumeJson(request)
    })
    http.addHook('onError', async (request, _reply, error) => noteGarbage(server, request, error))
  })

  routes.add('GET /api/v1/sources', async (asked) => listSources(server, asked))

  routes.add(`PUT ${LIST}`, async ({ endpoints, for: forMs, force: isForced, ...list }, { caller }) =>
    replacePool(server, caller, { ...list, endpoints: givenEndpoints(endpoints), forMs, isForced }),
  )

  routes.add(`DELETE ${LIST}`, async (list, { caller }) => {
    refuseReserved(caller, list.source)
    return replacePool(server, caller, { ...list, endpoints: [], isForced: true, isOfAnyOwner: isOperator(caller) })
  })

  routes.add(`PUT ${ENDPOINT}`, async ({ address: text, weight, for: forMs, ...pool }, { caller }) => {
    const { address, source } = readEndpoint(text)
    const body = await replacePool(server, caller, { ...pool, source, endpoints: [{ address, weight }], forMs })
    const ignoredWeight = weight === undefined ? undefined : explainWeight(server, pool, { address, weight })
    return { ...body, ...(ignoredWeight !== undefined && { ignoredWeight }) }
  })

  routes.add(`DELETE ${ENDPOINT}`, async ({ address: text, ...pool }, { caller }) => {
    const { address, source } = readEndpoint(text)
    refuseExcess(server.served.current.compiled.configuration, caller, { addresses: [address] })
    return replacePool(
      server,
      caller,
      { ...pool, source, endpoints: [], isForced: true, isOfAnyOwner: isOperator(caller) },
      address,
    )
  })

  routes.add(`PUT ${SITE}`, async (asked, { caller }) => replaceSite(server, caller, asked))

  routes.add(`DELETE ${SITE}`, async (asked, { caller }) => {
    refuseReserved(caller, asked.source)
    return retireSiteSource(server, caller, asked)
  })
}

/** Each endpoint is a source of its own, so that machines never overwrite each other. */
function readEndpoint(text: string): { readonly address: string; readonly source: string } {
  const octets = readAddress(text)
  if (octets === undefined) {
    throw new ApiError(400, `invalid endpoint ${JSON.stringify(text)}: expected an IP address without a port`)
  }
  const address = formatAddress(octets)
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
function noteGarbage(server: WithSources, request: FastifyRequest, error: FastifyError): void {
  const { sources, served } = server
  const { method, routeOptions, params, caller } = request
  if (method !== 'PUT' || caller === undefined || !routeOptions.url?.endsWith('/sources/*')) return
  const { status, detail } = explainApiError(error, request)
  const { service, site, '*': source } = params as { service?: string; site: string; '*': string }
  if (![400, 413, 415, 429].includes(status) || !/^[\w.-]{1,63}$/.test(source)) return
  const author = authorOf(caller, undefined)
  const list = { service: service ?? reportService(author), site, source }
  const known = sources.registry.get(listKey(list))
  const addresses = known?.endpoints.map(({ address }) => address) ?? []
  const { configuration } = served.current.compiled
  if (findExcess(configuration, caller, { service, site, source, addresses }) !== undefined) return
  if (addresses.length > 0 && !isOwnList(known, author)) return
  const exists =
    service === undefined
      ? configuration.sites.some(({ name }) => name === site)
      : !('problem' in findOpenPool(configuration, service, site))
  if (exists) sources.failures.set(list, printableText(detail, 300), { author })
}

/** The lists that have endpoints, by service, site and source. */
function listSources(
  { sources, host }: WithSources,
  only: { readonly service?: string | undefined; readonly site?: string | undefined },
): SourcesBody {
  const timeMs = host.clock.wallMs()
  const failures = sources.failures.all
  const { offsetMs } = sources.registry.clock
  const lists = sources.registry.inForce.flatMap((state): SourceListBody[] => {
    const { list, listed } = state
    const { service, site, source, author, server } = list
    const { listedAt, expiresAt, ...own } = timesOf(state, offsetMs, timeMs)
    const present = [...listed, ...heldOf(state, offsetMs)]
    if (present.length === 0 || (only.service ?? service) !== service || (only.site ?? site) !== site) return []
    // A source that lists a whole site renews only this entry while its lists stay the same.
    const ofSite = latestReport(sources.registry, list)
    const whole = ofSite && timesOf(ofSite, offsetMs, timeMs)
    const staleAt = own.staleAt ?? whole?.staleAt
    const failure = (failures.get(listKey(list)) ?? failures.get(reportKey(list)))?.reason
    const endpoints = present.map(({ address, weight = 1, standby, ready, heldUntil }) => ({
      address,
      weight,
      ...(standby && { standby }),
      ...(ready === false && { ready }),
      ...(heldUntil === undefined ? {} : { heldUntil: formatTime(heldUntil) }),
    }))
    return [
      {
        ...{ service, site, source, endpoints, author, server },
        listedAt: formatTime(Math.max(listedAt, whole?.listedAt ?? 0)),
        ...(expiresAt === undefined ? {} : { expiresAt: formatTime(expiresAt) }),
        ...(staleAt === undefined ? {} : { staleAt: formatTime(staleAt) }),
        ...(failure === undefined ? {} : { failure }),
      },
    ]
  })
  return { now: formatTime(timeMs), lists: lists.sort((a, b) => (listKey(a) < listKey(b) ? -1 : 1)) }
}

/**
 * The times of a list as its server wrote them. If this server's clock contradicts them, they are counted from when it first saw
 * the list, as it does itself.
 */
function timesOf(
  { list, seenAt }: ListState,
  offsetMs: number,
  timeMs: number,
): Record<'expiresAt' | 'staleAt', number | undefined> & { listedAt: number } {
  const { writtenAt, expiresAt, staleAt, hasLapsed } = list
  const lateMs = seenAt + offsetMs - writtenAt
  const endsEarly = [expiresAt, staleAt].some((time) => time !== undefined && time <= timeMs && time + lateMs > timeMs)
  const shiftMs = lateMs < -SKEW_MS || (lateMs > SKEW_MS && endsEarly) ? lateMs : 0
  return {
    listedAt: writtenAt + shiftMs,
    expiresAt: hasLapsed ? undefined : expiresAt && expiresAt + shiftMs,
    staleAt: staleAt && staleAt + shiftMs,
  }
}

/** With the end that the list names, so that all servers show the same, unless this server's is really another. */
function heldOf(state: ListState, offsetMs: number): readonly ListedEndpoint[] {
  const named = new Map(state.list.endpoints.map(({ address, heldUntil }) => [address, heldUntil]))
  return answeredHeldOf(state).map((endpoint) => {
    const own = endpoint.until + offsetMs
    const written = named.get(endpoint.address) ?? 0
    return { ...endpoint, heldUntil: Math.abs(own - written) < SKEW_MS ? written : own }
  })
}

const SKEW_MS = 10_000
