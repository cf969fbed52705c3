import { readFileSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { createSecureContext, TLSSocket } from 'node:tls'

/**
 * A TLS front on port 443 of all addresses: `KEY CERT`. A message sets how many handshakes it makes in a second. Like nginx, it takes
 * them in order, also those whose client has left.
 */
const [key, cert] = process.argv.slice(2).map((file) => readFileSync(file))
const secureContext = createSecureContext({ key, cert })
/** The default of nginx. */
const BACKLOG = 511
const TICK_MS = 10
const waiting: Socket[] = []
let perSecond = 1000
let credit = 0

function shakeHands(socket: Socket): void {
  if (socket.destroyed) return
  const secure = new TLSSocket(socket, { isServer: true, secureContext }).on('error', () => undefined)
  secure.on('data', () => secure.write('HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n'))
}

createServer((socket) => {
  socket.on('error', () => undefined)
  socket.once('readable', () => (waiting.length < BACKLOG ? waiting.push(socket) : socket.destroy()))
}).listen({ port: 443, host: '0.0.0.0', backlog: 4096 }, () => process.send?.('ready'))

let tickAt = performance.now()
setInterval(() => {
  const now = performance.now()
  // An idle front saves up at most a tenth of a second.
  credit = Math.min(perSecond / 10, credit + ((now - tickAt) * perSecond) / 1000)
  tickAt = now
  for (; credit >= 1 && waiting.length > 0; credit--) shakeHands(waiting.shift()!)
}, TICK_MS)

process.on('message', (rate: number) => {
  perSecond = rate
})
