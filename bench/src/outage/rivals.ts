import { spawn } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { RedisProcess } from '../health/redis-process.ts'
import { type Command, endProcess, startProgram } from '../peers/peer.ts'
import { unboundCommand } from '../peers/unbound.ts'
import { COMMAND, checkOfInit, serveCommand, writeConfiguration } from '../peers/windrose.ts'
import { takePort } from '../suites/bench.ts'
import { WORLD, ZONE } from '../world/world.ts'
import { ORIGIN_PORT } from './origins.ts'

export const TTL_S = 30

/** A site, and the spare site that its names fail over to. */
export interface Failover {
  readonly name: string
  readonly addresses: readonly string[]
  readonly labels: readonly string[]
  readonly spare: { readonly name: string; readonly address: string }
}

/** A balancer that watches the origins, with a resolver in front of it. */
export interface Rival {
  readonly title: string
  /** The path that it probes. */
  readonly path: string
  readonly places: number
  readonly port: number
  readonly resolverPort: number
}

interface FleetOptions {
  readonly command?: string
  /** Each has a store. The other vantages have agents, which need less processor time. */
  readonly servers?: 1 | 2
}

interface PowerdnsOptions {
  readonly intervalS: number
  readonly ttlS: number
  /** The failed probes in a row after which an address is down. Versions before 5 ignore it. */
  readonly minimumFailures?: number
}

/** Starts programs in a folder, and remembers how to stop them. */
export class Rivals {
  readonly #folder: string
  readonly #sites: readonly Failover[]
  readonly #stops: (() => Promise<void>)[] = []

  constructor(folder: string, sites: readonly Failover[]) {
    this.#sites = sites
    this.#folder = folder
  }

