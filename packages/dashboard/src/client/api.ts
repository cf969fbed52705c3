import { type ApiClient, type ApiRequest, type CallOptions, createClient, type ErrorBody } from '@windrose/api'

/** An error of the server, as a sentence for people. */
export class Refused extends Error {
  readonly status: number

  constructor(status: number, detail: string) {
    super(detail)
    this.status = status
  }
}

interface PageCallOptions extends CallOptions {
  /** Only for signing in; after that a cookie authenticates the user. */
  readonly token?: string
}

/** The control API of the server of this page. A call rejects with a Refused, even if the server does not answer. */
export const api: ApiClient<PageCallOptions> = createClient<PageCallOptions>(send)

async function send({ method, path, body }: ApiRequest, { signal, token }: PageCallOptions): Promise<unknown> {
  const headers = {
    ...(body && { 'content-type': 'application/json' }),
    ...(token && { authorization: `Bearer ${token}` }),
  }
  const request = { method, headers, signal: signal ?? null, body: body ? JSON.stringify(body) : null }
  const response = await fetch(path, request).catch(() => {
    throw new Refused(0, 'the server is not responding')
  })
  if (response.status === 204) return undefined
  const parsed: Partial<ErrorBody> = await response.json().catch(() => ({}))
  if (!response.ok) throw new Refused(response.status, parsed.detail ?? `the server returned status ${response.status}`)
  return parsed
}
