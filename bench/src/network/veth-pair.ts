import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { WITH_SBIN } from './own-network.ts'

/** The addresses of all pairs: the block for benchmarks (RFC 2544). */
export const VETH_NETWORK = '198.18.0.0/15'
/** The name of the server's end, in each server's namespace. */
export const SERVER_DEVICE = 'eth0'

/** A link from the benchmark's namespace, where the client is, to a namespace for one server. */
export interface VethPair {
  /** The address of the server's end. */
  readonly address: string
  /** The words before a command that run it in the server's namespace, under the same process ID. */
  readonly enter: readonly string[]
  /** The name of the client's end. */
  readonly device: string
  /** The pair and the namespace vanish when the server has ended too. */
  close(): void
}

let pairs = 0

/** Makes a namespace and a pair. Needs root, and must be called after `enterOwnNetwork`. Throws if a command fails. */
export async function openVethPair(): Promise<VethPair> {
  const holder = spawn('unshare', ['--net', 'sh', '-c', 'echo; exec cat'], { stdio: ['pipe', 'pipe', 'inherit'] })
  await once(holder.stdout, 'readable')
  if (holder.stdout.read() === null) throw new Error('cannot make a network namespace for a server')
  const device = `to-server${++pairs}`
  const client = `198.18.${pairs}.1`
  const address = `198.18.${pairs}.2`
  const enter = ['nsenter', `--net=/proc/${holder.pid}/ns/net`]
  const run = (command: string, before: readonly string[] = []): void => {
    const [program, ...args] = [...before, ...command.split(' ')]
    execFileSync(program!, args, { env: WITH_SBIN, stdio: 'pipe' })
  }
  const queue = 'numtxqueues 1 numrxqueues 1'
  run(`ip link add ${device} ${queue} type veth peer name ${SERVER_DEVICE} ${queue} netns ${holder.pid}`)
  // With offload a veth never computes checksums, and passes a train of datagrams as one packet. No wire does that.
  // A veth takes frames from XDP only if it polls, and GRO makes it poll.
  run(`ethtool -K ${device} tx off rx off gro on`)
  run(`ethtool -K ${SERVER_DEVICE} tx off rx off`, enter)
  run(`ip address add ${client}/24 dev ${device}`)
  run(`ip address add ${address}/24 dev ${SERVER_DEVICE}`, enter)
  run(`ip link set ${device} up`)
  run(`ip link set ${SERVER_DEVICE} up`, enter)
  run('ip link set lo up', enter)
  return { address, enter, device, close: () => holder.stdin.end() }
}
