import { type ApiClient, type ApiRequest, type CallOptions, createApiClient, type ErrorBody } from '@windrose/api'

/** An error of the server, as a sentence for people. */
export class ApiRefusal extends Error {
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
export const api: ApiClient<PageCallOptions> = createApiClient<PageCallOptions>(send)

let askForSignIn = async (): Promise<boolean> => false

/** Sets how the page asks for a sign-in when a change is refused for the lack of one. `ask` resolves with true after the sign-in. */
export function onSignedOut(ask: () => Promise<boolean>): void {
  askForSignIn = ask
}

async function send(request: ApiRequest, options: PageCallOptions): Promise<unknown> {
  const response = await fetchResponse(request, options)
  // The API has no redirects. A proxy sends one to lead to its own sign-in.
  const status = response.type === 'opaqueredirect' ? 401 : response.status
  if (status === 401 && request.method !== 'GET' && options.token === undefined) {
    // The change was refused before it began, so it is safe to send it again.
    if (await askForSignIn()) return send(request, options)
    throw new ApiRefusal(status, 'you are not signed in')
  }
  if (status === 204) return undefined
  if (response.ok) return response.json().catch(failSilent)
  const { detail }: Partial<ErrorBody> = await response.json().catch(() => ({}))
  throw new ApiRefusal(status, detail ?? `the server returned status ${status}`)
}

function fetchResponse({ method, path, body }: ApiRequest, { signal, token }: PageCallOptions): Promise<Response> {
  // The browser refuses to send such a header, with the same error as for a lost connection.
  if (/[^ -~]/.test(token ?? '')) throw new ApiRefusal(401, 'a token has only ASCII characters; copy it again')
  const headers = {
    ...(body && { 'content-type': 'application/json' }),
    ...(token && { authorization: `Bearer ${token}` }),
  }
  const request = { method, headers, signal: signal ?? null, body: body ? JSON.stringify(body) : null }
  return fetch(path, { ...request, redirect: 'manual' }).catch(failSilent)
}

function failSilent(): never {
  throw new ApiRefusal(0, 'the server is not responding')
}
