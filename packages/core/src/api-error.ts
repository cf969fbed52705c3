import type { ErrorBody, ProblemBody } from '@windrose/api'

// An `import` reads every export of the module, and its `WebSocket` loads a whole HTTP client.
const { STATUS_CODES } = process.getBuiltinModule('node:http')

/** An error that is sent as the response to a request. */
export class ApiError extends Error {
  readonly status: number
  readonly problems: readonly ProblemBody[] | undefined

  /** `detail` is a sentence for people. */
  constructor(status: number, detail: string, problems?: readonly ProblemBody[]) {
    super(detail)
    this.name = 'ApiError'
    this.status = status
    this.problems = problems
  }
}

/** The body of an error (RFC 9457). */
export function composeError(status: number, detail: string, problems?: readonly ProblemBody[]): ErrorBody {
  const body = { type: 'about:blank' as const, title: STATUS_CODES[status] ?? 'Error', status, detail }
  return problems === undefined ? body : { ...body, problems }
}
