import { openUdpSocket } from '@windrose/answering/sockets/udp-socket'
import { WORKER_CELLS } from '@windrose/answering/threads/worker-cells'
import { Arena, arenaOctets, packetRoom } from '@windrose/answering/transport/mmsg/arena'
import { MmsgLoop } from '@windrose/answering/transport/mmsg/mmsg-loop'
import { readAddress } from '@windrose/ip'
import { loadLibc, nameThread } from '@windrose/system'
import { ECHOING } from './echoing.ts'

/** Entry point of the echo server: it echoes on the given addresses until it is stopped. */
const libc = await loadLibc()
if ('problem' in libc) throw new Error(libc.problem)
nameThread(libc, 'udp-0')

const room = packetRoom(0)
const arena = new Arena(new SharedArrayBuffer(arenaOctets(room)), room, libc.addressOf)
const sockets = process.argv.slice(2).map((listen) => {
  const [, host, port] = /^\[?([^\]]+)\]?:(\d+)$/.exec(listen)!
  return openUdpSocket(libc, readAddress(host!)!, Number(port))
})
const cells = new Int32Array(new SharedArrayBuffer(WORKER_CELLS * 4))
new MmsgLoop({ ...ECHOING, libc, arena, sockets, cells }).run()
