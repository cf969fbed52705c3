import type { RouteSpec } from '@windrose/api'
import type { Role } from '@windrose/system'
import {
  type FastifyError,
  type FastifyInstance,
  type FastifyReply,
  type FastifyRequest,
  type FastifyServerOptions,
  fastify,
} from 'fastify'
import { ApiError, composeError } from '../api-error.ts'
import type { Caller } from '../routes.ts'
import { findRoute } from '../routes.ts'
import type { Server } from '../server.ts'
import { tokenFile } from './access/grants.ts'
import { type GuardRules, guard, mayRead } from './access/guard.ts'
import { limitBodies, USUAL_KIB } from './access/limit-bodies.ts'
import { limitCallers } from './access/limit-callers.ts'
import { addSessionRoutes } from './access/session-routes.ts'
import { explainApiError } from './explain-error.ts'
import { HTTP_OPTIONS } from './http-options.ts'
import { addMonitoringRoutes } from './monitoring.ts'
import { addPageRoutes } from './page-routes.ts'
import { sendHeadersEarly } from './send-headers-early.ts'

/** Creates the control API (docs/control-api.md), whose callers share so many `connections`. It does not listen yet. */
export function createControlServer(
  server: Server,
  rules: GuardRules,
  connections: number,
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
  const http =
    tls === undefined
      ? fastify({ ...options, http: HEADER_LIMIT })
      : (fastify({ ...options, https: { ...tls, ...HEADER_LIMIT } }) as unknown as FastifyInstance)
  http.decorateRequest('caller', undefined)
  const admit = ({ method, headers, routeOptions, params, socket, raw }: FastifyRequest): Caller | undefined => {
    const route = findRoute(method, routeOptions.url)
    const { check, team } = params as { readonly check?: string; readonly team?: string }
    const needs =
      route !== undefined || PAGE_URLS.has(routeOptions.url) ? route?.role : (routeOptions.config.needs ?? 'read')
    const { touches } = route ?? routeOptions.config
    const shown = { headers, rawHeaders: raw.rawHeaders, remote: socket.remoteAddress ?? '' }
    return guard({ ...shown, method, needs, check, touches, team }, rules)
  }
  http.decorate('admit', admit)
  http.addHook('onRequest', async (request) => {
    request.caller = admit(request)
  })
  // A body may take half a minute to arrive, and the token may end meanwhile.
  http.addHook('preHandler', async (request) => {
    if (request.body !== undefined) admit(request)
  })
  limitCallers(http, connections)
  limitBodies(http)
  http.addHook('onSend', async (_request, reply) => {
    if (!reply.hasHeader('cache-control')) reply.header('cache-control', 'no-store')
    reply.header('x-content-type-options', 'nosniff')
  })
  sendHeadersEarly(http, server.host.clock)
  http.setErrorHandler<FastifyError>((error, request, reply) => {
    const { status, detail } = explainApiError(error, request)
    if (status >= 500 && !(error instanceof ApiError))
      server.log.error(
        { event: 'request_failed', err: error, path: request.url },
        `request failed: ${request.method} ${request.url}`,
      )
    if (status === 401) reply.header('www-authenticate', 'Bearer')
    const problems = error instanceof ApiError ? error.problems : undefined
    // Only the server knows its state_dir. The path lets the command find the token, which only root and this user can read.
    const hint = status === 401 && rules.isLocal && { tokenFile: tokenFile(server.stateDir) }
    reply
      .code(status)
      .type(PROBLEM)
      .send({ ...composeError(status, detail, problems), ...hint })
  })
  http.setNotFoundHandler((request, reply) => {
    reply
      .code(404)
      .type(PROBLEM)
      .send(composeError(404, `no such path: ${request.method} ${request.url.slice(0, 200)}`))
  })

  addMonitoringRoutes(
    http,
    {
      // The sentences name zones and stores.
      readiness: ({ caller, socket }) =>
        mayRead(caller, { remote: socket.remoteAddress ?? '' }, rules)
          ? server.readiness.waitingFor()
          : server.readiness.unmetKeys(),
      metrics: () => server.metrics.collect(),
    },
    server.host.clock,
  )
  http.get('/api/v1/openapi.json', async () => {
    // Loaded on the first request, so that the server starts faster.
    const { describeApi } = await import('./describe-api.ts')
    return describeApi(server.host.process.version)
  })
  addPageRoutes(http, server.host)
  addSessionRoutes(http, server, rules)
  server.routes.install(http)
  return http
}

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The role that a route needs, if it is not one of today's API. */
    needs?: Role
    touches?: RouteSpec['touches']
  }
  interface FastifyInstance {
    /** Throws an ApiError if the request is not allowed, or no longer. */
    admit(request: FastifyRequest): Caller | undefined
  }
}

/** The dashboard page itself contains no data, so it needs no role. */
const PAGE_URLS = new Set<string | undefined>(['/', '/assets/:file'])

/** oauth2-proxy sends each group of a user in a header, and again in its cookies: together about 185 octets for a UUID. */
const HEADER_LIMIT = { maxHeaderSize: 128 * 1024 }

const PROBLEM = 'application/problem+json; charset=utf-8'
