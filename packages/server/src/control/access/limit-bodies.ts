import type { FastifyInstance } from 'fastify'
import { ApiError } from '../api-error.ts'

/** Whether requests to this path may bring recorded queries or a configuration. */
export function isUpload(path: string): boolean {
  return path === '/api/v1/simulate' || path === '/api/v1/replay' || path === '/api/v1/plan'
}

/** Whether requests to this path may bring all lists of a site. */
export function isSiteListing(path: string): boolean {
  return path.startsWith('/api/v1/sites/')
}

/** The largest body of a path, in words. */
export function printBodyLimit(path: string): string {
  const kib = limitKib(path)
  return kib >= 1024 ? `${kib / 1024} MiB` : `${kib} KiB`
}

function limitKib(path: string): number {
  if (isUpload(path)) return UPLOAD_KIB
  if (path === '/api/v1/rollouts') return UPLOAD_KIB
  if (isSiteListing(path)) return SITE_KIB
  return path.endsWith('/sources/*') ? LIST_KIB : USUAL_KIB
}

/** Gives each route the body limit that it needs. Call it before the routes are added. A body is read after its caller is admitted. */
export function limitBodies(server: FastifyInstance): void {
  server.addHook('onRoute', (route) => {
    route.bodyLimit = limitKib(route.url) * 1024
  })
  const parse = server.getDefaultJsonParser('error', 'error')
  server.addContentTypeParser<Buffer>('application/json', { parseAs: 'buffer' }, (request, body, done) => {
    const max = isSiteListing(request.routeOptions.url ?? '') ? SITE_VALUES_MAX : VALUES_MAX
    if (countValues(body) <= max) return parse(request, body.toString(), done)
    done(new ApiError(413, `the body has more than ${max} values`))
  })
}

/**
 * An upper bound of the number of values in a JSON text. A long string is cheap, but millions of empty objects would take thirty
 * times their size, and stop the main thread for seconds.
 */
export function countValues(json: Uint8Array): number {
  let count = 1
  let isInString = false
  for (let i = 0; i < json.length; i++) {
    const octet = json[i]
    if (octet === QUOTE) isInString = !isInString
    else if (isInString) i += octet === BACKSLASH ? 1 : 0
    else if (octet === COMMA || octet === BRACKET || octet === BRACE) count++
  }
  return count
}

const [QUOTE, BACKSLASH, COMMA, BRACKET, BRACE] = Buffer.from('"\\,[{')

/** Enough for half a million recorded queries. */
const UPLOAD_KIB = 32 * 1024
/** 10,000 lists with long host names, and 50,000 endpoints with weights. */
const SITE_KIB = 8 * 1024
const SITE_VALUES_MAX = 250_000
/** A thousand endpoints. */
const LIST_KIB = 1024
/** Several times an override with the longest reason and author. */
export const USUAL_KIB = 16
const VALUES_MAX = 100_000
