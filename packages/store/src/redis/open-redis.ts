import { type Cancel, type Machine, type StoreAccess, shareLookups, withoutPassword } from '@windrose/system'
import type { Redis } from 'ioredis'
import {
  CONNECTING,
  type PresentedCertificates,
  type ReadValue,
  type Store,
  type StoreEntry,
  type StoreLink,
} from '../store.ts'
import type { RedisClient } from './create-client.ts'
import { EvictionWatch } from './eviction-watch.ts'
import { CLUSTER_ADVICE, explainRedisError } from './explain-error.ts'
import { type Handshake, primariesOf, RedisConnection } from './redis-connection.ts'
import { redisUserOf } from './redis-login.ts'

/** The options of `openRedis`. */
export interface RedisOptions {
  readonly namespace: string
  /** The name of the connection, as CLIENT LIST shows it. */
  readonly name: string
  /** Reads the certificate of a node. Without it, the store shows no certificates. */
  readonly handshake?: Handshake
}

/** Opens a Redis or Valkey: a single one, one behind Sentinels, or a Cluster. It reconnects by itself. */
export function openRedis(machine: Machine, access: StoreAccess, options: RedisOptions): Store {
  shareLookups()
  return new RedisStore(machine, access, options)
}

class RedisStore implements Store {
  readonly label: string
  readonly #machine: Machine
  readonly #access: StoreAccess
  readonly #options: RedisOptions
  readonly #prefix: string
  readonly #channel: string
  readonly #commands: RedisConnection
  /** Hints have their own connection, so that a flood of hints cannot block reads and writes. */
  #hints: RedisConnection | undefined
  #link: StoreLink
  /** Problems of a Redis that answers, by the operation that failed. */
  readonly #problems = new Map<string, string>()
  /** The keys of writes that the ACL has denied. Redis does not report which key it was, so each stays until it is written. */
  readonly #denied = new Set<string>()
  #stopPings: Cancel | undefined
  readonly #evictions = new EvictionWatch()
  readonly #cursors = new WeakMap<Redis, string>()

