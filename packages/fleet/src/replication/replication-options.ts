import type { KeyObject } from 'node:crypto'
import type { Store, StoreProblem } from '@windrose/store'
import type { Clock, FleetKeys, Log } from '@windrose/system'
import type { QueryRates, ServerBody } from './entries/server-body.ts'

/** The identity of this server in its fleet, and the stores through which it reaches the others. */
export interface ReplicationOptions {
  readonly self: { readonly vantage: string; readonly name: string }
  /** The version of windrose. */
  readonly version: string
  readonly commit?: string
  /**
   * Start of the process in epoch milliseconds with fractions. If two processes use the same name, the one that started first
   * keeps it.
   */
  readonly startedAt: number
  readonly namespace: string
  readonly stores: readonly Store[]
  readonly sign?: () => KeyObject | undefined
  /** The keys of the fleet. Without them, entries need no signature. */
  readonly trust?: () => FleetKeys | undefined
  readonly clock: Clock
  /** False while this server's entry in the stores belongs to the other process of a takeover. */
  readonly mayWrite?: (() => boolean) | undefined
  readonly log: Log
  /** Called when an entry in a store is invalid, or when others ignore this server. */
  readonly onStoreProblem?: (problem: StoreProblem) => void
  /** This server's query rates. It is called at every beat, and whenever health is computed. */
  readonly queryRates?: () => QueryRates
  /** Whether this server is reloading its files, or has refused them. It is called at every beat. */
  readonly reload?: () => ServerBody['reload']
}
