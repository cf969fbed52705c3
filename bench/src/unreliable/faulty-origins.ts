import { type ChildProcess, spawn } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { WITH_SBIN } from '../network/own-network.ts'
import { AGENT_ADDRESS, nft, ORIGIN_PORT, SPARE_NETWORK } from '../outage/origins.ts'
import type { Failover } from '../outage/rivals.ts'
import { endProcess } from '../peers/peer.ts'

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
  readonly #folder: string
  readonly #nginx: ChildProcess

  /** One nginx listens on all addresses of the benchmark's own network namespace. A file `ADDRESS-PERCENT` turns errors on. */
  constructor(folder: string) {
    this.#folder = folder
    const percents = percentsOf('errors')
    mkdirSync(folder)
    writeFileSync(
      join(folder, 'nginx.conf'),
      `daemon off; master_process off; pid nginx.pid; events { worker_connections 16000; multi_accept on; }
http { access_log off;
  ${percents.map((percent) => `split_clients $request_id $drawn${percent} { ${percent}% ${percent}; * none; }`).join('\n')}
  server { listen ${ORIGIN_PORT} backlog=4096;
    ${percents.map((percent) => `if (-f ${folder}/$server_addr-$drawn${percent}) { return 503 no; }`).join('\n')}
    return 200 ok; } }`,
    )
    this.#nginx = spawn('nginx', ['-p', folder, '-e', 'error.log', '-c', 'nginx.conf'], {
      env: WITH_SBIN,
      stdio: 'ignore',
    })
  }

  async start(): Promise<void> {
    const chains = percentsOf('packet loss').map(
      (percent) => `chain lose${percent} { numgen random mod 100 <= ${percent - 1} drop; }`,
    )
    await nft(`table ip unreliable {
      ${chains.join('\n')}
      map paths { type ipv4_addr . ipv4_addr : verdict; }
      chain input { type filter hook input priority 0; ip saddr . ip daddr vmap @paths; }
    }`)
  }

  /** The agent stands at the faulty site. So it loses packets on its way to the spare site, and all others on theirs to the faulty one. */
  async fail({ fault, addresses: [address], spare }: Trial): Promise<void> {
    const { kind, percent } = FAULTS[fault]
    if (kind === 'errors') return writeFileSync(join(this.#folder, `${address}-${percent}`), '')
    const paths = [...bothWays('127.0.0.1', address!), ...bothWays(AGENT_ADDRESS, spare.address)]
    await nft(`add element ip unreliable paths { ${paths.map((path) => `${path} : jump lose${percent}`)} }`)
  }

  async stop(): Promise<void> {
    await endProcess(this.#nginx)
    await nft('delete table ip unreliable')
  }
}

function percentsOf(wanted: (typeof FAULTS)[FaultName]['kind']): readonly number[] {
  return Object.values(FAULTS).flatMap(({ kind, percent }) => (kind === wanted ? percent : []))
}

function bothWays(one: string, other: string): readonly string[] {
  return [`${one} . ${other}`, `${other} . ${one}`]
}
