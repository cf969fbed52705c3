import type { ProberMemory } from '@windrose/agent'
import type { Answering, AnsweringOptions, receiveZone, sendNotify } from '@windrose/answering'
import type { Configuration, NotifyTarget, ReceiverUrl } from '@windrose/config'
import type { DnsClient } from '@windrose/dns-client'
import type { FleetProber } from '@windrose/fleet'
import type { Compiler } from '@windrose/snapshot'
import type { RedisVisitor, Store } from '@windrose/store'
import type { Log, Machine, StoreAccess } from '@windrose/system'
import type { WhatIfRunner } from '@windrose/what-if'

/**
 * All that a server takes from the world: time, chance, files, the network and threads. The folder `host/` has the real one, for
 * the machine that the process runs on. No other part of a server reaches the world in another way, so a test or a
 * simulation can give it a world of its own.
 */
export interface Host extends Machine {
  /** `startedAt` is in epoch milliseconds with fractions. */
  readonly process: {
    readonly version: string
    readonly commit: string
    readonly pid: number
    readonly startedAt: number
  }
  /** Connects to the stores of the configuration. `client` is the name by which they list the connections. */
  readonly openStores: (
    health: Pick<Configuration['health'], 'stores' | 'namespace'>,
    client: string,
  ) => readonly Store[]
  /** Runs a job on all keys of a store, also those outside its namespace: see `visitRedis`. */
  readonly visitStore: (access: StoreAccess, visitor: RedisVisitor) => () => void
  readonly dns: DnsClient
  /** Transfers a zone from a primary, and notifies a secondary of a new one. */
  readonly receiveZone: typeof receiveZone
  readonly sendNotify: typeof sendNotify
  readonly startProber: (options: HostProberOptions) => FleetProber
  readonly compiler: Compiler
  /** Answers what-if questions outside the threads that answer clients. */
  readonly whatIf: WhatIfRunner
  readonly compression: Compression
  /**
   * Resolves to the receiver's time in epoch milliseconds, if its reply has one. Rejects with the reason of a failure. `signal` gives
   * up a mail, which may take minutes.
   */
  readonly sendNotification: (target: NotifyTarget, body: object, signal?: AbortSignal) => Promise<number | undefined>
  /** Calls the URL of a dead man's switch, and resolves to its reply. Rejects with the reason of a failure. */
  readonly sendHeartbeat: (target: ReceiverUrl) => Promise<string>
  /** Why the files or the program of a receiver cannot be used, if so. It sends nothing, and never rejects. */
  readonly checkReceiver: (target: NotifyTarget) => Promise<string | undefined>
  /** Opens the sockets, and answers queries from the snapshot. */
  readonly startAnswering: (options: Omit<AnsweringOptions, 'transport' | 'held' | 'isSuccessor'>) => Promise<Answering>
}

/** The body of a notification for a receiver of the format `email`. */
export interface Mail {
  /** The left part of the Message-ID. Mailboxes drop a mail whose id they have seen. */
  readonly id: string
  readonly subject: string
  readonly text: string
}

/** The longest time that a mail server gets for one mail. */
export const MAIL_MS_MAX: number = 300_000

/**
 * The error of a receiver that has replied with a failure. Its own words are only in the message, so that every reader may see `summary`.
 */
export class NotificationRefused extends Error {
  readonly summary: string

  constructor(summary: string, reply: string) {
    super(reply === '' ? summary : `${summary}: ${reply}`)
    this.summary = summary
  }
}

/** What a host needs to start a prober. */
export interface HostProberOptions {
  readonly name: string
  readonly vantage: string
  /** `ADDRESS:PORT` of the resolvers for host names; if empty, those of the machine. */
  readonly resolvers?: readonly string[] | undefined
  /** Directory with the secrets, certificates and commands that checks use. */
  readonly localDir?: string | undefined
  /** What else needs file descriptors: connections for DNS, and HTTP listeners. */
  readonly beside?: { readonly tcpConnections: number; readonly listeners: number }
  readonly maxRunning?: number | undefined
  readonly memory?: ProberMemory | undefined
  /** Called when a result or `isCut` has changed. */
  readonly onStateChange: () => void
  readonly log: Log
}

/** Gzip (RFC 1952), outside the main thread. */
export interface Compression {
  readonly gzip: (content: string | Uint8Array, options?: { readonly memLevel: number }) => Promise<Buffer>
  readonly brotli: (content: Uint8Array) => Promise<Buffer>
  /** Rejects if the data is damaged, or the result would have more than `maxOctets`. */
  readonly gunzip: (gzipped: Uint8Array, maxOctets?: number) => Promise<Buffer>
}
