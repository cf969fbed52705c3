import { networkInterfaces } from 'node:os'
import type { Libc } from '@windrose/system'
import type { AnsweringThread } from '../../threads/answering-thread.ts'
import type { ListenAddress } from '../../threads/thread-data.ts'
import type { ThreadSupervisor } from '../../threads/thread-supervisor.ts'
import { WorkerCell } from '../../threads/worker-cells.ts'
import { explainXdp, type XdpAttachment } from './attachment.ts'
import { removeSocket, replaceKeys } from './bpf.ts'
import { filterKeys, Key } from './filter-keys.ts'
import { headersBefore, QUERY_MAX } from './frame.ts'
import { BATCH_OCTETS, heldQueries } from './frame-batch.ts'
import { carriesVlans, type NetworkInterface, readInterface } from './network-interface.ts'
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
  /** Another process still answers on this socket, so there is time to warm up. */
  warmUp: boolean
}

/** The threads of one interface. Keeps them and the filter up to date with the interface and the addresses of the machine. */
export class InterfaceThreads {
  readonly attachment: XdpAttachment
  /** Why the filter takes nothing at the moment. */
  problem: string | undefined
  readonly #libc: Libc
  readonly #mapped: Mapping[] = []
  readonly #queues = new Map<AnsweringThread, XdpOrder>()
  /** The keys that this process has given to the filter, joined. */
  #keys: string | undefined

  constructor(libc: Libc, attachment: XdpAttachment, supervisor: ThreadSupervisor, warmUp: boolean) {
    this.#libc = libc
    this.attachment = attachment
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
    }
  }

  async start(supervisor: ThreadSupervisor, listen: readonly ListenAddress[]): Promise<void> {
    this.follow(listen)
    await Promise.all([...this.#queues.keys()].map((thread) => thread.start(supervisor.snapshots.latest)))
    // The query that ends a thread would be among those to warm up with.
    for (const own of this.#queues.values()) own.warmUp = false
    this.follow(listen)
  }

  /** Looks at the interface and the addresses again. */
  follow(listen: readonly ListenAddress[]): void {
    const { name, index, addresses } = this.attachment
    const found = readInterface(this.#libc, name)
    this.problem = findObstacle(name, found?.index === index ? found : undefined)
    const threads = [...this.#queues.keys()]
    if (found !== undefined) for (const { cells } of threads) cells[WorkerCell.mtu] = found.mtu
    // Until one of our threads answers, the filter may serve a predecessor with other listen addresses.
    if (this.#keys === undefined && !threads.some(({ cells }) => cells[WorkerCell.ready] === 1)) return
    try {
      const machine = Object.values(networkInterfaces()).flatMap((list) => list ?? [])
      const keys = this.problem === undefined ? filterKeys(listen, machine, found!.mac!) : new Set<string>()
      const joined = [...keys].join()
      if (joined !== this.#keys) replaceKeys(this.#libc, addresses, Key.octets, keys)
      this.#keys = joined
    } catch (error) {
      this.problem = explainXdp(error)
    }
  }

  /** 0 if the thread is not one of these. */
  kernelDrops(thread: AnsweringThread): number {
    const own = this.#queues.get(thread)
    return own === undefined ? 0 : xdpDrops(this.#libc, own.socket)
  }

  /** Call it when the threads have ended. */
  unmap(): void {
    for (const { address, length } of this.#mapped.splice(0)) this.#libc.munmap(address, length)
  }
}

/** Why responses that are composed here would not arrive; undefined if they do. `sysfs` has a folder for each interface. */
export function findObstacle(
  name: string,
  found: NetworkInterface | undefined,
  sysfs = '/sys/class/net',
): string | undefined {
  if (found === undefined) return 'the interface was removed; restart when it is back'
  const least = headersBefore(6) + QUERY_MAX
  if (found.mtu < least) return `its MTU is ${found.mtu}; raise it to ${least} or more`
  if (found.stripsTags && carriesVlans(`${sysfs}/${name}`)) {
    return `its card removes the VLAN tags that responses need; run "ethtool -K ${name} rxvlan off"`
  }
  return undefined
}