  constructor(machine: Machine, access: StoreAccess, options: RedisOptions) {
    this.label = withoutPassword(access.url).replace(/\/$/, '')
    this.#link = { up: false, since: machine.clock.wallMs(), reason: CONNECTING }
    this.#machine = machine
    this.#access = access
    this.#options = options
    // The braces put all keys into one slot of a Cluster.
    this.#prefix = `windrose:{${options.namespace}}:`
    this.#channel = `windrose:{${options.namespace}}`
    this.#commands = new RedisConnection(machine, access, options.name, {
      onReady: () => {
        this.#setLink(true)
        void this.#checkSettings()
      },
      onLost: (reason) => this.#setLink(false, reason),
    })
  }

  get link(): StoreLink {
    return this.#link
  }

  get deniedUser(): string | undefined {
    return this.#denied.size === 0 ? undefined : redisUserOf(this.#access)
  }

  async read(keys: readonly string[], max: number): Promise<readonly ReadValue[]> {
    const pipeline = this.#demandClient().pipeline()
    const onReply = () => this.#commands.answered()
    for (const key of keys) pipeline.getrangeBuffer(this.#prefix + key, 0, max, onReply)
    return this.#attempt('reading', async () => {
      const replies = (await pipeline.exec()) ?? []
      return replies.map(([error, octets]) => {
        if (error !== null) return problemOfKey(error)
        const value = octets as Buffer
        if (value.length > max) return { problem: `more than ${max} bytes` }
        return value.length === 0 ? undefined : value
      })
    })
  }

  async write(entries: readonly StoreEntry[]): Promise<void> {
    const client = this.#demandClient()
    // One denied key aborts a whole transaction. A part must not take the beat with it.
    const apart = entries.filter(([key]) => this.#denied.has(key)).map((entry) => [entry])
    const together = entries.filter(([key]) => !this.#denied.has(key))
    const groups = together.length > 0 ? [...apart, together] : apart
    await this.#attempt('writing', async () => {
      const results = await Promise.allSettled(groups.map((group) => this.#writeTogether(client, group)))
      // The last error is the most useful: a denied key hides all other reasons, such as READONLY.
      const failed = results.filter((result) => result.status === 'rejected').at(-1)
      if (failed !== undefined) throw failed.reason
    })
  }

  async list(): Promise<readonly string[]> {
    const client = this.#demandClient()
    const nodes = primariesOf(client)
    return this.#attempt('listing', async () => (await Promise.all(nodes.map((node) => this.#scan(node)))).flat())
  }

  hint(key: string): void {
    const { client } = this.#commands
    if (client) this.#attempt('publishing', () => client.publish(this.#channel, key)).catch(() => undefined)
  }

  listen(onHint: (key: string) => void): void {
    let count = 0
    const hints = new RedisConnection(this.#machine, this.#access, `${this.#options.name} hints`, {
      onReady: (client) => {
        client.on('message', (_, key) => {
          hints.answered()
          if (++count <= HINTS_MAX) onHint(key)
          else hints.leave('flooded', PAUSE_MS)
        })
        const subscribe = () => client.subscribe(this.#channel)
        this.#attempt('subscribing', subscribe, hints).catch(() => hints.leave('refused', PAUSE_MS))
      },
      // The other connection reports the reason.
      onLost: () => undefined,
    })
    this.#hints = hints
    this.#stopPings = this.#machine.clock.every(PING_MS, () => {
      this.#note('hints', count > HINTS_MAX ? 'flooded with pub/sub messages: changes may arrive 2 s late' : undefined)
      count = 0
      hints.client?.ping().catch((error: Error) => hints.leave(error.message))
      void this.#checkSettings()
    })
  }

  async readCertificates(): Promise<PresentedCertificates> {
    const { handshake } = this.#options
    return handshake === undefined ? new Map() : this.#commands.readCertificates(handshake)
  }

  async close(): Promise<void> {
    this.#stopPings?.()
    this.#hints?.close()
    this.#commands.close()
    this.#setLink(false, 'closed')
  }

  async #writeTogether(client: RedisClient, entries: readonly StoreEntry[]): Promise<void> {
    // Use a Buffer: ioredis would write any other typed array as a list of numbers.
    const octetsOf = ({ buffer, byteOffset, length }: Uint8Array) => Buffer.from(buffer, byteOffset, length)
    const commands = entries.map(([key, octets]): [string, ...(string | Buffer)[]] => {
      return ['set', this.#prefix + key, octetsOf(octets), 'EX', EXPIRY_S]
    })
    try {
      await (commands.length > 1 ? client.multi(commands).exec() : client.call(...commands[0]!))
      for (const [key] of entries) this.#denied.delete(key)
    } catch (error) {
      if (reasonOf(error).startsWith('NOPERM')) for (const [key] of entries) this.#denied.add(key)
      throw error
    }
  }

  /** Continues where the last call stopped, because there may be millions of other keys. */
  async #scan(node: Redis): Promise<readonly string[]> {
    const found: string[] = []
    let cursor = this.#cursors.get(node) ?? '0'
    for (let i = 0; i < SCANS_MAX; i++) {
      const [next, keys] = await node.scan(cursor, 'MATCH', `${this.#prefix}*`, 'COUNT', SCAN_COUNT)
      this.#commands.answered()
      for (const key of keys) found.push(key.slice(this.#prefix.length))
      cursor = next
      if (cursor === '0' || found.length > FOUND_MAX) break
    }
    this.#cursors.set(node, cursor)
    return found
  }

  async #checkSettings(): Promise<void> {
    const { client } = this.#commands
    if (client === undefined) return
    // Hosted stores may rename or forbid INFO.
    const infos = await Promise.all(primariesOf(client).map((node) => node.info().catch(() => '')))
    this.#note('keeping', this.#evictions.problemOf(infos, this.#machine.clock.monotonicMs()))
    // The node may have the keys by chance, but only until a failover or until their slot moves.
    const isNode = !client.isCluster && /^cluster_enabled:1/m.test(infos[0]!)
    this.#note('scheme', isNode ? CLUSTER_ADVICE : undefined)
  }

  #demandClient(): RedisClient {
    const { client } = this.#commands
    if (client === undefined) throw new Error(`${this.label}: ${this.#link.reason}`)
    return client
  }

  /** Records what Redis refuses. Disconnects if Redis does not answer, or if this one is not the primary. */
  async #attempt<T>(what: string, run: () => Promise<T>, connection = this.#commands): Promise<T> {
    try {
      const result = await run()
      this.#note(what, undefined)
      return result
    } catch (error) {
      const { name } = error as Error
      const reason = reasonOf(error)
      if (name === 'ReplyError') this.#note(what, `${what} is refused: ${explainRedisError(reason, false, true)}`)
      if (name !== 'ReplyError' || /^(READONLY|NOAUTH)/.test(reason)) connection.leave(reason)
      throw error
    }
  }

  #note(what: string, problem: string | undefined): void {
    if (problem === undefined) this.#problems.delete(what)
    else this.#problems.set(what, problem)
    if (this.#link.up) this.#setLink(true)
  }

  /** Joins the problems into one text. It leaves out advice that another problem already has. */
  #formatProblems(): string {
    const all = [...this.#problems.values()]
    return all.filter((problem) => !all.some((other) => other.includes(`(${problem})`))).join('; ')
  }

  #setLink(up: boolean, reason: string = this.#formatProblems()): void {
    if (up === this.#link.up && reason === this.#link.reason) return
    this.#link = { up, since: up === this.#link.up ? this.#link.since : this.#machine.clock.wallMs(), reason }
  }
}

/** The message of an error. For an aborted transaction, that of its first refused command. */
function reasonOf(error: unknown): string {
  const { message, previousErrors } = error as Error & { readonly previousErrors?: readonly Error[] }
  return previousErrors?.[0]?.message ?? message
}

/** Turns a wrong type or a missing permission into a problem of one key. Throws errors that concern all keys. */
function problemOfKey(error: Error): ReadValue {
  if (/^(WRONGTYPE|NOPERM)/.test(error.message)) return { problem: error.message }
  throw error
}

/** The seconds after which an entry expires: a day. */
const EXPIRY_S = '86400'
const PING_MS = 10_000
/** Maximum number of hints between two pings. Above it hints are ignored for a while: beats carry the same changes. */
const HINTS_MAX = 10_000
const PAUSE_MS = 10_000
const SCAN_COUNT = 5000
const SCANS_MAX = 100
const FOUND_MAX = 10_000
