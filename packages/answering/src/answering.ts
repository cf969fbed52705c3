import { randomBytes, randomInt } from 'node:crypto'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { isWildcard } from '@windrose/ip'
import { createGains, type GuardMemory, type Snapshot } from '@windrose/nameserver'
import type { Libc } from '@windrose/system'
import type { AnsweringEvent } from './answering-event.ts'
import { connectionShares, descriptorLimit } from './descriptor-limit.ts'
import { ListenError, printListenAddress } from './listen-error.ts'
import { QueryLog, type QueryLogSettings } from './query-log/query-log.ts'
import { QueryRing } from './query-log/query-ring.ts'
import { AnsweringThread, type ThreadEvents } from './threads/answering-thread.ts'
import { type HeldMemory, heldBatch } from './threads/held-batch.ts'
import { changesBetween, type SnapshotChanges } from './threads/snapshot-changes.ts'
import type { SpareThreads } from './threads/spare-threads.ts'
import type { ListenAddress, ListenOutcome, ListenSocket, TcpLimits } from './threads/thread-data.ts'
import { threadFile } from './threads/thread-file.ts'
import { type CountedLoad, nameLoad } from './threads/thread-load.ts'
import { watchHeartbeats } from './threads/watch-heartbeats.ts'
import { type CountedQuestions, nameQuestions } from './traffic/counted-questions.ts'
import type { QuerySample } from './traffic/thread-samples.ts'
import { arenaOctets, packetRoom } from './transport/arena.ts'
import type { Transport } from './transport/choose-transport.ts'
import { HeldSockets } from './transport/held-sockets.ts'
import { openUdpSockets } from './transport/open-udp-sockets.ts'
import { TcpSockets } from './transport/tcp-sockets.ts'
import { BUFFER_OCTETS, kernelDrops, receiveBuffer, type UdpSocket } from './transport/udp-socket.ts'
import { WorkerCell } from './transport/worker-cells.ts'

/** Options of `startAnswering`. */
export interface AnsweringOptions {
  readonly listen: readonly ListenAddress[]
  readonly snapshot: Snapshot
  /** Number of UDP threads. node:dgram always uses one. */
  readonly udpThreads: number
  readonly transport: Transport
  readonly tcp: TcpLimits
  readonly onEvent: (event: AnsweringEvent) => void
  /** Threads that are already loading their code. */
  readonly spare?: SpareThreads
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
  readonly addresses: readonly ListenAddress[]
  readonly transport: { readonly name: Transport['name']; readonly reason: string }
  threads(): readonly ThreadStatus[]
  /** Answers of all threads since the start, for every pool of the latest snapshot. */
  load(): CountedLoad
  /** Queries of all threads since the start. */
  questions(): CountedQuestions
  /** A random sample of the queries since the last call. Call it every second: the calls set the rate. */
  takeSamples(): readonly QuerySample[]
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
  const { transport } = options
  const libc = transport.name === 'mmsg' ? transport.libc : undefined
  const supervised = new Supervised({ ...options, tcp: withinDescriptors(options.tcp, options.onEvent) }, libc)
  try {
    const addresses = await supervised.startAll(transport)
    return supervised.answering(transport, addresses)
  } catch (error) {
    await supervised.stop()
    throw error
  }
}

/** Lowers the limit on TCP connections if the process may not open enough descriptors. */
function withinDescriptors(tcp: TcpLimits, onEvent: AnsweringOptions['onEvent']): TcpLimits {
  const limit = descriptorLimit()
  const most = connectionShares(limit).tcp
  if (tcp.maxConnections <= most) return tcp
  const message =
    `${most} TCP connections at once instead of ${tcp.maxConnections}: the process may open only ${limit} files and ` +
    `sockets. Raise that limit to ${tcp.maxConnections * 2 + 200} (LimitNOFILE= in systemd), or lower server.tcp.max_connections`
  onEvent({ kind: 'tcp_limited', thread: 'tcp', message })
  return { ...tcp, maxConnections: most }
}

