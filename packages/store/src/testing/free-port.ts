import { createSocket } from 'node:dgram'
import { createServer } from 'node:net'

/**
 * A port that is free for TCP and UDP. Each test process takes ports from its own range, below the range that the kernel gives to
 * clients, so no other process takes the port first.
 */
export async function freePort(host = '127.0.0.1'): Promise<number> {
  for (;;) {
    const port = FIRST + ((RANGE * PORTS_EACH + count++) % (KERNELS_FIRST - FIRST))
    if ((await isFreeForTcp(port, host)) && (await isFreeForUdp(port, host))) return port
  }
}

const FIRST = 20_000
/** Linux: net.ipv4.ip_local_port_range. */
const KERNELS_FIRST = 32_768
/** More than a file of tests takes. The ranges of 25 workers do not overlap. */
const PORTS_EACH = 499
/** The workers of one run have neighbouring ranges. Their own process ids could be any distance apart. */
const RANGE = process.send === undefined ? process.pid : process.ppid + Number(process.env['JEST_WORKER_ID'] ?? 0)
let count = 0

function isFreeForTcp(port: number, host: string): Promise<boolean> {
  return new Promise((resolve) => {
    // A client of an earlier test may still be trying this port, and `close` would wait for its connection for ever.
    const server = createServer((socket) => socket.destroy())
    server.once('error', () => resolve(false))
    server.listen(port, host, () => server.close(() => resolve(true)))
  })
}

function isFreeForUdp(port: number, host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createSocket(host.includes(':') ? 'udp6' : 'udp4')
    socket.once('error', () => {
      socket.close()
      resolve(false)
    })
    socket.bind(port, host, () => socket.close(() => resolve(true)))
  })
}
