import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Running, WINDROSE } from '../support/processes.ts'
import { type Network, PORTS } from './network.ts'
import { Outside } from './outside.ts'

/** The composition of a world. */
export interface WorldKind {
  /** Number of sites; each has an origin and a name server. */
  readonly sites: number
  /** Number of stores, one at each of the first sites. */
  readonly stores: number
  /** Whether each site has an agent. */
  readonly agents: boolean
  /** Whether each site has a check of its own, which reads a token from a file. */
  readonly tokens?: boolean
}

export const SITES = ['ams', 'ord', 'sin'] as const
export const ZONE = 'chaos.example'

/** The check in all worlds. A failure is detected after `fall` intervals and a timeout. */
export const CHECK = { intervalS: 1, timeoutS: 0.5, fall: 2 } as const

export const ROLES = ['store', 'origin', 'server', 'agent'] as const
export type Role = (typeof ROLES)[number]

const ORIGIN = `require('node:http').createServer((_, response) => response.end('ok')).listen(${PORTS.origin}, process.argv[1])`

/** Real programs at each site, which can be started and stopped one by one or with their site. */
export class World {
  readonly kind: WorldKind
  readonly network: Network
  /** The numbers of all sites. */
  readonly sites: readonly number[]
  /** The folder with the history and the output of the programs. */
  readonly folder: string
  readonly outside: Outside
  readonly #running = new Map<string, Running>()

  /** `fragile` are addresses with their own services f0, f1, ..., which answer with them while they are up. */
  constructor(kind: WorldKind, network: Network, folder: string, fragile: readonly string[] = []) {
    this.kind = kind
    this.network = network
    this.folder = folder
    this.sites = SITES.slice(0, kind.sites).map((_, site) => site)
    for (const site of this.sites) this.#writeConfiguration(site, fragile)
    for (const site of this.sites) writeFileSync(this.tokenOf(site), 'token')
    this.outside = new Outside(network, new Map(this.sites.map((site) => [storeName(site), network.address(site)])))
  }

  /** Starts the programs of a site that are not running. */
  start(site: number, roles: readonly Role[] = ROLES): void {
    for (const role of roles) {
      const command = this.#command(site, role)
      const running = this.#running.get(`${SITES[site]}-${role}`)
      if (command === undefined || (running !== undefined && isAlive(running))) continue
      // The kernel ends the program with this process, even if this process crashes.
      const [program, ...args] = this.network.at(site, ['setpriv', '--pdeathsig', 'KILL', ...command])
      const next = new Running(program, args)
      next.output = running?.output ?? ''
      this.#running.set(`${SITES[site]}-${role}`, next)
    }
  }

  signal(site: number, signal: NodeJS.Signals, roles: readonly Role[] = ROLES): void {
    for (const role of roles) this.#running.get(`${SITES[site]}-${role}`)?.signal(signal)
  }

