// Only types: the command and the dashboard must not load the schemas.
import type { Method } from './route.ts'
import type { Input, Output, ROUTES, RouteKey } from './routes.ts'

/** A client of the control API, whose requests and responses have the types of their routes. */
export interface ApiClient<Options extends CallOptions = CallOptions> {
  /** Rejects with the error of the transport. The response is not validated. */
  call<Key extends CallableKey>(key: Key, ...rest: CallArguments<Key, Options>): Promise<Output<Key>>
}

/** The options of one call. A transport may have more, all of them optional. */
export interface CallOptions {
  /** Cancels the request. */
  readonly signal?: AbortSignal | undefined
}

/** Sends a request, and resolves with the parsed body of the response. Rejects unless the status is a success. */
export type ApiTransport<Options extends CallOptions = CallOptions> = (
  request: ApiRequest,
  options: Partial<Options>,
) => Promise<unknown>

/** A request as a transport sends it. */
export interface ApiRequest {
  readonly method: Method
  /** Escaped, and with the query. */
  readonly path: string
  /** To be sent as JSON. */
  readonly body?: object
}

/** All routes but webhooks: without their rows, a client cannot know which of their fields belong in the query. */
export type CallableKey = {
  [Key in RouteKey]: (typeof ROUTES)[Key] extends { readonly inQuery: unknown } ? never : Key
}[RouteKey]

/** The input may be left out if it has no required field. */
type CallArguments<Key extends RouteKey, Options> =
  Record<never, never> extends Input<Key>
    ? [input?: Input<Key>, options?: Options]
    : [input: Input<Key>, options?: Options]

/** Creates a client that sends its requests with `transport`. */
export function createApiClient<Options extends CallOptions = CallOptions>(
  transport: ApiTransport<Options>,
): ApiClient<Options> {
  return {
    call: async <Key extends CallableKey>(key: Key, ...[input = {}, options]: [input?: object, options?: Options]) =>
      (await transport(composeRequest(key, input), options ?? {})) as Output<Key>,
  }
}

/** Puts each field into the path if that names it, and otherwise into the query or the body. Leaves undefined fields out. */
function composeRequest(key: CallableKey, input: object): ApiRequest {
  const [method, pattern] = key.split(' ') as [Method, string]
  const fields = new Map(Object.entries(input).filter(([, value]) => value !== undefined))
  const path = pattern.replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = fields.get(name)
    fields.delete(name)
    return encodeURIComponent(value)
  })
  if (fields.size === 0) return { method, path }
  if (hasBody(method)) return { method, path, body: Object.fromEntries(fields) }
  return { method, path: `${path}?${new URLSearchParams([...fields])}` }
}

/** Whether the fields of a request travel in its body. */
export function hasBody(method: string): boolean {
  return method === 'POST' || method === 'PUT'
}

/** The most other servers that a command may turn to. */
export const FALLBACKS_MAX = 32
