import { connectionShares, descriptorLimit } from '@windrose/answering'
import type { Role } from '@windrose/api'
import {
  type FastifyError,
  type FastifyInstance,
  type FastifyReply,
  type FastifyRequest,
  type FastifyServerOptions,
  fastify,
} from 'fastify'
import { addChallengeRoutes } from '../features/acme/acme.ts'
import { addAlertsRoute } from '../features/alerts/alerts-route.ts'
import { addDrillRoutes } from '../features/drills/drill-routes.ts'
import { addHistoryRoutes } from '../features/history/history-routes.ts'
import { addOverrideRoutes } from '../features/overrides/override-routes.ts'
import { addPushRoute } from '../features/pushes/pushes.ts'
import { addReloadRoute } from '../features/reload/reload.ts'
import { addRolloutRoutes } from '../features/rollouts/rollout-routes.ts'
import { addSourceRoutes } from '../features/sources/routes/source-routes.ts'
import { addEventsRoute } from '../features/status/events-route.ts'
import { addServiceRoutes } from '../features/status/service-routes.ts'
import { addStatusRoute } from '../features/status/status-route.ts'
import { addClientsRoute } from '../features/traffic/clients-route.ts'
import { addTrafficRoute } from '../features/traffic/traffic-route.ts'
import { addPlanRoute } from '../features/what-if/plan-route.ts'
import { addWhatIfRoutes } from '../features/what-if/what-if-routes.ts'
import { addZoneRoutes } from '../features/zones/zone-routes.ts'
import { collectMetrics } from '../metrics/collect-metrics.ts'
import type { RunningParts } from '../running-parts.ts'
import type { Caller } from './access/caller.ts'
import { type GuardRules, guard } from './access/guard.ts'
import { limitBodies, USUAL_KIB } from './access/limit-bodies.ts'
import { limitCallers } from './access/limit-callers.ts'
import { findRoute } from './add-route.ts'
import { ApiError, composeError } from './api-error.ts'
import { explainError } from './explain-error.ts'
import { HTTP_OPTIONS } from './http-options.ts'
import { addEarlierRoutes } from './routes/earlier.ts'
import { addPageRoutes } from './routes/page.ts'
import { addSessionRoutes } from './routes/session.ts'
import { addWatchRoutes } from './routes/watch.ts'

/** Creates the control API (docs/control-api.md). It does not listen yet. */
export function createControlServer(
  parts: RunningParts,
  rules: GuardRules,
  tls?: { readonly cert: Buffer; readonly key: Buffer },
): FastifyInstance {
  const options = {
    ...HTTP_OPTIONS,
    bodyLimit: USUAL_KIB * 1024,
    // A service may be named after a host.
    routerOptions: { maxParamLength: 255 },
    // Use our error body for undecodable paths too.
    frameworkErrors: (error: FastifyError, _request: unknown, reply: FastifyReply) => {
      reply.code(400).type(PROBLEM).send(composeError(400, error.message))
    },
  } satisfies FastifyServerOptions
  const server =
    tls === undefined ? fastify(options) : (fastify({ ...options, https: tls }) as unknown as FastifyInstance)
  server.decorateRequest('caller', undefined)
  const admit = ({ method, headers, routeOptions, params, socket }: FastifyRequest): Caller | undefined => {
    const route = findRoute(method, routeOptions.url)
    const { check } = params as { readonly check?: string }
    const needs =
      route !== undefined || PAGE_URLS.has(routeOptions.url) ? route?.role : (routeOptions.config.needs ?? 'read')
    return guard({ method, headers, remote: socket.remoteAddress ?? '', needs, check }, rules)
  }
  server.addHook('onRequest', async (request) => {
    request.caller = admit(request)
  })
  // A body may take half a minute to arrive, and the token may end meanwhile.
  server.addHook('preHandler', async (request) => {
    if (request.body !== undefined) admit(request)
  })
  limitCallers(server, connectionShares(descriptorLimit()).control)
  limitBodies(server)
  server.addHook('onSend', async (_request, reply) => {
    if (!reply.hasHeader('cache-control')) reply.header('cache-control', 'no-store')
    reply.header('x-content-type-options', 'nosniff')
  })
  server.setErrorHandler<FastifyError>((error, request, reply) => {
    const { status, detail } = explainError(error, request)
    if (status >= 500 && !(error instanceof ApiError))
      parts.log.error(
        { event: 'request_failed', err: error, path: request.url },
        `request failed: ${request.method} ${request.url}`,
      )
    if (status === 401) reply.header('www-authenticate', 'Bearer')
    const problems = error instanceof ApiError ? error.problems : undefined
    reply
      .code(status)
      .type(PROBLEM)
      .send(composeError(status, detail, problems))
  })
  server.setNotFoundHandler((request, reply) => {
    reply
      .code(404)
      .type(PROBLEM)
      .send(composeError(404, `no such path: ${request.method} ${request.url.slice(0, 200)}`))
  })

  addEarlierRoutes(server)
  addWatchRoutes(server, {
    readiness: () => parts.readiness.waitingFor(),
    metrics: () => collectMetrics(parts),
  })
  server.get('/api/v1/openapi.json', async () => {
    // Loaded on the first request, so that the server starts faster.
    const { describeApi } = await import('./describe-api.ts')
    return describeApi()
  })
  addPageRoutes(server)
  addSessionRoutes(server, parts, rules)
  addStatusRoute(server, parts)
  addEventsRoute(server, parts, admit)
  addClientsRoute(server, parts)
  addServiceRoutes(server, parts)
  addHistoryRoutes(server, parts)
  addTrafficRoute(server, parts)
  addOverrideRoutes(server, parts)
  addDrillRoutes(server, parts)
  addPushRoute(server, parts)
  addAlertsRoute(server, parts)
  addSourceRoutes(server, parts)
  addChallengeRoutes(server, parts)
  addReloadRoute(server, parts)
  addRolloutRoutes(server, parts)
  addZoneRoutes(server, parts)
  addWhatIfRoutes(server, parts)
  addPlanRoute(server, parts)
  return server
}

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The role that a route needs, if it is not one of today's API. */
    needs?: Role
  }
  interface FastifyRequest {
    /** The authenticated caller, if any. */
    caller: Caller | undefined
  }
}

/** The dashboard page itself contains no data, so it needs no role. */
const PAGE_URLS = new Set<string | undefined>(['/', '/assets/:file'])

const PROBLEM = 'application/problem+json; charset=utf-8'
