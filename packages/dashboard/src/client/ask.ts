import type { ErrorBody } from '@windrose/api'

/** An error of the server, as a sentence for people. */
export class Refused extends Error {
  readonly status: number

  constructor(status: number, detail: string) {
    super(detail)
    this.status = status
  }
}

interface Sent {
  readonly method?: 'POST' | 'DELETE'
  readonly body?: object
  /** Only for signing in; after that a cookie authenticates the user. */
  readonly token?: string
}

/** Sends a request to the server of this page. Throws a Refused, even if the server does not answer. */
export async function ask<Body>(path: string, { method, body, token }: Sent = {}): Promise<Body> {
  const headers = {
    ...(body && { 'content-type': 'application/json' }),
    ...(token && { authorization: `Bearer ${token}` }),
  }
  const sent = { headers, ...(method && { method }), ...(body && { body: JSON.stringify(body) }) }
  const response = await fetch(path, sent).catch(() => {
    throw new Refused(0, 'the server is not responding')
  })
  if (response.status === 204) return undefined as Body
  const answer = (await response.json().catch(() => ({}))) as Body & Partial<ErrorBody>
  if (!response.ok) throw new Refused(response.status, answer.detail ?? `the server returned status ${response.status}`)
  return answer
}
