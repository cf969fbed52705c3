import type { StatusBody } from '@windrose/api'
import { FrameClient } from '../support/frame-client.ts'
import type { Datagram } from '../support/frames.ts'
import { NO_OWN_CHECKS, type ServerOptions, startServer, type TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'
import { composeQuery } from '../support/udp-client.ts'
import { CLIENT, SERVER, type VethPair } from '../support/veth.ts'
import { THREE_SITES, ZONE } from '../support/zone.ts'

export const PORT = 5300

/** A server at one end of a veth pair. */
export interface WiredServer extends TestServer {
  status(): Promise<StatusBody>
  /** The queries that threads on AF_XDP have counted, and those on sockets. */
  counted(): Promise<{ xdp: number; udp: number }>
}

export function configurationWith(settings: string): string {
  return `${THREE_SITES}server: { udp_threads: 1, rate_limit: { mode: off }, ${NO_OWN_CHECKS}, ${settings} }\n`
}

/** Starts a server that listens on all addresses of its namespace. `settings` stand under `server`. */
export async function startWired(
  network: VethPair,
  settings: string,
  options: ServerOptions = {},
): Promise<WiredServer> {
  const files = { 'windrose.yaml': configurationWith(settings), 'gslb.example.zone': ZONE }
  const listen = () => [`0.0.0.0:${PORT}`, `[::]:${PORT}`]
  const server = await network.server.within(() => startServer(files, { listen, warmUp: true, ...options }))
  const status = () => network.server.within(() => statusOf(server))
  const counted = async () => {
    const { threads } = await status()
    const of = (kind: string) =>
      threads.reduce((sum, { name, queries }) => sum + (name.startsWith(kind) ? queries : 0), 0)
    return { xdp: of('xdp'), udp: of('udp') }
  }
  return Object.assign(server, { status, counted })
}

export function openFrameClient(network: VethPair, name?: string): Promise<FrameClient> {
  return network.client.within(() => new FrameClient(network.libc, name))
}

/** An ordinary query from the client, or what `changes` make of it. */
export function queryDatagram(family: 4 | 6, changes: Partial<Datagram> = {}): Datagram {
  return {
    sourceMac: CLIENT.mac,
    destinationMac: SERVER.mac,
    tags: [],
    source: CLIENT[family],
    destination: SERVER[family],
    sourcePort: 40_000,
    destinationPort: PORT,
    payload: composeQuery({ name: 'static.gslb.example' }),
    ...changes,
  }
}
