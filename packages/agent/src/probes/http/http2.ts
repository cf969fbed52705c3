import { type ClientHttp2Session, type ClientHttp2Stream, connect, constants } from 'node:http2'
import type { Socket } from 'node:net'
import type { ProbeAttempt } from '../attempt.ts'
import { endWithError, isHangUp } from '../error-reason.ts'
import type { KeepConnection } from '../reusable-connection.ts'
import { type HttpExchange, type HttpRequest, readBody } from './exchange.ts'

/** Sends a request and reads its response in HTTP/2 (RFC 9113). */
export const exchangeHttp2: HttpExchange = (attempt, socket, request, listener) => {
  const opened = openHttp2Stream(attempt, socket, request)
  if (opened === undefined) return
  const { stream, isCutOff, hangUp } = opened
  stream.on('response', (headers) => {
    if (!listener.onHead({ status: Number(headers[':status']), headers })) {
      hangUp()
      return
    }
    readBody(attempt, stream, listener.bodyLimit, (body) => {
      if (isCutOff()) return
      hangUp(stream.readableEnded ? listener.keep : undefined)
      listener.onBody(body)
    })
  })
}

interface OpenedHttp2Stream {
  readonly stream: ClientHttp2Stream
  /**
   * Must be called when the stream ends, because Node also reports the end if the connection breaks. In that case it ends the
   * attempt and returns true.
   */
  readonly isCutOff: () => boolean
  /** Closes the stream and the connection, unless `keep` leaves that open after a complete response. No events follow. */
  readonly hangUp: (keep?: KeepConnection) => void
}

/**
 * Starts HTTP/2 on an open connection (RFC 9113 section 3.4) and sends one request. Errors end the attempt. Returns undefined if
 * the request is invalid.
 */
export function openHttp2Stream(
  attempt: ProbeAttempt,
  socket: Socket,
  request: HttpRequest,
): OpenedHttp2Stream | undefined {
  attempt.waitingFor = 'no answer'
  let over = false
  const fail = (error: Error) => {
    if (!over) endWithHttp2Error(attempt, error)
  }
  const session = SESSIONS.get(socket) ?? startSession(socket)
  const onClose = () => attempt.fail(CUT_OFF, 'closed')
  session.on('error', fail).on('close', onClose)
  const hangUp = (keep?: KeepConnection) => {
    if (over) return
    over = true
    session.off('error', fail).off('close', onClose)
    if (keep !== undefined && !session.closed) return keep()
    session.destroy()
    socket.destroy()
  }
  attempt.onEnd(hangUp)
  try {
    const stream = session.request(
      {
        ...request.headers,
        ':method': request.method,
        ':scheme': request.scheme,
        ':authority': request.host,
        ':path': request.path,
      },
      { endStream: request.body === undefined },
    )
    stream.on('error', fail)
    if (request.body !== undefined) stream.end(request.body)
    const isCutOff = () => {
      const { rstCode = 0 } = stream
      if (rstCode !== constants.NGHTTP2_NO_ERROR) attempt.fail(CUT_OFF, 'closed')
      return rstCode !== constants.NGHTTP2_NO_ERROR
    }
    return { stream, isCutOff, hangUp }
  } catch (error) {
    attempt.giveUp(`cannot send the request: ${(error as Error).message}`)
    return undefined
  }
}

const SESSIONS = new WeakMap<Socket, ClientHttp2Session>()

function startSession(socket: Socket): ClientHttp2Session {
  // This name is not used: the request has its own :authority.
  const session = connect('http://target.invalid', { createConnection: () => socket, settings: { enablePush: false } })
  SESSIONS.set(socket, session)
  return session.on('error', () => socket.destroy())
}

function endWithHttp2Error(attempt: ProbeAttempt, error: Error): void {
  const { code = '' } = error as NodeJS.ErrnoException
  if (code === 'ERR_HTTP2_ERROR') attempt.fail('not an HTTP/2 answer')
  else if (code === 'ERR_HTTP2_STREAM_ERROR' || code === 'ERR_HTTP2_SESSION_ERROR')
    attempt.fail(`the server aborted the response (${/NGHTTP2_\w+/.exec(error.message)?.[0] ?? 'without a reason'})`)
  else if (isHangUp(error) || code.startsWith('ERR_HTTP2_')) attempt.fail(CUT_OFF, 'closed')
  else endWithError(attempt, error)
}

const CUT_OFF = 'connection closed before the response was complete'
