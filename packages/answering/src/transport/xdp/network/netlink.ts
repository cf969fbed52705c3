import { readSync, writeSync } from 'node:fs'
import type { Libc } from '@windrose/system'
import * as linux from '../../../sockets/linux.ts'
import { SocketError, setOption } from '../../../sockets/udp-socket.ts'

/* Questions to the kernel about the network of this namespace: netlink(7) and rtnetlink(7). They need no rights. */

/** A kind of request, and the length of the header before the attributes, in the request and in its replies. */
export interface NetlinkRequest {
  readonly type: number
  readonly headerOctets: number
}

/** Values by their type. */
export type Attributes = ReadonlyMap<number, Buffer>

/** A link, a route, a rule or a neighbour. */
export interface NetlinkObject {
  readonly header: Buffer
  readonly attributes: Attributes
}

/** An open socket. Its functions throw a SocketError, which has the kernel's errno if the kernel has refused. */
export interface Netlink {
  /** All objects of a kind. After `limit` it reads on only to the end of the datagram, and the socket is of no more use. */
  list(request: NetlinkRequest, limit?: number): NetlinkObject[]
  get(request: NetlinkRequest, object: NetlinkObject): NetlinkObject | undefined
}

/** Opens a socket for the time of `work`. Throws a SocketError. */
export function withNetlink<T>(libc: Libc, work: (netlink: Netlink) => T): T {
  const fd = openSocket(libc, 0)
  const exchange = (request: NetlinkRequest, flags: number, object: NetlinkObject, limit: number): NetlinkObject[] => {
    writeSync(fd, composeNetlinkMessage(request.type, flags, object))
    const objects: NetlinkObject[] = []
    while (objects.length < limit) {
      const reply = readReply(Buffer.from(DATAGRAM.subarray(0, readSync(fd, DATAGRAM))), request.headerOctets)
      for (const object of reply.objects) objects.push(object)
      if (reply.errno === 0) break
      if (reply.errno !== undefined) throw new SocketError('reading interfaces and routes', reply.errno)
    }
    return objects
  }
  try {
    // Otherwise a list of routes includes the path MTUs that the kernel has learnt.
    setOption(libc, fd, { level: SOL_NETLINK, name: NETLINK_GET_STRICT_CHK, value: 1 })
    return work({
      list: (request, limit = Number.POSITIVE_INFINITY) =>
        exchange(request, Flag.dump, { header: Buffer.alloc(request.headerOctets), attributes: new Map() }, limit),
      get: (request, object) => exchange(request, 0, object, 1)[0],
    })
  } finally {
    libc.close(fd)
  }
}

/** Hears of changes to links, addresses, routes and rules. */
export class RoutingWatch {
  readonly #libc: Libc
  #fd: number | undefined

  constructor(libc: Libc) {
    this.#libc = libc
  }

