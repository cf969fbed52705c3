import {
  Arena,
  arenaOctets,
  BATCH,
  MSG_CONTROLLEN,
  MSG_NAME,
  MSG_NAMELEN,
  packetRoom,
} from '@windrose/answering/transport/mmsg/arena'
import type { Libc } from '@windrose/system'

/** Buffers that are ready to receive a batch. */
export function receivingArena(libc: Libc): Arena {
  const arena = createArena(libc)
  arena.makeRoom(BATCH)
  return arena
}

/** Buffers whose first message is for a connected socket: its header has no address. */
export function sendingArena(libc: Libc): Arena {
  const arena = createArena(libc)
  arena.view.setBigUint64(arena.header(0) + MSG_NAME, 0n, true)
  arena.view.setUint32(arena.header(0) + MSG_NAMELEN, 0, true)
  arena.view.setUint32(arena.header(0) + MSG_CONTROLLEN, 0, true)
  return arena
}

function createArena(libc: Libc): Arena {
  const room = packetRoom(0)
  return new Arena(new SharedArrayBuffer(arenaOctets(room)), room, libc.addressOf)
}
