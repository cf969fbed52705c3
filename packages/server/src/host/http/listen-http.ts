import { connectionShares, descriptorLimit, formatListenAddress, type HeldSockets } from '@windrose/answering'
import type { SocketAddress } from '@windrose/ip'
import { StartRefused } from '@windrose/snapshot'
import type { FastifyInstance } from 'fastify'
import { boundHttpClients, refusePipelining } from './bound-http-clients.ts'

/** The error of an address that cannot be used for listening. */
export class ListenRefused extends StartRefused {}

/**
 * Listens on an address and returns it, such as `127.0.0.1:8053`. Uses a held socket for the address if there is one. Throws a
 * ListenRefused: `what` names the service, and `setting` the option that the operator can change.
 */
export async function listenHttp(
  http: FastifyInstance,
  listen: SocketAddress,
  { what, setting, held }: { readonly what: string; readonly setting: string; readonly held?: HeldSockets },
): Promise<string> {
  refusePipelining(http)
  boundHttpClients(http.server, connectionShares(descriptorLimit()).control)
  try {
    await held?.bindIfMissing(listen)
    const [fd] = held?.take('tcp', listen) ?? []
    const place = fd === undefined ? { port: listen.port } : { fd }
    await http.listen({ host: listen.address, ...place })
  } catch (error) {
    const why = explain(error as NodeJS.ErrnoException, setting)
    throw new ListenRefused(`cannot open ${what} on ${formatListenAddress(listen)}: ${why}`, { cause: error })
  }
  const bound = http.server.address()
  const port = typeof bound === 'object' && bound !== null ? bound.port : listen.port
  return formatListenAddress({ ...listen, port })
}

function explain({ code, message }: NodeJS.ErrnoException, setting: string): string {
  switch (code) {
    case 'EADDRINUSE':
      return `address already in use (EADDRINUSE), perhaps by another windrose; choose another port with ${setting}`
    case 'EACCES':
      return `permission denied for a port below 1024 (EACCES); choose a port from 1024 up with ${setting}`
    case 'EADDRNOTAVAIL':
      return `this machine does not have that address (EADDRNOTAVAIL); choose another with ${setting}`
    default:
      return `${message}; choose another address with ${setting}`
  }
}
