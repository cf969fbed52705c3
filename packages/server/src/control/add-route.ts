import { type Output, type ParsedInput, ROUTES, type Route, type RouteKey, readRequest } from '@windrose/api'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Caller } from './access/caller.ts'
import { ApiError } from './api-error.ts'

/** Adds an API route. A request that does not match its schema gets an error that says what was expected. */
export function addRoute<Key extends RouteKey>(
  server: FastifyInstance,
  key: Key,
  answer: (asked: ParsedInput<Key>, reply: FastifyReply, caller: Caller | undefined) => Promise<Output<Key>>,
): void {
  const [method = '', path = ''] = key.split(' ')
  const [, last = ''] = LAST.exec(path) ?? []
  const { input }: Route = ROUTES[key]
  server.route({ method, url: urlOf(path), handler })

  async function handler({ params, query, body, caller }: FastifyRequest, reply: FastifyReply): Promise<unknown> {
    if (input === undefined) return answer({} as ParsedInput<Key>, reply, caller)
    // Spreading it would make a field of each element.
    if ((typeof body === 'string' || Array.isArray(body)) && body.length > 0)
      throw new ApiError(400, 'the body must be a JSON object')
    const { '*': rest, ...named } = params as Readonly<Record<string, string>>
    const sent = {
      ...(query as object),
      ...(body as object),
      ...named,
      ...(rest === undefined ? {} : { [last]: rest }),
    }
    const read = readRequest(input, sent)
    if ('problem' in read) throw new ApiError(400, read.problem)
    return answer(read.value as ParsedInput<Key>, reply, caller)
  }
}

/** Converts a path to Fastify's syntax. Its last parameter may contain slashes. */
export function urlOf(path: string): string {
  return path.replace(LAST, '*').replace(/\{(\w+)\}/g, ':$1')
}

/** The row of a route, by its method and its path in Fastify's syntax. Undefined for the page, and for routes of earlier releases. */
export function findRoute(method: string, url: string | undefined): Route | undefined {
  return ROUTES_BY_URL.get(`${method === 'HEAD' ? 'GET' : method} ${url}`)
}

const LAST = /\{(\w+)\}$/

const ROUTES_BY_URL = new Map(Object.entries<Route>(ROUTES).map(([key, route]) => [urlOf(key), route]))
