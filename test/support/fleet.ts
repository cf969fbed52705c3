import { generateKeyPairSync, randomUUID } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { agentAcl, STORE_LIMITS, STORE_MEMORY, serverAcl, WRITTEN_BY_AGENTS } from '@windrose/store'
import { type EntryWriter, formatFleetKeys, writerKey } from '@windrose/system'
import { RedisServer } from '../../packages/store/src/testing/redis-server.ts'
import { Running, WINDROSE } from './processes.ts'

interface FleetOptions {
  /** The vantages of the servers. Each is named ns1. */
  readonly servers: readonly string[]
  /** The vantages of the agents. Each is named probe-1. */
  readonly agents?: readonly string[]
  /** The number of stores; 1 by default. */
  readonly stores?: number
}

const NAMESPACE = 'default'
const server = (vantage: string): EntryWriter => ({ kind: 'server', vantage, name: 'ns1' })
const agent = (vantage: string): EntryWriter => ({ kind: 'agent', vantage, name: 'probe-1' })
const userOf = ({ kind, vantage }: EntryWriter): string => `${kind}-${vantage}`

/**
 * The stores and secrets of a fleet as `init` sets them up, but without TLS: each machine has a signing key, and a Redis user
 * with the product's rules. So a scenario fails if its feature needs more than these allow.
 */
export class TestFleet {
  readonly stores: RedisServer[] = []
  readonly #folder = mkdtempSync(join(tmpdir(), 'windrose-fleet-'))

  static async start({ servers, agents = [], stores = 1 }: FleetOptions): Promise<TestFleet> {
    const fleet = new TestFleet()
    const settings = fleet.#writeSecrets([...servers.map(server), ...agents.map(agent)])
    // The default user is for the test: `RedisServer.client` has its password.
    for (let i = 0; i < stores; i++)
      fleet.stores.push(await RedisServer.start([settings, '--requirepass', randomUUID()]))
    return fleet
  }

  /** The key `health` of a server's configuration, with `more` keys. */
  health(vantage: string, more: object = {}): string {
    const writer = server(vantage)
    const login = { username: userOf(writer), password_file: this.#fileOf(writer, 'password') }
    const stores = this.stores.map(({ url }) => ({ url, ...login }))
    const keys = { keys: join(this.#folder, 'fleet.yaml'), signing_key: this.#fileOf(writer, 'key') }
    return `health: ${JSON.stringify({ vantage, name: writer.name, stores, ...keys, control: [], ...more })}`
  }

  /** Starts an agent. The caller stops it. */
  startAgent(
    vantage: string,
    stores: readonly RedisServer[] = this.stores,
    program: string = WINDROSE,
    ...more: readonly string[]
  ): Running {
    const writer = agent(vantage)
    return new Running(process.execPath, [
      ...[program, 'agent', '--vantage', vantage, '--name', writer.name, '--state-dir', this.#fileOf(writer, 'state')],
      ...stores.flatMap(({ url }) => ['--store', url]),
      ...['--username', userOf(writer), '--password-file', this.#fileOf(writer, 'password')],
      ...['--keys', join(this.#folder, 'fleet.yaml'), '--signing-key', this.#fileOf(writer, 'key')],
      ...more,
    ])
  }

  /** Ends the stores. */
  async stop(): Promise<void> {
    await Promise.all(this.stores.map((store) => store.stop()))
    rmSync(this.#folder, { recursive: true })
  }

  /** Returns the configuration file of the stores. */
  #writeSecrets(writers: readonly EntryWriter[]): string {
    const machines = writers.map((writer) => ({ writer, password: randomUUID(), ...generateKeyPairSync('ed25519') }))
    for (const { writer, password, privateKey } of machines) {
      writeFileSync(this.#fileOf(writer, 'password'), password, { mode: 0o600 })
      writeFileSync(this.#fileOf(writer, 'key'), privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 })
    }
    const keys = new Map(machines.map(({ writer, publicKey }) => [writerKey(writer), [publicKey]]))
    writeFileSync(join(this.#folder, 'fleet.yaml'), formatFleetKeys(keys))
    const users = machines.map(({ writer, password }) => {
      const rules = writer.kind === 'server' ? serverAcl(NAMESPACE) : agentAcl(NAMESPACE, writer, WRITTEN_BY_AGENTS)
      return `user ${userOf(writer)} >${password} ${rules}`
    })
    const file = join(this.#folder, 'redis.conf')
    writeFileSync(file, [`maxmemory ${STORE_MEMORY}`, ...STORE_LIMITS.match(/\S+ \S+/g)!, ...users, ''].join('\n'))
    return file
  }

  #fileOf(writer: EntryWriter, ending: string): string {
    return join(this.#folder, `${userOf(writer)}.${ending}`)
  }
}
