import { Readable } from 'node:stream'
import type { ReadyBody } from '@windrose/api'
import type { FastifyInstance } from 'fastify'
import { type MetricFamily, streamMetrics } from '../metrics/print-metrics.ts'

/** Routes for supervisors and Prometheus, in servers and agents: liveness, readiness and metrics. */
export function addWatchRoutes(server: FastifyInstance, { readiness, metrics }: WatchParts): void {
  server.get('/livez', async () => ({ alive: true }))
  server.get('/readyz', async (_request, reply): Promise<ReadyBody> => {
    const waitingFor = readiness()
    const ready = waitingFor.length === 0
    reply.code(ready ? 200 : 503)
    return { ready, waitingFor }
  })
  server.get<{ Querystring: { endpoints?: string } }>('/metrics', async ({ query }, reply) => {
    reply.type('text/plain; version=0.0.4; charset=utf-8')
    const isWanted = ({ isPerEndpoint = false }: MetricFamily): boolean => !isPerEndpoint || query.endpoints !== 'off'
    return Readable.from(streamMetrics(metrics().filter(isWanted)))
  })
}

export interface WatchParts {
  /** What is missing, in sentences; empty when it is ready. */
  readonly readiness: () => readonly string[]
  readonly metrics: () => readonly MetricFamily[]
}