/** node:dgram does not tell to which address a query was sent, so the kernel chooses the source address of the reply. */
function warnOfWildcards(addresses: readonly ListenAddress[], onEvent: AnsweringOptions['onEvent']): void {
  for (const listen of addresses.filter(({ address }) => isWildcard(address))) {
    const message =
      `listening on ${printListenAddress(listen)} with node:dgram: answers may leave from another address than the query ` +
      'came to, and clients drop them. List the addresses of this machine in "listen"'
    onEvent({ kind: 'wildcard_listen', thread: 'udp', message })
  }
}

/** A thread that fails restarts at once, then with growing delays, so that a permanent fault does not cause a busy loop. */
const RESTART_DELAY_MAX_MS = 5000
/** After this time, a thread that fails restarts without delay again. */
const RESTART_FORGIVEN_MS = 60_000
const STOP_GRACE_MS = 3000
/** Number of services copied at a time: a few milliseconds of work. */
const SLICE = 500
/** Short enough that no client notices. */
const REST_US = 200

class Supervised {
  readonly #options: AnsweringOptions
  readonly #threads: AnsweringThread[] = []
  readonly #closers: (() => void)[] = []
  /** The sockets of the batched UDP threads. */
  #sockets: readonly UdpSocket[] = []
  readonly #tcpSockets: TcpSockets
  readonly #held: HeldSockets
  readonly #kernelDrops = new Map<AnsweringThread, () => number>()
  readonly #guard: GuardMemory = { gains: createGains(randomInt(2 ** 32)), cookieSecret: randomBytes(16) }
  #snapshot: Snapshot
  /** The last snapshot that was sent completely. The threads count answers by its services. */
  #sent: Snapshot
  /** Pending while a snapshot is being copied. */
  #publishing: Promise<void> | undefined
  #stopping = false

  constructor(options: AnsweringOptions, libc: Libc | undefined) {
    this.#options = options
    this.#snapshot = this.#sent = options.snapshot
    this.#held = options.held ?? new HeldSockets()
    this.#tcpSockets = new TcpSockets(libc, options.listen, this.#held)
  }

