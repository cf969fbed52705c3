import type { Socket } from 'node:net'
import type { ConnectionOptions, DetailedPeerCertificate } from 'node:tls'
import {
  type Cancel,
  type Chance,
  describeConnectionError,
  freshOrLast,
  type Machine,
  type StoreAccess,
} from '@windrose/system'
import type { Redis } from 'ioredis'
import type { PresentedCertificates } from '../store.ts'
import type { RedisClient } from './create-client.ts'
import { explainRedisError, isConsequence } from './explain-error.ts'
import { type RedisLogin, readRedisLogin } from './redis-login.ts'
import { ReplyGuard } from './reply-guard.ts'

/** Gives the certificate of a TLS server, or undefined if it does not answer. */
export type Handshake = (options: ConnectionOptions) => Promise<DetailedPeerCertificate | undefined>

/** The callbacks of a `RedisConnection`. */
export interface RedisEvents {
  readonly onReady: (client: RedisClient) => void
  /** Called when the connection is lost, and for each failed attempt to open it. */
  readonly onLost: (reason: string) => void
}

/**
 * A connection that is opened again when it is lost, at most a little over a second after Redis is back. Each attempt reads the
 * password and the certificates from their files.
 */
export class RedisConnection {
  readonly #machine: Machine
  /** The files are read for each connection, so that new passwords and certificates need no restart. */
  readonly #readLogin: () => Promise<RedisLogin>
  readonly #name: string
  readonly #events: RedisEvents
  readonly #sockets = new Set<Socket>()
  #client: RedisClient | undefined
  #isReady = false
  #wasReady = false
  #attempts = 0
  #received = 0
  #cancelRetry: Cancel | undefined
  #cancelDeadline: Cancel | undefined
  #isClosed = false

  constructor(machine: Machine, access: StoreAccess, name: string, events: RedisEvents) {
    this.#machine = machine
    this.#readLogin = freshOrLast(machine.clock, () => readRedisLogin(machine.disk, access))
    this.#name = name
    this.#events = events
    void this.#open()
  }

  /** The connected client; undefined while there is no connection. */
  get client(): RedisClient | undefined {
    return this.#isReady ? this.#client : undefined
  }

  /** Notes a reply. Call it for each one: a server that sends more than a reply may contain is disconnected. */
  answered(): void {
    this.#received = 0
  }

  /** Closes this connection; a new one is opened after a short wait. */
  leave(reason: string, afterMs?: number): void {
    if (this.#isClosed || this.#cancelRetry !== undefined) return
    this.#end()
    const { clock, chance } = this.#machine
    this.#cancelRetry = clock.after(afterMs ?? retryAfter(this.#attempts++, chance), () => this.#open())
    this.#events.onLost(reason)
  }

  /** Reads the certificates of the hosts of the URL, and of the connected nodes that Sentinels or a Cluster have named. */
  async readCertificates(handshake: Handshake): Promise<PresentedCertificates> {
    const { kind, hosts, tls } = await this.#readLogin()
    if (tls === undefined || this.#isClosed) return new Map()
    const named = [...(kind === 'single' ? [] : this.#sockets)].flatMap(({ remoteAddress: host, remotePort: port }) =>
      host === undefined || port === undefined ? [] : { host, port },
    )
    const reads = [...hosts, ...named].map(async ({ host, port }) => {
      const presented = await handshake({ ...tls, host, port })
      return [`${host.includes(':') ? `[${host}]` : host}:${port}`, presented] as const
    })
    return new Map(await Promise.all(reads))
  }

  close(): void {
    this.#isClosed = true
    this.#cancelRetry?.()
    this.#end()
  }

  async #open(): Promise<void> {
    // A server without stores never loads ioredis.
    const { createRedisClient: createClient } = await import('./create-client.ts')
    const login = await this.#readLogin().catch((error: Error) => error)
    this.#cancelRetry = undefined
    if (this.#isClosed) return
    let isTls = false
    try {
      if ('message' in login) throw login
      isTls = login.tls !== undefined
      this.#client = createClient(login, this.#name)
    } catch (error) {
      this.leave((error as Error).message)
      return
    }
    const client = this.#client
    let reason = 'connection closed'
    const onEnd = () => {
      if (client === this.#client) this.leave(explainRedisError(reason, isTls, this.#wasReady))
    }
    client.on('error', (error: Error) => {
      if (!isConsequence(error.message)) reason = describeConnectionError(error)
      onEnd()
    })
    client.on('node error', (error: Error) => {
      if (!isConsequence(error.message)) reason = describeConnectionError(error)
    })
    client.on('close', onEnd)
    client.on('end', onEnd)
    client.on('connect', () => this.#watch(client as Redis))
    client.on('+node', (node: Redis) => node.on('connect', () => this.#watch(node)))
    client.on('ready', () => {
      if (client !== this.#client) return
      this.#cancelDeadline?.()
      this.#attempts = 0
      this.#isReady = true
      this.#wasReady = true
      this.#events.onReady(client)
    })
    this.#cancelDeadline = this.#machine.clock.after(OPEN_MS, () => this.leave('no connection within 10 s'))
  }

  /** Checks replies before ioredis reads them, and limits their size: it keeps a reply in memory until it is complete. */
  #watch(client: Redis): void {
    const { stream } = client as unknown as { readonly stream: Socket | undefined }
    if (stream === undefined || this.#sockets.has(stream)) return
    this.#sockets.add(stream)
    stream.on('close', () => this.#sockets.delete(stream))
    const guard = new ReplyGuard()
    stream.prependListener('data', (octets: Uint8Array) => {
      this.#received += octets.length
      const { commandQueue: commands, mode } = client
      const isSubscribed = mode === 'subscriber' || commands.peekFront()?.command.name === 'subscribe'
      const isFlood = this.#received > REPLY_OCTETS
      const problem = isFlood
        ? 'it sent more data than requested'
        : guard.problemOf(octets, commands.length, isSubscribed)
      if (problem === undefined) return
      // ioredis reads the same octets next, and refuses zeros.
      octets.fill(0)
      this.leave(problem)
    })
  }

  #end(): void {
    this.#cancelDeadline?.()
    const client = this.#client
    this.#client = undefined
    this.#isReady = false
    this.#received = 0
    client?.disconnect()
    // Otherwise it continues to read for two seconds.
    for (const socket of this.#sockets) socket.destroy()
  }
}

/** The connections that together reach all keys: one to each primary of a Cluster, or the client itself. */
export function primariesOf(client: RedisClient): readonly Redis[] {
  return 'nodes' in client ? client.nodes('master') : [client]
}

/**
 * The wait before the next attempt: it grows up to a second, and is random so that not all clients of a lost Redis reconnect at
 * once.
 */
function retryAfter(attempt: number, chance: Chance): number {
  return Math.min(50 * 2 ** Math.min(attempt, 6), 1000) * (1 + chance.fraction() / 4)
}

const OPEN_MS = 10_000
/** The size limit of a reply: a little more than the largest part. */
const REPLY_OCTETS = 17 * 1024 * 1024
