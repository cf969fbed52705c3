import { closeSync } from 'node:fs'
import { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  connectUnix,
  descriptorsOf,
  receiveWithSockets,
  renumber,
  sendWithSockets,
  XDP_FORMAT,
  type XdpAttachment,
} from '@windrose/answering'
import { type Build, formatBuild } from '@windrose/api'
import { STATE_FILE } from '@windrose/core'
import type { SavedFleet } from '@windrose/fleet'
import { stateFormatOf, upgradeState } from '@windrose/migrations'
import { StartRefused } from '@windrose/snapshot'
import type { Libc } from '@windrose/system'
import { BUILD } from '../../version.ts'
import { type HandOverRequest, type HandOverState, handOverPath, readLines } from './messages.ts'

/** The server that this process replaces. It keeps running until `end` is called, or if this process dies. */
export interface PredecessorServer extends Build {
  readonly pid: number
  /** Descriptors of all sockets that it listens on. */
  readonly fds: readonly number[]
  readonly xdp: readonly XdpAttachment[]
  readonly state: SavedFleet
  /** Tells it that this process answers now. Returns its last state; undefined if it ended before it had sent all of it. */
  end(): Promise<SavedFleet | undefined>
  /** Tells it why this process cannot replace it. */
  refuse(problem: string): void
}

/** Asks the server that uses a state directory for its sockets and state. Undefined if none runs. Throws a StartRefused. */
export async function findPredecessor(libc: Libc, stateDir: string): Promise<PredecessorServer | undefined> {
  const over = connect(libc, stateDir)
  if (over === undefined) return undefined
  sendWithSockets(libc, over, line({ ask: 'sockets', pid: process.pid, ...BUILD }), [])
  const fds: number[] = []
  for (let isMore = true; isMore;) {
    const received = receiveWithSockets(libc, over, 1)
    if (received === undefined) throw new StartRefused('the running server does not hand over its sockets; see its log')
    for (const fd of received.fds) fds.push(fd)
    isMore = received.text[0] === 1
  }
  const socket = new Socket({ fd: over })
  const states: HandOverState[] = []
  readLines(socket, (text) => states.push(JSON.parse(text)))
  const next = async (): Promise<HandOverState | undefined> => {
    while (states.length === 0 && !socket.closed) await sleep(POLL_MS)
    return states.shift()
  }
  const first = (await next()) ?? { problem: 'it ended' }
  if ('problem' in first) throw new StartRefused(`cannot take over from the running server: ${first.problem}`)
  const refuse = (problem: string): void => void socket.write(line({ ask: 'refuse', problem }))
  const { format, pid, version, commit, state, xdp = [] } = first
  if (format > stateFormatOf(STATE_FILE) || xdp.some((attachment) => attachment.format !== XDP_FORMAT)) {
    const problem = `cannot take over from windrose ${formatBuild(first)}: stop it, then start this version`
    refuse(problem)
    throw new StartRefused(problem)
  }
  const upgrade = (sent: SavedFleet): SavedFleet =>
    upgradeState(STATE_FILE, format, { ...sent }) as unknown as SavedFleet
  const theirs = xdp.flatMap(descriptorsOf)
  const ours = fds.splice(fds.length - theirs.length)
  return {
    pid,
    version,
    commit,
    fds,
    xdp: xdp.map((attachment) => renumber(attachment, (fd) => ours[theirs.indexOf(fd)]!)),
    state: upgrade(state),
    end: async () => {
      socket.write(line({ ask: 'end' }))
      const last = await next()
      return last === undefined || 'problem' in last ? undefined : upgrade(last.state)
    },
    refuse,
  }
}

function connect(libc: Libc, stateDir: string): number | undefined {
  let path: string
  try {
    path = handOverPath(stateDir)
  } catch {
    return undefined
  }
  const over = connectUnix(libc, path, TIMEOUT_MS)
  closeSync(Number(path.split('/')[4]))
  return over
}

function line(request: HandOverRequest): Uint8Array {
  return Buffer.from(`${JSON.stringify(request)}\n`)
}

/** The main thread of a server is never busy for that long. */
const TIMEOUT_MS = 10_000
const POLL_MS = 5
