import type { Libc } from '@windrose/system'
import type { DatagramRoute, SendDatagram } from '../../relay/relayed.ts'
import { MSG_DONTWAIT } from '../../sockets/linux.ts'
import { Arena, arenaOctets, IOV_LEN, MSG_CONTROLLEN, MSG_NAMELEN, packetRoom } from './arena.ts'

/** The route of a slot whose header is ready for the response. */
export function readRoute(arena: Arena, slot: number, fd: number): DatagramRoute {
  const copy = (start: number, field: number): Uint8Array =>
    arena.octets.slice(start, start + arena.view.getUint32(arena.header(slot) + field, true))
  return { fd, peer: copy(arena.name(slot), MSG_NAMELEN), control: copy(arena.control(slot), MSG_CONTROLLEN) }
}

/**
 * Returns a function with which the main thread sends a response on the socket of a batched thread. That thread waits in the
 * kernel, and would not hear of it.
 */
export function routedSender(libc: Libc): SendDatagram {
  let arena: Arena | undefined
  return ({ fd, peer, control }, response) => {
    const room = packetRoom(0)
    arena ??= new Arena(new SharedArrayBuffer(arenaOctets(room)), room, libc.addressOf)
    const header = arena.header(0)
    arena.packet(0).set(response)
    arena.octets.set(peer, arena.name(0))
    arena.octets.set(control, arena.control(0))
    arena.view.setUint32(arena.iovec(0) + IOV_LEN, response.length, true)
    arena.view.setUint32(header + MSG_NAMELEN, peer.length, true)
    arena.view.setUint32(header + MSG_CONTROLLEN, control.length, true)
    // If this fails, the client sends its message again.
    libc.sendmmsg(fd, arena.address(header), 1, MSG_DONTWAIT)
  }
}
