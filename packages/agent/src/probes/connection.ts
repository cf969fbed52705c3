import { connect, isIP, type Socket } from 'node:net'
import type { CheckCommon, PortCheck, ProbeResult } from '@windrose/health'
import type { ProbeAttempt } from './attempt.ts'
import { endWithError } from './error-reason.ts'
import type { Probing } from './probing.ts'
import { type Connection, startTls, type TlsRequest } from './tls/connection.ts'

interface ConnectionOptions {
  /** The settings of TLS; undefined for a plain connection. */
  readonly tls?: TlsRequest | undefined
}

/**
 * Opens a probe's connection: one attempt to one address. With TLS, also does the handshake and checks the certificate. `onOpen`
 * is called once, or never if the probe ends earlier.
 */
export function openConnection(
  probing: Probing,
  check: PortCheck,
  { tls }: ConnectionOptions,
  onOpen: (connection: Connection) => void,
): void {
  const { attempt, address } = probing
  if (!hasUsableSource(probing, check)) return
  attempt.beginConnect()
  const local = check.sourceAddress === undefined ? {} : { localAddress: check.sourceAddress }
  const socket = connect({ host: address, port: check.port, noDelay: true, ...local })
  attempt.hold(socket)
  attempt.onError(socket, (error) => endWithError(attempt, error))
  socket.once('connect', () => {
    attempt.endConnect()
    probing.onConnect?.()
    if (check.proxyProtocol !== undefined)
      socket.write(check.proxyProtocol === 'v1' ? proxyLine(socket, address, check.port) : PROXY_V2_LOCAL)
    if (tls === undefined) onOpen({ socket, concern: undefined })
    else startTls(probing, socket, tls, onOpen)
  })
}

/**
 * The header of the PROXY protocol, version 1. Section 2.1 of its specification asks health checks for the real addresses, because
 * some servers, such as Apache, refuse UNKNOWN. The peer's address is passed in, as a socket forgets it after a reset.
 */
function proxyLine({ localAddress = '', localPort }: Socket, address: string, port: number): string {
  // The line has no room for the zone of a link-local address, and an IPv4-mapped address is IPv4 on the wire.
  const [from, to] = [localAddress, address].map((text) => text.replace(/%.*|^::ffff:(?=.*\.)/g, ''))
  return `PROXY TCP${isIP(to!)} ${from} ${to} ${localPort} ${port}\r\n`
}

/** The header of the PROXY protocol, version 2. It has the command LOCAL for health checks, which needs no addresses (section 2.2). */
const PROXY_V2_LOCAL = Buffer.from('0d0a0d0a000d0a515549540a20000000', 'hex')

/**
 * Checks that the source address has the same family as the target. Otherwise the system would report an error that is hard to
 * understand.
 */
export function hasUsableSource({ attempt, address }: Probing, { sourceAddress }: CheckCommon): boolean {
  if (sourceAddress === undefined || isIP(sourceAddress) === isIP(address)) return true
  attempt.giveUp(`the source address ${sourceAddress} cannot reach an IPv${isIP(address)} address`)
  return false
}

/** Ends a probe successfully, but as degraded if there is a warning about its connection. */
export function succeedWith(
  attempt: ProbeAttempt,
  reason: string,
  { concern }: Pick<Connection, 'concern'>,
  { degraded = false, ...more }: Partial<Pick<ProbeResult, 'degraded' | 'load' | 'isPassive'>> = {},
): void {
  if (concern === undefined) attempt.succeed(reason, degraded, more)
  else attempt.succeed(`${reason}; ${concern.text}`, true, concern.isExpiring ? { isExpiring: true, ...more } : more)
}