  /**
   * Starts the TCP thread, then the UDP threads. Returns the addresses. All threads load their code at once, because that takes
   * longest. UDP sockets are opened only after TCP has the port: otherwise they could share it with another server.
   */
  async startAll(transport: Transport): Promise<readonly ListenAddress[]> {
    const { tcp, udpThreads, onEvent, snapshot, spare } = this.#options
    const tcpSockets = this.#tcpSockets
    const own = {
      tcp,
      warmUp: this.#options.isSuccessor === true,
      get listen() {
        return tcpSockets.copies()
      },
    }
    const tcpThread = this.#supervise('tcp', { file: threadFile('tcp'), own })
    const udp = transport.name === 'mmsg' ? this.#superviseBatched(udpThreads, transport.libc) : this.#superviseDgram()
    for (const thread of this.#threads) thread.load(spare)
    spare?.end()
    const bound = addressesOf('tcp', await tcpThread.start(snapshot))
    tcpSockets.keep(bound)
    own.warmUp = false
    // There may be several inherited sockets for one address.
    const places = bound.map(({ fd: _, ...place }) => [printListenAddress(place), place] as const)
    const addresses = [...new Map(places).values()]
    if (transport.name === 'dgram') warnOfWildcards(addresses, onEvent)
    await udp(addresses)
    this.#closers.push(watchHeartbeats(this.#threads))
    if (transport.name === 'mmsg') this.#warnOfSmallBuffers(transport)
    return addresses
  }

  /** UDP on node:dgram: one thread that opens its own sockets. */
  #superviseDgram(): UdpStart {
    const own: { listen: readonly ListenAddress[]; tcp: TcpLimits } = { listen: [], tcp: this.#options.tcp }
    const thread = this.#supervise('udp-0', { file: threadFile('dgram'), own })
    return async (listen) => {
      own.listen = listen
      // After a restart it must listen on the same ports.
      own.listen = addressesOf('udp', await thread.start(this.#snapshot))
    }
  }

  /** Batched UDP threads, each with a socket for every address. The sockets stay open when a thread fails. */
  #superviseBatched(workers: number, libc: Libc): UdpStart {
    const room = packetRoom(this.#snapshot.settings.udpPayload)
    const batched = Array.from({ length: workers }, (_, i) => {
      const warmUp = this.#options.isSuccessor === true
      const own: BatchedOwn = { sockets: [], arena: new SharedArrayBuffer(arenaOctets(room)), room, warmUp }
      const thread = this.#supervise(`udp-${i}`, { file: threadFile('mmsg'), own, held: own })
      return { own, thread }
    })
    return async (listen) => {
      const opened = openUdpSockets(libc, listen, workers, this.#held)
      // Threads may share a socket: the first of them counts what it loses.
      this.#sockets = [...new Set(opened.flat())]
      for (const socket of this.#sockets) {
        const { thread } = batched[opened.findIndex((own) => own.includes(socket))]!
        const others = this.#kernelDrops.get(thread)
        this.#kernelDrops.set(thread, () => (others?.() ?? 0) + kernelDrops(libc, socket))
      }
      this.#closers.push(() => {
        for (const { fd } of this.#sockets) libc.close(fd)
      })
      const starts = batched.map(({ own, thread }, i) => {
        own.sockets = opened[i]!
        return thread.start(this.#snapshot)
      })
      await Promise.all(starts)
      // After a failure the queries wait for the new thread alone.
      for (const { own } of batched) own.warmUp = false
    }
  }

  answering(transport: Transport, addresses: readonly ListenAddress[]): Answering {
    const queryLog = new QueryLog(this.#threads, (message) => {
      this.#options.onEvent({ kind: 'query_log_failed', thread: 'query-log', message })
    })
    return {
      addresses,
      transport: { name: transport.name, reason: transport.reason },
      publish: (snapshot) => {
        const changes = changesBetween(this.#snapshot, snapshot)
        this.#snapshot = snapshot
        this.#publishing = this.#publish(snapshot, changes, this.#publishing)
      },
      yieldCpu: (isBusy) => {
        for (const { cells } of this.#threads) cells[WorkerCell.restUs] = isBusy ? REST_US : 0
      },
      threads: () => this.#threads.map((thread) => statusOf(thread, this.#kernelDrops.get(thread)?.() ?? 0)),
      load: () =>
        nameLoad(
          this.#sent,
          this.#sum((thread) => thread.readLoad()),
        ),
      questions: () => {
        const questions = this.#sum((thread) => thread.readQuestions())
        return nameQuestions(
          this.#sent,
          questions,
          this.#sum(({ counters }) => counters),
        )
      },
      takeSamples: () => this.#threads.flatMap((thread) => thread.takeSamples()),
      sockets: () =>
        this.#sockets.length === 0 ? [] : [...this.#sockets.map(({ fd }) => fd), ...this.#tcpSockets.fds],
      logQueries: (settings) => queryLog.follow(settings),
      stop: async () => {
        await this.stop()
        await queryLog.stop()
      },
    }
  }

  /** Copies a large number of services in slices, because the main thread has other work. Resolves when all are sent. */
  #publish(snapshot: Snapshot, changes: SnapshotChanges, before: Promise<void> | undefined): Promise<void> | undefined {
    const { services } = changes
    if (before === undefined && services.length <= SLICE) {
      for (const thread of this.#threads) thread.publish(snapshot, changes)
      this.#sent = snapshot
      return undefined
    }
    const publishing = (before ?? Promise.resolve()).then(async () => {
      let sent = 0
      for (; services.length - sent > SLICE; sent += SLICE) {
        for (const thread of this.#threads) {
          thread.sendEarly(services.slice(sent, sent + SLICE))
          await nextTurn()
        }
      }
      for (const thread of this.#threads) thread.publish(snapshot, { ...changes, services: services.slice(sent) })
      this.#sent = snapshot
      if (this.#publishing === publishing) this.#publishing = undefined
    })
    return publishing
  }

  #sum(cellsOf: (thread: AnsweringThread) => Float64Array): Float64Array {
    return this.#threads.map(cellsOf).reduce((all, one) => all.map((sum, i) => sum + one[i]!))
  }

  async stop(): Promise<void> {
    this.#stopping = true
    this.#tcpSockets.close()
    await Promise.all(this.#threads.map((thread) => thread.stop(STOP_GRACE_MS)))
    for (const close of this.#closers) close()
  }

  #supervise(name: string, parts: { file: URL; own: object; held?: HeldMemory }): AnsweringThread {
    let startedAt = performance.now()
    let delayMs = 0
    const died = (reason: string): void => {
      if (this.#stopping) return
      const message = `thread ${name} failed: ${reason}${heldBatch(thread, parts.held)}`
      this.#options.onEvent({ kind: 'thread_failed', thread: name, message })
      if (performance.now() - startedAt > RESTART_FORGIVEN_MS) delayMs = 0
      setTimeout(() => {
        if (this.#stopping) return
        startedAt = performance.now()
        thread.restarts++
        try {
          thread.load()
        } catch (error) {
          // The system may allow no more threads at the moment.
          died((error as Error).message)
          return
        }
        thread.start(this.#snapshot).then(
          (outcome) => {
            // Another process took the port in the meantime. It may be free at the next try.
            if (outcome.kind === 'refused') thread.abandon(`its port was taken (${outcome.code})`)
            else this.#options.onEvent({ kind: 'thread_restarted', thread: name, message: `thread ${name} restarted` })
          },
          // `died` is also called if the start fails.
          () => undefined,
        )
      }, delayMs)
      delayMs = Math.min(RESTART_DELAY_MAX_MS, Math.max(100, delayMs * 2))
    }
    const told: ThreadEvents['told'] = (event) => this.#options.onEvent({ ...event, thread: name })
    const events = { died, told }
    const thread = new AnsweringThread({ name, file: parts.file, own: parts.own, guard: this.#guard, events })
    this.#threads.push(thread)
    return thread
  }

  #warnOfSmallBuffers(transport: Extract<Transport, { name: 'mmsg' }>): void {
    const [socket] = this.#sockets
    if (socket === undefined) return
    const octets = receiveBuffer(transport.libc, socket)
    if (octets >= BUFFER_OCTETS) return
    const message =
      `UDP receive buffer is ${octets >> 10} KiB instead of ${BUFFER_OCTETS >> 10} KiB: bursts of queries may be dropped. ` +
      `Raise it with "sysctl -w net.core.rmem_max=${BUFFER_OCTETS}"`
    this.#options.onEvent({ kind: 'small_buffers', thread: 'udp', message })
  }
}

/** Starts a UDP thread on the addresses that TCP is bound to. */
type UdpStart = (listen: readonly ListenAddress[]) => Promise<void>

/** What a batched UDP thread gets, including the memory to read if it fails. */
interface BatchedOwn extends HeldMemory {
  sockets: readonly UdpSocket[]
  warmUp: boolean
}

/** The addresses that a listening thread is bound to. Throws a ListenError if it has none. */
function addressesOf(protocol: 'tcp' | 'udp', outcome: ListenOutcome): readonly ListenSocket[] {
  if (outcome.kind === 'refused') throw new ListenError(protocol, outcome.address, outcome.code)
  return outcome.addresses
}

function statusOf(thread: AnsweringThread, drops: number): ThreadStatus {
  const { name, counters, restarts, cells, queries } = thread
  return {
    name,
    counters,
    restarts,
    kernelDrops: drops,
    sendFailures: cells[WorkerCell.sendFailures]!,
    unlogged: new QueryRing(queries).lost,
    heartbeat: cells[WorkerCell.heartbeat]!,
  }
}
