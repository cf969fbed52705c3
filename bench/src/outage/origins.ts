import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { promisify } from 'node:util'
import { WITH_SBIN } from '../network/own-network.ts'

/** The suite `unreliable` measures a site that does not answer at all. */
export const FAILURES = ['refused connections', 'status 503'] as const
export type Failure = (typeof FAILURES)[number]

/** A site has two endpoints, and fails in one way. Its names then go to the spare site. */
export interface Site {
  readonly name: string
  readonly addresses: readonly string[]
  readonly failure: Failure
}

export const SITES_EACH = 16
export const SITES: readonly Site[] = FAILURES.flatMap((failure, kind) =>
  Array.from({ length: SITES_EACH }, (_, i) => {
    const number = 1 + kind * SITES_EACH + i
    return { name: `s${number}`, addresses: [`127.${number}.0.1`, `127.${number}.0.2`], failure }
  }),
)
/** The addresses of all spare sites begin with this. */
export const SPARE_NETWORK = '127.99.0.'
export const ORIGIN_PORT = 8080
/** The agent probes from this address, so that it can be shown something else than the servers. */
export const AGENT_ADDRESS = '127.0.0.3'

/** The web servers of all sites. Refusals are rules of the packet filter, so they need root. */
export class Origins {
  /** The number of probes by path. */
  readonly probes: Map<string, number> = new Map()
  isLying = false
  /** Until when each address answers with 503. */
  readonly #unavailable = new Map<string, number>()
  readonly #server = createServer(({ url = '', socket }, response) => {
    this.probes.set(url, (this.probes.get(url) ?? 0) + 1)
    const isUnavailable = performance.now() < (this.#unavailable.get(socket.localAddress!) ?? 0)
    const fails = isUnavailable || (this.isLying && socket.remoteAddress === AGENT_ADDRESS)
    response.writeHead(fails ? 503 : 200).end('ok')
  })

  async start(): Promise<void> {
    await nft(`table ip outage {
      set refusing { type ipv4_addr; flags timeout; }
      chain input {
        type filter hook input priority 0
        ip daddr @refusing tcp dport ${ORIGIN_PORT} reject with tcp reset
      }
    }`)
    // Only the wildcard address takes connections to all of 127.0.0.0/8. This runs only in the benchmark's own network namespace.
    await once(this.#server.listen(ORIGIN_PORT, '0.0.0.0'), 'listening')
  }

  /** Without `forMs`, for good. */
  async fail({ addresses, failure }: Site, forMs?: number): Promise<void> {
    if (failure === 'status 503') {
      for (const address of addresses)
        this.#unavailable.set(address, performance.now() + (forMs ?? Number.POSITIVE_INFINITY))
      return
    }
    const elements = addresses.map((address) => (forMs === undefined ? address : `${address} timeout ${forMs}ms`))
    await nft(`add element ip outage refusing { ${elements} }`)
  }

  async stop(): Promise<void> {
    this.#server.close().closeAllConnections()
    await nft('delete table ip outage')
  }
}

/** It can take seconds on a busy machine, in which the origins must go on answering. */
export async function nft(rules: string): Promise<void> {
  await promisify(execFile)('nft', [rules], { env: WITH_SBIN })
}