  /** Resolves when these programs of a site have ended. */
  async ended(site: number, roles: readonly Role[] = ROLES): Promise<void> {
    await Promise.all(roles.map((role) => this.#running.get(`${SITES[site]}-${role}`)?.exited))
  }

  /** Deletes everything that a site has on disk. */
  wipe(site: number): void {
    for (const role of ['server', 'agent'] as const) rmSync(this.stateOf(site, role), { recursive: true, force: true })
  }

  /** Runs a windrose command at a site. */
  async verb(site: number, ...args: string[]): Promise<void> {
    const api = ['--api', `http://${this.network.inside(site)}:${PORTS.control}`]
    const [program, ...rest] = this.network.at(site, [process.execPath, WINDROSE, ...args, ...api])
    const running = new Running(program, rest)
    if ((await running.closed) !== 0) throw new Error(`windrose ${args.join(' ')}: ${running.output}`)
  }

  /** Resolves to the body that the control API of a site's server answers with; empty if it does not answer. */
  async get(site: number, path: string): Promise<string> {
    const url = `http://${this.network.inside(site)}:${PORTS.control}${path}`
    const file = join(this.stateOf(site, 'server'), 'token')
    if (!existsSync(file)) return ''
    const login = ['--header', `Authorization: Bearer ${readFileSync(file, 'utf8').trim()}`]
    const [program, ...args] = this.network.at(site, ['busybox', 'wget', '-q', '-Y', 'off', ...login, '-O', '-', url])
    const running = new Running(program, args)
    return (await running.closed) === 0 ? running.output : ''
  }

  isRunning(site: number): boolean {
    const running = this.#running.get(`${SITES[site]}-server`)
    return running !== undefined && isAlive(running)
  }

  /** The log of a site's server. */
  outputOf(site: number): string {
    return this.#running.get(`${SITES[site]}-server`)?.output ?? ''
  }

  /** The file with the token for the check of a site. */
  tokenOf(site: number): string {
    return join(this.#localDir(), `${SITES[site]}-token`)
  }

  /** Saves the output of the programs so far, next to the configuration. */
  saveOutput(): void {
    for (const [name, { output }] of this.#running) writeFileSync(join(this.folder, `${name}.log`), output)
  }

  async close(): Promise<void> {
    for (const site of this.sites) this.signal(site, 'SIGKILL')
    for (const site of this.sites) await this.ended(site)
    await this.outside.close()
    this.network.close()
  }

  /** The state directory of a server or agent. */
  stateOf(site: number, role: 'server' | 'agent'): string {
    return join(this.folder, `${SITES[site]}-${role}-state`)
  }

  #localDir(): string {
    return join(this.folder, 'local')
  }

  #stores(): string[] {
    const host = (site: number) => (this.network.hasResolver ? storeName(site) : this.network.address(site))
    return this.sites.slice(0, this.kind.stores).map((site) => `redis://${host(site)}:${PORTS.store}`)
  }

  #command(site: number, role: Role): readonly string[] | undefined {
    const address = this.network.address(site)
    const { stores, agents } = this.kind
    switch (role) {
      case 'origin':
        return [process.execPath, '-e', ORIGIN, address]
      case 'store': {
        const options = ['--save', '', '--protected-mode', 'no', '--dir', this.folder]
        return site < stores ? ['redis-server', '--port', `${PORTS.store}`, '--bind', address, ...options] : undefined
      }
      case 'server':
        return [process.execPath, WINDROSE, 'serve', '-c', join(this.folder, `${SITES[site]}.yaml`)]
      case 'agent': {
        if (!agents || stores === 0) return undefined
        const where = ['--vantage', SITES[site]!, '--name', 'probe', '--state-dir', this.stateOf(site, role)]
        const reached = [...this.#stores().flatMap((url) => ['--store', url]), '--control', this.#outside()]
        return [process.execPath, WINDROSE, 'agent', ...where, ...reached, '--local-dir', this.#localDir()]
      }
    }
  }

  #outside(): string {
    return `${this.network.outside}:${PORTS.dns}`
  }

  /**
   * There is a service for the clients of each site. It answers with their site while that is up, otherwise with the next one.
   */
  #writeConfiguration(site: number, fragile: readonly string[]): void {
    const { network, sites } = this
    const { tokens = false } = this.kind
    const endpoint = (number: number) =>
      tokens ? `{ address: ${network.address(number)}, checks: [${SITES[number]}] }` : network.address(number)
    const pools = sites.map((number) => `${SITES[number]}: [${endpoint(number)}]`).join(', ')
    const services = sites.map((home) => {
      const order = sites.map((_, i) => SITES[(home + i) % sites.length])
      return `  ${SITES[home]}: { policy: { failover: [${order}] }, ${tokens ? '' : 'checks: [http], '}ttl: 1s, pools: { ${pools} } }`
    })
    const other = network.address(1)
    services.push(
      ...fragile.map(
        (address, i) =>
          `  f${i}: { policy: failover, checks: [http], ttl: 1s, pools: { ams: [${address}], ord: [${other}] } }`,
      ),
    )
    const steered = [...sites.map((number) => SITES[number]), ...fragile.map((_, i) => `f${i}`)]
    const { intervalS, timeoutS, fall } = CHECK
    const check = `type: http, port: ${PORTS.origin}, interval: ${intervalS}s, timeout: ${timeoutS * 1000}ms, rise: 2, fall: ${fall}`
    const checks = tokens
      ? sites.map((number) => `  ${SITES[number]}: { ${check}, auth: { token: ${SITES[number]}-token } }`)
      : [`  http: { ${check} }`]
    mkdirSync(this.#localDir(), { recursive: true })
    writeFileSync(
      join(this.folder, `${SITES[site]}.yaml`),
      `listen: ["${network.address(site)}:${PORTS.dns}"]
control: { listen: "${network.inside(site)}:${PORTS.control}" }
state_dir: ${this.stateOf(site, 'server')}
sites: { ams: { country: NL }, ord: { country: US }, sin: { country: SG } }
checks:
${checks.join('\n')}
services:
${services.join('\n')}
zones:
  ${ZONE}: { records: ${ZONE}.zone, steer: { ${steered.map((name) => `${name}: ${name}`).join(', ')} } }
health:
  stores: [${this.#stores().join(', ')}]
  vantage: ${SITES[site]}
  name: ns
  control: ["${this.#outside()}"]
  local_dir: ${this.#localDir()}
notify: [{ url: "http://${network.outside}:${PORTS.notices}/", problems: off }]
server: { check_delegation: off, check_name_servers: off }
`,
    )
    writeFileSync(
      join(this.folder, `${ZONE}.zone`),
      '@ 60 IN SOA ns hostmaster 1 1h 15m 1w 30s\n  60 IN NS ns.invalid.\n',
    )
  }
}

function storeName(site: number): string {
  return `store.${SITES[site]}.test`
}

function isAlive({ process }: Running): boolean {
  return process.exitCode === null && process.signalCode === null
}
