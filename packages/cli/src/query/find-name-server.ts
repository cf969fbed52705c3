import { lookup } from 'node:dns/promises'
import type { ServerAddress } from '@windrose/dns-client'
import { isLoopback, readServerAddress } from '@windrose/ip'
import { CommandFailure, ExitCode } from '@windrose/terminal'
import { type ApiOptions, clientOf } from '../client/api-options.ts'

/** Where to send a query. */
export interface FoundNameServer extends ServerAddress {
  /** Why the address is a guess: to be shown if nothing answers there. */
  readonly doubt?: string
}

/** Asks the control API where its server listens. Without an answer it is the port of the demo. */
export async function findNameServer(options: ApiOptions): Promise<FoundNameServer> {
  const client = clientOf(options)
  let api: URL
  try {
    api = new URL(await client.server())
    const { listen } = await client.call('GET /api/v1/status', { endpoints: 'off' })
    const { address } = await lookup(api.hostname.replace(/^\[|\]$/g, ''))
    const server = chooseListener(listen.map(readNameServer), address)
    if (server !== undefined) return server
  } catch (error) {
    return {
      ...DEMO,
      doubt: `name a server with --server ADDRESS:PORT\nthat port is the demo's, tried because the control API failed: ${(error as Error).message}`,
    }
  }
  throw new CommandFailure(
    `the server at ${api.host} listens on no address that this machine can reach: name one with --server ADDRESS:PORT`,
    ExitCode.unreachable,
  )
}

const DEMO: ServerAddress = { address: '127.0.0.1', port: 5300 }

/** The first of the server's addresses that can be reached from here. `host` is the address of its control API. */
export function chooseListener(listeners: readonly ServerAddress[], host: string): ServerAddress | undefined {
  const isLocal = isLoopback({ address: host })
  const [first] = listeners.flatMap(({ address, port }) => {
    if (address !== '0.0.0.0' && address !== '::') return isLocal || !isLoopback({ address }) ? [{ address, port }] : []
    if (host.includes(':') === (address === '::')) return [{ address: host, port }]
    return isLocal ? [{ address: address === '::' ? '::1' : '127.0.0.1', port }] : []
  })
  return first
}

/** Reads `ADDRESS:PORT`, or an address for port 53. Throws a CommandFailure if it is neither. */
export function readNameServer(text: string): FoundNameServer {
  const read = readServerAddress(text)
  if (read !== undefined) return { address: read.address, port: read.port }
  throw new CommandFailure(
    `invalid server "${text}": expected ADDRESS or ADDRESS:PORT, such as 127.0.0.1:5300 or [::1]:53`,
    ExitCode.usage,
  )
}
