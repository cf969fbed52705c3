import { once } from 'node:events'
import { createServer } from 'node:http'
import { SeededRandom } from '../load/seeded-random.ts'
import { AGENT_ADDRESS, nft, ORIGIN_PORT, SPARE_NETWORK } from '../outage/origins.ts'
import type { Failover } from '../outage/rivals.ts'

/** A site's link loses a share of its packets in each direction, or its endpoint answers a share of the requests with 503. */
const FAULTS = {
  '10 % packet loss': { kind: 'packet loss', percent: 10 },
  '25 % packet loss': { kind: 'packet loss', percent: 25 },
  '40 % packet loss': { kind: 'packet loss', percent: 40 },
  '20 % errors': { kind: 'errors', percent: 20 },
  '50 % errors': { kind: 'errors', percent: 50 },
  dead: { kind: 'packet loss', percent: 100 },
} as const
export type FaultName = keyof typeof FAULTS
export const FAULT_NAMES = Object.keys(FAULTS) as readonly FaultName[]

/** One repetition of one fault. Trials share no site, because windrose spreads doubts and keeps connections by site. */
export interface Trial extends Failover {
  readonly fault: FaultName
}

export const REPETITIONS = 16
export const TRIALS: readonly Trial[] = FAULT_NAMES.flatMap((fault, kind) =>
  Array.from({ length: REPETITIONS }, (_, i) => {
    const number = 1 + kind * REPETITIONS + i
    const spare = { name: `spare${number}`, address: `${SPARE_NETWORK}${number}` }
    return { name: `s${number}`, labels: [`s${number}`], addresses: [`127.1.0.${number}`], spare, fault }
  }),
)

/** The web servers of all trials, and the links to them. Packets are lost in the packet filter, which needs root. */
export class FaultyOrigins {
  /** The percentage of errors, by address. */
  readonly #errors = new Map<string, number>()
  readonly #random = new SeededRandom(2)
  readonly #server = createServer(({ socket }, response) => {
    response.statusCode = this.#random.below(100) < (this.#errors.get(socket.localAddress!) ?? 0) ? 503 : 200
    response.end('ok')
  })

  async start(): Promise<void> {
    const chains = Object.values(FAULTS)
      .filter(({ kind }) => kind === 'packet loss')
      .map(({ percent }) => `chain lose${percent} { numgen random mod 100 <= ${percent - 1} drop; }`)
    await nft(`table ip unreliable {
      ${chains.join('\n')}
      map paths { type ipv4_addr . ipv4_addr : verdict; }
      chain input { type filter hook input priority 0; ip saddr . ip daddr vmap @paths; }
    }`)
    await once(this.#server.listen(ORIGIN_PORT, '0.0.0.0'), 'listening')
  }

  /** The agent stands at the faulty site. So it loses packets on its way to the spare site, and all others on theirs to the faulty one. */
  async fail({ fault, addresses: [address], spare }: Trial): Promise<void> {
    const { kind, percent } = FAULTS[fault]
    if (kind === 'errors') return void this.#errors.set(address!, percent)
    const paths = [...bothWays('127.0.0.1', address!), ...bothWays(AGENT_ADDRESS, spare.address)]
    await nft(`add element ip unreliable paths { ${paths.map((path) => `${path} : jump lose${percent}`)} }`)
  }

  async stop(): Promise<void> {
    this.#server.close().closeAllConnections()
    await nft('delete table ip unreliable')
  }
}

function bothWays(one: string, other: string): readonly string[] {
  return [`${one} . ${other}`, `${other} . ${one}`]
}
