import type { Socket } from 'node:net'
import type { HttpExchange, HttpRequest } from './exchange.ts'
import { Http1Response } from './http1-response.ts'

/** Sends a request and reads its response in HTTP/1.1 (RFC 9112). */
export const exchangeHttp1: HttpExchange = (attempt, socket, request, listener) => {
  const connection = request.headers['connection'] ?? (listener.keep === undefined ? 'close' : 'keep-alive')
  // A client that has sent "close" must send no further request (RFC 9112 section 9.6).
  const keep = /\bclose\b/i.test(connection) ? undefined : listener.keep
  const octets = composeRequest(request, connection)
  if ('problem' in octets) {
    attempt.giveUp(`cannot send the request: ${octets.problem}`)
    return
  }
  attempt.waitingFor = 'no answer'
  const response = new Http1Response(request.method)
  let isHeadReported = false
  let isKept = false
  const hangUp = () => {
    socket.off('data', onData).off('end', onEnd).off('close', onClose)
    if (isKept) socket.on('data', closeAtOnce)
    else socket.destroy()
  }
  const finish = () => {
    hangUp()
    listener.onBody(response.body.subarray(0, listener.bodyLimit))
  }
  const onData = (received: Buffer) => {
    if (attempt.isOver) return
    const taken = response.take(received)
    if (typeof taken === 'object') return attempt.fail(taken.problem)
    if (response.head === undefined) return
    isKept = taken && keep !== undefined && response.leavesOpen
    if (isKept) keep!()
    if (!isHeadReported) {
      isHeadReported = true
      attempt.waitingFor = 'response not complete'
      if (!listener.onHead(response.head)) return hangUp()
    }
    if (taken || response.bodyLength >= listener.bodyLimit) finish()
  }
  const onEnd = () => response.endsWithConnection && finish()
  const onClose = () => {
    attempt.fail(`connection closed before ${isHeadReported ? 'the response was complete' : 'a response'}`, 'closed')
    listener.onLost?.()
  }
  socket.on('data', onData).off('data', closeAtOnce).on('end', onEnd).on('close', onClose)
  socket.write(octets)
}

/**
 * Closes an idle connection that receives something. What a server sends to an idle connection, such as a 408, must not be taken for the
 * next response.
 */
function closeAtOnce(this: Socket): void {
  this.destroy()
}

function composeRequest(
  { method, path, host, headers, body }: HttpRequest,
  connection: string,
): Buffer | { readonly problem: string } {
  const length = body === undefined && /^(GET|HEAD|OPTIONS)$/.test(method) ? {} : { 'content-length': lengthOf(body) }
  const lines = Object.entries({ host, ...length, ...headers, connection })
  if (/[^\x21-\xff]/.test(path)) return { problem: 'the path has characters that must be escaped, such as %20' }
  const wrong = lines.find(([name, value]) => /[^\w!#$%&'*+.^`|~-]/.test(name) || /[^\t\x20-\x7e\x80-\xff]/.test(value))
  if (wrong !== undefined) return { problem: `the header ${wrong[0]} has characters that HTTP does not allow` }
  const head = [`${method} ${path} HTTP/1.1`, ...lines.map(([name, value]) => `${name}: ${value}`), '', ''].join('\r\n')
  return Buffer.concat([Buffer.from(head, 'latin1'), Buffer.from(body ?? '')])
}

function lengthOf(body: HttpRequest['body']): string {
  return String(body === undefined ? 0 : Buffer.byteLength(body))
}
