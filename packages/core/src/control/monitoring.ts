import { Readable } from 'node:stream'
import type { ReadyBody } from '@windrose/api'
import type { Clock } from '@windrose/system'
import { type FastifyInstance, type FastifyRequest, fastify } from 'fastify'
import { composeError } from '../api-error.ts'
import { type MetricFamily, streamMetrics } from '../metrics/format-metrics.ts'
import { HTTP_OPTIONS } from './http-options.ts'

/** A server, an agent or a controller, as supervisors and Prometheus see it. */
export interface Monitored {
  /** What is missing, in sentences; empty when it is ready. */
  readonly readiness: (request: FastifyRequest) => readonly string[]
  readonly metrics: () => readonly MetricFamily[]
}

/** Adds /livez, /readyz and /metrics. */
export function addMonitoringRoutes(http: FastifyInstance, { readiness, metrics }: Monitored, clock: Clock): void {
  http.get('/livez', async () => ({ alive: true }))
  http.get('/readyz', async (request, reply): Promise<ReadyBody> => {
    const waitingFor = readiness(request)
    const ready = waitingFor.length === 0
    reply.code(ready ? 200 : 503)
    return { ready, waitingFor }
  })
  http.get<{ Querystring: { endpoints?: string } }>('/metrics', async ({ query }, reply) => {
    reply.type('text/plain; version=0.0.4; charset=utf-8')
    const isWanted = ({ isPerEndpoint = false }: MetricFamily): boolean => !isPerEndpoint || query.endpoints !== 'off'
    return Readable.from(streamMetrics(metrics().filter(isWanted), clock))
  })
}

/** A public read-only HTTP server with only these routes. It does not listen yet. */
export function createMonitoringServer(monitored: Monitored, clock: Clock): FastifyInstance {
  const http = fastify(HTTP_OPTIONS)
  http.addHook('onSend', async (_request, reply) => {
    reply.header('cache-control', 'no-store').header('x-content-type-options', 'nosniff')
  })
  http.setNotFoundHandler((request, reply) => {
    const detail = `no such path: ${request.method} ${request.url.slice(0, 200)}; expected /metrics, /livez or /readyz`
    reply.code(404).type('application/problem+json; charset=utf-8').send(composeError(404, detail))
  })
  addMonitoringRoutes(http, monitored, clock)
  return http
}
