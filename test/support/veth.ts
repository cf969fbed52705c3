import { execFileSync } from 'node:child_process'
import { closeSync, openSync } from 'node:fs'
import { type Libc, loadLibc } from '@windrose/system'

/** Only root can make namespaces in which XDP is allowed. */
export const describeAsRoot = process.getuid?.() === 0 ? describe : describe.skip

export const SERVER = { 4: '192.0.2.1', 6: '2001:db8::1', mac: '02:00:00:00:00:01' } as const
export const CLIENT = { 4: '192.0.2.2', 6: '2001:db8::2', mac: '02:00:00:00:00:02' } as const

/** A network namespace without a name, which vanishes with the test. */
export interface Namespace {
  /** Moves the test into the namespace, with the sockets and programs that it starts. Returns a function that moves it back. */
  enter(): () => void
  /** Enters it for the time of `work`. */
  within<T>(work: () => T | Promise<T>): Promise<T>
  /** Runs a shell script there and returns its output. */
  run(script: string): Promise<string>
}

/** Two namespaces, each with an interface eth0 that leads to the other one. Nothing leads out of them. */
export interface VethPair {
  readonly libc: Libc
  readonly server: Namespace
  readonly client: Namespace
  close(): void
}

export async function vethPair(queues = 1): Promise<VethPair> {
  const libc = (await loadLibc()) as Libc
  const [serverFd, clientFd] = [newNamespace(libc), newNamespace(libc)]
  const [server, client] = [namespaceOf(libc, serverFd), namespaceOf(libc, clientFd)]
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

const CLONE_NEWNET = 0x4000_0000
const [UNSHARE, SETNS] = process.arch === 'arm64' ? [97, 268] : [272, 308]

const openOwn = (): number => openSync('/proc/thread-self/ns/net', 'r')

function moveTo(libc: Libc, fd: number): void {
  if (libc.syscall(SETNS, fd, BigInt(CLONE_NEWNET), 0) < 0) throw new Error(`setns: errno ${libc.errno()}`)
}

function newNamespace(libc: Libc): number {
  const before = openOwn()
  if (libc.syscall(UNSHARE, CLONE_NEWNET, 0n, 0) < 0) throw new Error(`unshare: errno ${libc.errno()}`)
  const fd = openOwn()
  moveTo(libc, before)
  closeSync(before)
  return fd
}

/** Without `fd` it is the namespace that the test is in. */
export function namespaceOf(libc: Libc, fd?: number): Namespace {
  const enter: Namespace['enter'] = () => {
    if (fd === undefined) return () => undefined
    const before = openOwn()
    moveTo(libc, fd)
    return () => {
      moveTo(libc, before)
      closeSync(before)
    }
  }
  const within: Namespace['within'] = async (work) => {
    const leave = enter()
    try {
      return await work()
    } finally {
      leave()
    }
  }
  const env = { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin:/sbin` }
  return {
    enter,
    within,
    run: (script) => within(() => execFileSync('sh', ['-ec', script], { env, encoding: 'utf8' })),
  }
}
