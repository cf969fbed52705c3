import { createSocket } from 'node:dgram'
import { NoResponse, type ServerAddress } from './server-address.ts'

/** One query, and how to recognise its response. */
export interface PendingQuery<T> {
  /** Composes the query. It is called for each transmission, because a signature contains the time. */
  readonly compose: () => Uint8Array
  /** Reads a message. Returns undefined for one that is not the response: the wait goes on. */
  readonly read: (octets: Buffer) => T | undefined
  /** How long to wait after each transmission. */
  readonly waitsMs: readonly number[]
  readonly signal?: AbortSignal | undefined
}

interface UdpExchange<T> extends PendingQuery<T> {
  /** The source address. By default the system chooses. */
  readonly from?: string | undefined
  /** Whether to keep trying while the port is closed, without keeping the process alive. */
  readonly isBackground?: boolean
}

/**
 * Sends a query from a port of its own (RFC 5452 section 9.2) until the response arrives. Rejects with a NoResponse, also when
 * `signal` aborts.
 */
export function exchangeUdp<T>(server: ServerAddress, exchange: UdpExchange<T>): Promise<T> {
  const { compose, read, waitsMs, signal, from, isBackground = false } = exchange
  if (signal?.aborted) return Promise.reject(new NoResponse(server, 'cancelled'))
  return new Promise((resolve, reject) => {
    const socket = createSocket(server.address.includes(':') ? 'udp6' : 'udp4')
    let timer: NodeJS.Timeout | undefined
    let sent = 0
    let isOver = false
    let lastError: Error | undefined
    const close = (): void => {
      if (isOver) return
      isOver = true
      clearTimeout(timer)
      signal?.removeEventListener('abort', cancel)
      socket.close()
    }
    const fail = (why: string | Error): void => {
      close()
      reject(new NoResponse(server, why))
    }
    const cancel = (): void => fail('cancelled')
    const onError = (error: Error | null): void => {
      if (error === null) return
      if (isBackground && sent > 0) lastError = error
      else fail(error)
    }
    const send = (): void => {
      if (isOver) return
      const waitMs = waitsMs[sent++]
      if (waitMs === undefined) {
        fail(lastError ?? `nothing within ${Math.round(waitsMs.reduce((sum, ms) => sum + ms, 0))} ms`)
        return
      }
      socket.send(compose(), onError)
      // After a busy turn of the event loop, timers run first. Read a response that has already arrived before going on.
      timer = setTimeout(() => setImmediate(send), waitMs)
      if (isBackground) timer.unref()
    }
    // On a connected socket, packets from other senders are dropped, and a closed port is reported.
    const connect = (): void =>
      socket.connect(server.port, server.address, (error?: Error) => (error ? fail(error) : send()))
    signal?.addEventListener('abort', cancel)
    socket.on('error', onError)
    socket.on('message', (octets) => {
      const response = read(octets)
      if (response === undefined) return
      close()
      resolve(response)
    })
    if (isBackground) socket.unref()
    if (from === undefined) connect()
    else socket.bind({ address: from, port: 0 }, connect)
  })
}
