import { buildPrefixList, type Prefix } from '@windrose/ip'
import type { Snapshot } from '@windrose/nameserver'
import type { AnsweringEvent } from './answering-event.ts'
import { connectionShares, descriptorLimit } from './descriptor-limit.ts'
import { QueryLog, type QueryLogSettings } from './query-log/query-log.ts'
import { type AnswerUpdate, MainRelay } from './relay/main-relay.ts'
import { HeldSockets } from './sockets/held-sockets.ts'
import type { AnsweringThread } from './supervisor/answering-thread.ts'
import { type CountedLoad, labelLoadCells } from './supervisor/thread-load.ts'
import { ThreadSupervisor } from './supervisor/thread-supervisor.ts'
import { superviseTcp } from './tcp/supervise-tcp.ts'
import { TcpSockets } from './tcp/tcp-sockets.ts'
import type { ListenAddress, TcpLimits } from './threads/thread-data.ts'
import { WorkerCell } from './threads/worker-cells.ts'
import { type CountedQuestions, labelQuestionCells } from './traffic/counted-questions.ts'
import type { QuerySample } from './traffic/thread-samples.ts'
import type { Transport, TransportStatus } from './transport/transport.ts'

/** Options of `startAnswering`. */
export interface AnsweringOptions {
  readonly listen: readonly ListenAddress[]
  /** More listeners, which take queries only from these networks and behind a header of the PROXY protocol. */
  readonly proxyProtocol?: { readonly listen: readonly ListenAddress[]; readonly from: readonly Prefix[] } | undefined
  readonly snapshot: Snapshot
  /** Number of UDP threads. node:dgram always uses one. */
  readonly udpThreads: number
  readonly transport: Transport
  readonly tcp: TcpLimits
  readonly onEvent: (event: AnsweringEvent) => void
  /** Answers an UPDATE whose signature was valid. */
  readonly onUpdate: AnswerUpdate
  /** Sockets that are already open. */
  readonly held?: HeldSockets
  /** Whether another process answers on these sockets until this one is ready. */
  readonly isSuccessor?: boolean
}

/** One thread, for status and metrics. */
export interface ThreadStatus {
  readonly name: string
  /** Indexed by the name server's `Counter`. */
  readonly counters: Float64Array
  readonly restarts: number
  /** Datagrams dropped by the kernel because the thread's receive buffers were full. */
  readonly kernelDrops: number
  /** Responses that could not be sent. */
  readonly sendFailures: number
  /** Queries that were selected for the query log but could not be written to it. */
  readonly unlogged: number
  /** Changes as long as the thread runs. */
  readonly heartbeat: number
}

/** All answering threads together. */
export interface Answering {
  /** Sends every thread a new snapshot. Queries that have already arrived are still answered from the old one. */
  publish(snapshot: Snapshot): void
  /** Whether other threads are busy. Answering threads then collect queries for a fifth of a millisecond before answering. */
  yieldCpu(isBusy: boolean): void
  /** Where ordinary queries are answered: without the listeners for the PROXY protocol. */
  readonly addresses: readonly ListenAddress[]
  readonly transport: TransportStatus
  threads(): readonly ThreadStatus[]
  /** Answers of all threads since the start, for every pool of the latest snapshot. */
  load(): CountedLoad
  /** Queries of all threads since the start. */
  questions(): CountedQuestions
  /** A random sample of the queries since the last call. Call it every second: the calls set the rate. */
  takeSamples(): readonly QuerySample[]
  /** The zones that primaries have sent a NOTIFY for since the last call, by the keys of their names; 'all' after a flood. */
  takeNotified(): ReadonlySet<string> | 'all'
  /** Starts query logging with these settings, or stops it if undefined. */
  logQueries(settings: QueryLogSettings | undefined): void
  /** Descriptors of all sockets, to pass them to another process. Empty if the transport cannot. */
  sockets(): readonly number[]
  stop(): Promise<void>
}

/**
 * Opens the sockets and starts the threads. TCP is bound first, without SO_REUSEPORT, to detect another server on the port: UDP
 * sockets could silently share it. Throws a ListenError.
 */
