import { type ChildProcess, spawn } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { constants, setPriority } from 'node:os'
import { join } from 'node:path'
import { WITH_SBIN } from '../network/own-network.ts'
import { AGENT_ADDRESS, nft, ORIGIN_PORT } from '../outage/origins.ts'
import { endProcess } from '../peers/peer.ts'
import { CACHES, type Fault, SCENES, SMALL_STANDBYS, shedPercent, type Trial } from './scenes.ts'

/** Debian's nginx-light depends on it. */
const ECHO_MODULE = '/usr/lib/nginx/modules/ngx_http_echo_module.so'

/** The web servers of all trials, and the links to them. Packets are lost in the packet filter, which needs root. */
export class FaultyOrigins {
  readonly #folder: string
  readonly #nginx: ChildProcess
  /** The percentage that is shed, by address and path. */
  readonly #shed = new Map<string, number>()

  /**
   * One nginx listens on all addresses of the benchmark's own network namespace. A file `ADDRESS-PERCENT` turns errors on.
   * With a file `ADDRESS-hang`, requests wait 10 s, longer than any client. nginx keeps the connection until then, also if the client has left.
   * At a small standby, `ADDRESS/PATH-PERCENT` adds errors for one path. Requests are logged for the addresses in `counted`.
   */
  constructor(folder: string, counted: readonly string[]) {
    this.#folder = folder
    const percents = percentsOf('errors', 'errors everywhere')
    const errors = percents.map((percent) => `if (-f ${folder}/$server_addr-$drawn${percent}) { return 503 no; }`)
    const sheds = Array.from({ length: CACHES }, (_, i) => shedPercent((i + 1) / CACHES)).filter(Boolean)
    mkdirSync(folder)
    for (const { spare } of SMALL_STANDBYS) mkdirSync(join(folder, spare.address))
    writeFileSync(
      join(folder, 'nginx.conf'),
      `load_module ${ECHO_MODULE}; daemon off; master_process off; pid nginx.pid; events { worker_connections 16000; multi_accept on; }
http { log_format probe '$msec $server_addr $uri'; access_log ${folder}/probes.log probe if=$counted;
  map $server_addr $counted { ${counted.map((address) => `${address} 1;`).join(' ')} }
  ${percents.map((percent) => `split_clients $request_id $drawn${percent} { ${percent}% ${percent}; * none; }`).join('\n')}
  ${sheds.map((percent) => `split_clients shed$request_id $shed${percent} { ${percent}% ${percent}; * none; }`).join('\n')}
  server { listen ${ORIGIN_PORT} backlog=4096;
    ${errors.join('\n')}
    if (-f ${folder}/$server_addr-hang) { break; }
    return 200 ok;
    location / { echo_status 504; echo_sleep 10; } }
  server { ${SMALL_STANDBYS.map(({ spare }) => `listen ${spare.address}:${ORIGIN_PORT};`).join(' ')}
    ${errors.join('\n')}
    ${sheds.map((percent) => `if (-f ${folder}/$server_addr$uri-$shed${percent}) { return 503 no; }`).join('\n')}
    return 200 ok; } }`,
    )
    this.#nginx = spawn('nginx', ['-p', folder, '-e', 'error.log', '-c', 'nginx.conf'], {
      env: WITH_SBIN,
      stdio: 'ignore',
    })
    // Origins that wait for a processor would fail in every scene.
    setPriority(this.#nginx.pid!, constants.priority.PRIORITY_HIGHEST)
  }

  async start(): Promise<void> {
    const chains = percentsOf('loss').map(
      (percent) => `chain lose${percent} { numgen random mod 100 <= ${percent - 1} drop; }`,
    )
    await nft(`table ip unreliable {
      ${chains.join('\n')}
      map paths { type ipv4_addr . ipv4_addr : verdict; }
      set silence { type ipv4_addr; flags timeout; }
      set refusal { type ipv4_addr; flags timeout; }
      chain input {
        type filter hook input priority 0
        ip saddr . ip daddr vmap @paths
        ip daddr @silence drop
        ip daddr @refusal tcp dport ${ORIGIN_PORT} reject with tcp reset
      }
    }`)
  }

  /** Begins the fault of a trial. A burst ends by itself. */
  async fail({ scene: { fault, burstMs }, addresses, spare }: Trial): Promise<void> {
    const address = addresses[0]!
    if (fault === undefined) return
    if (fault.kind === 'hang') return writeFileSync(join(this.#folder, `${address}-hang`), '')
    if (!('percent' in fault)) return nft(`add element ip unreliable ${fault.kind} { ${address} timeout ${burstMs}ms }`)
    if (fault.kind === 'loss') {
      // The agent stands at the faulty site. So it loses packets on its way to the spare site, and all others on theirs to the faulty one.
      const paths = [...bothWays('127.0.0.1', address), ...bothWays(AGENT_ADDRESS, spare.address)]
      return nft(`add element ip unreliable paths { ${paths.map((path) => `${path} : jump lose${fault.percent}`)} }`)
    }
    for (const erring of fault.kind === 'errors' ? [address] : [address, spare.address]) {
      const file = join(this.#folder, `${erring}-${fault.percent}`)
      writeFileSync(file, '')
      if (burstMs !== undefined) setTimeout(() => rmSync(file, { force: true }), burstMs)
    }
  }

  /** Makes a small standby fail a percentage of the requests for a path. Each balancer probes its own, so it sees only its own load. */
  shed(address: string, path: string, percent: number): void {
    const name = join(this.#folder, address, path)
    const before = this.#shed.get(name) ?? 0
    if (percent === before) return
    this.#shed.set(name, percent)
    if (percent > 0) writeFileSync(`${name}-${percent}`, '')
    if (before > 0) rmSync(`${name}-${before}`)
  }

  /** Reads the log. The function returns the epoch milliseconds of the requests for a path at a counted address. */
  readProbes(): (address: string, path: string) => readonly number[] {
    const times = new Map<string, number[]>()
    for (const line of readFileSync(join(this.#folder, 'probes.log'), 'utf8').split('\n')) {
      const key = line.slice(line.indexOf(' ') + 1)
      times.getOrInsert(key, []).push(1000 * Number.parseFloat(line))
    }
    return (address, path) => times.get(`${address} ${path}`) ?? []
  }

  async stop(): Promise<void> {
    await endProcess(this.#nginx)
    await nft('delete table ip unreliable')
  }
}

function percentsOf(...kinds: readonly Fault['kind'][]): readonly number[] {
  const percents = SCENES.flatMap(({ fault }) =>
    fault !== undefined && 'percent' in fault && kinds.includes(fault.kind) ? fault.percent : [],
  )
  return [...new Set(percents)]
}

function bothWays(a: string, b: string): readonly string[] {
  return [`${a} . ${b}`, `${b} . ${a}`]
}
