import { type FastifyInstance, fastify } from 'fastify'
import { composeError } from './api-error.ts'
import { HTTP_OPTIONS } from './http-options.ts'
import { addWatchRoutes, type WatchParts } from './watch-routes.ts'

/** A public read-only HTTP server for /metrics, /livez and /readyz. It does not listen yet. */
export function createWatchServer(watched: WatchParts): FastifyInstance {
  const server = fastify(HTTP_OPTIONS)
  server.addHook('onSend', async (_request, reply) => {
    reply.header('cache-control', 'no-store').header('x-content-type-options', 'nosniff')
  })
  server.setNotFoundHandler((request, reply) => {
    const detail = `no such path: ${request.method} ${request.url.slice(0, 200)}; expected /metrics, /livez or /readyz`
    reply.code(404).type('application/problem+json; charset=utf-8').send(composeError(404, detail))
  })
  addWatchRoutes(server, watched)
  return server
}
