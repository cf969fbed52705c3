import type { FastifyInstance } from 'fastify'
import { addRoute } from '../../control/add-route.ts'
import type { RunningParts } from '../../running-parts.ts'

export function addTrafficRoute(server: FastifyInstance, { traffic }: Pick<RunningParts, 'traffic'>): void {
  addRoute(server, 'GET /api/v1/traffic', async (asked) => traffic.read(asked))
}
