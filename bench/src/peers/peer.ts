import type { ChildProcess } from 'node:child_process'
import { spawn } from 'node:child_process'
import { createSocket } from 'node:dgram'
import { mkdirSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import { composeMessage, queryMessage, Rtype, readName } from '@windrose/dns'
import type { Target } from '../load/connected-sockets.ts'
import { numberedLabel } from '../load/query-set.ts'
import { WITH_SBIN } from '../network/own-network.ts'
import type { VethPair } from '../network/veth-pair.ts'
import { WORLD, type World, ZONE } from '../world/world.ts'

/** A name server that can be measured. */
export interface Peer {
  readonly name: string
  /** The program and its Debian package; undefined for programs from this repository. */
  readonly from?: { readonly program: string; readonly package: string }
  /** Number of names of each kind, if it cannot have as many as the others. */
  readonly names?: number
  /** The supported workloads; default: all. */
  readonly workloads?: readonly string[]
  /** Writes the server's files into `folder`, and returns the command that starts it. */
  readonly prepare: (world: World, place: PeerPlace) => Command
  /** Decides whether an answer shows that the server is ready. Default: addresses for a steered name. */
  readonly isRight?: (answer: Uint8Array) => boolean
  /** The milliseconds that its start may take. Default: two minutes. */
  readonly startMs?: number
  /** Whether the thread with this name answers queries over UDP. */
  readonly answers: (thread: string) => boolean
  /** Whether it must answer over AF_XDP. It then needs a veth pair. */
  readonly usesXdp?: boolean
}

export interface PeerPlace {
  readonly folder: string
  readonly port: number
  /** The country database in MaxMind's schema. */
  readonly database: string
  /** The link to the server's own network namespace. Default: it is asked over loopback. */
  readonly pair?: VethPair
}

export interface Command {
  readonly program: string
  readonly args: readonly string[]
}

/** A running server, pinned to one processor core. */
export interface RunningPeer {
  readonly peer: Peer
  readonly pid: number
  readonly folder: string
  readonly target: Target
  /** The end of what it has printed. */
  output(): string
  stop(): Promise<void>
}

/** Starts a server on its own core. Resolves when it answers; otherwise throws with its output. */
export async function startPeer(peer: Peer, world: World, place: PeerPlace, cores: string): Promise<RunningPeer> {
  const { program, args } = peer.prepare(world, place)
  const child = spawn('taskset', ['-c', cores, ...(place.pair?.enter ?? []), program, ...args], {
    cwd: place.folder,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: WITH_SBIN,
  })
  let said = ''
  const listen = (octets: Buffer): void => {
    said = (said + octets.toString()).slice(-SAID_MAX)
  }
  child.stdout.on('data', listen)
  child.stderr.on('data', listen)
  const target = { address: place.pair?.address ?? '127.0.0.1', port: place.port }
  try {
    await untilAnswering(child, target, peer.isRight, peer.startMs)
  } catch (error) {
    await endProcess(child)
    throw new Error(`${peer.name} does not answer: ${(error as Error).message}\n${said}`)
  }
  return { peer, pid: child.pid!, folder: place.folder, target, output: () => said, stop: () => endProcess(child) }
}

/** Starts a name server or a resolver in a new folder, on both cores. Resolves with its first response of any kind. */
export function startProgram(
  name: string,
  folder: string,
  port: number,
  prepare: (folder: string, port: number) => Command,
): Promise<RunningPeer> {
  mkdirSync(folder)
  const peer = { name, prepare: () => prepare(folder, port), isRight: () => true, answers: () => true }
  return startPeer(peer, WORLD, { folder, port, database: '' }, '0,1')
}

const SAID_MAX = 4000
const START_MS = 120_000
const STOP_MS = 10_000
const ASK_AGAIN_MS = 5
const ANSWER_MS = 50

/** Asks a process to end, and kills it if it does not. */
export function endProcess(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return Promise.resolve()
  return new Promise((resolve) => {
    const late = setTimeout(() => child.kill('SIGKILL'), STOP_MS)
    child.once('exit', () => {
      clearTimeout(late)
      resolve()
    })
    child.kill('SIGTERM')
  })
}

/**
 * Queries a steered name for a client in London until the answer has addresses. `isRight` can define another condition. Throws
 * after `startMs` without such an answer, or if the process ends.
 */
export async function untilAnswering(
  child: ChildProcess,
  target: Target,
  isRight: (answer: Uint8Array) => boolean = hasAddresses,
  startMs: number = START_MS,
): Promise<void> {
  const end = performance.now() + startMs
  while (performance.now() < end) {
    if (child.exitCode !== null) throw new Error(`it ended with ${child.exitCode}`)
    if (await isAnswering(target, isRight)) return
    await pause(ASK_AGAIN_MS)
  }
  throw new Error(`nothing within ${startMs / 1000} s`)
}

/** NOERROR, and records in the answer section. */
function hasAddresses(answer: Uint8Array): boolean {
  return (answer[3]! & 0xf) === 0 && answer[7]! > 0
}

const PROBE: Uint8Array = composeMessage(
  queryMessage({
    qname: nameOf(`${numberedLabel('g#', 0)}.${ZONE}`),
    qtype: Rtype.A,
    id: 1,
    client: { address: Uint8Array.of(81, 2, 69, 0), length: 24 },
  }),
)

function nameOf(text: string): Uint8Array {
  const name = readName(`${text}.`)
  if ('problem' in name) throw new Error(name.problem)
  return name
}

/** Sends the query of `untilAnswering` once. */
export function isAnswering(target: Target, isRight: (answer: Uint8Array) => boolean): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4')
    const done = (answered: boolean): void => {
      clearTimeout(timer)
      socket.close()
      resolve(answered)
    }
    const timer = setTimeout(() => done(false), ANSWER_MS)
    socket.on('error', () => undefined)
    socket.once('message', (answer) => done(isRight(answer)))
    socket.send(PROBE, target.port, target.address)
  })
}
