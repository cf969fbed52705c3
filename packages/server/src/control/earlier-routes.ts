import { type OverridesBody, ROUTES, type Route } from '@windrose/api'
import { EARLIER_ROUTES, ROUTES_WITH_EARLIER_FIELDS, readEarlierRequest, withEarlierFields } from '@windrose/migrations'
import type { FastifyInstance, FastifyReply, FastifyRequest, RouteHandlerMethod } from 'fastify'
import { ApiError } from '../core/api-error.ts'
import { urlOf } from '../core/routes.ts'

/**
 * Adds the response fields of release 8ff3baa, and their routes, which call the handlers of today's. Call it before today's routes
 * are added. Fastify does not serialize the status, which is a stream: its route adds the fields itself.
 */
export function addEarlierRoutes(http: FastifyInstance): void {
  const handlers = new Map<string, RouteHandlerMethod>()
  http.addHook('onRoute', ({ method, url, handler }) => void handlers.set(`${method} ${url}`, handler))

  const routes = new Map(ROUTES_WITH_EARLIER_FIELDS.map((key) => [urlOf(key), key]))
  http.addHook('preSerialization', async ({ method, routeOptions }, { statusCode }, body) => {
    const route = routes.get(`${method} ${routeOptions.url}`)
    return route === undefined || statusCode >= 300 ? body : withEarlierFields(route, body)
  })

  /** Answers the same caller as if it had sent the parameters to today's route. */
  function forward(key: string, parameters: object, request: FastifyRequest, reply: FastifyReply): unknown {
    const changed = Object.create(request, { query: { value: parameters }, body: { value: undefined } })
    return handlers.get(urlOf(key))!.call(http, changed, reply)
  }

  for (const route of EARLIER_ROUTES) {
    const today: Route = ROUTES[route.today]
    http.post(
      route.path,
      { config: { needs: ROUTES[route.today].role, touches: today.touches } },
      async (request, reply) => {
        reply.header('deprecation', 'true')
        const read = readEarlierRequest(route, request.body)
        if ('problem' in read) throw new ApiError(400, read.problem)
        const answer = await forward(route.today, read.parameters, request, reply)
        const overrides = async () =>
          ((await forward('GET /api/v1/overrides', {}, request, reply)) as OverridesBody).overrides
        return route.answer?.make(request.body as Record<string, unknown>, overrides) ?? answer
      },
    )
  }
}
