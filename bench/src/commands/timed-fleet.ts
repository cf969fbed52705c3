import { execFileSync } from 'node:child_process'
import { Resolver } from 'node:dns/promises'
import { mkdtempSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { RedisProcess } from '../health/redis-process.ts'
import { Estate } from '../large-site/estate.ts'
import { sumMetric } from '../large-site/measure-watcher.ts'
import { fetchApi } from '../measure/fetch-api.ts'
import { type TimedRun, timeCommand } from '../measure/processor-seconds.ts'
import { processSeconds, threadTimes } from '../measure/threads.ts'
import { type RunningPeer, startPeer } from '../peers/peer.ts'
import { type Version, windrose } from '../peers/windrose.ts'
import { type Bench, takePort } from '../suites/bench.ts'
import { WORLD, ZONE } from '../world/world.ts'
import type { Shape } from './shapes.ts'
import { WATCHED, writeFile, writeFiles } from './write-files.ts'

const START_MAX_MS = 600_000

/** Two servers of one version, with two stores and the origins. Commands ask the first server. */
export class TimedFleet {
  readonly version: Version
  readonly folder: string
  readonly estate: Estate
  readonly servers: RunningPeer[] = []
  readonly stores: RedisProcess[] = []
  /** What the first server uses in a second at rest, as `serverSeconds` counts it. */
  idleRate = 0
  /** The output of the last command. */
  printed = ''
  readonly originPort: number
  /** The text of `gslb/gslb.yaml`, before `setTtl` changes it. */
  settings: string

  constructor(bench: Bench, shape: Shape, version: Version) {
    this.version = version
    this.folder = mkdtempSync(join(bench.folder, 'commands-'))
    // One nginx could not keep the connections of both fleets.
    const portOffset = version.isOwn ? 0 : 1
    this.originPort = 80 + portOffset
    this.estate = new Estate(join(this.folder, 'origins'), '0,1', portOffset)
    const run = (line: string): unknown =>
      execFileSync(process.execPath, [version.command, ...line.split(' ')], { cwd: this.folder, stdio: 'pipe' })
    run('keys fleet fra/ns1 iad/ns2 --dir keys')
    run(`init --dir sample --zone ${ZONE} --site fra=192.0.2.1 --site iad=192.0.2.2 --check tcp:443`)
    const sample = readFileSync(join(this.folder, 'sample/windrose.yaml'), 'utf8')
    const checkDefaults = /^check_defaults:\n(?: .*\n)+/m.exec(sample)?.[0] ?? ''
    writeFiles(this.folder, shape, { checkDefaults, portOffset })
    this.settings = readFileSync(join(this.folder, 'gslb/gslb.yaml'), 'utf8')
    this.setTtl(3, 'gslb/new.yaml')
  }

  get api(): string {
    return `http://127.0.0.1:${this.servers[0]!.target.port + 1}`
  }

  /** Changes one line: the TTL of the watched service. */
  setTtl(seconds: number, file = 'gslb/gslb.yaml'): void {
    writeFile(this.folder, file, this.settings.replace('ttl: 2s', `ttl: ${seconds}s`))
  }

  /** Starts the next server, and resolves with its first answer. */
  async startServer(): Promise<void> {
    while (this.stores.length < 2) this.stores.push(await RedisProcess.start())
    const n = this.servers.length + 1
    const port = takePort()
    const vantage = n === 1 ? 'fra' : 'iad'
    const keys = { keys: '../keys/fleet.yaml', signing_key: `../keys/server-${vantage}-ns${n}.pem` }
    const settings = {
      include: 'gslb.yaml',
      listen: [`127.0.0.1:${port}`],
      state_dir: `../state${n}`,
      revisions: 'on',
      server: { udp_threads: 1, check_name_servers: 'off', resolvers: [`127.0.0.1:${port + 1}`] },
      control: { listen: `127.0.0.1:${port + 1}` },
      health: { control: [], name: `ns${n}`, vantage, ...keys, stores: this.stores.map(({ url }) => url) },
      notify: [{ url: `http://127.0.0.1:${this.originPort}/page` }],
    }
    const lines = Object.entries(settings).map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`)
    writeFile(this.folder, `gslb/ns${n}.yaml`, lines.join(''))
    const command = { program: process.execPath, args: [this.version.command, 'serve', '-c', `gslb/ns${n}.yaml`] }
    const peer = { ...windrose, prepare: () => command, isRight: () => true, startMs: START_MAX_MS }
    this.servers.push(await startPeer(peer, WORLD, { folder: this.folder, port, database: '' }, '0,1'))
  }

  /** Starts the second server, and waits until both vote and every endpoint has a verdict. */
  async settle(): Promise<void> {
    await this.startServer()
    const count = (series: string): Promise<number> => sumMetric(this.api, series)
    for (let seconds = 0; seconds < 180; seconds++) {
      await pause(1000)
      const unknown = await count('windrose_site_endpoints\\{site="\\w+",verdict="(?:unknown|down)"\\}')
      if (unknown === 0 && (await count('windrose_witnesses\\{.*state="voting".*\\}')) > 0) return pause(5000)
    }
    throw new Error(`the endpoints of ${this.version.name} did not come up: ${this.servers[0]!.output()}`)
  }

  /** Runs a command in the fleet's folder. Its words are split at blanks. */
  run(line: string): TimedRun {
    const asked = this.servers.length > 0 ? { WINDROSE_API: this.api, WINDROSE_TOKEN_FILE: 'state1/token' } : {}
    const env = { USER: 'bench', ...asked }
    const result = timeCommand(line.split(' '), { cwd: this.folder, command: this.version.command, env })
    this.printed = result.stdout
    return result
  }

  /** Throws if the first server refuses its files. */
  async reload(): Promise<void> {
    const response = await fetchApi(`${this.api}/api/v1/reload`, { method: 'POST' })
    const body = await response.text()
    if (!response.ok) throw new Error(`${this.version.name} did not reload: ${body}`)
  }

  async get(path: string): Promise<Response> {
    return fetchApi(this.api + path)
  }

  /** The processor time of the first server so far. Its probes do not depend on a command, and would only add noise. */
  serverSeconds(): number {
    const { pid } = this.servers[0]!
    const prober = threadTimes(pid)
      .values()
      .find(({ name }) => name === 'prober')
    return processSeconds(pid) - (prober?.ns ?? 0) / 1e9
  }

  /** Resolves with the seconds until the first server answers a name with the site of this number. */
  async untilServedBy(site: number, name: string = WATCHED): Promise<number> {
    const resolver = new Resolver({ timeout: 1000, tries: 1 })
    resolver.setServers([`127.0.0.1:${this.servers[0]!.target.port}`])
    const from = performance.now()
    for (; performance.now() - from < 300_000; await pause(50)) {
      const [address] = await resolver.resolve4(name).catch(() => [])
      if (address?.startsWith(`127.${site + 1}.`)) return (performance.now() - from) / 1000
    }
    throw new Error(`${this.version.name} did not answer with site ${site} within 300 s`)
  }

  async stop(): Promise<void> {
    await Promise.all(this.servers.splice(0).map((server) => server.stop()))
    await Promise.all([...this.stores.splice(0), this.estate].map((program) => program.stop()))
  }
}
