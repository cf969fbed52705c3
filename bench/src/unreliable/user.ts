import { createSocket } from 'node:dgram'
import { connect } from 'node:net'
import { parseMessage } from '@windrose/dns'
import { addressQuery } from '../outage/move-watch.ts'
import { ORIGIN_PORT, SPARE_NETWORK } from '../outage/origins.ts'
import { ZONE } from '../world/world.ts'

/** How long a user waits for the resolver, and then for the origin. */
export const PATIENCE_MS = 3000

/** What became of one request. */
export interface Visit {
  /** Undefined if the resolver gave no address. */
  readonly site: 'first' | 'spare' | undefined
  readonly hasFailed: boolean
}

/** Resolves a name, and sends a request on a new connection to the first address. It does not try again. */
export async function visit(resolverPort: number, label: string): Promise<Visit> {
  const address = await resolveLabel(resolverPort, label)
  if (address === undefined) return { site: undefined, hasFailed: true }
  return { site: address.startsWith(SPARE_NETWORK) ? 'spare' : 'first', hasFailed: !(await isServed(address)) }
}

/** Node's resolver is not used, because some of its versions have a cache of their own. */
async function resolveLabel(port: number, label: string): Promise<string | undefined> {
  const socket = createSocket('udp4')
  socket.send(addressQuery(label, 0), port, '127.0.0.1')
  const octets = await firstOctets(socket, 'message')
  socket.close()
  const response = octets && parseMessage(octets)
  return response === undefined || 'malformed' in response ? undefined : response.answers[0]?.rdata.join('.')
}

/** The whole response fits in one packet. */
async function isServed(address: string): Promise<boolean> {
  const socket = connect(ORIGIN_PORT, address)
  socket.write(`GET / HTTP/1.1\r\nHost: ${ZONE}\r\nConnection: close\r\n\r\n`)
  const octets = await firstOctets(socket, 'data')
  socket.destroy()
  return octets?.toString().startsWith('HTTP/1.1 200') ?? false
}

function firstOctets(socket: NodeJS.EventEmitter, event: string): Promise<Buffer | undefined> {
  return new Promise((resolve) => {
    const end = (octets?: Buffer): void => {
      clearTimeout(timer)
      resolve(octets)
    }
    const timer = setTimeout(end, PATIENCE_MS)
    socket.once(event, end).on('error', () => end())
  })
}
