import { type ConnectionOptions, connect, type DetailedPeerCertificate, type TLSSocket } from 'node:tls'
import { openRedis, type Store } from '@windrose/store'
import {
  ADDRESS_ATTEMPT_MS,
  allowDistantHosts,
  type Machine,
  readRedisUrl,
  realClock,
  type StoreAccess,
  trustMachineAuthorities,
  within,
} from '@windrose/system'

/** Opens a Redis whose certificates can be read. */
export function openStore(
  machine: Machine,
  access: StoreAccess,
  options: { readonly namespace: string; readonly name: string },
): Store {
  if (access.caFile === undefined && usesTls(access)) trustMachineAuthorities()
  return openRedis(machine, access, { ...options, handshake })
}

function usesTls({ url, certFile, serverName }: StoreAccess): boolean {
  const at = readRedisUrl(url)
  return ('isTls' in at && at.isTls) || certFile !== undefined || serverName !== undefined
}

/**
 * The certificate that a node presents now, linked to its issuers. Undefined if there is no handshake. Never rejects.
 *
 * It is not verified, because an expired one must be seen too. Nothing is sent after the handshake, so no password can leak.
 */
async function handshake(options: ConnectionOptions): Promise<DetailedPeerCertificate | undefined> {
  allowDistantHosts()
  let opened: TLSSocket | undefined
  let presented: DetailedPeerCertificate | undefined
  const closed = new Promise((resolve) => {
    const socket = connect({ ...options, rejectUnauthorized: false }, () => {
      presented = socket.getPeerCertificate(true)
      // Redis logs an error if a client leaves without the last message of TLS.
      socket.end()
    })
    opened = socket.on('error', resolve).on('close', resolve).resume()
  })
  // The connection for commands reports why the files are unusable.
  await within(
    realClock,
    HANDSHAKE_MS,
    closed.catch(() => undefined),
  )
  opened?.destroy()
  return presented
}

const HANDSHAKE_MS = 3000 + ADDRESS_ATTEMPT_MS
