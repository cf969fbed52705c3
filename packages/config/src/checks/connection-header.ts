import { type Compilation, reportAtKey, reportMistake } from '../compilation.ts'
import type { CheckSettings } from '../schema/check.ts'

/** Reports a `Connection` header that conflicts with the rest of its check. */
export function warnOfConnectionHeader(compilation: Compilation, name: string, check: CheckSettings): void {
  for (const [header, value] of Object.entries(check.headers ?? {})) {
    if (header.toLowerCase() !== 'connection') continue
    const path = ['checks', name, 'headers', header]
    const warn = (message: string, hint: string): void =>
      reportAtKey(compilation, { severity: 'warning', path, message, hint })
    // RFC 9113 section 8.2.2.
    if (check.type === 'grpc' || check.version === '2')
      reportMistake(compilation, {
        path,
        at: { path, part: 'key' },
        message: 'HTTP/2 forbids this header, so no probe can be sent',
        hint: 'remove the header, or check over HTTP/1.1',
      })
    else if (check.keep_connection !== undefined && CLOSE.test(value))
      warn('this header closes each connection, so "keep_connection" has no effect', 'remove one of the two')
  }
}

/** Whether a header of the check asks the endpoint to close each connection. */
export function closesConnection({ headers = {} }: CheckSettings): boolean {
  return Object.entries(headers).some(([header, value]) => header.toLowerCase() === 'connection' && CLOSE.test(value))
}

const CLOSE = /\bclose\b/i
