import type { Socket } from 'node:net'
import type { Readable } from 'node:stream'
import type { ProbeAttempt } from '../attempt.ts'
import type { KeepConnection } from '../reusable-connection.ts'

/** The request of a probe, in any version of HTTP. */
export interface HttpRequest {
  readonly method: string
  readonly scheme: 'http' | 'https'
  /** The value for the Host header or :authority. */
  readonly host: string
  readonly path: string
  /** The headers, with names in lower case. */
  readonly headers: Readonly<Record<string, string>>
  readonly body: string | Buffer | undefined
}

/** The status and headers of a response. */
export interface HttpHead {
  readonly status: number
  /** The headers, with names in lower case. */
  readonly headers: Readonly<Record<string, string | string[] | number | undefined>>
}

interface HttpListener {
  /** Returns whether to read the body. After `false` no more events follow. */
  readonly onHead: (head: HttpHead) => boolean
  /** The start of the body, at most `bodyLimit` octets. */
  readonly onBody: (body: Buffer) => void
  /** Only in HTTP/1: the connection has closed before the response was complete. This is its last event. */
  readonly onLost?: () => void
  readonly bodyLimit: number
  /** Present if the connection should stay open. */
  readonly keep?: KeepConnection | undefined
}

/** Sends one request on an open connection and reads the response. Errors end the attempt. */
export type HttpExchange = (attempt: ProbeAttempt, socket: Socket, request: HttpRequest, listener: HttpListener) => void

/** Reads a body to its end or the limit. The caller must handle errors of the stream. */
export function readBody(attempt: ProbeAttempt, body: Readable, limit: number, onBody: (body: Buffer) => void): void {
  attempt.waitingFor = 'response not complete'
  const chunks: Buffer[] = []
  let length = 0
  let over = false
  const finish = () => {
    if (over) return
    over = true
    onBody(Buffer.concat(chunks).subarray(0, limit))
  }
  body.on('data', (chunk: Buffer) => {
    chunks.push(chunk)
    length += chunk.length
    if (length >= limit) finish()
  })
  body.on('end', finish)
}

/** The authority for an address or name. Includes the port unless it is the default of the scheme (RFC 9110 section 7.2). */
export function formatAuthority(name: string, port: number, defaultPort: number | undefined): string {
  const host = name.includes(':') ? `[${name}]` : name
  return port === defaultPort ? host : `${host}:${port}`
}
