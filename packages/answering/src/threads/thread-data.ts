import type { MessagePort } from 'node:worker_threads'
import type { PrefixList } from '@windrose/ip'
import type { ProtectionMemory, Snapshot } from '@windrose/nameserver'
import type { SnapshotChanges } from './snapshot-changes.ts'

/** An address to listen on; port 0 lets the kernel choose. */
export interface ListenAddress {
  readonly address: string
  readonly family: 4 | 6
  readonly port: number
  /** Present if the listener is for the PROXY protocol: the senders that it accepts. */
  readonly proxies?: PrefixList
}

/** A listen address, with the descriptor of its socket if that is already open. */
export interface ListenSocket extends ListenAddress {
  readonly fd?: number
}

/** Start data of every answering thread. */
export interface ThreadData {
  readonly name: string
  /** The first snapshot. SnapshotIntake replaces this field, or that snapshot would stay in memory. */
  snapshot: Snapshot
  /** WORKER_CELLS words, shared with the main thread. */
  readonly cells: Int32Array
  /** COUNTER_CELLS counters, read by the main thread. */
  readonly counters: Float64Array
  /** Cells that count answers by pool of the snapshot, read by the main thread. */
  readonly load: Float64Array
  /** Cells that count queries by service and zone of the snapshot, read by the main thread. */
  readonly questions: Float64Array
  readonly protection: ProtectionMemory
  /** RING_OCTETS for queries to be logged. */
  readonly queries: SharedArrayBuffer
  /** SAMPLE_RING_OCTETS for queries that are drawn for the statistics. */
  readonly samples: SharedArrayBuffer
  /** Snapshots arrive here. */
  readonly port: MessagePort
}

/** A thread that opens its own sockets: UDP on node:dgram, and TCP. */
export interface ListeningThreadData extends ThreadData {
  readonly listen: readonly ListenSocket[]
}

/** Start data of the TCP thread. */
export interface TcpThreadData extends ListeningThreadData {
  /** Whether to warm up. There is time for it while another process still answers. */
  readonly warmUp: boolean
  readonly tcp: TcpLimits
}

/** The limits on TCP connections. */
export interface TcpLimits {
  /** The most open connections. If there are more, the one that has been idle longest is closed. */
  readonly maxConnections: number
  /** A connection without a complete query for this long is closed. Clients receive this time (RFC 7828). */
  readonly idleTimeoutMs: number
}

/** Sent once by a listening thread: the addresses it is bound to, or why it could not bind. */
export type ListenOutcome =
  | { readonly kind: 'listening'; readonly addresses: readonly ListenSocket[] }
  | { readonly kind: 'refused'; readonly address: ListenAddress; readonly code: string; readonly message: string }

/** Messages on a thread's port: a snapshot, preceded by some of its services if there are many. No message may be skipped. */
export type SnapshotMessage =
  | { readonly early: Snapshot['services'] }
  | {
      readonly version: number
      /** The changes from the snapshot before. */
      readonly changes: SnapshotChanges
      readonly load: Float64Array
      readonly questions: Float64Array
    }