  /** Three vantages with the check that `init` writes. The last is an agent that probes from an address of its own. */
  async windrose(title: string, path: string, { command = COMMAND, servers = 2 }: FleetOptions = {}): Promise<Rival> {
    const stores = await Promise.all(Array.from({ length: servers }, () => RedisProcess.start()))
    for (const store of stores) this.#stops.push(() => store.stop())
    const yaml = windroseSettings(
      this.#sites,
      checkOfInit(join(this.#folder, `init-${takePort()}`), `http://${ZONE}:${ORIGIN_PORT}${path}`, command),
    )
    const vantages = { a: {}, b: {}, c: {} }
    const ports: number[] = []
    for (const name of Object.keys(vantages).slice(0, servers)) {
      const health = JSON.stringify({
        control: [],
        stores: stores.map(({ url }) => url),
        name,
        vantage: name,
        vantages,
      })
      const port = await this.#start(name, (folder, port) => {
        writeConfiguration(yaml, ZONE_HEAD, { world: WORLD, place: { folder, port }, health })
        return serveCommand({ folder, port, database: '' }, command)
      })
      ports.push(port)
    }
    for (const name of Object.keys(vantages).slice(servers)) {
      const preload = name === 'c' ? ['--import', new URL('./probe-from-own-address.js', import.meta.url).href] : []
      const state = join(this.#folder, `agent-${name}-${ports[0]}`)
      const args = ['agent', '--vantage', name, '--name', name, '--no-control', '--state-dir', state]
      const agent = spawn(
        process.execPath,
        [...preload, command, ...args, ...stores.map(({ url }) => `--store=${url}`)],
        {
          stdio: 'ignore',
        },
      )
      this.#stops.push(() => endProcess(agent))
    }
    return this.#behindResolver({ title, path, places: 3, port: ports[0]! })
  }

  /** `settings` are those of its check that differ from the defaults. Without `ttlS`, gdnsd varies the TTL. */
  async gdnsd(title: string, settings: Readonly<Record<string, number>> = {}, ttlS?: number): Promise<Rival> {
    const path = ['/gdnsd', ...Object.values(settings)].join('-')
    const more = Object.entries(settings).map(([key, value]) => `, ${key} => ${value}`)
    const resources = this.#sites.map(
      ({ name, addresses, spare }) =>
        `${name} => { service_types => web, datacenters => [a, b], dcmap => { a => [${addresses}], b => ${spare.address} } }`,
    )
    const port = await this.#start('gdnsd', (folder, port) => {
      mkdirSync(join(folder, 'zones'))
      writeFileSync(
        join(folder, 'config'),
        `options => { listen => 127.0.0.1:${port}, run_dir => ${folder}, state_dir => ${folder} }
service_types => { web => { plugin => http_status, port => ${ORIGIN_PORT}, url_path => ${path}${more.join('')} } }
plugins => { metafo => { resources => { ${resources.join('\n')} } } }\n`,
      )
      writeFileSync(
        join(folder, 'zones', ZONE),
        zoneWith(this.#sites, ({ name }) => `${ttlS === undefined ? TTL_S : `${ttlS}/${ttlS}`} DYNA metafo!${name}`),
      )
      return { program: 'gdnsd', args: ['-c', folder, 'start'] }
    })
    return this.#behindResolver({ title, path, places: 1, port })
  }

  /** It answers with all healthy addresses of a pool, as the others do. */
  async powerdns(title: string, { intervalS, ttlS, minimumFailures }: PowerdnsOptions): Promise<Rival> {
    const path = `/powerdns-${intervalS}`
    const threshold = minimumFailures === undefined ? '' : `, minimumFailures='${minimumFailures}'`
    const url = `http://${ZONE}:${ORIGIN_PORT}${path}`
    const port = await this.#start('powerdns', (folder, port) => {
      writeFileSync(
        join(folder, 'zone'),
        zoneWith(
          this.#sites,
          ({ addresses, spare }) =>
            `${ttlS} LUA A "ifurlup('${url}', {{'${addresses.join("','")}'}, {'${spare.address}'}}, {selector='all'${threshold}})"`,
        ),
      )
      writeFileSync(join(folder, 'named.conf'), `zone "${ZONE}" { type master; file "${folder}/zone"; };`)
      const settings = [
        ...['no-config', 'launch=bind', `bind-config=${folder}/named.conf`, `socket-dir=${folder}`],
        ...['enable-lua-records=shared', 'cache-ttl=0', 'security-poll-suffix=', `local-address=127.0.0.1:${port}`],
        `lua-health-checks-interval=${intervalS}`,
      ]
      return { program: 'pdns_server', args: settings.map((setting) => `--${setting}`) }
    })
    return this.#behindResolver({ title, path, places: 1, port })
  }

  async stop(): Promise<void> {
    for (const stop of this.#stops.reverse()) await stop()
  }

  async #behindResolver(rival: Omit<Rival, 'resolverPort'>): Promise<Rival> {
    const resolverPort = await this.#start('unbound', (folder, port) => unboundCommand(folder, port, rival.port))
    return { ...rival, resolverPort }
  }

  /** Resolves with its port when the program answers. */
  async #start(name: string, prepare: (folder: string, port: number) => Command): Promise<number> {
    const port = takePort()
    this.#stops.push((await startProgram(name, join(this.#folder, `outage-${name}-${port}`), port, prepare)).stop)
    return port
  }
}

/** A zone with only its SOA and its name server. */
export const ZONE_HEAD: string = `$TTL ${TTL_S}\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n@ NS ns1\nns1 A 127.0.0.1\n`

function zoneWith(sites: readonly Failover[], record: (site: Failover) => string): string {
  return ZONE_HEAD + sites.flatMap((site) => site.labels.map((label) => `${label} ${record(site)}\n`)).join('')
}

function windroseSettings(sites: readonly Failover[], check: string): string {
  const services = sites.map(({ name, addresses, spare }) => [
    name,
    {
      policy: { failover: [name, spare.name] },
      checks: ['web'],
      pools: { [name]: addresses, [spare.name]: [spare.address] },
    },
  ])
  const steer = sites.flatMap((site) => site.labels.map((label) => [label, site.name]))
  const names = new Set(sites.flatMap(({ name, spare }) => [name, spare.name]))
  return `sites: { ${[...names].map((name) => `${name}: {}`).join(', ')} }
checks: { web: ${check} }
services: ${JSON.stringify(Object.fromEntries(services))}
zones: { ${ZONE}: { records: zone, steer: ${JSON.stringify(Object.fromEntries(steer))} } }\n`
}
