import { readFileSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { createSecureContext, TLSSocket } from 'node:tls'

/** A message to the front. It changes the settings that it names. */
export interface FrontSettings {
  /** How many handshakes the front makes in a second. */
  readonly perSecond?: number
  /** A response is late by one round trip, and a handshake by two: one for TCP and one for TLS. */
  readonly roundTripMs?: number
  /** While it is true, the front ignores what arrives, and never answers it later. */
  readonly isSilent?: boolean
}

/** A TLS front on port 443 of all addresses: `KEY CERT`. Like nginx, it takes handshakes in order, also those whose client has left. */
const [key, cert] = process.argv.slice(2).map((file) => readFileSync(file))
const secureContext = createSecureContext({ key, cert })
/** The default of nginx. */
const BACKLOG = 511
const TICK_MS = 10
const waiting: Socket[] = []
const settings: Required<FrontSettings> = { perSecond: 1000, roundTripMs: 0, isSilent: false }
let credit = 0

function afterRoundTrips(count: number, act: () => void): void {
  if (settings.isSilent) return
  if (settings.roundTripMs === 0) act()
  else setTimeout(act, count * settings.roundTripMs)
}

function shakeHands(socket: Socket): void {
  if (socket.destroyed) return
  const secure = new TLSSocket(socket, { isServer: true, secureContext }).on('error', () => undefined)
  secure.on('data', () => afterRoundTrips(1, () => secure.write('HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n')))
}

createServer((socket) => {
  socket.on('error', () => undefined)
  socket.once('readable', () =>
    afterRoundTrips(2, () => (waiting.length < BACKLOG ? waiting.push(socket) : socket.destroy())),
  )
}).listen({ port: 443, host: '0.0.0.0', backlog: 4096 }, () => process.send?.('ready'))

let tickAt = performance.now()
setInterval(() => {
  const now = performance.now()
  const { perSecond } = settings
  // An idle front saves up at most a tenth of a second.
  credit = Math.min(perSecond / 10, credit + ((now - tickAt) * perSecond) / 1000)
  tickAt = now
  for (; credit >= 1 && waiting.length > 0; credit--) shakeHands(waiting.shift()!)
}, TICK_MS)

process.on('message', (changes: FrontSettings) => Object.assign(settings, changes))
