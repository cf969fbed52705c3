import { createSocket } from 'node:dgram'
import { printAddress } from '@windrose/ip'
import type { StackedLink } from './links.ts'
import type { NextHop } from './routes.ts'

/**
 * Makes the kernel find or confirm the MAC addresses of those routers that are on a card. It does so only for packets of its own,
 * and asking it over netlink needs CAP_NET_ADMIN. So each router gets an empty datagram. A failure leaves the router unknown.
 */
export function solicitRouters(routers: readonly NextHop[], stack: ReadonlyMap<number, StackedLink>): void {
  for (const { link, gateway } of routers.filter(({ link }) => stack.has(link)).slice(0, SOLICITED_MAX)) {
    const isIpv4 = gateway!.length === 4
    const address = `${printAddress(gateway!)}${isIpv4 ? '' : `%${stack.get(link)!.link.name}`}`
    const socket = createSocket(isIpv4 ? 'udp4' : 'udp6').unref()
    socket.on('error', () => socket.close()).send('', DISCARD_PORT, address, () => socket.close())
  }
}

/** For each card and second. */
const SOLICITED_MAX = 64
const DISCARD_PORT = 9
