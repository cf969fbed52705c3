import type { FastifyInstance, FastifyRequest } from 'fastify'
import { ApiError } from '../../api-error.ts'
import { findRoute } from '../../routes.ts'

/**
 * Keeps one caller from using up the `connections` that all share. Event streams last for minutes, and uploads take much memory, so
 * both have lower limits of their own. Together, all streams and one caller leave an eighth of the connections to the others.
 *
 * Add it after the hook that finds the caller.
 */
export function limitCallers(http: FastifyInstance, connections: number): void {
  const running = new Map<string, number>()
  const part = (eighths: number): number => Math.max(1, Math.floor((connections * eighths) / 8))

  function limitsOf(request: FastifyRequest): readonly Limit[] {
    const quota = findRoute(request.method, request.routeOptions.url)?.quota
    // A supervisor has no token, and may share its address with a caller that has used up its limit.
    if (quota === 'none') return []
    const who = callerKeyOf(request)
    const limits: Limit[] = [{ key: who, max: part(4), what: 'requests of one caller' }]
    if (quota === 'streams') {
      limits.push({ key: `streams of ${who}`, max: part(1), what: 'event streams of one caller' })
      limits.push({ key: 'streams', max: part(3), what: 'event streams' })
    }
    if (quota === 'uploads') {
      limits.push({ key: `uploads of ${who}`, max: UPLOADS_MAX / 2, what: 'simulations and replays of one caller' })
      limits.push({ key: 'uploads', max: UPLOADS_MAX, what: 'simulations and replays' })
    }
    if (quota === 'listings') {
      limits.push({ key: `listings of ${who}`, max: UPLOADS_MAX, what: 'listings of whole sites of one caller' })
    }
    return limits
  }

  function count(limits: readonly Limit[], change: number): void {
    for (const { key } of limits) {
      const now = (running.get(key) ?? 0) + change
      if (now === 0) running.delete(key)
      else running.set(key, now)
    }
  }

  http.addHook('onRequest', async (request, reply) => {
    const limits = limitsOf(request)
    const full = limits.find(({ key, max }) => (running.get(key) ?? 0) >= max)
    if (full !== undefined) {
      reply.header('retry-after', '5')
      throw new ApiError(503, `too many ${full.what}: the limit is ${full.max}; try again later`)
    }
    if (reply.raw.closed) return
    count(limits, 1)
    reply.raw.once('close', () => count(limits, -1))
  })
}

/** Whose part of a shared limit a request takes. */
export function callerKeyOf({ caller, socket }: FastifyRequest): string {
  if (caller === undefined) return `address ${socket.remoteAddress}`
  return caller.team === undefined ? `name ${caller.name}` : `team ${caller.team}`
}

interface Limit {
  readonly key: string
  readonly max: number
  readonly what: string
}

const UPLOADS_MAX = 16
