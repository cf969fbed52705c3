import type { Socket } from 'node:net'
import type { ProbeAttempt } from './attempt.ts'

/**
 * The most octets that are read before an answer. Protocols with small messages never send more than this before their answer. If a server
 * does, it speaks another protocol.
 */
const STREAM_LIMIT = 65_536

/**
 * Collects what a server sends, and calls `onOctets` with everything received so far whenever more arrives, until the attempt
 * ends. The probe fails if the server closes the connection or sends too much. Returns a function that stops reading.
 */
export function readStream(attempt: ProbeAttempt, socket: Socket, onOctets: (received: Buffer) => void): () => void {
  let received = Buffer.alloc(0)
  const onData = (octets: Buffer) => {
    if (attempt.isOver) return
    received = Buffer.concat([received, octets])
    onOctets(received)
    if (received.length > STREAM_LIMIT) attempt.fail('the answer is too long')
  }
  const onClose = () => attempt.fail('connection closed before an answer', 'closed')
  socket.on('data', onData).once('close', onClose)
  return () => void socket.off('data', onData).off('close', onClose)
}
