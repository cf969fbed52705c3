import type { FastifyError, FastifyRequest } from 'fastify'
import { ApiError } from '../api-error.ts'
import { formatBodyLimit } from './access/limit-bodies.ts'

/** The status and the sentence that a caller gets for an error. */
export function explainApiError(
  error: FastifyError | ApiError,
  { routeOptions }: FastifyRequest,
): { status: number; detail: string } {
  if (error instanceof ApiError) return { status: error.status, detail: error.message }
  if (error.code === 'FST_ERR_CTP_BODY_TOO_LARGE') {
    return { status: 413, detail: `the body is larger than ${formatBodyLimit(routeOptions.bodyLimit)}` }
  }
  const detail = SENTENCES[error.code]
  if (detail !== undefined) return { status: error.statusCode ?? 400, detail }
  const status = error.statusCode ?? 500
  return { status, detail: status < 500 ? error.message : 'internal error: see the server log' }
}

const SENTENCES: Readonly<Record<string, string>> = {
  FST_ERR_CTP_INVALID_MEDIA_TYPE: 'the body must be JSON: send "Content-Type: application/json"',
  FST_ERR_CTP_INVALID_JSON_BODY: 'the body is not JSON',
}
