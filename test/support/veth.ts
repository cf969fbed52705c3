import { closeSync } from 'node:fs'
import { type Libc, loadLibc } from '@windrose/system'
import { type Namespace, namespaceOf, newNamespace } from './namespace.ts'

/** Only root can make namespaces in which XDP is allowed. */
export const describeAsRoot = process.getuid?.() === 0 ? describe : describe.skip

export const SERVER = { 4: '192.0.2.1', 6: '2001:db8::1', mac: '02:00:00:00:00:01' } as const
export const CLIENT = { 4: '192.0.2.2', 6: '2001:db8::2', mac: '02:00:00:00:00:02' } as const

/** Two namespaces, each with an interface eth0 that leads to the other one. Nothing leads out of them. */
export interface VethPair {
  readonly libc: Libc
  readonly server: Namespace
  readonly client: Namespace
  close(): void
}

export async function vethPair(queues = 1): Promise<VethPair> {
  const libc = (await loadLibc()) as Libc
  const serverFd = newNamespace(libc)
  const clientFd = newNamespace(libc)
  const server = namespaceOf(libc, serverFd)
  const client = namespaceOf(libc, clientFd)
  const shape = (mac: string) => `address ${mac} numrxqueues ${queues} numtxqueues ${queues}`
  const peer = `peer name eth0 ${shape(CLIENT.mac)} netns /proc/${process.pid}/fd/${clientFd}`
  await server.run(`ip link add eth0 ${shape(SERVER.mac)} type veth ${peer}`)
  await server.run(setUp(SERVER, CLIENT))
  await client.run(setUp(CLIENT, SERVER))
  return { libc, server, client, close: () => [serverFd, clientFd].forEach((fd) => void closeSync(fd)) }
}

/** With offload, a veth pair never finishes a checksum. */
function setUp(own: typeof SERVER | typeof CLIENT, other: typeof SERVER | typeof CLIENT): string {
  return `ethtool -K eth0 tx off rx off
    ip link set lo up
    ip address add ${own[4]}/24 dev eth0
    ip address add ${own[6]}/64 dev eth0 nodad
    ip link set eth0 up
    ip neighbour replace ${other[4]} lladdr ${other.mac} dev eth0
    ip neighbour replace ${other[6]} lladdr ${other.mac} dev eth0`
}
