import { constants } from 'node:os'
import { getSystemErrorName } from 'node:util'
import type { Libc } from '@windrose/system'
import { ownDescriptor } from '@windrose/system'
import { SocketError } from '../../sockets/udp-socket.ts'
import { createMap, linkProgram, loadProgram, MapType } from './bpf.ts'
import { Detour, DetourReason } from './detours.ts'
import { composeFilter } from './filter.ts'
import { AddressKey, KEYS_MAX } from './filter-keys.ts'
import { ROUTE_KEYS_MAX, RouteKey, RouteValue } from './filter-routes.ts'
import { listLinks, whyNoCard } from './network/links.ts'
import { withNetlink } from './network/netlink.ts'
import { readInterface } from './network-interface.ts'
import { ReceiveRings, SendRings } from './rings.ts'
import { type Mapping, mapXdpSocket, openXdpSocket, QUEUES_MAX, type XdpSocket } from './xdp-socket.ts'

/**
 * The filter on one interface and a socket for each queue, as descriptors. Creating them needs capabilities, using them does not.
 * When the last copy of them is closed, the interface is as it was.
 */
export interface XdpAttachment {
  /** XDP_FORMAT of the process that made it. */
  readonly format: number
  readonly name: string
  readonly index: number
  readonly link: number
  /** The filter's maps. */
  readonly addresses: number
  readonly sockets: number
  readonly routing: { readonly routes: number; readonly detours: number }
  readonly queues: readonly XdpSocket[]
}

/** An interface on which AF_XDP is not used, with the reason and what to do. */
export interface XdpRefusal {
  readonly name: string
  readonly problem: string
  /** Whether AF_XDP still takes some of its queries. */
  readonly isPartial?: boolean
  /** Whether this problem leaves no query to the sockets, but may lose answers. */
  readonly isGuess?: boolean
}

/** What became of each interface in `server.xdp`. */
export type XdpInterfaces = readonly (XdpAttachment | XdpRefusal)[]

/** The version of the filter, its maps and the rings. A process takes over only attachments of its own format. */
export const XDP_FORMAT = 2

/** Attaches the filter, which takes nothing yet, and opens the sockets. */
export async function attachXdp(libc: Libc, name: string): Promise<XdpAttachment | XdpRefusal> {
  const found = readInterface(libc, name)
  if (found === undefined) return { name, problem: 'there is no such interface; "ip link" lists them' }
  if (!found.isEthernet) return { name, problem: 'it is not an Ethernet interface' }
  const { index } = found
  const count = Math.min(found.queues, QUEUES_MAX)
  const opened: number[] = []
  const keep = (fd: number): number => opened[opened.push(fd) - 1]!
  try {
    const links = withNetlink(libc, listLinks)
    const card = links.find((link) => link.index === index)
    const problem = card && whyNoCard(card, links)
    if (problem !== undefined) return { name, problem }
    const addresses = keep(createMap(libc, MapType.hash, AddressKey.octets, 4, 2 * KEYS_MAX))
    const sockets = keep(createMap(libc, MapType.xdpSockets, 4, 4, count))
    const routing = {
      routes: keep(createMap(libc, MapType.longestPrefix, RouteKey.octets, RouteValue.octets, ROUTE_KEYS_MAX)),
      detours: keep(createMap(libc, MapType.array, 4, Detour.octets, Object.keys(DetourReason).length)),
    }
    const link = keep(attachFilter(libc, composeFilter(index, { addresses, sockets, ...routing }), index))
    const queues: XdpSocket[] = []
    for (let queue = 0; queue < count; queue++) queues.push(await openXdpSocket(libc, index, queue, opened))
    for (const socket of queues) prepareRings(libc, socket)
    return { format: XDP_FORMAT, name, index, link, addresses, sockets, routing, queues }
  } catch (error) {
    for (const fd of opened) libc.close(fd)
    return { name, problem: explainXdp(error) }
  }
}

/** The interfaces on which the filter is attached. */
export function attachmentsOf(interfaces: XdpInterfaces): readonly XdpAttachment[] {
  return interfaces.filter((candidate) => 'link' in candidate)
}

/** All descriptors of an attachment. */
export function descriptorsOf({ link, addresses, sockets, routing, queues }: XdpAttachment): readonly number[] {
  return [
    link,
    addresses,
    sockets,
    routing.routes,
    routing.detours,
    ...queues.flatMap(({ fd, frames }) => [fd, frames]),
  ]
}

/** An attachment of another process, with the numbers that its descriptors have in this one. */
export function renumber(attachment: XdpAttachment, own: (fd: number) => number): XdpAttachment {
  const { link, addresses, sockets } = attachment
  const queues = attachment.queues.map(({ fd, frames }) => ({ fd: own(fd), frames: own(frames) }))
  const routing = { routes: own(attachment.routing.routes), detours: own(attachment.routing.detours) }
  return { ...attachment, link: own(link), addresses: own(addresses), sockets: own(sockets), routing, queues }
}

function attachFilter(libc: Libc, code: Uint8Array, index: number): number {
  using program = ownDescriptor(loadProgram(libc, code), libc.close)
  return linkProgram(libc, program.fd, index)
}

function prepareRings(libc: Libc, socket: XdpSocket): void {
  const mapped: Mapping[] = []
  try {
    const mappings = mapXdpSocket(libc, socket, mapped)
    new ReceiveRings(libc, mappings).fillAll()
    new SendRings(libc, mappings).completeAll()
  } finally {
    for (const { address, length } of mapped) libc.munmap(address, length)
  }
}

/** What went wrong, and what to do about it. */
export function explainXdp(error: unknown): string {
  if (!(error instanceof SocketError)) return error instanceof Error ? error.message : String(error)
  return `${adviceFor(error)} (${error.call}: ${getSystemErrorName(-error.errno)})`
}

function adviceFor({ call, errno }: SocketError): string {
  const { EPERM, EACCES, EBUSY, EEXIST } = constants.errno
  if (call.includes('netlink')) return 'the sandbox must allow AF_NETLINK'
  if (call.startsWith('locking')) return 'too little memory may be locked; grant CAP_IPC_LOCK and restart'
  if (errno === EPERM || errno === EACCES) {
    return 'the process lacks the rights; grant CAP_BPF, CAP_PERFMON, CAP_NET_ADMIN, CAP_NET_RAW and CAP_IPC_LOCK, and restart'
  }
  const isTaken = errno === EBUSY || errno === EEXIST
  if (call.startsWith('attaching')) {
    return isTaken
      ? 'it has another XDP program; "ip link" shows it'
      : 'its driver does not support XDP, or not with this MTU and number of queues'
  }
  if (call.startsWith('binding') && isTaken) return 'another program has an AF_XDP socket on it'
  return 'it needs Linux 6.4 or later with AF_XDP, and a sandbox that allows it'
}
