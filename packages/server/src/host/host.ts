import type { Answering, AnsweringOptions, receiveZone, sendNotify } from '@windrose/answering'
import type { Configuration, NotifyTarget } from '@windrose/config'
import type { DnsClient } from '@windrose/dns-client'
import type { FleetProber } from '@windrose/fleet'
import type { Compiler } from '@windrose/snapshot'
import type { Store, Visitor } from '@windrose/store'
import type { Machine, StoreAccess } from '@windrose/system'
import type { WhatIfRunner } from '@windrose/what-if'
import type { Compression } from './compression.ts'
import type { ProberThreadOptions } from './prober/prober-thread.ts'

/**
 * All that a server takes from the world: time, chance, files, the network and threads. `real-host.ts` is the machine that the
 * process runs on; the rest of this folder is its code. No other part of a server reaches the world in another way, so a test or a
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
  /** Runs a job on all keys of a store, also those of earlier releases: see `visitRedis`. */
  readonly visitStore: (access: StoreAccess, visitor: Visitor) => () => void
  readonly dns: DnsClient
  /** Transfers a zone from a primary, and notifies a secondary of a new one. */
  readonly receiveZone: typeof receiveZone
  readonly sendNotify: typeof sendNotify
  readonly startProber: (options: ProberThreadOptions) => FleetProber
  readonly compiler: Compiler
  /** Answers what-if questions outside the threads that answer clients. */
  readonly whatIf: WhatIfRunner
  readonly compression: Compression
  /** Resolves to the receiver's time in epoch milliseconds, if its reply has one. Rejects with the reason of a failure. */
  readonly sendNotice: (target: NotifyTarget, body: object) => Promise<number | undefined>
  /** Opens the sockets, and answers queries from the snapshot. */
  readonly startAnswering: (options: Omit<AnsweringOptions, 'transport' | 'held' | 'isSuccessor'>) => Promise<Answering>
}
