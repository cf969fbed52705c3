import { Readable } from 'node:stream'
import { setImmediate } from 'node:timers/promises'
import { ROUTES, readRequest } from '@windrose/api'
import { addEarlierFields, withEarlierFields } from '@windrose/compat'
import type { FastifyInstance } from 'fastify'
import { ApiError } from '../../control/api-error.ts'
import { printControl } from '../../control/print-values.ts'
import { type EndpointChoice, listEndpoints } from './endpoints.ts'
import { buildSummary, type StatusParts } from './summary.ts'

export function addStatusRoute(server: FastifyInstance, parts: StatusParts): void {
  server.get('/api/v1/status', async ({ query, socket }, reply) => {
    const read = readRequest(ROUTES['GET /api/v1/status'].input, query as object)
    if ('problem' in read) throw new ApiError(400, read.problem)
    const { endpoints, service, verdict } = read.value
    const { services } = parts.served.current.compiled.configuration
    if (service !== undefined && !services.some(({ name }) => name === service)) {
      throw new ApiError(404, `no service "${service.slice(0, 100)}"`)
    }
    reply.type('application/json; charset=utf-8')
    const choice = { service, verdict, limit: LIMITS[endpoints] }
    return Readable.from(streamStatus(parts, printControl(socket), choice))
  })
}

/** The maximum number of listed endpoints. A hundred thousand take a second of the main thread. */
const LIMITS = { some: 1000, all: Number.POSITIVE_INFINITY, off: 0 } as const

/**
 * Prints the status as JSON in pieces, and lets other work run between them: a hundred thousand endpoints take a second, and
 * health and snapshots must not wait that long.
 */
async function* streamStatus(parts: StatusParts, control: string, choice: EndpointChoice): AsyncGenerator<string> {
  const { listed, leftOut } = listEndpoints(parts, choice)
  const summary = withEarlierFields('GET /api/v1/status', buildSummary(parts, control))
  let text = `${JSON.stringify({ ...summary, endpointsLeftOut: leftOut }).slice(0, -1)},"endpoints":[`
  let separator = ''
  let end = performance.now() + PIECE_MS
  for (const endpoint of listed) {
    text += separator + JSON.stringify(addEarlierFields('EndpointBody', endpoint))
    separator = ','
    if (performance.now() < end) continue
    yield text
    text = ''
    await setImmediate()
    end = performance.now() + PIECE_MS
  }
  yield `${text}]}`
}

const PIECE_MS = 5
