import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readlinkSync, writeFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'

/** The ports of the programs at each site, and outside. */
export const PORTS = { dns: 5300, store: 6379, origin: 8080, control: 8053, resolver: 53, notices: 9000 } as const

/** The network of a world: a host for each site, and the Internet between them with the clients. */
export interface Network {
  /** The address of the clients, and of a DNS server that always works. */
  readonly outside: string
  /** Whether programs at the sites look up host names at `outside`. */
  readonly hasResolver: boolean
  /** The address of a site. */
  address(site: number): string
  /** The address of a site's control API, which only the site itself can reach. */
  inside(site: number): string
  /** Returns the program and arguments that run a command at a site. */
  at(site: number, command: readonly string[]): readonly [string, ...string[]]
  /** The interface of a site for nftables rules. Undefined if no packets can be dropped. */
  port(site: number): string | undefined
  /** Replaces the rules for dropped packets; each rule is an nftables match on a bridge. */
  drop(rules: readonly string[]): void
  /** The same for packets that stay inside a site. */
  dropInside(site: number, rules: readonly string[]): void
  close(): void
}

/** In a documentation range (RFC 5737) or on loopback, for 16 worlds with 14 addresses each. */
const addressOf = (range: string, world: number, host: number): string => `${range}.${16 * world + host}`

/** A network namespace for each site, connected by a bridge in the namespace of this process. */
export function namespaceNetwork(world: number, sites: number): Network {
  const bridge = `w${world}`
  const address = (host: number): string => addressOf('192.0.2', world, host)
  const name = (site: number): string => `${bridge}s${site}`
  const all = Array.from({ length: sites }, (_, site) => site)
  run('ip', `link add ${bridge} type bridge\naddr add ${address(1)}/28 dev ${bridge}\nlink set ${bridge} up`)
  for (const site of all) {
    const port = name(site)
    run('ip', `netns add ${port}\nlink add ${port} type veth peer name eth0 netns ${port}`)
    run('ip', `link set ${port} master ${bridge} up`)
    run('ip', `link set lo up\naddr add ${address(site + 2)}/28 dev eth0\nlink set eth0 up`, '-n', port)
  }
  const hooks = ['forward', 'input', 'output']
  const chains = hooks.map((hook) => `chain ${hook} { type filter hook ${hook} priority 0; jump faults; }`)
  run('nft', `table bridge ${bridge} {\nchain faults { }\n${chains.join('\n')}\n}`)
  const withResolver = useResolver(`/run/${bridge}-resolv.conf`, address(1))
  return {
    outside: address(1),
    hasResolver: true,
    address: (site) => address(site + 2),
    inside: () => '127.0.0.1',
    at: (site, command) => ['nsenter', `--net=/run/netns/${name(site)}`, ...withResolver, ...command],
    port: name,
    // Do not drop ARP: packets must get lost without an error.
    drop: (rules) => {
      const lines = rules.map((rule) => `add rule bridge ${bridge} faults meta protocol ip ${rule} drop`)
      run('nft', [`flush chain bridge ${bridge} faults`, ...lines].join('\n'))
    },
    dropInside: (site, rules) => {
      const lines = ['type filter hook input priority 0', ...rules.map((rule) => `iif lo ${rule} drop`)]
      const input = `flush ruleset\ntable ip inside {\nchain input {\n${lines.join(';\n')};\n}\n}`
      execFileSync('nsenter', [`--net=/run/netns/${name(site)}`, 'nft', '-f', '-'], { input })
    },
    close: () => {
      run('nft', `delete table bridge ${bridge}`)
      // Otherwise the interface would remain for a while after its namespace is gone.
      run(
        'ip',
        [...all.map((site) => `link del ${name(site)}\nnetns del ${name(site)}`), `link del ${bridge}`].join('\n'),
      )
    },
  }
}

/** An address of this machine for each site. Packets cannot be dropped, so sites can only fail as a whole. */
export function loopbackNetwork(world: number): Network {
  const address = (host: number): string => addressOf('127.77.0', world, host)
  return {
    outside: address(1),
    hasResolver: false,
    address: (site) => address(site + 2),
    inside: (site) => address(site + 2),
    at: (_, [program, ...args]) => [program!, ...args],
    port: () => undefined,
    drop: () => {},
    dropInside: () => {},
    close: () => {},
  }
}

/** Returns the start of a command line whose program sees this resolver in /etc/resolv.conf. */
function useResolver(file: string, address: string): readonly string[] {
  writeFileSync(file, `nameserver ${address}\n`)
  // It may be a link into /run, which is empty in the namespace of this process.
  const missing = existsSync('/etc/resolv.conf') ? undefined : resolve('/etc', readlinkSync('/etc/resolv.conf'))
  if (missing?.startsWith('/run/')) {
    mkdirSync(dirname(missing), { recursive: true })
    writeFileSync(missing, '')
  }
  return ['unshare', '--mount', 'sh', '-c', 'mount --bind "$0" /etc/resolv.conf && exec "$@"', file]
}

function run(program: 'ip' | 'nft', input: string, ...args: string[]): void {
  const file = program === 'ip' ? ['-batch', '-'] : ['-f', '-']
  execFileSync(program, [...args, ...file], { input, stdio: ['pipe', 'ignore', 'inherit'] })
}