  /** Whether anything has changed since the last call; true at the first. Throws a SocketError. */
  hasChanged(): boolean {
    try {
      if (this.#fd !== undefined) readSync(this.#fd, DATAGRAM)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EAGAIN') return false
    }
    // A new socket is cheaper than reading thousands of notifications.
    this.close()
    this.#fd = openSocket(this.#libc, linux.SOCK_NONBLOCK)
    // Sending binds the socket. An unbound one misses the kernel's own changes.
    writeSync(this.#fd, composeNetlinkMessage(NLMSG_NOOP, 0, { header: Buffer.alloc(0), attributes: new Map() }))
    for (const value of ROUTING_GROUPS)
      setOption(this.#libc, this.#fd, { level: SOL_NETLINK, name: NETLINK_ADD_MEMBERSHIP, value })
    return true
  }

  close(): void {
    if (this.#fd !== undefined) this.#libc.close(this.#fd)
    this.#fd = undefined
  }
}

function openSocket(libc: Libc, flags: number): number {
  const fd = libc.socket(AF_NETLINK, linux.SOCK_DGRAM | linux.SOCK_CLOEXEC | flags, 0)
  if (fd < 0) throw new SocketError('opening a netlink socket', libc.errno())
  return fd
}

/** A request: struct nlmsghdr, the object's header, and its attributes. */
export function composeNetlinkMessage(type: number, flags: number, { header, attributes }: NetlinkObject): Buffer {
  const parts = [...attributes].map(([kind, value]) => {
    const part = Buffer.alloc(aligned(ATTRIBUTE_HEAD + value.length))
    part.writeUInt16LE(ATTRIBUTE_HEAD + value.length, 0)
    part.writeUInt16LE(kind, 2)
    part.set(value, ATTRIBUTE_HEAD)
    return part
  })
  const message = Buffer.concat([Buffer.alloc(MESSAGE_HEAD), header, ...parts])
  message.writeUInt32LE(message.length, 0)
  message.writeUInt16LE(type, 4)
  message.writeUInt16LE(Flag.request | flags, 6)
  return message
}

/** The objects in a datagram. `errno` is present if the reply ends here, and is 0 if it is complete. Does not throw. */
export function readReply(datagram: Buffer, headerOctets: number): { objects: NetlinkObject[]; errno?: number } {
  const objects: NetlinkObject[] = []
  for (const message of splitParts(datagram, MESSAGE_HEAD, 4)) {
    const type = message.readUInt16LE(4)
    const body = message.subarray(MESSAGE_HEAD)
    if (type === NLMSG_ERROR || type === NLMSG_DONE) return { objects, errno: Math.abs(attributeNumber(body) | 0) }
    if (body.length < headerOctets) continue
    objects.push({ header: body.subarray(0, headerOctets), attributes: readAttributes(body.subarray(headerOctets)) })
  }
  return { objects }
}

/** Reads attributes, also from a value that consists of them. Does not throw. */
export function readAttributes(octets: Buffer = Buffer.alloc(0)): Attributes {
  const parts = splitParts(octets, ATTRIBUTE_HEAD, 2)
  return new Map(parts.map((part) => [part.readUInt16LE(2) & TYPE_BITS, part.subarray(ATTRIBUTE_HEAD)]))
}

/**
 * Splits octets into their parts. Messages, attributes and next hops all begin with their length, of `lengthOctets`. Stops at one that does
 * not fit.
 */
export function splitParts(octets: Buffer, headOctets: number, lengthOctets: 2 | 4): Buffer[] {
  const parts: Buffer[] = []
  for (let at = 0; at + headOctets <= octets.length;) {
    const length = octets.readUIntLE(at, lengthOctets)
    if (length < headOctets || at + length > octets.length) break
    parts.push(octets.subarray(at, at + length))
    at += aligned(length)
  }
  return parts
}

/** A value of up to 32 bits; 0 if there is none. */
export function attributeNumber(value: Buffer | undefined): number {
  return value === undefined || value.length === 0 ? 0 : value.readUIntLE(0, Math.min(value.length, 4))
}

/** A value that ends with a zero; empty if there is none. */
export function attributeText(value: Buffer | undefined): string {
  return value?.toString('utf8', 0, value.length - 1) ?? ''
}

function aligned(length: number): number {
  return (length + 3) & ~3
}

const AF_NETLINK = 16
const SOL_NETLINK = 270
const NETLINK_ADD_MEMBERSHIP = 1
const NETLINK_GET_STRICT_CHK = 12
/**
 * The multicast groups to listen to: RTNLGRP_LINK; IFADDR, ROUTE and RULE of IPv4 and of IPv6; NEXTHOP. Routes vanish with their link or
 * address unannounced.
 */
const ROUTING_GROUPS: readonly number[] = [1, 5, 7, 8, 9, 11, 19, 32]
const NLMSG_NOOP = 1
const NLMSG_ERROR = 2
const NLMSG_DONE = 3
const Flag = { request: 1, dump: 0x300 } as const
const MESSAGE_HEAD = 16
const ATTRIBUTE_HEAD = 4
const TYPE_BITS = 0x3fff
/** The receive buffer. The kernel sends at most 32 KiB at once. */
const DATAGRAM = Buffer.allocUnsafeSlow(2 ** 15)
