import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { parse } from 'yaml'
import { ROOT } from '../source-files.ts'
import { eventually, Running, WINDROSE } from './processes.ts'

interface Service {
  readonly image: string
  readonly command?: readonly string[]
  readonly environment?: Readonly<Record<string, string>>
  readonly configs?: readonly { readonly source: string; readonly target: string }[]
  readonly networks?: { readonly default: { readonly ipv4_address: string } }
  /** `service:NAME`: the network of another service. */
  readonly network_mode?: string
}

interface Compose {
  readonly services: Readonly<Record<string, Service>>
  readonly configs: Readonly<Record<string, { readonly content?: string; readonly file?: string }>>
}

const dockerfile = readFileSync(join(ROOT, 'Dockerfile'), 'utf8')

/** The program of each image, by the beginning of its name, with arguments for services that have none. */
const IMAGES: Readonly<Record<string, readonly [program: readonly string[], args: readonly string[]]>> = {
  'localhost/windrose': [[process.execPath, WINDROSE], JSON.parse(/^CMD (.*)$/m.exec(dockerfile)![1]!)],
  redis: [[], []],
  busybox: [[], []],
  'prom/prometheus': [
    ['prometheus'],
    ['--config.file=/etc/prometheus/prometheus.yml', '--storage.tsdb.path=/var/lib/prometheus'],
  ],
}

/** Creates namespaces that end with their first process. Other users than root also need a user namespace. */
const APART = ['--net', '--mount', ...(process.getuid?.() === 0 ? [] : ['--user', '--map-root-user'])]

/** False if the machine does not allow network namespaces. */
export const canRunProjects: boolean = spawnSync('unshare', [...APART, 'true']).status === 0

/**
 * Runs the services of a compose file without a container engine. Their commands are processes, each in a network namespace with
 * the service's address and with its files in /etc.
 */
export class ComposeProject {
  readonly compose: Compose
  readonly #folder = mkdtempSync(join(tmpdir(), 'windrose-compose-'))
  /** The process whose namespace contains the network between the services. */
  readonly #network: Running
  readonly #running = new Map<string, Running>()

  private constructor(file: string) {
    this.compose = parse(readFileSync(file, 'utf8'), { merge: true }) as Compose
    const services = Object.entries(this.compose.services).flatMap(([name, { networks, configs }]) =>
      networks === undefined ? [] : [[name, { networks, configs }] as const],
    )
    const hosts = services.map(([name, { networks }]) => `${networks.default.ipv4_address} ${name}\n`).join('')
    for (const [name, { configs = [] }] of services) {
      this.#write(name, '/etc/hosts', `127.0.0.1 localhost\n${hosts}`)
      mkdirSync(join(this.#folder, name, 'var/lib/windrose'), { recursive: true })
      for (const { source, target } of configs) {
        const { content, file: path } = this.compose.configs[source]!
        this.#write(name, target, content ?? readFileSync(join(dirname(file), path!), 'utf8'))
      }
    }
    const links = services.map(
      ([name, { networks }], i) => `
ip netns add ${name}
ip link add p${i} type veth peer name eth0 netns ${name}
ip link set p${i} master services up
ip -n ${name} link set lo up
ip -n ${name} addr add ${networks.default.ipv4_address}/16 dev eth0
ip -n ${name} link set eth0 up`,
    )
    const script = `set -e
mount -t tmpfs none /run
ip link add services type bridge
ip link set services up${links.join('')}
echo ready
exec sleep infinity`
    this.#network = new Running('setpriv', ['--pdeathsig', 'KILL', 'unshare', ...APART, 'sh', '-c', script])
  }

  /** Starts all services whose image is in the list above. */
  static async start(file: string): Promise<ComposeProject> {
    const project = new ComposeProject(file)
    const network = project.#network
    await eventually(
      () => network.output,
      (output) => output === 'ready\n' || network.process.exitCode !== null,
    )
    if (network.process.exitCode !== null) throw new Error(network.output)
    for (const [name, service] of Object.entries(project.compose.services)) {
      const { image, command, environment = {}, network_mode } = service
      const known = Object.entries(IMAGES).find(([start]) => image.startsWith(`${start}:`))
      if (known === undefined) continue
      const [program, args] = known[1]
      // Services that share a network here share their files, too.
      const host = network_mode?.replace('service:', '') ?? name
      const inside = project.#enter(host, [...program, ...(command ?? args)])
      project.#running.set(name, new Running('nsenter', inside, { env: environment }))
    }
    return project
  }

  /** Runs a command in the namespaces of a service, like `docker compose exec`. Returns its output. */
  exec(service: string, ...command: readonly string[]): string {
    return execFileSync('nsenter', this.#enter(service, command), {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'pipe'],
    })
  }

  /** Asks a service to stop, like `docker compose stop`. Does not wait. */
  stop(service: string): void {
    this.#running.get(service)!.signal('SIGTERM')
  }

  /** What a service has printed. */
  logOf(service: string): string {
    return this.#running.get(service)!.output
  }

  /** Kills services at once, like a loss of power. */
  async kill(...services: readonly string[]): Promise<void> {
    for (const name of services) this.#running.get(name)!.signal('SIGKILL')
    for (const name of services) await this.#running.get(name)!.exited
  }

  async close(): Promise<void> {
    await this.kill(...this.#running.keys())
    await this.#network.stop('SIGKILL')
    rmSync(this.#folder, { recursive: true })
  }

  #write(service: string, path: string, text: string): void {
    const file = join(this.#folder, service, path)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text)
  }

  /** Arguments of nsenter for running a command in the namespaces of a service. */
  #enter(service: string, command: readonly string[]): readonly string[] {
    const folder = join(this.#folder, service)
    const prepare = `mount --bind ${folder}/etc /etc && mount --bind ${folder}/var/lib /var/lib && exec "$@"`
    const namespaces = ['--net', '--mount', ...(APART.includes('--user') ? ['--user', '--preserve-credentials'] : [])]
    return [
      ...['--target', `${this.#network.process.pid}`, ...namespaces],
      ...['nsenter', `--net=/run/netns/${service}`, 'unshare', '--mount', 'setpriv', '--pdeathsig', 'KILL'],
      ...['sh', '-c', prepare, 'sh', ...command],
    ]
  }
}
