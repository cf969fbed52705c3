import type { FastifyInstance } from 'fastify'
import { ApiError } from '../../api-error.ts'
import { findRoute } from '../../routes.ts'

/** A body limit in words. */
export function formatBodyLimit(octets: number): string {
  const kib = octets / 1024
  return kib >= 1024 ? `${kib / 1024} MiB` : `${kib} KiB`
}

/** Gives each route the body limit that it needs. Call it before the routes are added. A body is read after its caller is admitted. */
export function limitBodies(http: FastifyInstance): void {
  http.addHook('onRoute', (route) => {
    route.bodyLimit = (findRoute(String(route.method), route.url)?.maxBodyKib ?? USUAL_KIB) * 1024
  })
  const parse = http.getDefaultJsonParser('error', 'error')
  http.addContentTypeParser<Buffer>('application/json', { parseAs: 'buffer' }, (request, body, done) => {
    // Some clients name the type in every request, also without a body.
    if (body.length === 0) return done(null, undefined)
    const max = findRoute(request.method, request.routeOptions.url)?.maxBodyValues ?? VALUES_MAX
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

/** The usual size limit of a body: several times an override with the longest reason and author. */
export const USUAL_KIB = 16
const VALUES_MAX = 100_000
