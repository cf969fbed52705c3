import type { FastifyInstance } from 'fastify'
import { ApiError } from '../api-error.ts'

/** Whether requests to this path may bring recorded queries or a configuration. */
export function isUpload(path: string): boolean {
  return path === '/api/v1/simulate' || path === '/api/v1/replay'
}

/** The largest body of a path, in words. */
export function printBodyLimit(path: string): string {
  return isUpload(path) ? `${UPLOAD_MIB} MiB` : `${USUAL_KIB} KiB`
}

/** Gives each route the body limit that it needs. Call it before the routes are added. */
export function limitBodies(server: FastifyInstance): void {
  server.addHook('onRoute', (route) => {
    route.bodyLimit = isUpload(route.url) ? UPLOAD_MIB * 1024 * 1024 : USUAL_KIB * 1024
  })
  const parse = server.getDefaultJsonParser('error', 'error')
  server.addContentTypeParser<Buffer>('application/json', { parseAs: 'buffer' }, (request, body, done) => {
    if (countValues(body) <= VALUES_MAX) return parse(request, body.toString(), done)
    done(new ApiError(413, `the body has more than ${VALUES_MAX} values`))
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
const UPLOAD_MIB = 32
/** Several times an override with the longest reason and author. */
export const USUAL_KIB = 16
const VALUES_MAX = 100_000
