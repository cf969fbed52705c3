import { type ChildProcess, execFile, execFileSync, spawn } from 'node:child_process'
import { mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { WITH_SBIN } from '../network/own-network.ts'
import { endProcess } from '../peers/peer.ts'
import { ZONE } from '../world/world.ts'

/** Each service has a pool of ten endpoints at each of three sites, and prefers the first. */
export interface Size {
  readonly services: number
  readonly scheme: 'http' | 'https'
}

export const SITES: readonly number[] = [1, 2, 3]
/** The endpoints of a service at one site. */
export const POOL = 10

export function countEndpoints({ services }: Size): number {
  return services * SITES.length * POOL
}

export function addressesOf(site: number, service: number): readonly string[] {
  return Array.from({ length: POOL }, (_, i) => service * POOL + i).map((n) => `127.${site}.${n >> 7}.${(n & 127) + 1}`)
}

const LISTEN = 'ipv6only=off backlog=4096'
const RULES = { silent: 'drop', closed: 'tcp flags == syn drop' } as const
/** `closed`: it takes no new connections, and serves the old ones. */
export type SiteFailure = keyof typeof RULES

/** One nginx stands for all endpoints. It listens on all addresses of the benchmark's own network namespace. */
export class Estate {
  /** Has the certificate, `origin.crt`. */
  readonly folder: string
  readonly #nginx: ChildProcess

  /** It listens on the ports 80 and 443, plus `portOffset`. */
  constructor(folder: string, core: string, portOffset = 0) {
    this.folder = folder
    mkdirSync(folder)
    writeCertificate(folder)
    writeFileSync(
      join(folder, 'nginx.conf'),
      `daemon off; master_process off; pid nginx.pid; events { worker_connections 16000; }
http { log_format one x; access_log probes.log one; split_clients $request_id $is_drawn { 1% yes; * no; } server {
  listen [::]:${80 + portOffset} ${LISTEN}; listen [::]:${443 + portOffset} ssl ${LISTEN}; ssl_protocols TLSv1.2 TLSv1.3;
  ssl_certificate origin.crt; ssl_certificate_key origin.key;
  location / { if (-f ${folder}/errors-$is_drawn) { return 503; } return 200 ok; } } }`,
    )
    this.#nginx = spawn('taskset', ['-c', core, 'nginx', '-p', folder, '-e', 'error.log', '-c', 'nginx.conf'], {
      env: WITH_SBIN,
      stdio: 'ignore',
    })
  }

  /** The number of requests so far. Each has a line of two bytes. */
  get probes(): number {
    return (statSync(join(this.folder, 'probes.log'), { throwIfNoEntry: false })?.size ?? 0) / 2
  }

  /** Lets the first site, or only one address, fail while `watch` runs. */
  async fail<T>(failure: SiteFailure, watch: () => Promise<T>, address?: string): Promise<T> {
    const targets = address ? [`ip daddr ${address}`] : ['ip daddr 127.1.0.0/16', 'ip6 daddr 2001:db8:1::/48']
    const rules = targets.map((target) => `${target} ${RULES[failure]};`).join(' ')
    await nft(`table inet estate { chain input { type filter hook input priority 0; ${rules} }; }`)
    return watch().finally(() => nft('delete table inet estate'))
  }

  /** Lets all endpoints fail 1 % of their requests while `watch` runs. */
  err<T>(watch: () => Promise<T>): Promise<T> {
    const flag = join(this.folder, 'errors-yes')
    writeFileSync(flag, '')
    return watch().finally(() => rmSync(flag))
  }

  stop(): Promise<void> {
    return endProcess(this.#nginx)
  }
}

/** Makes `origin.key` and `origin.crt`, and returns their paths. */
export function writeCertificate(folder: string): [string, string] {
  const key = join(folder, 'origin.key')
  const certificate = join(folder, 'origin.crt')
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=${ZONE} -addext subjectAltName=DNS:${ZONE}`
  execFileSync('openssl', [...request.split(' '), '-keyout', key, '-out', certificate], { stdio: 'ignore' })
  return [key, certificate]
}

async function nft(rules: string): Promise<void> {
  await promisify(execFile)('nft', [rules], { env: WITH_SBIN })
}
