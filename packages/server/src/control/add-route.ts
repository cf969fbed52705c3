import { type BodyOf, REQUESTS, type Read, type Routes, readRequest } from '@windrose/api'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Caller } from './access/caller.ts'
import { ApiError } from './api-error.ts'

type Requests = typeof REQUESTS

/** Adds an API route whose request has a schema. A request that does not match it gets an error that says what was expected. */
export function addRoute<Key extends keyof Requests>(
  server: FastifyInstance,
  key: Key,
  answer: (
    asked: Read<Requests[Key]>,
    reply: FastifyReply,
    caller: Caller | undefined,
  ) => Promise<BodyOf<Routes[Key]['answer']>>,
): void {
  const [method = '', path = ''] = key.split(' ')
  const [, last = ''] = LAST.exec(path) ?? []
  server.route({ method, url: urlOf(path), handler })

  async function handler({ params, query, body, caller }: FastifyRequest, reply: FastifyReply): Promise<unknown> {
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
    const read = readRequest(REQUESTS[key], sent)
    if ('problem' in read) throw new ApiError(400, read.problem)
    return answer(read.value, reply, caller)
  }
}

/** Converts a path to Fastify's syntax. Its last parameter may contain slashes. */
export function urlOf(path: string): string {
  return path.replace(LAST, '*').replace(/\{(\w+)\}/g, ':$1')
}

const LAST = /\{(\w+)\}$/
