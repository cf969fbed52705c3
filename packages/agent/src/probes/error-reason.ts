import type { FailureKind } from '@windrose/health'
import type { ProbeAttempt } from './attempt.ts'

/** Ends a probe with a readable reason for an error: as failed, or as inconclusive if the error is on the agent's side. */
export function endWithError(attempt: ProbeAttempt, error: unknown): void {
  const { code = '', message = '' } = error as { code?: string; message?: string }
  const own = OWN_TROUBLE.get(code)
  if (own !== undefined) attempt.giveUp(own)
  else attempt.fail(...(TARGET_TROUBLE.get(code) ?? [explainFamily(code, message)]))
}

/** Whether the other side closed the connection. Node reports this with the code of a reset, but without a system call. */
export function isHangUp(error: unknown): boolean {
  const { code, syscall } = error as NodeJS.ErrnoException
  return code === 'ECONNRESET' && syscall === undefined
}

/** Errors of the agent's machine. If they counted against the target, they would take healthy targets down. */
const OWN_TROUBLE: ReadonlyMap<string, string> = new Map([
  ['EMFILE', 'the prober has no file descriptors left'],
  ['ENFILE', 'the prober\u2019s machine has no file descriptors left'],
  ['ENOBUFS', 'the prober\u2019s machine has no network buffers left'],
  ['ENOMEM', 'the prober\u2019s machine has no memory left'],
  ['EADDRNOTAVAIL', 'the prober has no local address or port for the connection'],
  ['EAFNOSUPPORT', 'the prober\u2019s machine does not support this address family'],
  ['EACCES', 'the prober\u2019s machine forbids the connection'],
  ['EPERM', 'the prober\u2019s machine forbids the connection'],
])

const TARGET_TROUBLE: ReadonlyMap<string, readonly [reason: string, kind?: FailureKind]> = new Map([
  ['ECONNREFUSED', ['connection refused', 'closed']],
  ['ECONNRESET', ['connection reset', 'closed']],
  ['EPIPE', ['connection closed while sending', 'closed']],
  ['ETIMEDOUT', ['connection timed out', 'silent']],
  ['EHOSTUNREACH', ['host unreachable', 'silent']],
  ['ENETUNREACH', ['network unreachable', 'silent']],
  ['HPE_HEADER_OVERFLOW', ['response headers too large']],
  ['HPE_INVALID_CONSTANT', ['not an HTTP response']],
])

function explainFamily(code: string, message: string): string {
  if (code.startsWith('HPE_')) return `malformed HTTP response (${code.slice(4).toLowerCase().replaceAll('_', ' ')})`
  if (code.startsWith('ERR_SSL_')) return `TLS failed: ${code.slice(8).toLowerCase().replaceAll('_', ' ')}`
  if (code === 'EPROTO') return 'TLS failed: not a TLS answer'
  return message || code || 'failed for an unknown reason'
}
