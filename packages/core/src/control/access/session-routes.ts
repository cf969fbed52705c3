import type { SessionBody } from '@windrose/api'
import type { FastifyInstance } from 'fastify'
import { ApiError } from '../../api-error.ts'
import { addRoute, type Caller } from '../../routes.ts'
import type { Server } from '../../server.ts'
import { authorOf } from './caller.ts'
import { type GuardRules, isFreeToRead } from './guard.ts'
import { formatSessionCookie, readSessionCookie } from './session-cookie.ts'

/** Sign-in for browsers: a token is exchanged for a cookie. Each address has its own `rules`, so it adds these routes itself. */
export function addSessionRoutes(http: FastifyInstance, { log }: Pick<Server, 'log'>, rules: GuardRules): void {
  addRoute(http, 'GET /api/v1/session', async (_, { caller, request: { socket } }): Promise<SessionBody> => {
    if (caller !== undefined) return describeCaller(caller)
    return { user: null, role: isFreeToRead({ remote: socket.remoteAddress ?? '' }, rules) ? 'read' : null, by: null }
  })

  addRoute(http, 'POST /api/v1/session', async (_, { caller, request: { headers }, reply }): Promise<SessionBody> => {
    if (caller?.by !== 'token') throw new ApiError(400, 'to sign in, send "Authorization: Bearer TOKEN"')
    const body = describeCaller(caller)
    const { user, role } = body
    log.info({ event: 'signed_in', user, role }, `${user} signed in`)
    const session = rules.grants.openSession(caller, rules.now())
    reply.header('set-cookie', formatSessionCookie(headers, !rules.isLocal, session))
    return { ...body, by: 'session' }
  })

  addRoute(http, 'DELETE /api/v1/session', async (_, { request: { headers }, reply }) => {
    rules.grants.closeSession(readSessionCookie(headers) ?? '', rules.now())
    reply.code(204).header('set-cookie', formatSessionCookie(headers, !rules.isLocal))
  })
}

function describeCaller(caller: Caller): SessionBody {
  const grants = [caller, ...(caller.others ?? [])]
  const teams = teamsOf(grants)
  const operating = grants.filter(({ role }) => role === 'operate' || role === 'administer')
  const operates = operating.every(({ team }) => team !== undefined) ? teamsOf(operating) : []
  const user = caller.name || authorOf(caller, undefined)
  return {
    user,
    role: caller.role,
    ...(teams.length > 0 && { teams }),
    ...(operates.length > 0 && { operates }),
    ...(caller.sites && { sites: caller.sites }),
    ...(caller.services && { services: caller.services }),
    by: caller.by,
  }
}

function teamsOf(grants: readonly Caller[]): readonly string[] {
  return [...new Set(grants.flatMap(({ team }) => team ?? []))].sort()
}
