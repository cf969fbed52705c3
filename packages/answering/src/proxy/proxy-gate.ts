import type { Socket } from 'node:net'
import { isListed, type PrefixList } from '@windrose/ip'
import { Counter, dataViewOf, type Exchange } from '@windrose/nameserver'
import { HeaderFault, readProxyHeader } from './proxy-header.ts'

/**
 * Stands before the name server on a listener for the PROXY protocol. It lets a query pass only from a listed proxy and behind a
 * valid header, and counts what it drops. The specification forbids guessing whether there is a header.
 */
export class ProxyGate {
  readonly #proxies: PrefixList
  readonly #counters: Float64Array

  constructor(proxies: PrefixList, counters: Float64Array) {
    this.#proxies = proxies
    this.#counters = counters
  }

  /** Whether the source of the exchange is one of the proxies. */
  admits({ source, family }: Exchange): boolean {
    if (isListed(this.#proxies, source, family)) return true
    this.#counters[Counter.proxyUntrusted]!++
    return false
  }

  /** Turns a proxy's datagram into the query of its client, in place. Returns false to drop it. Allocates nothing. */
  unwrap(exchange: Exchange): boolean {
    if (!this.admits(exchange)) return false
    exchange.isConnected = false
    const size = readProxyHeader(exchange.packetView, exchange.length, exchange)
    if (size <= 0) {
      this.#count(size)
      return false
    }
    exchange.packet.copyWithin(0, size, exchange.length)
    exchange.length -= size
    return true
  }

  /**
   * Reads the header at the start of a connection into `exchange`, in however many segments it comes. Then calls `onClient` with
   * the octets behind it. Closes the connection if the header is missing or invalid.
   */
  awaitHeader(socket: Socket, exchange: Exchange, onClient: (rest: Uint8Array) => void): void {
    let received: Uint8Array = new Uint8Array(0)
    // A connection that ends without an octet is a health check, not a fault.
    const onClose = (): void => {
      if (received.length > 0) this.#count(HeaderFault.incomplete)
    }
    const onData = (octets: Uint8Array): void => {
      received = Buffer.concat([received, octets])
      const size = readProxyHeader(dataViewOf(received), received.length, exchange)
      if (size === HeaderFault.incomplete) return
      socket.off('data', onData).off('close', onClose)
      if (size > 0) onClient(received.subarray(size))
      else {
        this.#count(size)
        socket.destroy()
      }
    }
    socket.on('data', onData).on('close', onClose)
  }

  #count(fault: number): void {
    this.#counters[fault === HeaderFault.missing ? Counter.proxyMissing : Counter.proxyInvalid]!++
  }
}

/** The gate of a listener; undefined for an ordinary one. */
export function proxyGateOf(
  { proxies }: { readonly proxies?: PrefixList },
  counters: Float64Array,
): ProxyGate | undefined {
  return proxies && new ProxyGate(proxies, counters)
}
