import { connect } from 'node:net'
import type { PendingQuery } from './exchange-udp.ts'
import { NoResponse, type ServerAddress } from './server-address.ts'
import { FrameReader, frameMessage } from './tcp-frames.ts'

/** Sends a query once, over a new connection. All waits together limit the whole exchange. Rejects with a NoResponse. */
export function exchangeTcp<T>(server: ServerAddress, { compose, read, waitsMs, signal }: PendingQuery<T>): Promise<T> {
  const timeoutMs = Math.round(waitsMs.reduce((sum, ms) => sum + ms, 0))
  return new Promise((resolve, reject) => {
    const socket = connect({ host: server.address, port: server.port, ...(signal === undefined ? {} : { signal }) })
    const fail = (why: string | Error): void => {
      clearTimeout(timer)
      socket.destroy()
      reject(new NoResponse(server, why))
    }
    const timer = setTimeout(() => fail(`nothing within ${timeoutMs} ms`), timeoutMs)
    const frames = new FrameReader()
    socket.on('error', fail)
    socket.on('close', () => fail('the server closed the connection'))
    socket.on('data', (octets: Buffer) => {
      for (const message of frames.read(octets)) {
        const response = read(message)
        if (response === undefined) continue
        resolve(response)
        socket.destroy()
        return
      }
    })
    socket.write(frameMessage(compose()))
  })
}
