import { createSocket } from 'node:dgram'
import { formatAddress } from '@windrose/ip'
import type { Libc } from '@windrose/system'
import type { AnsweringThread } from '../../supervisor/answering-thread.ts'
import type { ThreadSupervisor } from '../../supervisor/thread-supervisor.ts'
import { WorkerCell } from '../../threads/worker-cells.ts'
import { explainXdp, type XdpAttachment } from './attachment.ts'
import { removeSocket } from './bpf.ts'
import { type Bypass, DetourWatch } from './detours.ts'
import { FilterMaps } from './filter-maps.ts'
import { BATCH_OCTETS, heldQueries } from './frame-batch.ts'
import { type StackedLink, stackOn } from './network/links.ts'
import type { MachineNetwork } from './network/network-reader.ts'
import type { NextHop } from './network/routes.ts'
import { type NetworkInterface, readInterface } from './network-interface.ts'
import { findObstacle, findUnservedQueues } from './obstacles.ts'
import { ReceiveRings } from './rings.ts'
import { lockRings, type Mapping, mapXdpSocket, type SocketMappings, type XdpSocket, xdpDrops } from './xdp-socket.ts'

const XDP_THREAD = new URL('./xdp-thread.js', import.meta.url)

/** What the thread of a queue gets besides the common start data. The main thread owns descriptors and mappings. */
export interface XdpOrder {
  readonly queue: number
  readonly socket: XdpSocket
  /** The filter's map of sockets. */
  readonly sockets: number
  readonly mappings: SocketMappings
  readonly batch: SharedArrayBuffer
  /** Whether to warm up. There is time for it while another process still answers on this socket. */
  warmUp: boolean
}

/** The threads of one interface. Keeps them and the filter up to date with the machine's network. */
export class InterfaceThreads {
  readonly attachment: XdpAttachment
  /** Why the sockets answer ordinary queries at the moment. */
  bypass: Bypass | undefined
  readonly #libc: Libc
  readonly #mapped: Mapping[] = []
  readonly #queues = new Map<AnsweringThread, XdpOrder>()
  readonly #rings: ReceiveRings[] = []
  readonly #filter: FilterMaps
  readonly #detours = new DetourWatch()
  /** Whether one of our threads has answered. Until then, the filter may serve a predecessor with other listen addresses. */
  #ownsFilter = false

  constructor(libc: Libc, attachment: XdpAttachment, supervisor: ThreadSupervisor, warmUp: boolean) {
    this.#libc = libc
    this.attachment = attachment
    this.#filter = new FilterMaps(libc, attachment)
    const { name, sockets } = attachment
    for (const [queue, socket] of attachment.queues.entries()) {
      const mappings = mapXdpSocket(libc, socket, this.#mapped)
      const own: XdpOrder = { queue, socket, sockets, mappings, batch: new SharedArrayBuffer(BATCH_OCTETS), warmUp }
      const thread = supervisor.add(`xdp-${name}-${queue}`, {
        file: XDP_THREAD,
        own,
        readBatch: (first, end) => heldQueries(own.batch, first, end),
        // The ordinary sockets answer until it is back. Without the lock, the socket is still the predecessor's.
        onFailure: () => lockRings(libc, socket) && removeSocket(libc, sockets, queue),
      })
      this.#queues.set(thread, own)
      this.#rings.push(new ReceiveRings(libc, mappings))
    }
  }

  /** Starts a thread for each queue. Call `follow` before and after it. */
  async start(supervisor: ThreadSupervisor): Promise<void> {
    await Promise.all(
      this.#queues
        .keys()
        .map((thread) => thread.start(supervisor.snapshots.latest))
        .toArray(),
    )
    // The query that ends a thread would be among those to warm up with.
    for (const own of this.#queues.values()) own.warmUp = false
  }

  /** Looks at the interface again. Call it every second. */
  follow(network: MachineNetwork | Error): void {
    const found = readInterface(this.#libc, this.attachment.name)
    const threads = [...this.#queues.keys()]
    if (found !== undefined) for (const { cells } of threads) cells[WorkerCell.mtu] = found.mtu
    this.#ownsFilter ||= threads.some(({ cells }) => cells[WorkerCell.ready] === 1)
    try {
      this.bypass = network instanceof Error ? this.#leaveToSockets(explainXdp(network)) : this.#update(found, network)
    } catch (error) {
      this.bypass = this.#leaveToSockets(explainXdp(error))
    }
  }

  #update(found: NetworkInterface | undefined, network: MachineNetwork): Bypass | undefined {
    const obstacle = findObstacle(this.attachment, found, network)
    if (obstacle !== undefined) return this.#leaveToSockets(obstacle)
    const { name, index, queues } = this.attachment
    const stack = stackOn(network.links.find((link) => link.index === index)!, network.links)
    solicitRouters(network.unconfirmedRouters, stack)
    if (this.#ownsFilter) this.#filter.takeQueries(network)
    const taken = this.#rings.reduce((sum, { next }) => sum + next, 0)
    return this.#detours.note(taken, this.#filter.readDetours()) ?? findUnservedQueues(name, found!, queues.length)
  }

  #leaveToSockets(problem: string): Bypass {
    if (this.#ownsFilter) this.#filter.takeNothing()
    return { problem, isPartial: false }
  }

  /** The queries that the kernel dropped for a thread; 0 if the thread is not one of these. */
  kernelDrops(thread: AnsweringThread): number {
    const own = this.#queues.get(thread)
    return own === undefined ? 0 : xdpDrops(this.#libc, own.socket)
  }

  /** Unmaps the rings and frames. Call it when the threads have ended. */
  unmap(): void {
    for (const { address, length } of this.#mapped.splice(0)) this.#libc.munmap(address, length)
  }
}

/**
 * Makes the kernel find or confirm the MAC addresses of those routers that are on a card. It does so only for packets of its own,
 * and asking it over netlink needs CAP_NET_ADMIN. So each router gets an empty datagram. A failure leaves the router unknown.
 */
function solicitRouters(routers: readonly NextHop[], stack: ReadonlyMap<number, StackedLink>): void {
  for (const { link, gateway } of routers.filter(({ link }) => stack.has(link)).slice(0, SOLICITED_MAX)) {
    const isIpv4 = gateway!.length === 4
    const address = `${formatAddress(gateway!)}${isIpv4 ? '' : `%${stack.get(link)!.link.name}`}`
    const socket = createSocket(isIpv4 ? 'udp4' : 'udp6').unref()
    socket.on('error', () => socket.close()).send('', DISCARD_PORT, address, () => socket.close())
  }
}

/** The most routers that are solicited, for each card and second. */
const SOLICITED_MAX = 64
const DISCARD_PORT = 9