export async function startAnswering(options: AnsweringOptions): Promise<Answering> {
  // No closure may use `options`: it would keep the first snapshot in memory.
  const { transport, udpThreads, onEvent, onUpdate, held = new HeldSockets(), isSuccessor: warmUp = false } = options
  const tcp = withinDescriptors(options.tcp, onEvent)
  const answerUpdate: AnsweringOptions['onUpdate'] = async (update) => {
    const response = await onUpdate(update)
    // The client may read its change at once, and the change may wait behind a large snapshot that is sent in slices.
    await snapshots.settled()
    return response
  }
  const relay = new MainRelay(answerUpdate, (route, response) => udp.send?.(route, response))
  const supervisor = new ThreadSupervisor(options.snapshot, onEvent, (message, from) => void relay.take(message, from))
  const { threads, snapshots } = supervisor
  const tcpSockets = new TcpSockets(transport.libc, listenersOf(options), held)
  const startTcp = superviseTcp(supervisor, tcpSockets, { tcp, warmUp })
  const udp = transport.addThreads(supervisor, { udpThreads, held, warmUp, onEvent })
  const stopThreads = async (): Promise<void> => {
    tcpSockets.close()
    await supervisor.stop()
    relay.close()
    udp.close()
  }
  let addresses: readonly ListenAddress[]
  try {
    // All threads load their code at once, because that takes longest.
    for (const thread of threads) thread.load()
    addresses = await startTcp()
    await udp.start(addresses)
  } catch (error) {
    await stopThreads()
    throw error
  }
  supervisor.watch()
  const queryLog = new QueryLog(threads, (message) =>
    onEvent({ kind: 'query_log_failed', thread: 'query-log', message }),
  )
  const sum = (cellsOf: (thread: AnsweringThread) => Float64Array): Float64Array =>
    threads.map(cellsOf).reduce((all, cells) => all.map((cell, i) => cell + cells[i]!))
  return {
    addresses: addresses.filter(({ proxies }) => proxies === undefined),
    get transport() {
      return transport.describe()
    },
    publish: (snapshot) => snapshots.publish(snapshot),
    yieldCpu: (isBusy) => {
      for (const { cells } of threads) cells[WorkerCell.restUs] = isBusy ? REST_US : 0
    },
    threads: () => threads.map((thread) => statusOf(thread, udp.kernelDrops(thread))),
    load: () =>
      labelLoadCells(
        snapshots.sent,
        sum((thread) => thread.readLoad()),
      ),
    questions: () =>
      labelQuestionCells(
        snapshots.sent,
        sum((thread) => thread.readQuestions()),
        sum(({ counters }) => counters),
      ),
    takeSamples: () => threads.flatMap((thread) => thread.takeSamples()),
    takeNotified: () => relay.takeNotified(),
    sockets: () => (udp.fds().length === 0 ? [] : [...udp.fds(), ...tcpSockets.fds]),
    logQueries: (settings) => queryLog.follow(settings),
    stop: async () => {
      await stopThreads()
      await queryLog.stop()
    },
  }
}

function listenersOf({ listen, proxyProtocol }: AnsweringOptions): readonly ListenAddress[] {
  if (proxyProtocol === undefined) return listen
  const proxies = buildPrefixList(proxyProtocol.from)
  return [...listen, ...proxyProtocol.listen.map((address) => ({ ...address, proxies }))]
}

/** How long a thread rests when it yields the processor, in microseconds. No client notices that. */
const REST_US = 200

/** Lowers the limit on TCP connections if the process may not open enough descriptors. */
function withinDescriptors(tcp: TcpLimits, onEvent: AnsweringOptions['onEvent']): TcpLimits {
  const limit = descriptorLimit()
  const max = connectionShares(limit).tcp
  if (tcp.maxConnections <= max) return tcp
  const message =
    `${max} TCP connections at once instead of ${tcp.maxConnections}: the process may open only ${limit} files and ` +
    `sockets. Raise that limit to ${tcp.maxConnections * 2 + 200} (LimitNOFILE= in systemd), or lower server.tcp.max_connections`
  onEvent({ kind: 'tcp_limited', thread: 'tcp', message })
  return { ...tcp, maxConnections: max }
}

function statusOf(thread: AnsweringThread, drops: number): ThreadStatus {
  const { name, counters, restarts, cells } = thread
  return {
    name,
    counters,
    restarts,
    kernelDrops: drops,
    ...thread.readLosses(),
    heartbeat: cells[WorkerCell.heartbeat]!,
  }
}
