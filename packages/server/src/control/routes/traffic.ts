import type { FastifyInstance } from 'fastify'
import type { RunningParts } from '../../running-parts.ts'
import { addRoute } from '../add-route.ts'

export function addTrafficRoute(server: FastifyInstance, { traffic }: Pick<RunningParts, 'traffic'>): void {
  addRoute(server, 'GET /api/v1/traffic', async (asked) => traffic.read(asked))
}
