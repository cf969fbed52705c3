import type { Readable } from 'node:stream'
import { type Output, type ParsedInput, parseRequest, ROUTES, type RouteKey, type RouteSpec } from '@windrose/api'
import type { Grant, KeptToken } from '@windrose/config'
import type { Clock } from '@windrose/system'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { ApiError } from './api-error.ts'

/** The caller of the API, and how it was authenticated. */
export type Caller = ((KeptToken & { readonly by: 'token' }) | (Grant & { readonly by: 'session' | 'proxy' })) & {
  /** The further grants of a user in several groups, as far as they allow the route. */
  readonly others?: readonly Caller[]
}

declare module 'fastify' {
  interface FastifyRequest {
    /** The authenticated caller, if any. The guard sets it. */
    caller: Caller | undefined
  }
}

/** A request that the guard has admitted. */
export interface Call {
  /** Undefined where reading needs no token. */
  readonly caller: Caller | undefined
  /** Aborted when the caller has gone. Slow work stops then, and a change that it prepares is not made. */
  readonly signal: AbortSignal
  readonly request: FastifyRequest
  readonly reply: FastifyReply
}

/** Answers a request, or throws an ApiError. A long response may be a stream. */
export type Handler<Key extends RouteKey> = (input: ParsedInput<Key>, call: Call) => Promise<Output<Key> | Readable>

/** The handlers that features give to the rows of `ROUTES`. Each address of the control API serves all of them. */
export class Routes {
  readonly #installers: ((http: FastifyInstance) => void)[] = []

  add<Key extends RouteKey>(key: Key, handler: Handler<Key>): void {
    this.addHttp((http) => addRoute(http, key, handler))
  }

  /** For a feature that needs hooks or a parser of its own. */
  addHttp(install: (http: FastifyInstance) => void): void {
    this.#installers.push(install)
  }

  install(http: FastifyInstance): void {
    for (const install of this.#installers) install(http)
  }
}

/** A request that does not match the input of its row gets an error that says what was expected. */
export function addRoute<Key extends RouteKey>(http: FastifyInstance, key: Key, handler: Handler<Key>): void {
  const [method = '', path = ''] = key.split(' ')
  http.route({
    method,
    url: toFastifyUrl(path),
    handler: async (request, reply) =>
      withEachGrant(handler, readInput(key, request), {
        caller: request.caller,
        signal: signalOf(reply),
        request,
        reply,
      }),
  })
}

/**
 * A handler sees one grant, so the role of one group never meets the limits of another. It refuses before it changes anything, and is
 * then called with the next grant. If none is enough, the first refusal counts.
 */
async function withEachGrant<Key extends RouteKey>(
  handler: Handler<Key>,
  input: ParsedInput<Key>,
  call: Call,
): Promise<Output<Key> | Readable> {
  let refusal: ApiError | undefined
  for (const caller of [call.caller, ...(call.caller?.others ?? [])]) {
    try {
      return await handler(input, { ...call, caller })
    } catch (error) {
      if (!(error instanceof ApiError) || error.status !== 403) throw error
      refusal ??= error
    }
  }
  throw refusal
}

function readInput<Key extends RouteKey>(key: Key, { params, query, body }: FastifyRequest): ParsedInput<Key> {
  const { input: schema }: RouteSpec = ROUTES[key]
  if (schema === undefined) return {} as ParsedInput<Key>
  // Spreading it would make a field of each element.
  if ((typeof body === 'string' || Array.isArray(body)) && body.length > 0) {
    throw new ApiError(400, 'the body must be a JSON object')
  }
  const [, last = ''] = LAST.exec(key) ?? []
  const { '*': rest, ...named } = params as Readonly<Record<string, string>>
  const sent = { ...(query as object), ...(body as object), ...named, ...(rest === undefined ? {} : { [last]: rest }) }
  const read = parseRequest(schema, sent)
  if ('problem' in read) throw new ApiError(400, read.problem)
  return read.value as ParsedInput<Key>
}

/** Its reason is an ApiError, so that a cancelled request is not logged as a failure. Nobody receives that status. */
function signalOf({ raw }: FastifyReply): AbortSignal {
  const controller = new AbortController()
  const abort = (): void => {
    if (!raw.writableEnded) controller.abort(new ApiError(499, 'the caller has cancelled the request'))
  }
  if (raw.closed) abort()
  else raw.once('close', abort)
  return controller.signal
}

/**
 * Throws if the caller has gone. A busy server finds a request and the end of its connection waiting together, and Node reports
 * the end only some turns of the event loop later.
 */
export async function throwIfCallerLeft(signal: AbortSignal, clock: Clock): Promise<void> {
  for (let turn = 0; turn < CLOSING_TURNS; turn++) await clock.sleep(0)
  signal.throwIfAborted()
}

/** Reading the end, shutting down and closing take a turn each; the rest is a margin. */
const CLOSING_TURNS = 10

/** Converts a path to Fastify's syntax. Its last parameter may contain slashes. */
export function toFastifyUrl(path: string): string {
  return path.replace(LAST, '*').replace(/\{(\w+)\}/g, ':$1')
}

/** The row of a route, by its method and its path in Fastify's syntax. Undefined for the page. */
export function findRoute(method: string, url: string | undefined): RouteSpec | undefined {
  return ROUTES_BY_URL.get(`${method === 'HEAD' ? 'GET' : method} ${url}`)
}

const LAST = /\{(\w+)\}$/

const ROUTES_BY_URL = new Map(Object.entries<RouteSpec>(ROUTES).map(([key, route]) => [toFastifyUrl(key), route]))
